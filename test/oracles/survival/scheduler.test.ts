/**
 * The real scheduler judges programs that meet their goal: no host or zone holds a quorum, and each node can be drained.
 * `MILVUSC_GOALS=24` tries that many programs.
 */
import { readFileSync } from "node:fs";
import * as fc from "fast-check";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { starter } from "../../../src/cli/starters.ts";
import { sizeOf } from "../../../src/ir/size.ts";
import { targets } from "../../../targets/all.ts";
import { followHelps } from "../../advice/survival/follow.ts";
import { design, programOf, quorumOf } from "../../advice/survival/programs.ts";
import { emitted, errorsOf } from "../../generator/compiled.ts";
import { runs } from "../../generator/runs.ts";
import { compileText } from "../../support/compile.ts";
import { findApiServer, newest } from "../api-server.ts";
import { findHelms, objectsIn, renderDependencies, renderRelease } from "../charts/render.ts";
import { withOracle } from "../support.ts";
import { startCluster } from "./cluster.ts";

const count = Number(process.env.MILVUSC_GOALS ?? 2);
const production = (target) => starter("distributed", target, "shop", "production");
const designs = await fc.sample(
  design.filter(({ unit }) => unit !== "process"),
  { ...runs(1), numRuns: count },
);
const generated = designs.map((cluster, index) => [
  `program ${index}`,
  (target) => followHelps(programOf(cluster, target)),
]);
const examples = ["eks", "k3s", "gke"].map((name) => [
  name,
  () => readFileSync(`examples/${name}.mvs`, "utf8"),
]);
const programs = [
  ["the starter", production],
  generated[0],
  ...examples,
  ...generated.slice(1),
].slice(0, count);

// The test creates and deletes nodes, so it never uses a server that is already running.
const found = findApiServer({ ...newest, variable: "", port: 16783 });
let cluster: Awaited<ReturnType<typeof startCluster>>;

beforeAll(async () => {
  const server = found.oracle;
  if (server === undefined) return;
  server.start();
  // The controller manager exits if the server is not healthy within ten seconds.
  await vi.waitUntil(() => server.kubectl(["get", "--raw", "/healthz"]).status === 0, {
    timeout: 200_000,
    interval: 500,
  });
  cluster = await startCluster(process.env[newest.programs], server.kubeconfig());
}, 300_000);

afterAll(() => {
  cluster?.stop();
  found.oracle?.stop();
});

/** Nodes that are just large enough for one domain to be missing. One zone has two hosts. */
function nodesFor(deployment, hosts) {
  const { unit, domains = 3 } = deployment.survival;
  const length = hosts ?? (unit === "zone" ? domains + 1 : domains);
  const zones = unit === "zone" ? domains : 3;

  const { cpuMillicores, memoryBytes } = sizeOf(deployment);
  const share = 1 / Math.max(1, Math.min(length, domains) - 1);
  const cpu = `${Math.ceil(cpuMillicores.request * share) + 8000}m`;
  const allocatable = {
    cpu,
    memory: `${Math.ceil((memoryBytes.request * share) / 2 ** 30) + 32}Gi`,
    pods: "110",
    "ephemeral-storage": "9Ti",
  };
  return Array.from({ length }, (_, index) => ({
    name: `host-${index}`,
    zone: `zone-${index % zones}`,
    allocatable,
  }));
}

async function install(
  text,
  target,
  render,
  { hosts, hasControlPlane = text.includes("tainted-nodes skip") } = {},
) {
  const [resolved] = compileText(text).resolved;
  const files = emitted(
    resolved,
    targets.find(({ name }) => name === target),
  ).filter(({ path }) => path.endsWith(".yaml"));
  const nodes = nodesFor(resolved.deployment, hosts);
  const controlPlane = {
    ...nodes[0],
    name: "control",
    taintKey: "node-role.kubernetes.io/control-plane",
  };

  const running = await cluster.install(
    render(files.map((file) => file.text)),
    hasControlPlane ? [...nodes, controlPlane] : nodes,
  );
  onTestFinished(running.remove, 120_000);
  return { ...running, nodes, ...resolved.deployment.survival };
}

