/** Sentences that end a help whose edit `milvusc diff` ranks as data at risk. */

export function atRisk(consequence: string): string {
  return `Be careful with this change if the cluster already has data: ${consequence}`;
}

export const dataWarnings = {
  leavesPrerelease: atRisk(
    "a stable release may not be able to read data that a pre-release wrote. Copy the rows into a new cluster instead.",
  ),
  otherMembers: atRisk(
    "with a different number of replicas, the data store will start empty. See `milvusc explain moving-data`.",
  ),
  otherStore: atRisk("the new data store will start empty. See `milvusc explain moving-data`."),
  otherName: atRisk("after the name changes, Milvus won't find its existing data."),
  otherDisk: atRisk("the new location will be empty until you copy the data there."),
  otherAddress: atRisk("make sure that the new address points to the same data store."),
  otherImage: atRisk("a different image may not be able to find or read that data."),
  /** For a setting that was ignored until now. */
  takesEffect: atRisk(
    "Milvus may start looking for it in a different location. Check the change with `milvusc diff` first.",
  ),
} as const;

export function withDataWarning(
  help: string | undefined,
  warning: string | undefined,
): string | undefined {
  return help && warning ? `${help} ${warning}` : (help ?? warning);
}
