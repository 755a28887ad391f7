/** `milvusc doctor` gives no all-clear for a Milvus that does not work, and its remedies keep the rows. */
import { afterAll, describe, expect, test } from "vitest";
import { hasFeature } from "../../src/compiler/catalog/version.ts";
import { Cluster } from "./cluster.ts";
import {
  examine,
  expectFirst,
  expectNoError,
  handWritten,
  type Report,
  until,
  useClient,
  watch,
  writeFile,
} from "./doctor.ts";
import { canSearch, milvusVersion, smoke, usualQueue, withClusters } from "./smoke.ts";

const prepare = process.env.MILVUSC_LIVE_PREPARE ?? ":";
const timeout = 900_000;
const image = `milvusdb/milvus:v${milvusVersion}`;
const readsRootPassword = hasFeature(milvusVersion, "rootPassword");
const placeAt = (port: number) => ({ host: "127.0.0.1", port, user: "", password: "" });
const commandsOf = ({ diagnostics }: Report) =>
  diagnostics.flatMap(({ commands }) => commands).join("\n");

await withClusters(() => {
  describe("a hand-written file", { timeout }, () => {
    const cluster = new Cluster("cluster doctor-evidence");
    const place = placeAt(22611);
    if (canSearch) useClient(cluster, place);
    const file = (queue = usualQueue) =>
      handWritten("doctor-evidence", place.port)
        .replace("    restart: on-failure\n", '    user: "0"\n')
        .replace('COMMON_SESSION_TTL: "15"', `COMMON_SESSION_TTL: "30"\n      MQ_TYPE: ${queue}`);
    // With a buffered log, Milvus 2.6 may end before it has written why.
    const unbuffered = file("rocksmq").replace(
      "      MQ_TYPE",
      '      LOG_ASYNCWRITE_ENABLE: "false"\n$&',
    );
    const up = async (text = file()) => {
      await writeFile(cluster, "docker-compose.yml", text);
      await cluster.shell(`${prepare} docker-compose.yml && docker compose up -d --remove-orphans`);
    };
    const anew = async (text = file()) => {
      await cluster.tryShell("docker compose down -t 1 --remove-orphans");
      await cluster.asRoot("rm -rf volumes");
      await up(text);
      await until(cluster, "ready");
    };
    afterAll(() => cluster.remove(), timeout);

    test("no error while it starts, is idle, or takes rows", async () => {
      await up();
      while ((await expectNoError(cluster)) !== "ready") await cluster.shell("sleep 2");
      await watch(cluster, smoke(place, "--keep"));
      const report = await expectFirst(cluster, "ready.evidence", "ready");
      expect(report).toMatchObject({
        diagnostics: [],
        notLookedAt: [],
        address: "127.0.0.1:22611",
      });
      expect(report.checks.some(({ name }) => name === "channels")).toBe(
        usualQueue === "woodpecker",
      );
    });

    test("an idle Milvus whose object store is frozen", async () => {
      await cluster.shell("sleep 30; docker compose kill -s STOP minio");
      const { diagnostics } = await expectFirst(
        cluster,
        "unresponsive-container.store",
        "unresponsive-container",
        "",
        0,
      );
      expect(diagnostics[0]?.message).toBe("minio runs, but does not answer");
      await cluster.shell("docker kill -s CONT doctor-evidence-minio-1");
      await until(cluster, "ready");
    });

    test("a warning that lasts is no finding while requests work", async () => {
      const request =
        "curl -s 'localhost:19530/v1/vector/collections/describe?collectionName=absent'";
      await writeFile(
        cluster,
        "volumes/milvus/ask",
        `for n in $(seq 120); do ${request}; sleep 0.4; done\n`,
      );
      await cluster.shell("docker compose exec -T standalone sh /var/lib/milvus/ask");
      expect(await examine(cluster)).toMatchObject({ status: "ready", diagnostics: [] });
    });

    test("a frozen Milvus", async () => {
      await cluster.shell("docker compose exec -T standalone bash -c 'kill -STOP -1'");
      const report = await expectFirst(
        cluster,
        "unresponsive-container",
        "unresponsive-container",
        "",
        0,
      );
      await cluster.shell(commandsOf(report));
      await until(cluster, "ready");
    });

    test("etcd is paused until Milvus ends", async () => {
      await cluster.shell(`docker compose pause etcd
        timeout 200 docker wait doctor-evidence-standalone-1; docker compose unpause etcd`);
      const report = await expectFirst(cluster, "stalled-etcd.ended", "stalled-etcd", "", 0);
      await cluster.shell(commandsOf(report));
      await until(cluster, "ready");
    });

    test("etcd's folder is moved away", async () => {
      await anew();
      await smoke(place, "--keep");
      await cluster.shell("docker compose stop");
      await expectFirst(cluster, "stopped", "stopped", "", 0);
      await cluster.asRoot("mv volumes/etcd volumes/etcd.away");
      expect(
        commandsOf(await expectFirst(cluster, "missing-data.folder", "missing-data", "", 0)),
      ).toBe("");
      await cluster.shell("docker compose down");
      expect(
        commandsOf(await expectFirst(cluster, "missing-data.down", "missing-data", "", 0)),
      ).toBe("");
      await up();
      const { diagnostics } = await expectFirst(cluster, "missing-data.running", "missing-data");
      expect(diagnostics[0]?.help).toMatch(/^Stop Milvus now/);
      await cluster.shell(diagnostics[0]?.commands.join("\n") ?? "");
      expect(
        commandsOf(await expectFirst(cluster, "missing-data.halted", "missing-data", "", 0)),
      ).toBe("");
    });

    test("a second standalone on the same etcd", async () => {
      await anew();
      const [, service = ""] = /\n {2}standalone:(.*)/s.exec(file()) ?? [];
      await up(
        `${file()}  second:${service.replace("volumes/milvus", "volumes/second").replace("22611", "22612")}`,
      );
      const { diagnostics } = await expectFirst(cluster, "shared-metadata", "shared-metadata");
      expect(diagnostics[0]?.message).toMatch(/(?=.*standalone-1)(?=.*second-1)/);
    });

    test.runIf(usualQueue === "woodpecker")("Woodpecker's object store is lost", async () => {
      await anew();
      await smoke(place);
      await cluster.shell("docker compose down");
      await cluster.asRoot("rm -rf volumes/minio");
      await up();
      for (let status = ""; status !== "failing"; await cluster.shell("sleep 4")) {
        ({ status } = await examine(cluster));
        expect(status).toMatch(/starting|failing/);
      }
      const { diagnostics, checks } = await expectFirst(
        cluster,
        "missing-objects",
        "missing-objects",
      );
      expect(diagnostics).toHaveLength(1);
      await expect
        .poll(async () => (await examine(cluster)).checks.at(-1) ?? checks, { timeout: 120_000 })
        .toMatchObject({ name: "channels", outcome: "failed" });
    });

    test.runIf(usualQueue === "woodpecker")("only Woodpecker's log is lost", async () => {
      await anew();
      await smoke(place, "--keep");
      await cluster.shell("docker compose down");
      await cluster.asRoot("rm -r volumes/minio/a-bucket/files/wp");
      await up();
      for (let status = ""; status !== "failing"; await cluster.shell("sleep 4")) {
        ({ status } = await examine(cluster));
        expect(status).toMatch(/starting|failing/);
      }
      await expectFirst(cluster, "unwritable-log", "unwritable-log", "", 0);
    });

    test.each([
      [
        "etcd",
        "dd if=/dev/urandom of=$(ls volumes/etcd/member/wal/*.wal) bs=1 seek=3000 count=8 conv=notrunc",
      ],
      ["rocksmq", "echo damaged >volumes/milvus/rdb_data/$(cat volumes/milvus/rdb_data/CURRENT)"],
    ])(
      "the files of %s are damaged, and the printed repair brings all rows back",
      async (name, damage) => {
        await anew(unbuffered);
        await smoke(place, "--keep");
        await cluster.shell("docker compose stop");
        await cluster.asRoot(damage);
        await up(unbuffered);
        await cluster.shell(
          commandsOf(await expectFirst(cluster, `damaged-store.${name}`, "damaged-store")),
        );
        await until(cluster, "ready");
        await smoke(place, "--check");
      },
    );
  });

  test("one container without a volume runs out of memory, and the remedy keeps its rows", {
    timeout,
  }, async ({ onTestFinished }) => {
    const cluster = new Cluster("cluster doctor-unkept");
    const place = placeAt(22613);
    onTestFinished(() => cluster.remove(), timeout);
    const file = `name: doctor-unkept
services:
  milvus:
    image: ${image}
    command: [milvus, run, standalone]
    environment:
      ETCD_USE_EMBED: "true"
      ETCD_DATA_DIR: /var/lib/milvus/etcd
      COMMON_STORAGETYPE: local
      DEPLOY_MODE: STANDALONE
    ports: [127.0.0.1:22613:19530]
`;
    await writeFile(cluster, "compose.yaml", file);
    await cluster.shell(`${prepare} compose.yaml && docker compose up -d`);
    await until(cluster, "ready");
    await smoke(place, "--keep");
    await cluster.shell(`docker compose stop; docker update --memory 12m --memory-swap 12m doctor-unkept-milvus-1
      docker compose start`);
    const { diagnostics } = await expectFirst(cluster, "out-of-memory.unkept", "out-of-memory");
    const { help = "", commands = [] } = diagnostics[0] ?? {};
    await cluster.shell(`set -e\n${commands.join("\n")}`);
    const [, folder, path] = /^First copy.*? mount (\S+) at (\S+)/.exec(help) ?? [];
    await writeFile(cluster, "compose.yaml", `${file}    volumes: ["${folder}:${path}"]\n`);
    await cluster.shell("docker compose up -d");
    await until(cluster, "ready");
    await smoke(place, "--check");
  });

  describe("emitted files", { timeout }, () => {
    const start = async (name: string, body: string, before = ":") => {
      const text = `cluster ${name} standalone <\n  milvus ${milvusVersion}\n  ${body}\n>\n`;
      const cluster = new Cluster(text);
      cluster.write(text);
      await cluster.shell(`set -e; milvusc build cluster.mvs --target compose --out .\n${before}`);
      return cluster;
    };

    test("an embedded etcd is asked on its own port, and a stop is no error", async ({
      onTestFinished,
    }) => {
      const cluster = await start(
        "doctor-inside",
        "storage embedded-etcd, local; expose client 127.0.0.1:22614",
      );
      onTestFinished(() => cluster.remove(), timeout);
      await watch(cluster, cluster.start());
      expect(await expectFirst(cluster, "ready.inside", "ready")).toMatchObject({
        notLookedAt: [],
      });
      await cluster.shell("docker compose stop");
      await expectFirst(cluster, "stopped.inside", "stopped", "", 0);
    });

    test.each([
      ["tls", "tls server { certificate secret own }", "ready"],
      ["mutual", "tls mutual { certificate secret own; ca secret own }", "running"],
      ["login", 'authorization on { root secret "root" }', readsRootPassword ? "ready" : "running"],
    ])("no error with %s, and with --env-file", async (name, statement, status) => {
      const cluster = await start(
        `doctor-${name}`,
        `storage ${usualQueue}, etcd, minio { credentials secret "keys" }; expose client 127.0.0.1:22615; ${statement}`,
        `printf 'KEYS_ACCESSKEY=shop-user\\nKEYS_SECRETKEY=test-password-1\\nROOT_PASSWORD=test-password-2\\n' >live.env
        mkdir -p secrets/own; cd secrets/own
        openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -keyout tls.key -out tls.crt
        cp tls.crt ca.crt; chmod 644 *`,
      );
      try {
        await cluster.shell(`set -a; . ./live.env; ${prepare} compose.yaml`);
        await cluster.shell("docker compose --env-file live.env up -d --wait");
        const { diagnostics } = await expectFirst(cluster, `${status}.${name}`, status);
        const ignoresPassword = name === "login" && !readsRootPassword;
        expect(diagnostics.map(({ code }) => code)).toEqual(
          ignoresPassword ? ["public-root-password"] : [],
        );
      } finally {
        await cluster.remove();
      }
    });

    test("a refused start, just after a restart", async ({ onTestFinished }) => {
      const cluster = await start(
        "doctor-refused",
        'expose client 127.0.0.1:22616; target compose { data all "./data" }',
      );
      onTestFinished(() => cluster.remove(), timeout);
      await cluster.start();
      await smoke(cluster.place, "--keep");
      await cluster.shell("docker compose down");
      await cluster.asRoot("rm -rf data/etcd");
      await cluster.tryShell("docker compose up -d");
      await expectFirst(cluster, "refused-start", "refused-start");
      await cluster.shell("docker compose restart -t 1");
      await expectFirst(cluster, "refused-start.restarted", "refused-start", "", 0);
    });
  });
});
