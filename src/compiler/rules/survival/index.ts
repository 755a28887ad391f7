export { assumedSurvival } from "./assumed-survival.ts";
export { ineffectiveRedundancy } from "./ineffective-redundancy.ts";
export { manualHealing } from "./manual-healing.ts";
export { singleReplica } from "./single-replica.ts";
export { unforcedCopies } from "./unforced-copies.ts";
export { unmetSurvival } from "./unmet-survival.ts";
export { unsafeWoodpeckerStore } from "./unsafe-woodpecker-store.ts";
export { unsupportedHealing } from "./unsupported-healing.ts";
