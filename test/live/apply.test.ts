/** `milvusc apply` with the real tools, each time as far as a client's rows. */
import { delimiter } from "node:path";
import { expect, test } from "vitest";
import { Applied } from "./applied.ts";
import { milvusVersion, withClusters } from "./smoke.ts";
import { nextPatch, withNode } from "./upgraded.ts";

const timeout = 3_600_000;
const skipped = (process.env.MILVUSC_SKIP ?? "").split(",");
const helms = (process.env.MILVUSC_LIVE_HELMS ?? "helm").split(delimiter);

// On a busy machine, a question of the doctor may time out. The client is the proof.
const verdict = /^Milvus (?:is ready|runs, but)/m;

const image = `milvusdb/milvus:v${nextPatch}`;
const resources = { limits: { memory: "5Gi" } };

/** A colleague installs the next patch, with more memory. */
const hotfixes = {
  compose: `cp compose.yaml ../compose.yaml
    sed -i 's/milvus:v${milvusVersion}/milvus:v${nextPatch}/; s/memory: 3g/memory: 5g/' compose.yaml
    docker compose up -d --wait; cp ../compose.yaml compose.yaml`,
  k8s: `k patch statefulset standalone -p '${JSON.stringify({ spec: { template: { spec: { containers: [{ name: "standalone", image, resources }] } } } })}'
    k rollout status statefulset/standalone --timeout=10m`,
  helm: `helm upgrade dev milvus/milvus -n $namespace --reuse-values --wait --timeout 10m \\
    --version "$(sed -n 's/^# milvusc:place .*chart=//p' deploy/values.yaml)" \\
    --set image.all.tag=v${nextPatch} --set standalone.resources.limits.memory=5Gi >/dev/null`,
  operator: `k patch milvus dev --type=merge -p '${JSON.stringify({ spec: { components: { image, standalone: { resources } } } })}'
    sleep 20; k wait milvus dev --for=condition=milvusupdated --timeout=10m`,
};

async function expectNoChange(cluster) {
  const before = await cluster.instances();
  const output = await cluster.shell("milvusc apply --yes");
  expect(output).toContain(": nothing changes");
  expect(output).not.toMatch(/^\+ /m);
  expect(await cluster.instances()).toBe(before);
}

async function expectRefusal(cluster, script, pattern) {
  const before = await cluster.instances();
  const { isGood, output } = await cluster.attempt(script);
  expect(output).toMatch(pattern);
  expect([isGood, await cluster.instances()]).toEqual([false, before]);
}

function lifeOf(target, helm) {
  const title = `${helm ?? target}: from nothing, again, from a clone, a hotfix, and Ctrl-C`;
  test(title, { timeout }, async ({ onTestFinished }) => {
    const cluster = new Applied(target, helm);
    onTestFinished(() => cluster.remove(), 600_000);
    await cluster.init();

    expect((await cluster.attempt("milvusc apply </dev/null")).output).toContain("add --yes");
    expect(await cluster.shell("ls -A")).toBe("cluster.mvs\n");
    expect(await cluster.shell("milvusc apply --yes")).toMatch(verdict);
    await cluster.client("--keep");
    await expectNoChange(cluster);

    await expectRefusal(
      cluster,
      `mkdir ../clone; sed 's|// config { quota.*|config { minio.bucketName other }|' cluster.mvs >../clone/cluster.mvs
      cd ../clone; milvusc apply --yes`,
      /refused: data is at risk/,
    );

    await cluster.shell(hotfixes[target]);
    await expectRefusal(cluster, "milvusc apply --yes", /refused: the files have an older Milvus/);
    await cluster.shell(`sed -i 's/milvus ${milvusVersion}/milvus ${nextPatch}/' cluster.mvs`);
    expect(await cluster.shell("milvusc apply --dry-run")).toMatch(/memory: 5Gi -> 3Gi/);

    const [code, output] = await cluster.interruptAt(/^\+ /m);
    expect(code, output).toBe(130);
    expect(await cluster.shell("milvusc apply --yes")).toMatch(verdict);
    await cluster.client("--check");
    await expectNoChange(cluster);
  });
}

function secondTryOf(target, helm) {
  const title = `${helm ?? target}: a first installation that never started`;
  test(title, { timeout }, async ({ onTestFinished }) => {
    const cluster = new Applied(target, helm);
    onTestFinished(() => cluster.remove(), 600_000);
    const queue = skipped.includes("pulsar") ? "" : ", pulsar";
    await cluster.init(
      `s/storage etcd, minio/storage etcd(3), minio${queue}/`,
      "s|// storage-class standard|place all { node-label pool milvus }|",
    );

    const first = await cluster.attempt("milvusc apply --yes --timeout 40s");
    expect([first.isGood, first.output]).toEqual([
      false,
      expect.stringContaining("error[unschedulable-pod]"),
    ]);
    const claims = "k get pvc -o jsonpath='{range .items[*]}{.metadata.uid} {end}'";
    const before = (await cluster.shell(claims)).split(" ");

    const second = await cluster.shell("sed -i /node-label/d cluster.mvs; milvusc apply --yes");
    expect(second).toMatch(verdict);
    expect((await cluster.shell(claims)).split(" ")).toEqual(expect.arrayContaining(before));
    await cluster.client("--keep");
    await expectNoChange(cluster);
  });
}

await withClusters(() => lifeOf("compose"));

withNode(() => {
  lifeOf("k8s");
  secondTryOf("k8s");
  for (const helm of helms) {
    lifeOf("helm", helm);
    secondTryOf("helm", helm);
  }
  if (skipped.includes("operator")) test.skip("operator (skipped: it does not run on the node)");
  else lifeOf("operator");
});
