/** Connects from each network of a project to each port of its containers, and compares that with `milvusc graph`. */
import { afterEach, expect, test } from "vitest";
import type { Graph } from "../../src/compiler/graph/graph.ts";
import { commandOrThrow } from "../support/command.ts";
import { Cluster, production, productionValues } from "./cluster.ts";
import { milvusVersion, withClusters } from "./smoke.ts";

const project = "compose-isolation";
const standalone = production(
  project,
  20405,
  `network clients { members standalone }
  network metadata internal { members standalone, etcd }
  network objects internal { members standalone, minio }
  target compose { network default { members standalone } }`,
);
const distributed = production(
  project,
  20405,
  "target compose { network default { members proxy } }",
)
  .replace("standalone", "distributed")
  .replace("rocksmq", "kafka");

async function docker(...words: string[]): Promise<string[]> {
  const { output } = await commandOrThrow(["docker", ...words], { timeoutSeconds: 300 });
  return output.split("\n").filter((line) => line !== "");
}

function bashIn(network: string, script: string, ...words: string[]): Promise<string[]> {
  const image = `milvusdb/milvus:v${milvusVersion}`;
  return docker(
    "run",
    "--rm",
    `--network=${network}`,
    "--entrypoint=bash",
    image,
    "-c",
    script,
    "bash",
    ...words,
  );
}

/** Maps `ADDRESS/PORT` to `SERVICE:PORT`, for every port that a container listens on beyond its loopback. */
async function listening(cluster: Cluster): Promise<Map<string, string>> {
  const all = new Map<string, string>();
  for (const [service, id = ""] of (await cluster.containers()).map((line) => line.split(" "))) {
    const addresses = await docker(
      "inspect",
      "-f",
      "{{range .NetworkSettings.Networks}}{{println .IPAddress}}{{end}}",
      id,
    );
    const sockets = await bashIn(`container:${id}`, "cat /proc/net/tcp*");
    const ports = sockets.flatMap(
      (line) => /(?<!7F|01000000):(\w{4}) \w+:0000 0A/.exec(line)?.[1] ?? [],
    );
    for (const port of ports.map((hex) => Number.parseInt(hex, 16)))
      for (const address of addresses) all.set(`${address}/${port}`, `${service}:${port}`);
  }
  return all;
}

const probe =
  'for at; do timeout 10 bash -c "exec 3<>/dev/tcp/$at" 2>/dev/null && echo $at & done; wait';
const sorted = (all: readonly string[]) => [...new Set(all)].sort();
const serviceOf = (socket: string) => socket.replace(/:.*/, "");

/** The graph does not list the load balancer. It is beside the proxies, and alone on a network without members. */
function servicesIn({ members }: Graph["networks"][number], { outside }: Graph): readonly string[] {
  const balanced = outside.filter((one) => one.balanced).map(({ component }) => component);
  const hasBalancer = members.length === 0 || members.some((name) => balanced.includes(name));
  return hasBalancer ? [...members, "balancer"] : members;
}

await withClusters(() => {
  const cluster = new Cluster(standalone);
  afterEach(() => cluster.remove(), 900_000);

  test.each(Object.entries({ standalone, distributed }))(
    "%s: each network reaches its members, and nothing else",
    async (_, program) => {
      await cluster.emit(program);
      await cluster.shell(`echo '${productionValues}' >.env`);
      await cluster.start();
      const printed = await cluster.shell(
        "milvusc graph cluster.mvs --target compose --format json",
      );
      const graph: Graph = JSON.parse(printed).clusters[0];
      const own = `--filter=label=com.docker.compose.project=${project}`;
      expect(sorted(await docker("network", "ls", own, "--format={{.Name}}"))).toEqual(
        sorted(graph.networks.map(({ name }) => `${project}_${name}`)),
      );

      const sockets = await listening(cluster);
      const pairs: string[] = [];
      for (const network of graph.networks) {
        const answered = await bashIn(`${project}_${network.name}`, probe, ...sockets.keys());
        const reached = sorted(answered.map((at) => sockets.get(at) ?? at));
        const services = servicesIn(network, graph);
        expect(reached, network.name).toEqual(
          sorted([...sockets.values()].filter((one) => services.includes(serviceOf(one)))),
        );
        const names = reached.map(serviceOf).filter((name) => name !== "balancer");
        pairs.push(
          ...names.flatMap((one) =>
            names.filter((other) => one < other).map((other) => `${one} ${other}`),
          ),
        );
      }
      const needed = graph.connections
        .filter(({ from, to }) => from !== to)
        .map(({ from, to }) => [from, to]);
      const allowed = [...needed, ...(graph.target?.opensBeyond ?? [])];
      expect(sorted(pairs)).toEqual(sorted(allowed.map((pair) => sorted(pair).join(" "))));

      const published = (await docker("ps", own, "--format={{.Ports}}"))
        .join(" ")
        .match(/\S+(?=->)/g);
      expect(published).toEqual(graph.outside.map(({ address, port }) => `${address}:${port}`));
    },
    1_800_000,
  );
});
