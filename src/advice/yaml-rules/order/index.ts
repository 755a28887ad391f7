/** milvusc derives these waits and health checks, so only hand-written files can get them wrong. */
export { earlyClient } from "./early-client.ts";
export { endlessWait } from "./endless-wait.ts";
export { missingHealthCheck } from "./missing-health-check.ts";
export { unorderedStart } from "./unordered-start.ts";
