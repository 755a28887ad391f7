/** The clusters of README.md, and the first two of environments.md, each started, filled and searched. They need only Docker. */
import { expect, test } from "vitest";
import { openJourney } from "./cluster.ts";
import { forJourney, readmePrograms } from "./programs.ts";

const cluster = openJourney("readme");
const { version } = cluster;

async function applyAndSearch(options = "") {
  const output = await cluster.apply(options);
  expect(output).toMatch(/^Milvus (?:is ready|is running, but)/m);

  const [, reading] = /To see the password, run:\n(.*)/.exec(output) ?? [];
  if (reading) cluster.login = ["--password", (await cluster.shell(reading)).trim()];
  await cluster.fill();
}

async function startAnew() {
  await cluster.remove();
  cluster.clone();
}

test("the starter", async () => {
  await cluster.shell("milvusc init");
  cluster.write("cluster.mvs", forJourney(cluster.read("cluster.mvs"), "readme", version));
  await applyAndSearch();

  await cluster.shell("docker compose down; docker compose up -d --wait");
  await cluster.expectRows();
  expect(await cluster.shell("milvusc doctor --write")).toContain("Milvus is ready");
});

test("the one line", async () => {
  await startAnew();
  cluster.write("cluster.mvs", readmePrograms(version).oneLine);
  await cluster.shell("milvusc build; docker compose up -d --wait");
  await cluster.fill();
});

test("dev", async () => {
  await startAnew();
  cluster.write("cluster.mvs", readmePrograms(version).environments);
  await applyAndSearch("--cluster dev");
});

test("prod, with a local bucket", async () => {
  await startAnew();
  cluster.write("cluster.mvs", readmePrograms(version, await cluster.startBucket()).environments);
  await cluster.shell("milvusc build");
  cluster.write("deploy/prod/.env", "S3_ACCESSKEY=minioadmin\nS3_SECRETKEY=minioadmin\n");
  cluster.port += 1;
  await applyAndSearch("--cluster prod");

  cluster.login = [];
  await expect(cluster.client("login")).rejects.toThrow(/UNAUTHENTICATED|illegal connection/);
});
