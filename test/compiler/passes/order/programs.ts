/** Programs with random `after` settings, and a simulation of their start that shares no code with the pass. */
import * as fc from "fast-check";

const workers = ["proxy", "querynode", "datanode"];
const separate = ["rootcoord", "datacoord", "querycoord", ...workers, "indexnode"];
const streaming = ["mixcoord", ...workers, "streamingnode"];

const shapes: readonly (readonly [version: string, roles: readonly string[]])[] = [
  ["2.2.16", [...separate, "indexcoord"]],
  ["2.3.22", separate],
  ["2.4.24", [...separate, "indexcoord"]],
  ["2.5.27", separate],
  ["2.5.27", ["mixcoord", ...workers, "indexnode"]],
  ["2.6.27", streaming],
  ["3.0.6", streaming],
  ["2.6.27", ["standalone"]],
];

export interface OrderedProgram {
  readonly text: string;
  readonly waits: readonly (readonly [waiter: string, awaited: string])[];
}

export const orderedProgram: fc.Arbitrary<OrderedProgram> = fc
  .tuple(fc.constantFrom(...shapes), fc.constantFrom("kafka", "pulsar", "pulsar(3)"))
  .chain(([[version, roles], queue]) => {
    const stores = ["etcd(3)", "minio", queue];
    const plain = (head: string) => head.replace("(3)", "");
    const name = fc.noBias(fc.constantFrom(...roles, ...roles, ...stores.map(plain), "attu"));
    const pair = fc.tuple(name, name).filter(([waiter, awaited]) => waiter !== awaited);

    return fc.array(pair, { minLength: 1, maxLength: 4 }).map((waits) => {
      const withAfter = (head: string) => {
        const awaited = waits.flatMap(([waiter, other]) => (waiter === plain(head) ? other : []));
        return awaited.length === 0 ? head : `${head} { after ${awaited.join(", ")} }`;
      };
      const statements = [
        `milvus ${version}`,
        `storage ${stores.map(withAfter).join(", ")}`,
        ...[...roles, "attu"].map(withAfter),
      ];
      const mode = roles.length === 1 ? "standalone" : "distributed";
      return { text: `cluster a ${mode} < ${statements.join("; ")} >`, waits };
    });
  });

/** The coordinators come up in this order. Each needs those before it, and a proxy needs all. */
function coordinatorsBefore(role: string, version: string): readonly string[] {
  const index = version.startsWith("2.2.") ? ["indexcoord"] : [];
  const chain = ["rootcoord", "datacoord", ...index, "querycoord", "proxy"];
  if (role === "datanode") return /^2\.[2-5]\./.test(version) ? chain.slice(0, 2) : [];
  return chain.slice(0, Math.max(0, chain.indexOf(role)));
}

/** Returns whether all processes become ready. `gates` has what the platform waits for before it starts each one. */
export function simulateStart(
  gates: ReadonlyMap<string, readonly string[]>,
  version: string,
): boolean {
  const states = new Map([...gates.keys()].map((name) => [name, "created"]));
  const isReady = (name: string) => states.get(name) === "ready";
  const answers = (coordinator: string) => isReady(coordinator) || isReady("mixcoord");

  for (let tick = 0; tick < 2 * gates.size; tick += 1)
    for (const [name, awaited] of gates) {
      const state = states.get(name);
      if (state === "created" && awaited.every(isReady)) states.set(name, "running");
      if (state === "running" && coordinatorsBefore(name, version).every(answers))
        states.set(name, "ready");
    }
  return [...gates.keys()].every(isReady);
}
