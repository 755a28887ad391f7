/** Programs with several networks, external stores, and ports that are drawn to collide. */
import * as fc from "fast-check";
import { build, check, type OutputFile } from "../../../src/index.ts";

export interface Network {
  readonly name: string;
  readonly internal: boolean;
  readonly members: readonly string[];
}

export interface Exposed {
  readonly component: string;
  readonly port: number;
  readonly containerPort: number;
}

export interface Program {
  readonly text: string;
  /** What `check` is meant to check it for. */
  readonly targets: readonly string[];
  readonly networks: readonly Network[];
  readonly exposed: readonly Exposed[];
}

const sometimes = fc.constantFrom(false, false, true);
const port = fc.constantFrom(19530, 9091, 9000, 9001, 2379, 3000, 8080, 19531);
const optionalPort = fc.option(port, { freq: 2, nil: undefined });

const choices = fc.record({
  isDistributed: fc.boolean(),
  etcd: fc.constantFrom(
    "storage etcd",
    "storage etcd",
    "storage etcd(3)",
    'external etcd "etcd.example.com:2379"',
  ),
  objects: fc.constantFrom(
    "storage minio",
    "storage minio",
    "storage woodpecker, minio(4) { sync on; heal on }",
    'external s3 "s3.example.com:443" { bucket vectors; credentials secret s3 }',
  ),
  hasPulsar: sometimes,
  hasAttu: sometimes,
  hasBackup: sometimes,
  layout: fc.constantFrom("default", "front", "front", "exit", "by-store", "by-store"),
  internal: fc.tuple(fc.boolean(), fc.boolean()),
  ports: fc.record({
    client: port,
    attu: port,
    metrics: optionalPort,
    console: optionalPort,
    api: optionalPort,
  }),
  blocks: fc.subarray(["compose", "k8s", "helm", "operator"], { maxLength: 2 }),
});
type Choices = typeof choices extends fc.Arbitrary<infer T> ? T : never;

function exposedOf({ isDistributed, objects, hasAttu, ports }: Choices) {
  const access = isDistributed ? "proxy" : "standalone";
  const hasMinio = objects.includes("minio");
  const all = [
    ["client", access, ports.client, 19530],
    [`${access}.metrics`, access, ports.metrics, 9091],
    ["minio.console", "minio", hasMinio && ports.console, 9001],
    ["minio.api", "minio", hasMinio && ports.api, 9000],
    ["attu", "attu", hasAttu && ports.attu, 3000],
  ] as const;
  return all.flatMap(([name, component, port, containerPort]) =>
    port ? { name, component, port, containerPort } : [],
  );
}

function networksOf(chosen: Choices): readonly Network[] {
  const { isDistributed, layout, internal } = chosen;
  const only = (isThere: boolean, name: string) => (isThere ? [name] : []);
  const roles = isDistributed
    ? ["proxy", "mixcoord", "querynode", "datanode", "streamingnode"]
    : ["standalone"];
  const backup = only(chosen.hasBackup, "backup");
  const meta = [
    ...only(chosen.etcd.startsWith("storage"), "etcd"),
    ...only(chosen.hasPulsar, "pulsar"),
  ];
  const objects = only(chosen.objects.startsWith("storage"), "minio");
  const published = exposedOf(chosen).map(({ component }) => component);
  const network = (name: string, internal: boolean, ...lists: (readonly string[])[]): Network => ({
    name,
    internal,
    members: [...new Set(lists.flat())],
  });

  if (layout === "default") return [];
  const front = network("front", false, published, backup, layout === "exit" ? roles : []);
  if (layout !== "by-store") return [front, network("back", true, roles, backup, meta, objects)];
  return [
    front,
    network("meta", internal[0], roles, backup, meta),
    network("objects", internal[1], roles, backup, objects),
  ];
}

export const programs: fc.Arbitrary<Program> = fc.noBias(choices).map((chosen) => {
  const [networks, exposed] = [networksOf(chosen), exposedOf(chosen)];
  const { blocks, isDistributed } = chosen;
  const waits = isDistributed && !blocks.includes("helm");
  const statements = [
    "milvus 2.6.27",
    chosen.etcd,
    chosen.objects,
    chosen.hasPulsar && "storage pulsar",
    chosen.hasAttu && (waits ? "attu { after querynode }" : "attu"),
    chosen.hasBackup &&
      'backup { to s3 "copies.example.com:443" { bucket copies; credentials secret copies } }',
    ...exposed.map(({ name, port }) => `expose ${name} 127.0.0.1:${port}`),
    ...networks.map(
      ({ name, internal, members }) =>
        `network ${name}${internal ? " internal" : ""} { members ${members.join(", ")} }`,
    ),
    ...blocks.map((target) => `target ${target} { }`),
  ].filter(Boolean);

  const text = `cluster passes ${isDistributed ? "distributed" : "standalone"} <\n${statements.join("\n")}\n>\n`;
  return { text, targets: blocks.length > 0 ? blocks : ["compose"], networks, exposed };
});

export interface Output extends Program {
  readonly target: string;
  /** Empty if the build has refused. */
  readonly files: readonly OutputFile[];
}

/** Builds a program for each of its targets, if it passes `check --strict`. */
export async function outputsOf(program: Program): Promise<readonly Output[]> {
  const sources = [{ name: "main.mvs", text: program.text }];
  if ((await check(sources)).some(({ severity }) => severity !== "note")) return [];

  return await Promise.all(
    program.targets.map(async (target) => {
      const { files } = await build(sources, { targets: [target] });
      return { ...program, target, files: files.filter(({ path }) => path.endsWith(".yaml")) };
    }),
  );
}
