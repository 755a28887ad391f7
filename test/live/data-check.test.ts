/** The data check with a real Milvus: however it is started, no wrong store gets through, and nothing is deleted. */
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { awaitRecord, Checked, down, seconds, slow, standalone, twoDisks, up } from "./checked.ts";
import { production, productionValues } from "./cluster.ts";
import { smoke, withClusters } from "./smoke.ts";

const all = "$(docker compose ps -aq)";
const replace = (folder, copy) => `rm -rf ${folder}; cp -a copies/${copy}/${folder} ${folder}`;

function wrongStores(): void {
  const [name, port] = ["data-check-wrong", 20400];
  const cluster = new Checked(standalone(name, port));
  const save = async (copy) => {
    await cluster.shell(down);
    await cluster.asRoot(`mkdir -p copies/${copy}; cp -a ssd hdd copies/${copy}`);
  };

  beforeAll(async () => {
    await cluster.emit(standalone(name, port));
    await cluster.fill();
    await save("foreign");
    await cluster.shell(`${down} -v`);
    await cluster.asRoot("rm -r ssd hdd");
    await cluster.fill();
    await save("older");
    await cluster.start();
    await cluster.shell("docker compose pause etcd");
    await cluster.asRoot("mkdir copies/running; cp -a ssd copies/running");
    await cluster.shell("docker compose unpause etcd");
    await smoke(cluster.place, "--keep");
    await save("good");
  }, slow.timeout);
  beforeEach(async () => {
    await cluster.shell(`${down}; rm -f .env compose.override.yaml`);
    await cluster.asRoot(`${replace("ssd", "good")}; ${replace("hdd", "good")}`);
  }, slow.timeout);
  afterAll(() => cluster.remove(), slow.timeout);

  const noMark = "rm -r hdd/minio/a-bucket/files/milvusc-mark";
  test.each([
    ["an etcd of another cluster", "ssd", replace("ssd", "foreign"), "etcd is of another cluster"],
    [
      "the same, without a mark",
      "ssd",
      `${replace("ssd", "foreign")}; ${noMark}`,
      "etcd does not know",
    ],
    ["an etcd of an earlier start", "ssd", replace("ssd", "older"), "etcd is a copy from"],
    [
      "an etcd that was copied during the last run",
      "ssd",
      replace("ssd", "running"),
      "etcd is a copy from",
    ],
    ["an empty MinIO", "hdd/minio", "rm -r hdd/minio; mkdir hdd/minio", "is empty or missing"],
    ["an older MinIO", "hdd/minio", replace("hdd/minio", "older"), "older than etcd"],
    [
      "a newer MinIO",
      "ssd hdd/milvus",
      `${replace("ssd", "older")}; ${replace("hdd/milvus", "older")}`,
      "etcd is a copy",
    ],
    ["an empty RocksMQ", "hdd/milvus", "rm -r hdd/milvus", "the queue in"],
    ["empty stores", "ssd hdd", "rm -r ssd hdd; mkdir -p hdd/minio", "has held collections"],
  ])("%s", async (_, folders, mistake, cause) => {
    await cluster.asRoot(mistake);
    const objects = await cluster.objects();
    expect(await cluster.refusalOf(up)).toContain(cause);
    expect(await cluster.tryShell("docker compose run --rm data-check")).toMatchObject({
      isGood: false,
    });
    expect(await cluster.objects()).toEqual(objects);
    await cluster.shell(down);
    await cluster.asRoot(
      folders
        .split(" ")
        .map((folder) => replace(folder, "good"))
        .join(";"),
    );
    await cluster.expectRows();
  });

  const stores = "docker compose up -d --wait etcd minio";
  const mc =
    "docker compose exec -T -e MC_HOST_own=http://minioadmin:minioadmin@localhost:9000 minio mc";
  const writeMark = (text) => `printf '${text}' | ${mc} pipe own/a-bucket/files/milvusc-mark`;

  test.each([
    ["an etcd that has only its marks left", "by-dev/meta", ":", "etcd is empty"],
    ["an empty etcd, and a mark of zero bytes", "by-dev", writeMark(""), "etcd does not know"],
  ])("%s", async (_, deleted, mistake, cause) => {
    const objects = await cluster.objects();
    await cluster.shell(
      `${stores} && docker compose exec -T etcd etcdctl del --prefix ${deleted} && ${mistake}`,
    );
    expect(await cluster.refusalOf(up)).toContain(cause);
    expect(await cluster.objects()).toEqual(objects);
  });

  test("an older mark over the bucket of a running Milvus", async () => {
    await cluster.start();
    const mark = await cluster.shell(`${mc} cat own/a-bucket/files/milvusc-mark`);
    await cluster.shell(writeMark(mark.replace(/^\d+/, "2020")));
    const said = async () => (await cluster.said()).join("\n");
    await expect
      .poll(said, { timeout: 120_000, interval: 1000 })
      .toContain("warning: the stores disagree");
    await smoke(cluster.place, "--check");
    expect(await said()).not.toContain("Milvus is");
    expect(await cluster.refusalOf("docker compose restart standalone")).toContain(
      "overwritten it",
    );
  });

  test("a Milvus without tini is stopped too", async () => {
    await cluster.shell(
      "echo 'services: {standalone: {entrypoint: [env], restart: \"no\"}}' >compose.override.yaml",
    );
    await cluster.start();
    await cluster.shell("docker compose exec -T etcd etcdctl del --prefix by-dev/meta/root-coord");
    const state = () => cluster.shell("docker compose ps -a --format '{{.State}}' standalone");
    await expect.poll(state, { timeout: 120_000, interval: 1000 }).toContain("exited");
    expect((await cluster.said()).join()).toContain("Milvus is stopped: etcd is empty");
  });

  test("an empty etcd, through up, restart, docker start and --no-deps", async () => {
    const objects = await cluster.objects();
    await cluster.start();
    await cluster.shell(`docker stop --time 3 ${all}`);
    await cluster.asRoot("mv ssd ssd.away; mkdir ssd");
    for (const commands of [
      `docker start ${all}`,
      `${down}; ${up}`,
      "docker compose restart",
      "docker compose rm -sf standalone; docker compose up -d --no-deps standalone",
    ])
      expect(await cluster.refusalOf(commands)).toContain("etcd is empty");
    await seconds(30);
    expect(await cluster.objects()).toEqual(objects);
    await cluster.shell(down);
    await cluster.asRoot("rm -r ssd; mv ssd.away ssd");
    await cluster.expectRows();
  });

  test("a lost .env, which falls back to the old copy of etcd", async () => {
    await cluster.asRoot("cp -a ssd/etcd ssd/moved");
    await cluster.shell("echo ETCD_DIR=./ssd/moved >.env");
    await cluster.fill();
    await cluster.shell(`${down}; mv .env env.away`);
    const objects = await cluster.objects();
    expect(await cluster.refusalOf(up)).toContain("etcd is a copy from");
    expect(await cluster.objects()).toEqual(objects);
    await cluster.shell("mv env.away .env");
    await cluster.expectRows();
  });

  test.each([up, "docker compose up -d --no-deps minio"])(
    "another MinIO under a running Milvus: %s",
    async (command) => {
      await cluster.asRoot("rm -rf other; cp -a copies/foreign/hdd/minio other");
      const objects = await cluster.objects("other");
      await cluster.start();
      await cluster.shell(
        "echo 'services: {minio: {volumes: [./other:/data]}}' >compose.override.yaml",
      );
      expect(await cluster.refusalOf(command)).toContain("of another cluster");
      await seconds(30);
      expect(await cluster.objects("other")).toEqual(objects);
      await cluster.shell("rm compose.override.yaml");
      await cluster.expectRows();
    },
  );

  test("the printed command starts afresh, once", async () => {
    await cluster.asRoot("rm -r ssd");
    const [afresh] = /docker compose run .*ACCEPT.*/.exec(await cluster.refusalOf(up));
    await cluster.shell(`${afresh} && docker compose restart standalone`);
    await cluster.fill();
    await cluster.shell(down);
    await cluster.asRoot("rm -r ssd");
    expect(await cluster.refusalOf(up)).toContain("etcd is empty");
  });

  test("the control: with `data-check off`, an empty etcd deletes the objects", async () => {
    await cluster.emit(standalone(name, port, `${twoDisks}; data-check off`));
    await cluster.asRoot("rm -r ssd");
    expect(await cluster.objects()).not.toEqual([]);
    await cluster.start();
    await expect.poll(() => cluster.objects(), { timeout: 120_000, interval: 5000 }).toEqual([]);
  });
}

