/** A bad edit is refused while Milvus serves, or its cause is shown. Undoing it brings the rows back. */
import { spawn } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { Applied } from "./applied.ts";
import { milvusVersion, python, smoke } from "./smoke.ts";
import { withNode } from "./upgraded.ts";

const timeout = 900_000;

/** Runs the chart's etcd without Bitnami's scripts, and gives Milvus 2.3 the addresses that only later ones read. */
const chartValues = `
etcd:
  command: [etcd]
  removeMemberOnContainerTermination: false
  livenessProbe: { enabled: false }
  readinessProbe: { enabled: false }
  customReadinessProbe: { tcpSocket: { port: 2379 }, periodSeconds: 2 }
standalone:
  extraEnv:
    - { name: ETCD_ENDPOINTS, value: "dev-etcd:2379" }
    - { name: MINIO_ADDRESS, value: "dev-minio:9000" }
`;

const crash = 'variables { GOMEMLIMIT "1Gi" }';

function badEditsOf(target, port) {
  const cluster = new Applied(target);
  const place = { host: "127.0.0.1", port, user: "", password: "" };
  const file = join(cluster.home, cluster.name, "cluster.mvs");
  const report = (text) => process.stdout.write(`${target}: ${text}\n`);
  let [program, answers, client] = ["", "", undefined];

  const edit = (from, to) => {
    expect(program).toContain(from);
    writeFileSync(file, program.replace(from, to));
  };

  beforeAll(async () => {
    writeFileSync(join(cluster.home, cluster.name, "own.yaml"), chartValues);
    const own = target === "helm" ? '; values "own.yaml"' : "";
    await cluster.init(
      `s/out "deploy"/&; service node-port ${port}${own}/`,
      `s/milvus ${milvusVersion}/&; config { common.gracefulStopTimeout 3 }/`,
      "s/127.0.0.1:19530/19530/",
    );
    program = readFileSync(file, "utf8");
    await cluster.shell("milvusc apply --yes");
    await smoke(place, "--keep");

    const words = [join(import.meta.dirname, "searches.py"), place.host, String(port)];
    client = spawn(python, words, { stdio: ["pipe", "pipe", "ignore"] });
    client.stdout.on("data", (chunk) => {
      answers += chunk;
    });
  }, timeout);

  afterAll(async () => {
    client?.kill();
    await cluster.remove();
  }, timeout);

  test("a missing image, a taken port and a quota fail no search", { timeout }, async () => {
    const pods = await cluster.instances();
    const expectRefusal = async (pattern) => {
      const { isGood, output } = await cluster.attempt("milvusc apply --yes --timeout 2m");
      expect(output).toMatch(pattern);
      expect(output).not.toMatch(/^\+ /m);
      expect([isGood, await cluster.instances()]).toEqual([false, pods]);
    };

    edit("standalone {", `standalone { image "127.0.0.1:1/milvusdb/milvus:v${milvusVersion}";`);
    await expectRefusal(/code: unpullable-image/);

    await cluster.shell(`k create service nodeport other --tcp=80 --node-port=${port + 1}`);
    edit(`node-port ${port}`, `node-port ${port + 1}`);
    await expectRefusal(/port is already allocated/);

    await cluster.shell("k create quota team --hard=limits.memory=7Gi");
    edit("..3Gi", "..5Gi");
    await expectRefusal(/allows 7Gi of limits.memory, but the namespace then needs 8Gi/);
    await cluster.shell("k delete quota team");

    expect(answers).toMatch(/^(?:ok\n)+$/);
    report(`${answers.match(/ok/g).length} searches, none failed`);
  });

  test.each([
    [
      "too much memory",
      "256Mi..3Gi",
      "640Gi",
      "standalone",
      /No node can run.*cannot be scheduled/s,
    ],
    [
      "a crashing Milvus",
      "standalone {",
      `standalone { ${crash};`,
      "standalone",
      /\| .*malformed GOMEMLIMIT/,
    ],
    [
      "a crashing etcd",
      "storage etcd",
      `storage etcd { ${crash} }`,
      "etcd",
      /\| .*malformed GOMEMLIMIT/,
    ],
  ])("%s is named, and undone", { timeout }, async (title, from, to, component, cause) => {
    edit(from, to);
    const { output, at } = await cluster.applyUntil(cause);
    if (process.env.VERBOSE) report(output);
    expect(output).toMatch(cause);

    // Kubernetes cannot know the cause before it has tried to schedule the pod, and to start its main container.
    const { items } = JSON.parse(await cluster.shell("k get pods -o json"));
    const { conditions } = items.find(({ metadata }) => metadata.name.includes(component)).status;
    const tried = conditions.filter(
      ({ type }) => type === "PodScheduled" || type === "Initialized",
    );
    const since =
      Math.max(...tried.map(({ lastTransitionTime }) => Date.parse(lastTransitionTime))) / 1000;
    report(`${title}: the cause was shown after at most ${Math.ceil(at - since)} seconds`);

    writeFileSync(file, program);
    await cluster.shell("milvusc apply --yes");
    await smoke(place, "--check");
  });
}

withNode(() => {
  describe("manifests", () => badEditsOf("k8s", 31830));
  describe("Helm", () => badEditsOf("helm", 31840));
});
