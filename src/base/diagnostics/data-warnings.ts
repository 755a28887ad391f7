/** Sentences that end a help whose edit `milvusc diff` ranks as data at risk. */

export function atRisk(consequence: string): string {
  return `If the cluster has data, this change can put it at risk: ${consequence}`;
}

export const dataWarnings = {
  leavesPrerelease: atRisk(
    "a release may not read the data of a pre-release. Copy the rows into a new cluster.",
  ),
  otherMembers: atRisk(
    "with another number of replicas, the store starts without the old data. See `milvusc explain moving-data`.",
  ),
  otherStore: atRisk("the new store starts empty. See `milvusc explain moving-data`."),
  otherName: atRisk("Milvus does not find its data under another name."),
  otherDisk: atRisk("the new location is empty until you copy the data there."),
  otherAddress: atRisk("make sure that the new address leads to the same store."),
  otherImage: atRisk("another image may not find or read the data."),
  /** For a setting that was ignored until now. */
  takesEffect: atRisk(
    "Milvus may then look for its data in another location. Compare the old and the new file with `milvusc diff`.",
  ),
} as const;

export function withDataWarning(
  help: string | undefined,
  warning: string | undefined,
): string | undefined {
  return help && warning ? `${help} ${warning}` : (help ?? warning);
}
