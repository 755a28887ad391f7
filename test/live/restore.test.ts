/** The backup to a bucket and the restore drill work as install-milvus.txt prints them. */
import { expect, test } from "vitest";
import { openJourney } from "./cluster.ts";
import { productionValues, restorePrograms } from "./programs.ts";
import { milvusVersion, recent } from "./releases.ts";

const cluster = openJourney("restore", recent(milvusVersion));
cluster.login = ["--password", "Milvus"];

test("a copy gets all rows, and the original is not touched", async () => {
  cluster.write("cluster.mvs", restorePrograms(cluster.version, await cluster.startBucket()).first);
  cluster.write(".env", `${productionValues}S3_ACCESSKEY=minioadmin\nS3_SECRETKEY=minioadmin\n`);
  await cluster.apply();
  await cluster.fill();
  const [before, steps] = [await cluster.instances(), cluster.read("install-milvus.txt")];
  const printed = (pattern) => pattern.exec(steps)[0];

  const backup = (await cluster.shell(printed(/(?<=cd FOLDER && ).*/))).trim().split("\n").at(-1);
  const copy = `${cluster.name}-new`;
  cluster.write(`${copy}.mvs`, `${printed(/import ".*/)}\n${printed(/cluster \S+ extends .*/)}\n`);
  await cluster.shell(`${printed(/milvusc build .* --cluster .*/)}
    cp .env ${copy}; cd ${copy}; docker compose up -d --wait
    ${printed(/docker compose run .*RESTORE.*/).replace("BACKUP", backup)}`);

  const { port } = cluster;
  cluster.port = Number(printed(/(?<=expose client "127\.0\.0\.1:)\d+/));
  await cluster.client("load");
  expect(await cluster.client("count")).toBe(String(cluster.rows));
  await cluster.client("drop");
  await cluster.shell(`cd ${copy}; docker compose down -v --timeout 5`);

  cluster.port = port;
  expect(await cluster.instances()).toEqual(before);
  await cluster.expectRows();
});
