/** Reads what the data check last said in a container's log. */
import type { LogEntry } from "../observations.ts";
import type { Member } from "../system.ts";

export const dataCheckPrefix = "data check: ";

/** How the first line of each message starts. Further lines have only the prefix. */
const starts = {
  refused: /^Milvus is (?:not started|stopped)\b/,
  disagree: /^warning: the stores disagree\b/,
  warning: /^warning\b/,
  unchecked: /^(?:passed\b.*; )?not checked\b/,
  passed: /^passed\b/,
} as const;

export interface Verdict {
  readonly kind: keyof typeof starts;
  readonly entry: LogEntry;
  /** The first line, and the lines that explain it. */
  readonly lines: readonly string[];
}

export function verdictKindOf(text: string): Verdict["kind"] | undefined {
  if (!text.startsWith(dataCheckPrefix)) return undefined;
  const kinds = Object.keys(starts) as Verdict["kind"][];
  return kinds.find((kind) => starts[kind].test(text.slice(dataCheckPrefix.length)));
}

/** The messages that no later `passed` has superseded, the latest first. */
export function verdictsOf({ log = [] }: Member): readonly Verdict[] {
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
export function currentVerdictsOf(member: Member): readonly Verdict[] {
  const { state, startedAt = 0 } = member;
  return state === "running"
    ? verdictsOf(member).filter(({ entry }) => entry.last >= startedAt - 1)
    : [];
}
