export { shortStartPeriod } from "./short-start-period.ts";
export { startCycle } from "./start-cycle.ts";
export { unreachableWait } from "./unreachable-wait.ts";
