export { assumedSurvival } from "./assumed-survival.ts";
export { ineffectiveRedundancy } from "./ineffective-redundancy.ts";
export { singleReplica } from "./single-replica.ts";
export { unmetSurvival } from "./unmet-survival.ts";
