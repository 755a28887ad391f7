export { advertisedLoopback } from "./advertised-loopback.ts";
export { missingRole } from "./missing-role.ts";
export { unknownHost } from "./unknown-host.ts";
export { unreachableMilvus } from "./unreachable-milvus.ts";
