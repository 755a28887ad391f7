/** Sentences that end a help whose edit `milvusc diff` ranks as data at risk. */

/** `advice` continues the sentence, and says what to do about the data. */
export function atRisk(advice: string): string {
  return `If the cluster already has data, ${advice}`;
}

const readFirst = "read `milvusc explain moving-data` first";

export const dataWarnings = {
  leavesPrerelease: atRisk(
    "copy its rows into a new cluster instead, because a stable release may not read what a pre-release wrote.",
  ),
  otherMembers: atRisk(
    `${readFirst}, because a data store can start empty after its replica count changes.`,
  ),
  otherStore: atRisk(`${readFirst}, because a new data store starts empty.`),
  otherQueue: atRisk(
    `${readFirst}, because Milvus won't read the newest rows, which are still in the old queue.`,
  ),
  otherName:
    "Don't change these settings in a cluster that already has data, because Milvus would no longer find that data.",
  otherDisk: atRisk(
    "back it up first, because a data store starts empty after you add or remove its disk.",
  ),
  otherFolder: atRisk(
    "stop the cluster and copy that data to its new location, which would otherwise start empty.",
  ),
  otherProject:
    "A new project name gives a cluster new, empty volumes, " +
    `so rename one that has no data yet, or ${readFirst}.`,
  otherObjects:
    "A new namespace, release name or resource name gives a cluster new, empty volumes, so change a " +
    `cluster that has no data yet, or ${readFirst}.`,
  otherAddress: atRisk(
    "make sure that any new address or port still leads to the same data store.",
  ),
  otherImage: atRisk("check first that the new image can find and read it."),
  /** For a setting that was ignored until now. */
  takesEffect: atRisk(
    "preview your edit with `milvusc diff`, because it may change where Milvus looks for that data.",
  ),
} as const;

export function withDataWarning(
  help: string | undefined,
  warning: string | undefined,
): string | undefined {
  return help && warning ? `${help} ${warning}` : (help ?? warning);
}
