/** Backups to a folder, with the commands that the manual and install-milvus.txt print. */
import { expect, test } from "vitest";
import { openJourney } from "./cluster.ts";
import { backupPrograms } from "./programs.ts";

const cluster = openJourney("backups");
const programs = backupPrograms(cluster.version);
const list = async () => (await cluster.shell("sh backup.sh list")).trim().split("\n");
let withRows = [];
let savedRows = 0;

test("the generated line for cron makes a backup", async () => {
  cluster.write("cluster.mvs", programs.first);
  await cluster.apply();
  await cluster.fill();

  const [, line] = /^ *0 2 \* \* \* (.*)/m.exec(cluster.read("install-milvus.txt"));
  cluster.write("../cron", line.replace("FOLDER", cluster.folder));
  await cluster.shell(
    `cd /; env -i HOME="$HOME" PATH=/usr/local/bin:/usr/bin:/bin DOCKER_HOST="$DOCKER_HOST" sh ${cluster.home}/cron`,
  );
  expect(await list()).toHaveLength(1);
  await cluster.expectRows();
});

test("a killed backup leaves the earlier one whole, and the next one starts Milvus", async () => {
  const state = () => cluster.shell("sh backup.sh list; cat backups/*/* | cksum");
  const before = await state();
  await cluster.interrupt("sh backup.sh", "Step 3 of 4");
  expect(await state()).toBe(before);

  const output = await cluster.shell("sh backup.sh 2>&1");
  expect(output).toMatch(/was killed.*Wrote.*Milvus is running/s);
  [withRows, savedRows] = [await list(), cluster.rows];
  await cluster.expectRows();
});

test("the backups with rows outlast an emptied cluster, and a killed restore", async () => {
  await cluster.shell("docker compose down -v --timeout 5; docker compose up -d --wait");
  await cluster.client("wait");
  await cluster.shell("sh backup.sh");
  const advice = await cluster.shell("sh backup.sh 2>&1");
  expect(advice).toContain("The cluster has no collections.");
  expect(await list()).toEqual([...withRows, expect.any(String), expect.any(String)]);

  await cluster.interrupt(/sh backup.sh restore .*/.exec(advice)[0], "Step 3 of 4");
  const { output } = await cluster.attempt("milvusc doctor");
  await cluster.shell(
    `${/sh \S+ restore --replace \S+/.exec(output)[0]}; docker compose up -d --wait`,
  );
  await cluster.expectRows(savedRows);
});

test("a deleted project comes back on another host, into folders", async () => {
  await cluster.shell("docker compose stop; sh backup.sh");
  await cluster.remove();

  cluster.clone("backups");
  cluster.write("cluster.mvs", programs.inFolders);
  await cluster.shell('milvusc build; sh backup.sh restore "$(sh backup.sh list | tail -n 1)"');
  await cluster.apply();
  await cluster.expectRows();
});