function otherStores(): void {
  const name = "data-check-other";
  const program = production(name, 20401);
  const cluster = new Checked(program);
  const fill = async (text, ...values) => {
    await cluster.remove();
    await cluster.emit(text);
    await cluster.shell(`echo '${productionValues}${values.join("\n")}' >.env`);
    await cluster.fill();
  };
  afterAll(() => cluster.remove(), slow.timeout);

  test("another root path in .env, and another queue", async () => {
    const text = production(name, 20401, "config { etcd.rootPath env ROOT }");
    await fill(text, "ROOT=one");
    expect(await cluster.refusalOf(`${down}; ROOT=two ${up}`)).toContain(
      'the data is in "etcd(1)/one',
    );
    await cluster.emit(text.replace("rocksmq", "pulsar"));
    expect(await cluster.tryShell("docker compose run --rm data-check")).toMatchObject({
      isGood: false,
    });
    await cluster.shell(
      "docker compose run --rm data-check 'rm -f /data/is' && docker compose run --rm data-check",
    );
    await cluster.emit(text);
    await cluster.expectRows();
  });

  test("`down -v` beside an external bucket", async ({ onTestFinished }) => {
    const store = new Checked("cluster data-check-bucket");
    onTestFinished(() => store.remove(), slow.timeout);
    const address = await store.startBucket("vectors", 20406);
    const external = `external s3 "${address}" { bucket vectors; region us-east-1; tls off; credentials secret "s3" }`;
    await fill(
      program.replace(/, minio.*/, `; ${external}`),
      "S3_ACCESSKEY=minioadmin",
      "S3_SECRETKEY=minioadmin",
    );
    await cluster.shell(awaitRecord);
    expect(await cluster.refusalOf(`${down} -v; ${up}`)).toContain("etcd is empty");
  });

  test("stores inside Milvus", async () => {
    const inside = (script) =>
      `${down} && docker compose run --rm data-check 'cd /var/lib/milvus; ${script}'`;
    await fill(program.replace(/etcd, minio.*/, "embedded-etcd, local"));
    await cluster.shell(inside("cp -a etcd older"));
    await cluster.expectRows();
    await cluster.shell(inside("mv etcd good"));
    expect(await cluster.refusalOf(up)).toContain("etcd is empty");
    await cluster.shell(inside("mv older etcd"));
    expect(await cluster.refusalOf(up)).toContain("etcd is a copy from");
    await cluster.shell(inside("rm -r etcd; mv good etcd"));
    await cluster.expectRows();
  });
}

await withClusters(() => {
  describe("wrong stores", slow, wrongStores);
  describe("other stores", slow, otherStores);
});
