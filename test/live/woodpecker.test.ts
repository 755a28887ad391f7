/** The data check with Woodpecker, whose writes hang if etcd and the bucket disagree. */
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { Checked, down, seconds, slow, standalone, twoDisks, up } from "./checked.ts";
import { countInserts, startInserts } from "./inserts.ts";
import { smoke, usualQueue, withClusters } from "./smoke.ts";

function withWoodpecker(): void {
  // With the interval that users have.
  const program = standalone("data-check-woodpecker", 20410, twoDisks, "woodpecker").replace(
    /; DATA_CHECK_SECONDS "2"/,
    "",
  );
  const cluster = new Checked(program);
  const save = (copy) => cluster.asRoot(`mkdir -p copies/${copy}; cp -a ssd hdd copies/${copy}`);
  const restore = (copy, ...folders) =>
    cluster.asRoot(
      folders.map((one) => `rm -rf ${one}; cp -a copies/${copy}/${one} ${one}`).join(";"),
    );
  const files = async (folder) => {
    await cluster.asRoot(`find ${folder} -name xl.meta | sort >files`);
    return cluster.shell("cat files");
  };

  beforeAll(async () => {
    cluster.write(program);
    await cluster.build();
    await cluster.start();
    await cluster.shell(down);
    await save("new");
    await cluster.fill();
    await cluster.shell(down);
    await save("filled");
  }, slow.timeout);
  beforeEach(async () => {
    cluster.write(program);
    await cluster.shell(`${down} -v; rm compose.yaml`);
    await cluster.build();
  }, slow.timeout);
  afterAll(() => cluster.remove(), slow.timeout);

  test.each([
    ["MinIO's folder", "filled", "hdd/minio"],
    ["etcd's folder", "filled", "ssd"],
    ["MinIO's folder, before the first collection", "new", "hdd/minio"],
    ["etcd's folder, before the first collection", "new", "ssd"],
  ])(
    "without %s, the printed way to start empty gives a Milvus that writes",
    async (_, copy, lost) => {
      await restore(copy, "ssd", "hdd");
      await cluster.asRoot(`rm -r ${lost}; mkdir -p hdd/minio/a-bucket/files`);
      const refusal = (await cluster.refusalOf(up)).replaceAll("data check: ", "");
      expect(refusal).not.toContain("ACCEPT");
      const keys = () => cluster.shell("docker compose exec -T etcd etcdctl get --prefix by-dev/");
      const before = [await files("hdd/minio/a-bucket/files"), await keys()];
      const [, lines, commands] = /build it again:\n((?: {2}.*\n)+)Then run:\n(.*)/.exec(refusal);
      cluster.write(program.replace(/>\n$/, `${lines}>\n`));
      expect(await cluster.build()).toMatchObject({ isGood: true });
      await cluster.shell(commands);
      const time = await smoke(cluster.place, "--keep");
      process.stdout.write(`a new collection had its rows after ${time} s\n`);
      expect(time).toBeLessThan(30);
      expect([await files("hdd/minio/a-bucket/files"), await keys()]).toEqual(before);
    },
  );

  test("a copy of the bucket from 30 seconds ago is refused, and the right bucket has every row", async () => {
    await restore("filled", "ssd", "hdd");
    await cluster.start();
    const inserts = await startInserts(cluster.place);
    await seconds(15);
    await cluster.shell("docker compose pause minio");
    await cluster.asRoot("mkdir -p copies/running/hdd; cp -a hdd/minio copies/running/hdd");
    await cluster.shell("docker compose unpause minio");
    await seconds(30);
    const { acknowledged } = await inserts.stop();
    await cluster.shell(down);
    await save("right");
    await restore("running", "hdd/minio");
    expect(await cluster.refusalOf(up)).toMatch(/is a copy from.*writes would hang/s);
    await cluster.shell(down);
    await restore("right", "hdd/minio");
    await cluster.start();
    expect(await countInserts(cluster.place)).toBe(acknowledged);
  });

  test("a bucket that is emptied under a writer gets a warning and no mark, and the next start is refused", async () => {
    await restore("new", "ssd", "hdd");
    await cluster.start();
    const inserts = await startInserts(cluster.place);
    const mc =
      "docker compose exec -T -e MC_HOST_own=http://minioadmin:minioadmin@localhost:9000 minio mc";
    await cluster.shell(`${mc} rm --recursive --force own/a-bucket/files`);
    const said = async () => (await cluster.said()).join();
    await expect
      .poll(said, { timeout: 60_000, interval: 1000 })
      .toContain("warning: the stores disagree");
    await seconds(25);
    await inserts.stop();
    expect(await said()).not.toContain("Milvus is");
    expect(await files("hdd/minio/a-bucket")).not.toContain("milvusc-mark");
    expect(await cluster.refusalOf("docker compose restart standalone")).toContain(
      "writes would hang",
    );
  });

  test("a bucket that has only lost its mark starts", async () => {
    await restore("filled", "ssd", "hdd");
    await cluster.asRoot("rm -r hdd/minio/a-bucket/files/milvusc-mark");
    await cluster.expectRows();
  });
}

await withClusters(() =>
  describe.skipIf(usualQueue !== "woodpecker")("Woodpecker", slow, withWoodpecker),
);
