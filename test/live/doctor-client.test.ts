/**
 * `milvusc doctor` against pymilvus: faults that only a client notices, and healthy clusters that must get no error.
 * `expectFirst` holds each fault against the client, here and in the doctor's other live tests.
 */
import { afterAll, describe, expect, test } from "vitest";
import { Cluster } from "./cluster.ts";
import {
  examine,
  examineWithWrite,
  expectFirst,
  expectNoError,
  handWritten,
  judge,
  type Report,
  until,
  useClient,
  writeFile,
} from "./doctor.ts";
import { canSearch, milvusVersion, python, smoke, usualQueue, withClusters } from "./smoke.ts";

const prepare = process.env.MILVUSC_LIVE_PREPARE ?? ":";
const timeout = 900_000;
const hasSecondApi = !/^2\.[23]\./.test(milvusVersion);
const placeAt = (port: number) => ({ host: "127.0.0.1", port, user: "", password: "" });
const commandsOf = ({ diagnostics }: Report) =>
  diagnostics.flatMap(({ commands }) => commands).join("\n");
const lineOf = ({ checks }: Report, wanted: string) => checks.find(({ name }) => name === wanted);

/** Without a search engine, the steps up to the flush must pass. */
async function expectWrite(cluster: Cluster, options = ""): Promise<string> {
  const report = await examineWithWrite(cluster, options);
  const { text = "" } = lineOf(report, "write") ?? {};
  const flush = hasSecondApi ? ", flush" : "";
  const rest = canSearch ? ", load, search and drop" : "(, load)? and drop";
  expect(text, JSON.stringify(report)).toMatch(new RegExp(`passed create, insert${flush}${rest}`));
  if (canSearch) expect(report.exit).toBe(0);
  return text;
}

