/** The data check with a real Milvus: it refuses no good start, and stops no good cluster. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { Checked, down, seconds, slow, standalone } from "./checked.ts";
import { canSearch, milvusVersion, smoke, withClusters } from "./smoke.ts";

function ofStandalone(): void {
  const name = "data-check-good";
  const program = standalone(name, 20407, 'target compose { data all env DATA "./data" }');
  const cluster = new Checked(program);
  const isHealthy = async () =>
    (await cluster.shell("docker compose ps standalone")).includes("(healthy)");
  const becomesHealthy = () =>
    expect.poll(isHealthy, { timeout: 180_000, interval: 1000 }).toBe(true);
  const said = () => cluster.said();

  beforeAll(() => cluster.emit(program));
  afterAll(() => cluster.remove(), slow.timeout);

  test("a first start that was interrupted twice", async () => {
    await cluster.start();
    await cluster.shell("docker compose kill && docker compose up -d && docker compose kill");
    await cluster.start();
  });

  test("Milvus gets the signal of `docker stop`", async () => {
    await cluster.shell("docker compose stop standalone");
    expect(await cluster.shell("docker compose ps -a --format '{{.ExitCode}}' standalone")).toMatch(
      /^0$/m,
    );
  });

  test("stop and start after `docker container prune`", async () => {
    await cluster.fill();
    await cluster.shell(`set -e
      docker container prune --force --filter label=com.docker.compose.project=${name}
      docker compose stop --timeout 3 && docker compose start`);
    await becomesHealthy();
    await smoke(cluster.place, "--check");
  });

  test("stores that come up a minute late, and a stop while it waits", async () => {
    await cluster.shell(
      "docker compose stop --timeout 3 && docker start $(docker compose ps -aq standalone)",
    );
    await seconds(10);
    await cluster.shell("docker compose stop standalone");
    // 137 would mean that Docker had to kill it.
    expect(await cluster.shell("docker compose ps -a --format '{{.ExitCode}}' standalone")).toMatch(
      /^143$/m,
    );
    await cluster.shell("docker start $(docker compose ps -aq standalone)");
    await seconds(60);
    expect((await said()).at(-1)).toContain("waiting for");
    await cluster.shell("docker start $(docker compose ps -aq etcd minio)");
    await becomesHealthy();
    await smoke(cluster.place, "--check");
  });

  test("kills during the check", async () => {
    await cluster.shell(`id=$(docker compose ps -q standalone)
      for delay in $(seq 0 0.05 1.5); do docker kill $id; docker start $id; sleep $delay; done`);
    await cluster.expectRows();
    expect((await said()).join()).not.toContain("Milvus is");
  });

  test("a bucket without its mark, as from another Compose file", async () => {
    await cluster.shell(`${down} -v`);
    await cluster.asRoot("rm -r data/data-check data/minio/a-bucket/files/milvusc-mark");
    await cluster.expectRows();
  });

  test("all stores from one earlier copy in other folders, which it says", async () => {
    await cluster.shell(down);
    await cluster.asRoot("cp -a data copy");
    await cluster.fill();
    await cluster.shell(`${down}; echo DATA=./copy >.env`);
    await cluster.expectRows();
    expect(await said()).toEqual([
      expect.stringContaining("passed"),
      expect.stringContaining("older than the last ones"),
    ]);
  });

  test("an override file that has always moved MinIO and named the bucket", async () => {
    await cluster.shell(`${down} -v
      echo 'services: {minio: {volumes: [./nas:/data]}, standalone: {environment: [MINIO_BUCKETNAME=own]}}' >compose.override.yaml`);
    await cluster.asRoot("rm -r copy");
    await cluster.fill();
    await cluster.shell(down);
    await cluster.expectRows();
    await cluster.asRoot("ls nas/own/files/milvusc-mark");
  });

  test("all collections dropped, also without the record and the mark", async () => {
    await smoke(cluster.place);
    await cluster.shell(down);
    await cluster.start();
    await cluster.shell(`${down} -v`);
    await cluster.asRoot("rm -r copy/data-check nas/own/files/milvusc-mark");
    await cluster.start();
  });
}

function ofReadOnlyBucket(): void {
  const program = standalone("data-check-quorum", 20409, "", "rocksmq, minio(4)");
  const cluster = new Checked(program);
  afterAll(() => cluster.remove(), slow.timeout);

  test("starts with a warning, and leaves one new mark in etcd however often", async () => {
    await cluster.emit(program);
    await cluster.fill();
    await cluster.shell("docker compose kill minio-0 minio-1");
    for (let round = 0; round < 2; round++) {
      const since = new Date().toISOString();
      await cluster.shell("docker restart --time 3 $(docker compose ps -q standalone)");
      const said = async () => (await cluster.said(since)).join();
      await expect
        .poll(said, { timeout: 120_000, interval: 1000 })
        .toMatch(/passed.*cannot be written/);
    }
    const health = () => cluster.shell("docker compose ps standalone");
    await expect.poll(health, { timeout: 180_000, interval: 1000 }).toContain("(healthy)");
    if (canSearch) await smoke(cluster.place, "--check");
    const marks = await cluster.shell(
      "docker compose exec -T etcd etcdctl get --prefix by-dev/milvusc",
    );
    expect(marks.match(/^new$/gm)).toHaveLength(1);
  });
}

function ofDistributed(): void {
  const name = "data-check-many";
  const program = `cluster ${name} distributed <
    milvus ${milvusVersion}
    roles { variables { DATA_CHECK_SECONDS "2" } }
    mixcoord x2
    storage kafka, etcd(3), minio(4)
    expose client 127.0.0.1:20408
  >`;
  const cluster = new Checked(program);
  const findings = () =>
    cluster.shell("docker compose logs | grep 'data check: Milvus is' || true");

  beforeAll(async () => {
    await cluster.emit(program);
    await cluster.fill();
  }, slow.timeout);
  afterAll(() => cluster.remove(), slow.timeout);

  test("two coordinators work for ten minutes while members of the stores are killed in turn", async () => {
    const members = ["etcd-0", "minio-0", "etcd-1", "minio-1", "etcd-2", "minio-2", "minio-3"];
    const marks = new Set();
    for (let round = 0, start = Date.now(); Date.now() - start < 600_000; round++) {
      const member = `${name}-${members[round % members.length]}-1`;
      await cluster.shell(`docker kill ${member}`);
      await seconds(10);
      await smoke(cluster.place, "--keep");
      await cluster.shell(`docker start ${member}`);
      await seconds(15);
      marks.add(await cluster.shell("docker compose exec -T mixcoord cat /data-check/held"));
    }
    expect(await findings()).toBe("");
    expect(marks.size).toBeGreaterThan(members.length);
    await cluster.expectRows();
  });

  test("one replaced member of each store starts, and an etcd with only new members is refused", async () => {
    await cluster.shell(`${down} && docker volume rm ${name}_etcd-0 ${name}_minio-0`);
    const manual = readFileSync(join(import.meta.dirname, "../../docs/deploy/compose.md"), "utf8");
    await cluster.shell(`set -e\n${/## Replace a replica.*?```sh\n(.*?)```/s.exec(manual)?.[1]}`);
    await cluster.expectRows();
    await cluster.shell(`${down} && docker volume rm ${name}_etcd-0 ${name}_etcd-1 ${name}_etcd-2`);
    await cluster.tryShell("timeout 120 docker compose up -d");
    await cluster.shell("docker start $(docker compose ps -aq mixcoord)");
    const said = () => cluster.shell("docker compose logs --no-log-prefix mixcoord");
    await expect.poll(said, { timeout: 180_000, interval: 2000 }).toContain("etcd is empty");
  });
}

await withClusters(() => {
  describe("a standalone", slow, ofStandalone);
  describe("a bucket that can be read but not written", slow, ofReadOnlyBucket);
  describe("a distributed cluster", slow, ofDistributed);
});
