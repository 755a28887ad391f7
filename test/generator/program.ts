/** Valid programs: one cluster, several in a file, parents and children. */
import * as fc from "fast-check";
import { clusterIn, clusterNamed } from "./cluster.ts";
import { rarely } from "./facts.ts";
import { type Cluster, type Entry, entry, type Program, quoted, withBlock } from "./tree.ts";
import { inTurn, type Turn } from "./turns.ts";

export const soleCluster: fc.Arbitrary<Cluster> = clusterNamed("dev");

export const oneCluster: fc.Arbitrary<Program> = soleCluster.map((cluster) => ({
  clusters: [cluster],
}));

/** A standby with the version and the logins of its primary. */
function standbyOf(primary: Cluster): Cluster {
  const statement = withBlock(
    "standby-of",
    [primary.name],
    [
      ...[primary.name, "dr"].map((name) =>
        entry("address", name, quoted(`https://${name}.example.com:443`)),
      ),
      entry("ca", "secret", "sites-ca"),
      entry("certificate", "secret", "sites-client"),
    ],
  );
  const shared = primary.entries.filter(({ name }) => ["milvus", "authorization"].includes(name));
  const entries = [...shared, entry("host", quoted("dr.example.com")), statement];
  return { name: "dr", mode: "distributed", entries };
}

/** A cluster and its standby. The rules refuse those whose stores do not suit cdc. */
export const withStandby: fc.Arbitrary<Program> = soleCluster
  .filter(({ entries }) =>
    entries.every(
      ({ name, items }) => name !== "milvus" || /^(?:2\.6\.2\d|3)/.test(items[0].values[0]),
    ),
  )
  .map((primary) => ({ clusters: [primary, standbyOf(primary)] }));

/** The clusters of one turn: `dev`, and its standby if the turn has one. */
function clustersIn(turn: Turn): fc.Arbitrary<readonly Cluster[]> {
  return clusterIn(turn, "dev").map((cluster) =>
    turn.words.includes("standby-of") ? [cluster, standbyOf(cluster)] : [cluster],
  );
}

/** One cluster, which may be followed by its standby. */
export const site: fc.Arbitrary<Program> = inTurn(clustersIn).map((clusters) => ({ clusters }));

/** Up to three clusters, and a standby. Shrinks to smaller programs. */
export const program: fc.Arbitrary<Program> = inTurn((turn) => {
  const anything = { words: [] };
  // In the turn with an external store, a second cluster shares it.
  const isShared = turn.words.includes("external");
  return fc.tuple(
    clustersIn(turn),
    isShared ? rarely(clusterIn(turn, "prod"), 1) : rarely(clusterIn(anything, "prod"), 3),
    rarely(clusterIn(anything, "a-1"), 3),
  );
}).map(([first, ...others]) => ({
  clusters: [...first, ...others.filter((one) => one !== undefined)],
}));

/** A program with a parent, and the same without. */
export interface Family {
  readonly extended: Program;
  readonly flat: Program;
}

type Side = "child" | "parent" | "split";

/** Statements that are not split between parent and child, because the child's replace all of the parent's. */
const together = ["network"];

/**
 * Each statement is in the child, in its parent, or, if blocks are merged, partly in each. The parent also has
 * statements that the child overrides.
 */
export const family: fc.Arbitrary<Family> = fc
  .tuple(
    clusterNamed("dev"),
    fc.array(fc.constantFrom<Side>("child", "parent", "split"), { minLength: 1, maxLength: 9 }),
    fc.nat({ max: 3 }),
    fc.boolean(),
  )
  .map(([cluster, sides, cut, ownMode]) => {
    const parent: Entry[] = [];
    const child: Entry[] = [];
    for (const [index, one] of cluster.entries.entries()) {
      const side = together.includes(one.name) ? "child" : (sides[index % sides.length] ?? "child");
      if (one.name === "target" && side !== "child") {
        const [above, below] = splitTarget(one, side === "split" ? cut : Infinity);
        parent.push(above);
        child.push(below);
        continue;
      }
      const [above, below] = side === "split" ? splitEntry(one, cut) : [one, one];
      if (side !== "child") parent.push(above);
      if (side !== "parent") child.push(below);
    }
    parent.push(...replaced(cluster));
    const { name, mode } = cluster;
    const isWithMode = ownMode || mode === undefined;
    const clusters: Cluster[] = [
      { name: "base", ...(isWithMode ? {} : { mode: mode as string }), entries: unique(parent) },
      {
        name,
        ...(isWithMode && mode !== undefined ? { mode } : {}),
        parent: "base",
        entries: child,
      },
    ];
    return { extended: { clusters }, flat: { clusters: [cluster] } };
  });

/** Splits the settings of the last block. Both halves repeat the words before it. */
function splitEntry(one: Entry, cut: number): [Entry, Entry] {
  const last = one.items.at(-1);
  if (last?.block === undefined) return [one, one];
  const { values, block } = last;
  const rest = one.items.slice(0, -1);
  const take = (settings: readonly Entry[]): Entry => ({
    name: one.name,
    items: [...rest, { values, ...(settings.length === 0 ? {} : { block: settings }) }],
  });
  return [take(block.slice(0, cut)), take(block.slice(cut))];
}

/** `out` is not inherited. So the parent gets another one, and the child keeps its own, which is the last setting. */
function splitTarget(one: Entry, cut: number): [Entry, Entry] {
  const [{ values, block = [] }] = one.items;
  const inherited = block.filter(({ name }) => name !== "out").slice(0, cut);
  return [
    withBlock("target", values, [...inherited, entry("out", quoted(`base/${values[0]}`))]),
    withBlock("target", values, block.slice(inherited.length)),
  ];
}

/** Statements for the parent that the child overrides, with other values than in the child. */
function replaced(cluster: Cluster): readonly Entry[] {
  const has = (name: string) => cluster.entries.some((one) => one.name === name);
  const other = (name: string, word: string): Entry[] =>
    has(name) ? [{ name, items: [{ values: [word] }] }] : [];
  return [
    ...other("milvus", "2.5.27"),
    ...other("environment", "test"),
    ...other("host", '"elsewhere"'),
    ...(has("network")
      ? [
          {
            name: "network",
            items: [
              { values: ["other"], block: [{ name: "members", items: [{ values: ["all"] }] }] },
            ],
          },
        ]
      : []),
  ];
}

/** Keeps only the first of several statements that a cluster can have only once. */
function unique(entries: readonly Entry[]): readonly Entry[] {
  const single = ["milvus", "environment", "host"];
  return entries.filter(
    (one, index) =>
      !single.includes(one.name) || entries.findIndex(({ name }) => name === one.name) === index,
  );
}
