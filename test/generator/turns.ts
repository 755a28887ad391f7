/**
 * The first clusters of each sample take turns, so that even five of them have both modes, each queue and each
 * statement. Everything that a turn does not name is random, and so are all later clusters.
 * properties/coverage.test.ts holds that.
 */
import * as fc from "fast-check";

export interface Turn {
  readonly mode?: "standalone" | "distributed";
  readonly queue?: string;
  readonly versions?: readonly string[];
  readonly targets?: readonly string[];
  /** Statements and settings of roles that the cluster has. A failure can still shrink them away. */
  readonly words: readonly string[];
}

const recent = ["2.6.27", "3.0.6"];

const turns: readonly Turn[] = [
  {
    mode: "distributed",
    queue: "woodpecker",
    versions: recent,
    targets: ["compose", "k8s"],
    words: ["querynode", "group", "roles", "log-files", "host", "network", "expose", "standby-of"],
  },
  {
    mode: "standalone",
    queue: "rocksmq",
    words: ["standalone", "cpu", "memory", "disk", "image", "attu", "tls", "config", "data-check"],
  },
  {
    mode: "distributed",
    queue: "pulsar",
    versions: ["2.4.24", "2.5.27", ...recent],
    words: [
      "workload",
      "querynode",
      "copies",
      "monitor",
      "backup",
      "authorization",
      "user",
      "registry",
      "allow",
    ],
  },
  {
    mode: "distributed",
    queue: "kafka",
    words: ["proxy", "external", "root-path", "alias", "spread", "mount", "stop-timeout"],
  },
  {
    mode: "standalone",
    queue: "natsmq",
    versions: ["2.3.22", "2.4.24", "2.5.27"],
    words: ["standalone", "gpu", "variables", "healthcheck", "logging"],
  },
];

export const turnCount = turns.length;

const anything: Turn = { words: [] };

/** How many values each arbitrary has given in this sample. fast-check does not tell an arbitrary. */
const drawn = new Map<unknown, number>();

export function startSample(): void {
  drawn.clear();
}

export function inTurn<T>(arbitraryOf: (turn: Turn) => fc.Arbitrary<T>): fc.Arbitrary<T> {
  const steered = turns.map(arbitraryOf);
  const free = arbitraryOf(anything);
  return fc.constant(undefined).chain(() => {
    const count = drawn.get(steered) ?? 0;
    drawn.set(steered, count + 1);
    return steered[count] ?? free;
  });
}

/** For `rarely` and `maybe`: one in how many clusters has this word. */
export function oddsIn(turn: Turn): (word: string, oneIn: number) => number {
  return (word, oneIn) => (turn.words.includes(word) ? 1 : oneIn);
}
