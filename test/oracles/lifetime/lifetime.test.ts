/**
 * The model of test/operate/apply/lifetime on the real tools. Nothing is shrunk, because a sequence takes minutes.
 * test/README.md has the variables.
 */
import { randomBytes } from "node:crypto";
import { appendFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { afterAll, beforeAll, expect, test } from "vitest";
import { isSample, runs } from "../../generator/runs.ts";
import { registry } from "../../operate/apply/lifetime/program.ts";
import {
  listFormerFaults,
  renderTally,
  runSequence,
  sequences,
} from "../../operate/apply/lifetime/sequences.ts";
import { versions } from "../../operate/apply/lifetime/site.ts";
import { commandOrThrow } from "../../support/command.ts";
import { isThere, oracleFolder, run, withOracle } from "../support.ts";
import { createImages } from "./image.ts";
import { Manifests, Release } from "./namespace.ts";
import { Project } from "./project.ts";

const { MILVUSC_NODE_KUBECONFIG, MILVUSC_NODE_LOAD, MILVUSC_HELM_CHART, ONLY } = process.env;
const lengths = (process.env.LENGTHS ?? "4,6,8,10").split(",").map(Number);
const hour = 3_600_000;
const images = [
  ...versions.map((version) => `milvusdb/milvus:v${version}`),
  "coreos/etcd:v3.5.25",
  "milvusdb/etcd:3.5.25-r1",
].map((image) => `${registry}/${image}`);

function findTools(...variables: string[]) {
  const missing = variables.filter((name) => !process.env[name]);
  if (missing.length > 0) return { reason: `set ${missing.join(" and ")}` };
  return isThere("docker", "info") ? { oracle: true } : { reason: "no Docker engine runs" };
}

/** Loads the images, and adds a storage class like the default one for each location. */
async function prepareNode(): Promise<void> {
  process.env.KUBECONFIG = MILVUSC_NODE_KUBECONFIG;
  await commandOrThrow(["sh", "-c", `${MILVUSC_NODE_LOAD} ${images.join(" ")}`], {
    timeoutSeconds: 900,
  });

  const standard = JSON.parse(
    run("kubectl", ["get", "storageclass/standard", "-o", "json"]).stdout,
  );
  const items = Array.from({ length: 12 }, (_, place) => ({
    ...standard,
    metadata: { name: `lifetime-${place}` },
  }));
  const input = JSON.stringify({ apiVersion: "v1", kind: "List", items });
  expect(run("kubectl", ["apply", "-f", "-"], { input }).status).toBe(0);
}

async function testSequences(target, count: number, Site): Promise<void> {
  const { seed, numRuns } = runs(count);
  const tally = new Map();
  const report = (line) =>
    appendFileSync(join(oracleFolder("lifetime"), "results.txt"), `${line}\n`);

  beforeAll(() => createImages(images), hour);
  afterAll(() => {
    process.stderr.write(`What ran on ${target}:\n${renderTally(tally)}`);
  });

  // Otherwise, manifests and Helm would get the same sequences.
  const drawn = await fc.sample(sequences(target, lengths), {
    seed: seed + target.length,
    numRuns: isSample ? 1 : numRuns,
  });
  // A sample has them only on Compose, where they are quickest.
  const formerFaults = isSample && target !== "compose" ? [] : listFormerFaults(["scripts"]);
  for (const [number, sequence] of [...drawn, ...formerFaults].entries()) {
    if (ONLY !== undefined && !ONLY.split(",").includes(String(number))) continue;

    test.concurrent(`sequence ${number}`, { timeout: hour }, async ({ expect }) => {
      const site = new Site(
        `life-${target}-${number}-${randomBytes(2).toString("hex")}`,
        number % 4 === 3,
      );
      await site.open?.();
      const fault = await runSequence(sequence, site, tally).catch((error) => error);
      report(`${site.name}: ${fault?.message.split("\n")[0] ?? "passed"}`);
      site.log(fault?.stack ?? "passed");
      await site.close();
      expect(fault, `SEED=${seed} ONLY=${number} repeats it. See ${site.logFile}`).toBeUndefined();
    });
  }
}

const forNode = ["MILVUSC_NODE_KUBECONFIG", "MILVUSC_NODE_LOAD"];

withOracle("lifetime-compose", findTools, () => testSequences("compose", 40, Project));

withOracle(
  "lifetime-k8s",
  () => findTools(...forNode),
  async () => {
    await testSequences("k8s", 15, Manifests);
    beforeAll(prepareNode, hour);
  },
);

withOracle(
  "lifetime-helm",
  () => findTools(...forNode, "MILVUSC_HELM_CHART"),
  async () => {
    await testSequences("helm", 15, Release);
    beforeAll(prepareNode, hour);
    beforeAll(
      () => commandOrThrow(["helm", "package", MILVUSC_HELM_CHART, "-d", oracleFolder("lifetime")]),
      hour,
    );
  },
);
