/** The commands without arguments, from an empty folder to a Milvus with rows, and on to another `out`. */
import { readFileSync } from "node:fs";
import { afterAll, describe, expect, test } from "vitest";
import { Cluster } from "./cluster.ts";
import {
  canSearch,
  milvusVersion,
  smoke,
  usualQueue,
  withClusters,
  woodpeckerKeySed,
} from "./smoke.ts";

const prepare = process.env.MILVUSC_LIVE_PREPARE ?? ":";
const patience = 1_200_000;
const placeAt = (port) => ({ host: "127.0.0.1", port, user: "", password: "" });

/** Only what lets the test run with each Milvus series, and beside a cluster on the usual port. */
const adapt = (port) =>
  `sed -i.old -E 's/^  milvus .*/  milvus ${milvusVersion}/; s/:19530/:${port}/
    s/storage woodpecker/storage ${usualQueue}/; ${woodpeckerKeySed}' cluster.mvs`;

await withClusters(() => {
  describe("in an empty folder", () => {
    const cluster = new Cluster("cluster first-commands");
    const shell = (script) =>
      cluster.shell(`set -e; mkdir -p first-commands; cd first-commands\n${script}`);
    const place = placeAt(21500);
    afterAll(() => cluster.remove(), patience);

    test("init, build, up and doctor give a Milvus that works", { timeout: patience }, async () => {
      await shell(`milvusc init; ${adapt(place.port)}; milvusc build`);
      await shell(`${prepare} compose.yaml; docker compose up -d --wait`);
      expect(await shell("milvusc doctor")).toContain("Milvus is ready. No problems found.");
      await smoke(place);
    });

    test("the commands for a changed `out` keep the rows", { timeout: patience }, async () => {
      await shell(`docker compose down -v --timeout 1; rm compose.yaml data-check.yaml
        sed -i.old 's|out "."|out "deploy"; data all "./volumes"|' cluster.mvs
        milvusc build; cd deploy; docker compose up -d --wait`);
      await smoke(place, "--keep");
      const refusal = await shell(`sed -i.old 's|out "deploy"|out "ops/my milvus"|' cluster.mvs
        ! milvusc build 2>&1; [ ! -e ops ]`);
      const [, commands] = /run:\n\n(.*?)\n\n/s.exec(refusal);
      await shell(commands);
      await smoke(place, "--check");
      const report = await shell("milvusc doctor || true");
      expect(report).toContain("(ops/my milvus/compose.yaml, …)");
      // A Milvus without its search engine writes no insert_log, which the doctor rightly reports as missing.
      if (canSearch) expect(report).toContain("Milvus is ready. No problems found.");
      expect(await shell("milvusc build --check; find deploy -type f")).toBe("deploy/.gitignore\n");
      expect(await shell("cat 'ops/my milvus/.gitignore'")).toContain("volumes");
    });
  });

  // The recipe's program has a distributed cluster with Woodpecker.
  describe.skipIf(usualQueue !== "woodpecker")("development on Compose, production on Helm", () => {
    const cluster = new Cluster("cluster shop-dev");
    afterAll(() => cluster.remove(), patience);

    test("the recipe starts the development cluster", { timeout: patience }, async () => {
      const page = readFileSync("docs/configure/environments.md", "utf8");
      const [, program, commands] = /```mvs\n(.*?)```.*?```sh\n(.*?)```/s.exec(page);
      cluster.write(program);
      await cluster.shell(adapt(21501));
      const prepared = `milvusc build; ${prepare} deploy/dev/compose.yaml; ${commands.trim()} --yes`;
      expect(await cluster.shell(`set -e\n${prepared}`)).toContain("Milvus is ready");
      await smoke(placeAt(21501));
      await cluster.shell("milvusc build --check && [ -f deploy/prod/values.yaml ]");
    });
  });
});
