export { missingHealthCheck } from "./missing-health-check.ts";
export { missingRestartPolicy } from "./missing-restart-policy.ts";
export { unmountedData } from "./unmounted-data.ts";
export { unorderedStart } from "./unordered-start.ts";