/** Returns the workloads of which some domain holds too many. */
async function endangered({ pods, nodes, unit, domains = 3 }) {
  const domainOf = ({ spec }) =>
    nodes.find(({ name }) => name === spec.nodeName)[unit === "zone" ? "zone" : "name"];
  const workloads = Map.groupBy(await pods(), ({ metadata }) => metadata.ownerReferences[0].name);

  return [...workloads].flatMap(([name, own]) => {
    if (/datanode|recovery/.test(name)) return [];
    const lost = Math.max(...[...Map.groupBy(own, domainOf).values()].map(({ length }) => length));
    const product = name.includes("zookeeper") ? "etcd" : /etcd|minio|kafka|pulsar/.exec(name)?.[0];
    // The model's verdict on copies rests on an even spread of these nodes.
    const isUneven =
      /querynode|streamingnode/.test(name) && lost > Math.ceil(own.length / Math.min(3, domains));
    return isUneven || own.length - lost < quorumOf(product, own.length)
      ? `${name}: ${lost} of ${own.length}`
      : [];
  });
}

function judge(target, render, chosen = programs) {
  test.each(chosen)(
    `%s survives each loss and each drain on ${target}`,
    { timeout: 600_000 },
    async (_, write) => {
      const text = write(target);
      expect(errorsOf(compileText(text))).toBe("");
      const running = await install(text, target, render);
      expect(await running.settle(), text).toEqual([]);
      expect(await endangered(running), text).toEqual([]);

      for (const { name } of running.nodes) {
        expect(await running.drain(name), text).toEqual([]);
        expect(await running.settle(), text).toEqual([]);
      }
    },
  );

  // Pulsar's chart requires a node for each of three ZooKeepers, bookies and brokers, and two proxies.
  const pending = target === "k8s" ? [] : Array(7).fill(expect.stringContaining("pulsar"));
  test(`on one node, ${pending.length} pods of the starter for ${target} wait`, async () => {
    const running = await install(production(target), target, render, { hosts: 1 });
    await expect.poll(() => running.settle(10), { timeout: 50_000 }).toEqual(pending);
  });
}

withOracle(
  newest.oracle,
  () => found,
  () => {
    const render = (texts) => texts.flatMap(objectsIn);
    judge("k8s", render);

    test("with four members of MinIO, one host holds its quorum, and cannot be drained", async () => {
      const text = production("k8s").replace("minio(6)", "minio(4)");
      expect(errorsOf(compileText(text))).toContain("minio would have 2 of its 4");
      const running = await install(text, "k8s", render);
      await running.settle();
      expect(await endangered(running)).toEqual(["minio: 2 of 4"]);

      const members = (await running.pods()).filter(({ metadata }) =>
        metadata.name.startsWith("minio"),
      );
      const [node] = [...Map.groupBy(members, ({ spec }) => spec.nodeName)].find(
        ([, own]) => own.length === 2,
      );
      expect(await running.drain(node, 20)).toContainEqual(expect.stringMatching(/^minio/));
    });

    test("without `tainted-nodes skip`, a control plane keeps members of MinIO pending", async () => {
      const text = production("k8s").replace("tainted-nodes skip", "");
      const running = await install(text, "k8s", render, { hasControlPlane: true });
      await expect
        .poll(() => running.settle(10), { timeout: 100_000 })
        .toEqual(Array(3).fill(expect.stringMatching(/^minio/)));
    });
  },
);

withOracle(
  "helm",
  () => (found.oracle ? findHelms() : found),
  ([helm]) => {
    // Only the stores: the operator itself creates the roles.
    judge("operator", (texts) => renderDependencies(texts, helm), programs.slice(0, 1));
    judge("helm", (texts) => renderRelease(texts, helm));
  },
);
