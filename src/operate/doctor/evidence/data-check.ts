/** Reads what the data check last said in a container's log. */
import type { LogEntry } from "../../cluster/observations/observations.ts";
import type { Member } from "../../cluster/system.ts";

export const dataCheckPrefix = "data check: ";

/** How the first line of each message starts. Further lines have only the prefix. */
const starts = {
  refused: /^Milvus is (?:not started|stopped)\b/,
  disagree: /^warning: the stores disagree\b/,
  warning: /^warning\b/,
  unchecked: /^(?:passed\b.*; )?not checked\b/,
  passed: /^passed\b/,
} as const;

export interface DataCheckVerdict {
  readonly kind: keyof typeof starts;
  readonly entry: LogEntry;
  /** The first line, and the lines that explain it. */
  readonly lines: readonly string[];
}

export function verdictKindOf(text: string): DataCheckVerdict["kind"] | undefined {
  if (!text.startsWith(dataCheckPrefix)) return undefined;
  const kinds = Object.keys(starts) as DataCheckVerdict["kind"][];
  return kinds.find((kind) => starts[kind].test(text.slice(dataCheckPrefix.length)));
}

/** The messages that no later `passed` has superseded, the latest first. */
export function verdictsOf({ log = [] }: Member): readonly DataCheckVerdict[] {
  const own = log.filter(({ text }) => text.startsWith(dataCheckPrefix));
  const all = own
    .flatMap((entry) => {
      const kind = verdictKindOf(entry.text);
      const more = own.filter(
        ({ text, last }) =>
          !verdictKindOf(text) &&
          !text.includes("waiting for") &&
          last >= entry.last &&
          last < entry.last + 2,
      );
      return kind ? { kind, entry, lines: [entry, ...more].map(({ text }) => text) } : [];
    })
    .sort((one, other) => other.entry.last - one.entry.last);
  const passed = all.find(({ entry }) => entry.text.startsWith(`${dataCheckPrefix}passed`));
  return all.filter(({ entry }) => entry.last >= (passed?.entry.last ?? 0));
}

/** Those of the run that goes on. Kubernetes gives the time of a start in whole seconds. */
export function currentVerdictsOf(member: Member): readonly DataCheckVerdict[] {
  const { state, startedAt = 0 } = member;
  return state === "running"
    ? verdictsOf(member).filter(({ entry }) => entry.last >= startedAt - 1)
    : [];
}

/**
 * The data check's messages are part of a container's command, so they stay as short as they were first written. Each
 * pattern matches such a message, also from an older release, and the first match explains it.
 */
const explanations: readonly (readonly [RegExp, string])[] = [
  [
    /etcd is of another cluster .*, or a copy from before/,
    "etcd's data belongs to a different cluster than the object store's, or is an outdated copy",
  ],
  [
    /etcd is of another cluster/,
    "etcd's data belongs to a different cluster than the object store's",
  ],
  [
    /but the newer Milvus \S+ has used/,
    "a newer minor version of Milvus has already used the data",
  ],
  [/etcd is empty below/, "etcd is empty, although Milvus has already used the object store"],
  [
    /has segments that etcd does not know/,
    "the object store contains data files that etcd has no metadata for",
  ],
  [
    /has held collections, but its stores are empty/,
    "this project used to have collections, but its data stores are now empty",
  ],
  [/etcd is a copy from/, "etcd's data is an older copy than the object store's"],
  [/is a copy from .*, older than etcd/, "the object store's data is an older copy than etcd's"],
  [
    /etcd has collections, but the queue/,
    "etcd has collections, but the message queue that stores their newest rows is empty",
  ],
  [
    /etcd has collections, but/,
    "etcd has collections, but some or all of their data files are missing from the object store",
  ],
  [
    /has a log of Woodpecker that etcd does not know/,
    "the object store contains a write-ahead log that etcd has no metadata for",
  ],
  [
    /lacks Woodpecker's log/,
    "all or part of the write-ahead log is missing, so the object store was emptied or is older than etcd",
  ],
  [
    /has a former mark/,
    "the marker that milvusc keeps in the object store is out of date, so the newest rows may be missing",
  ],
  [
    /has lost its mark/,
    "the marker that milvusc keeps in the object store is gone, so the write-ahead log may be gone too",
  ],
  [
    /the data is in .*, but this (?:file|pod) uses/,
    "the configuration points to different data stores than the ones that contain the data",
  ],
  [
    /not checked: whether they belong together/,
    "it was told to accept the data stores without comparing them",
  ],
  [
    /only S3 with access keys can be asked/,
    "it skipped the object store, because it can only query an S3 store that uses access keys",
  ],
  [
    /members of the object store are away/,
    "some object store servers are down, so it couldn't tell whether files are missing",
  ],
  [/no answer from the external etcd/, "the external etcd didn't respond"],
  [/the stores do not run/, "the data stores weren't running"],
];

/** Returns what a message of the data check means, after a colon. Returns "" for a message that isn't known. */
export function explainVerdict({ entry }: DataCheckVerdict): string {
  const [, explanation] = explanations.find(([pattern]) => pattern.test(entry.text)) ?? [];
  return explanation === undefined ? "" : `: ${explanation}`;
}
