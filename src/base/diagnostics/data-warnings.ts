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
    `${readFirst}, because changing a data store's replica count can recreate it empty.`,
  ),
  otherStore: atRisk(`${readFirst}, because switching data stores doesn't copy that data.`),
  otherQueue: atRisk(
    `${readFirst}, because switching message queues leaves unflushed rows in the old queue.`,
  ),
  otherName: "A cluster that already has data won't find that data after such a change.",
  otherDisk: atRisk(
    "you'll need to copy it over, because this change switches to new, empty storage.",
  ),
  otherAddress: atRisk("make sure that Milvus still connects to the same data store afterwards."),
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
