/** Follows the manual's recipe for CI, and on the starter its moves that `apply --move` cannot do. */
import { expect, test } from "vitest";
import { isAtLeast } from "../../src/catalog/version.ts";
import { recipe } from "../docs/recipes.ts";
import { firstRows, openJourney, pythonFor } from "./cluster.ts";
import { recipePrograms } from "./programs.ts";

const cluster = openJourney("recipes");
const { first, distributed, inCi } = recipePrograms(cluster.version);

async function applyWithQueuedRow(program) {
  // Only the queue has this row, unless this Milvus could lose it in any restart.
  await cluster.client("add", ...(isAtLeast(cluster.version, "2.4.6") ? ["--unflushed"] : []));
  cluster.write("cluster.mvs", program);
  await cluster.apply();
  await cluster.expectRows(cluster.rows + 1);
}

test("a throw-away Milvus takes rows, and leaves nothing behind, although a test fails", async () => {
  const [, { text }] = recipe("integration-tests", "Start a temporary Milvus in CI");
  const client = `${pythonFor(cluster.version)} -W ignore ${import.meta.dirname}/client.py \${MILVUS_URI##*:}`;
  cluster.write("ci.mvs", inCi);
  const { isGood, output, errors } = await cluster.attempt(`
    pytest() { ${client} fill; ${client} count --any-hit; false; }
    ${text.replace("milvus-ci", cluster.name)}`);

  expect([isGood, output], errors).toEqual([false, `${firstRows}\n`]);
  const left = "docker ps -aq --filter name=^$name; docker volume ls -q --filter name=^$name";
  expect(await cluster.shell(`rm -r ci ci.mvs; ${left}`)).toBe("");
});

test("go from standalone to distributed, and back", async () => {
  cluster.write("cluster.mvs", first);
  await cluster.apply();
  await cluster.fill();

  await applyWithQueuedRow(distributed);
  expect(await cluster.instances(/standalone/)).toEqual([]);
  await cluster.shell(`docker volume rm ${cluster.name}_standalone`);
  await applyWithQueuedRow(first);
});

test("move from MinIO to S3", async () => {
  const bucket = await cluster.startBucket();
  const [copy, , variables, start] = recipe("moving-data", "Move from MinIO to S3").map(
    ({ text }) =>
      text
        .replace("https://s3.example.com:443", `http://${bucket}`)
        .replace("my-bucket", "vectors")
        .replace(/ACCESS-KEY|SECRET-KEY/g, "minioadmin")
        .replace("milvusc apply", "$& --yes"),
  );

  await cluster.shell(copy);
  cluster.write("cluster.mvs", recipePrograms(cluster.version, bucket).onS3);
  cluster.write(".env", `${variables}\n`);
  await cluster.shell(`${start}\ndocker volume rm ${cluster.name}_minio`);
  expect(await cluster.shell("docker compose logs standalone")).toContain("data check: passed");
  await cluster.expectRows();
});
