/** Imports a running, hand-written standalone in both ways, and pastes the commands to switch and to go back. */
import { expect, test } from "vitest";
import { commandsIn } from "../support/shell-folder.ts";
import { openJourney } from "./cluster.ts";
import { handWritten, storePassword } from "./programs.ts";

const cluster = openJourney("import");
const file = handWritten("import", cluster.version);

async function expectRowsIn(whose) {
  await cluster.expectRows();
  const command = await cluster.shell("docker inspect -f '{{.Config.Cmd}}' $name-standalone-1");
  expect(command.includes("data-check")).toBe(whose === "emitted");
}

test("the script switches only with the passwords, and goes back", async () => {
  cluster.write("docker-compose.yml", file);
  await cluster.shell("docker compose up -d --wait");
  await cluster.fill();

  await cluster.shell("milvusc import docker-compose.yml --out cluster.mvs --script switch.sh");
  expect(await cluster.refusalOf("sh switch.sh")).toContain("MILVUS_MINIO_");
  cluster.write(
    ".env",
    `MILVUS_MINIO_ACCESS_KEY=shop-user\nMILVUS_MINIO_SECRET_KEY=${storePassword}\n`,
  );
  await cluster.shell("sh switch.sh");
  await expectRowsIn("emitted");

  await cluster.shell("sh switch.sh back");
  await expectRowsIn("own");
  expect(cluster.read("docker-compose.yml")).toBe(file);
});

test("after --in-place, apply switches, and the printed command goes back", async () => {
  const report = await cluster.shell(
    "rm cluster.mvs; milvusc import docker-compose.yml --in-place 2>&1",
  );
  await cluster.apply();
  await expectRowsIn("emitted");

  await cluster.shell(/To go back: +(.*)/.exec(report)[1]);
  await expectRowsIn("own");
});

test("the switch does not start a Milvus that would delete objects", async () => {
  const objects = async () =>
    (await cluster.asRoot("find volumes/minio/a-bucket -type f | sort")).output;
  await cluster.shell("docker compose down");
  await cluster.asRoot("rm -r volumes/etcd");
  const before = await objects();
  expect(before).toContain("insert_log");

  const report = await cluster.shell(
    "rm -f cluster.mvs; milvusc import docker-compose.yml --out cluster.mvs --verbose 2>&1",
  );
  expect(report).toContain("Milvus will DELETE any objects");
  expect((await cluster.attempt(commandsIn(report)[0])).isGood).toBe(false);
  expect(await cluster.shell("docker logs $name-standalone-1 2>&1")).toContain(
    "Milvus is not started",
  );
  expect(await objects()).toBe(before);
});