await withClusters(() => {
  describe("a hand-written file", { timeout }, () => {
    const cluster = new Cluster("cluster doctor-client");
    const place = placeAt(21221);
    if (canSearch) useClient(cluster, place);
    const good = handWritten("doctor-client", place.port)
      .replace("    restart: on-failure\n", '    user: "0"\n')
      .replace(
        'COMMON_SESSION_TTL: "15"',
        `COMMON_SESSION_TTL: "30"\n      MQ_TYPE: ${usualQueue}`,
      );
    const withVariable = (line: string) => good.replace("      MQ_TYPE", `      ${line}\n$&`);
    const up = async (text = good) => {
      await writeFile(cluster, "docker-compose.yml", text);
      await cluster.tryShell(`${prepare} docker-compose.yml && docker compose up -d`);
    };
    const clear = async () => {
      await cluster.tryShell("docker compose down -v -t 1");
      await cluster.asRoot("rm -rf volumes saved-*");
    };
    const anew = async (text = good) => {
      await clear();
      await up(text);
      await until(cluster, "ready");
    };
    /** Runs Python with a connection, `create(name)` and `fill(collection, rows)`. */
    const client = async (script: string) => {
      await writeFile(
        cluster,
        "client.py",
        `import random, time
from pymilvus import *
connections.connect(host="127.0.0.1", port=${place.port})
def create(name, key="id", vector="vector"):
    fields = [FieldSchema(key, DataType.INT64, is_primary=True), FieldSchema(vector, DataType.FLOAT_VECTOR, dim=64)]
    return Collection(name, CollectionSchema(fields))
def fill(collection, rows):
    collection.insert([list(range(rows)), [[random.random() for _ in range(64)] for _ in range(rows)]])
    # After a restart, Milvus 2.3.5 refuses a flush until it has found its channels again.
    for left in reversed(range(40)):
        try: return collection.flush()
        except MilvusException:
            if not left: raise
            time.sleep(10)
${script}
`,
      );
      return (await cluster.shell(`${python} -W ignore client.py`)).trim();
    };
    const collections = () => client("print(*sorted(utility.list_collections()))");
    afterAll(() => cluster.remove(), timeout);

    test("healthy: a write leaves the collections as they were", async () => {
      await up();
      while ((await expectNoError(cluster)) !== "ready") await cluster.shell("sleep 2");
      await smoke(place, "--keep");
      const report = await expectFirst(cluster, "ready.requests", "ready");
      expect(lineOf(report, "collections")?.text).toBe(
        `1 of 1 collection asked: ${canSearch ? "1 loaded, 1 queried" : "none is loaded"}`,
      );
      expect(lineOf(report, "address")?.text).toBe("127.0.0.1:21221 leads to Milvus");
      await expectWrite(cluster);
      expect(await collections()).toBe("smoke");
    });

    test("healthy: an interrupted write is cleared up ten minutes later, and nothing else is", async () => {
      const list = `curl -s 127.0.0.1:${place.port}/v1/vector/collections`;
      await cluster.tryShell(`milvusc doctor --write & doctor=$!
        until ${list} | grep -q milvusc_doctor || ! kill -0 $doctor; do sleep 0.05; done; kill -9 $doctor`);
      const [leftover] = /milvusc_doctor_\w+/.exec(await collections()) ?? [];
      await expectWrite(cluster);
      expect(await collections()).toBe(`${leftover} smoke`);
      // The name has the time, so an older name stands for the wait.
      const old = `milvusc_doctor_${Math.floor(Date.now() / 1000) - 601}`;
      await client(
        `utility.rename_collection("${leftover}", "${old}_0000000a"); create("${old}_0000000b")`,
      );
      expect(await expectWrite(cluster)).toContain("1 leftover of earlier runs dropped");
      expect(await collections()).toBe(`${old}_0000000b smoke`);
      await client(`utility.drop_collection("${old}_0000000b")`);
    });

    test("healthy: a slow Milvus, and an orphan in the object store", async () => {
      await client('c = create("gone"); print(c.describe()["collection_id"]); c.drop()').then(
        (id) =>
          cluster.asRoot(
            `cd volumes/minio/a-bucket/files/insert_log; mkdir -p ${id}/1/2; echo >${id}/1/2/x`,
          ),
      );
      await cluster.shell("docker update --cpus 0.25 doctor-client-standalone-1");
      await expectNoError(cluster);
      await expectWrite(cluster);
      expect((await examine(cluster)).diagnostics.map(({ code }) => code)).not.toContain(
        "missing-data",
      );
    });

    test("the published port leads nowhere", async () => {
      await up(good.replace(":19530\n", ":19531\n"));
      const { diagnostics } = await expectFirst(cluster, "misrouted-address", "misrouted-address");
      expect(diagnostics[0]?.seen[0]).toContain("leads to port 19531 of standalone");
      await writeFile(cluster, "docker-compose.yml", good);
      await cluster.shell(diagnostics[0]?.commands.join("\n") ?? "");
      await until(cluster, "ready");
      await smoke(place, "--check");
    });

    test("the only network is internal", async () => {
      await cluster.shell("docker compose down -t 1");
      await up(`${good}networks: {default: {internal: true}}\n`);
      await expectFirst(cluster, "misrouted-address.internal", "misrouted-address");
    });

    test("the disk quota is reached", async () => {
      await anew(withVariable('QUOTAANDLIMITS_LIMITWRITING_DISKPROTECTION_DISKQUOTA: "1"'));
      await client('fill(create("large"), 8000)');
      await expectFirst(cluster, "denied-writes", "denied-writes");
      await expect(client('fill(Collection("large"), 1)')).rejects.toThrow(/quota/i);
      const report = await examineWithWrite(cluster);
      expect(report.exit).toBe(1);
      if (hasSecondApi) expect(lineOf(report, "write")?.text).toMatch(/^insert fails.*disk quota/);
      expect(await collections()).not.toContain("milvusc_doctor");
    });

    test("a setting denies writes", async () => {
      await anew(withVariable('QUOTAANDLIMITS_LIMITWRITING_FORCEDENY: "true"'));
      expect((await examineWithWrite(cluster)).diagnostics[0]).toMatchObject({
        code: "denied-writes",
        severity: "error",
      });
    });

    test.runIf(canSearch)("an index is damaged, and the advice brings all rows back", async () => {
      await anew();
      const index = `c.create_index("vector", {"index_type": "HNSW", "metric_type": "L2", "params": {"M": 8, "efConstruction": 64}}); c.load()`;
      await client(`c = create("books"); fill(c, 3000); ${index}`);
      await cluster.shell("docker compose stop");
      await cluster.asRoot(
        "find volumes/minio/a-bucket/files/index_files -type f -size +20k -exec truncate -s 3000 {} +",
      );
      await up();
      // It is only a warning until the failure in the log has lasted.
      await expect
        .poll(async () => (await examine(cluster)).status, { timeout: 240_000, interval: 8000 })
        .toBe("failing");
      const [found] = (await expectFirst(cluster, "unloaded-collection", "unloaded-collection"))
        .diagnostics;
      expect(found).toMatchObject({ severity: "error", message: expect.stringContaining("books") });
      expect(found?.seen.join("\n")).toContain("index_files");
      const rows = await client(
        `c = Collection("books"); c.release(); c.drop_index(); ${index}; print(len(c.query("id >= 0")))`,
      );
      expect(rows).toBe("3000");
      await until(cluster, "ready");
    });

    test.each([
      ["a second collection", "second"],
      ["more rows of the same collection", "first"],
    ])("etcd is a copy from before %s", async (_, name) => {
      await anew();
      await client('fill(create("first"), 500)');
      await cluster.shell("docker compose stop");
      await cluster.asRoot("cp -a volumes/etcd volumes/etcd.copy");
      // Stores that belong together may be started.
      await cluster.shell(commandsOf(await examine(cluster)));
      await expect
        .poll(async () => commandsOf(await examine(cluster)), { timeout: 90_000 })
        .toBe("docker compose up -d");
      await up();
      await until(cluster, "ready");
      await client(`fill(create("${name}"), 500)`);
      await cluster.shell("docker compose stop");
      await cluster.asRoot("cd volumes; mv etcd etcd.newest; mv etcd.copy etcd");
      const storesOnly = commandsOf(await examine(cluster));
      expect(storesOnly).toBe("docker start doctor-client-etcd-1 doctor-client-minio-1");
      await cluster.shell(storesOnly);
      const report = await expectFirst(cluster, "missing-data.older", "missing-data", "", 0);
      expect([report.diagnostics[0]?.message, commandsOf(report)]).toEqual([
        "etcd is older than the object store",
        "",
      ]);
      await cluster.shell("docker compose stop");
      await cluster.asRoot("cd volumes; rm -r etcd; mv etcd.newest etcd");
      await up();
      await until(cluster, "ready");
      expect(
        await client("print(sum(Collection(c).num_entities for c in utility.list_collections()))"),
      ).toBe("1000");
    });

    test("etcd's database is zeroed", async () => {
      await cluster.shell("docker compose stop");
      await cluster.asRoot(`db=volumes/etcd/member/snap/db; size=$(stat -c %s $db)
        truncate -s 8192 $db; truncate -s $size $db`);
      await up();
      await cluster.shell("sleep 60");
      const [found] = (await expectFirst(cluster, "unknown-failure.etcd", "unknown-failure", "", 0))
        .diagnostics;
      expect(found?.message).toMatch(/^etcd failed/);
      expect(found?.seen.join("\n")).toContain("panic");
    });

    test("the object store's disk is read-only", async () => {
      await anew();
      await up(good.replace("minio:/minio_data", "$&:ro"));
      const { diagnostics } = await expectFirst(
        cluster,
        "unwritable-folder.read-only",
        "unwritable-folder",
      );
      expect(diagnostics.map(({ message }) => message)).toEqual([
        "minio cannot write, because its disk is read-only",
      ]);
    });

    test("the object store's disk has no inodes, and then has some again", async () => {
      await clear();
      const disk =
        "disk: {driver_opts: {type: tmpfs, device: tmpfs, o: 'size=600m,nr_inodes=3000'}}";
      await up(`${good.replace("./volumes/minio", "disk")}volumes: {${disk}}\n`);
      await until(cluster, "ready");
      const inMinio = (script: string) =>
        cluster.tryShell(`docker compose exec -T minio sh -c '${script}'`);
      await inMinio("mkdir /minio_data/.filler; cd /minio_data/.filler; seq 3000 | xargs touch");
      const { diagnostics } = await expectFirst(cluster, "full-disk.inodes", "full-disk");
      expect(diagnostics[0]?.seen[0]).toContain("but 0 inodes");
      await inMinio("rm -r /minio_data/.filler");
      expect((await examine(cluster)).diagnostics.map(({ message }) => message).join()).not.toMatch(
        /is full|no inodes/,
      );
    });

    test("the image of Milvus does not exist", async () => {
      await clear();
      await writeFile(cluster, "docker-compose.yml", good.replace(/milvus:v\S+/, "$&999"));
      await cluster.tryShell("docker compose up -d --pull never");
      const { diagnostics } = await expectFirst(
        cluster,
        "stopped-container.image",
        "stopped-container",
        "",
        0,
      );
      expect(diagnostics[0]?.seen.join("\n")).toMatch(
        /has no container\nthe engine does not have the image/,
      );
    });

    test("a store has no volume, and the advice leads to `up` with all rows", async () => {
      const volume = "    volumes:\n      - ./volumes/etcd:/etcd\n";
      await anew(good.replace(volume, ""));
      await smoke(place, "--keep");
      const report = await examine(cluster);
      await cluster.shell(`set -e\n${commandsOf(report)}`);
      const [, folder] = /mount (\S+) at \/etcd/.exec(report.diagnostics[0]?.help ?? "") ?? [];
      await writeFile(cluster, "docker-compose.yml", good.replace("./volumes/etcd", folder ?? ""));
      const next = await expectFirst(cluster, "stopped.copied", "stopped", "", 0);
      expect(commandsOf(next)).toBe("docker compose up -d");
      await cluster.shell(commandsOf(next));
      await until(cluster, "ready");
      await smoke(place, "--check");
    });

    test(
      "a thousand collections take at most twice as long as ten",
      async () => {
        await anew();
        const fastest = async () => {
          const seconds = [];
          for (let run = 0; run < 5; run += 1)
            seconds.push((await cluster.tryShell("milvusc doctor")).seconds);
          return Math.min(...seconds);
        };
        await client('for n in range(10): create(f"c{n}")');
        const few = await fastest();
        await client('for n in range(10, 1000): create(f"c{n}")');
        const many = await fastest();
        const report = await examine(cluster);
        expect([report.status, lineOf(report, "collections")?.text]).toEqual([
          "ready",
          "30 of 1000 collections asked: none is loaded",
        ]);
        expect(many / few, `${few} s and ${many} s`).toBeLessThanOrEqual(2);
        process.stdout.write(`10 collections: ${few} s, 1,000 collections: ${many} s\n`);
      },
      2 * timeout,
    );
  });

  describe("emitted files", { timeout }, () => {
    const build = async (name: string, mode: string, body: string, before = ":") => {
      const text = `cluster ${name} ${mode} <\n  milvus ${milvusVersion}\n  ${body}\n>\n`;
      const cluster = new Cluster(text);
      cluster.write(text);
      await cluster.shell(`set -e; milvusc build cluster.mvs --target compose --out .\n${before}`);
      return cluster;
    };

    test("healthy: with TLS and a login, the token is used and never kept", async ({
      onTestFinished,
    }) => {
      const cluster = await build(
        "doctor-token",
        "standalone",
        `storage ${usualQueue}; expose client 127.0.0.1:21222; tls server { certificate secret own }
         authorization on`,
        `mkdir -p secrets/own; cd secrets/own
        openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -keyout tls.key -out tls.crt; chmod 644 *`,
      );
      onTestFinished(() => cluster.remove(), timeout);
      await cluster.start();
      await until(cluster, "running");
      expect(await examineWithWrite(cluster)).toMatchObject({ exit: 2, status: "running" });
      const login = "--token-env DOCTOR_TOKEN";
      process.env.DOCTOR_TOKEN = "root:test-password-3";
      expect(await examineWithWrite(cluster, login)).toMatchObject({ exit: 1, status: "failing" });
      process.env.DOCTOR_TOKEN = "root:Milvus";
      const report = await expectFirst(cluster, "ready.token", "ready", login);
      expect(lineOf(report, "address")?.outcome).toBe("passed");
      await expectWrite(cluster, login);
      expect(await cluster.shell("cat seen.json written.json")).not.toContain("root:Milvus");
    });

    test("the folder is renamed, and the advice brings all rows back", async ({
      onTestFinished,
    }) => {
      const cluster = await build(
        "doctor-moved",
        "standalone",
        'expose client 127.0.0.1:21223; target compose { data all "./data"; data-check-script file }',
        "mkdir former; mv compose.yaml *.sh former",
      );
      onTestFinished(() => cluster.remove(), timeout);
      await cluster.shell(`cd former; ${prepare} compose.yaml; docker compose up -d --wait`);
      await smoke(cluster.place, "--keep");
      await cluster.tryShell(
        "mv former renamed; cd renamed; docker compose restart -t 2 standalone",
      );
      const report = await expectFirst(cluster, "moved-project", "moved-project", "renamed", 0);
      expect(commandsOf(report)).toBe("docker compose -f renamed/compose.yaml up -d");
      await cluster.shell(commandsOf(report));
      await until(cluster, "ready", "renamed");
      await smoke(cluster.place, "--check");
    });

    test("only the query node has another root path", async ({ onTestFinished }) => {
      const cluster = await build(
        "doctor-roles",
        "distributed",
        `storage ${usualQueue === "rocksmq" ? "kafka(1)" : usualQueue}, etcd(1), minio(1)
         expose client 127.0.0.1:21224; data-check off`,
      );
      onTestFinished(() => cluster.remove(), timeout);
      if (canSearch) useClient(cluster, cluster.place);
      await cluster.start();
      await until(cluster, "ready");
      await smoke(cluster.place, "--keep");
      if (canSearch) expect((await judge(cluster)).exit).toBe(0);
      else await expectWrite(cluster);
      await cluster.shell(`echo 'services: {querynode: {environment: {ETCD_ROOTPATH: other}}}' >compose.override.yaml
        docker compose up -d --timeout 2 --no-deps querynode`);
      const { diagnostics } = await expectFirst(
        cluster,
        "divergent-role.distributed",
        "divergent-role",
      );
      expect(diagnostics.map(({ message }) => message)).toEqual([
        "querynode has another etcd.rootPath than the other roles",
      ]);
      await cluster.shell("rm compose.override.yaml");
      const report = await examine(cluster);
      expect(report.diagnostics[0]?.commands).toEqual([expect.stringMatching(/^milvusc apply/)]);
      const apply = `${report.diagnostics[0]?.commands[0]} --yes`;
      const explain = "milvusc explain data-left-behind";
      expect((await cluster.tryShell(apply)).errors).toContain(explain);
      const [allow] = /allow data-left-behind "REASON"/.exec(await cluster.shell(explain));
      await cluster.shell(`sed -i '1a ${allow}' cluster.mvs; ${apply}`);
      await until(cluster, "ready");
      await smoke(cluster.place, "--check");
    });
  });
});
