/** `milvusc doctor` on Docker and Podman: each fault that the tests cause is its first finding. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { withOracle } from "../oracles/support.ts";
import { Cluster } from "./cluster.ts";
import {
  examine,
  expectFirst,
  expectNoError,
  handWritten,
  otherPassword,
  password,
  useClient,
  watch,
  writeFile,
} from "./doctor.ts";
import { canSearch, milvusVersion, smoke, trySmoke, usualQueue, withClusters } from "./smoke.ts";

const prepare = process.env.MILVUSC_LIVE_PREPARE ?? ":";
const timeout = 900_000;
const image = `milvusdb/milvus:v${milvusVersion}`;

function program(name: string, port: number, more = ""): string {
  return `cluster ${name} standalone <
  milvus ${milvusVersion}
  storage rocksmq, etcd, minio { credentials secret "keys" }
  expose client 127.0.0.1:${port}
  target compose { data all "./data" }
  ${more}
>
`;
}

await withClusters(() => {
  describe("a hand-written file", { timeout }, () => {
    const cluster = new Cluster("cluster doctor-hand");
    const good = handWritten("doctor-hand", 22601);
    const place = { host: "127.0.0.1", port: 22601, user: "", password: "" };
    if (canSearch) useClient(cluster, place);
    const write = (text: string) => writeFile(cluster, "docker-compose.yml", text);
    const up = async (text: string) => {
      await write(text);
      await cluster.tryShell(
        `${prepare} docker-compose.yml && docker compose up -d --remove-orphans`,
      );
    };
    const upAndReady = async (text: string) => {
      await up(text);
      await expect
        .poll(async () => (await examine(cluster)).status, { timeout: 180_000, interval: 4000 })
        .toBe("ready");
    };
    const inMilvus = (lines: string) =>
      good.replace("    restart: on-failure\n", `$&    ${lines}\n`);
    afterAll(() => cluster.remove(), timeout);

    test("before the first start: a good machine, a folder of root, a port that is taken", async () => {
      await write(good);
      await expectFirst(cluster, "absent", "absent");
      await write(inMilvus('user: "999:999"'));
      await expectFirst(cluster, "unwritable-folder.before-start", "unwritable-folder");
      await write(good);
      const labels = "--label com.docker.compose.project=renamed-doctor-hand";
      await cluster.shell(`${prepare} docker-compose.yml
        docker run -d --name doctor-squatter ${labels} -p 127.0.0.1:22601:80 ${image} sleep 600`);
      await expectFirst(cluster, "occupied-host-port.before-start", "occupied-host-port");
      await up(good);
      const { diagnostics } = await expectFirst(
        cluster,
        "occupied-host-port",
        "occupied-host-port",
      );
      await cluster.shell(diagnostics[0]?.commands.join("\n") ?? "");
    });

    test("no error while it starts, or when it is ready", async () => {
      await up(good);
      await cluster.shell("docker compose restart standalone");
      for (let status = ""; status !== "ready"; ) {
        status = await expectNoError(cluster);
      }
      await smoke(place);
      expect((await expectFirst(cluster, "ready.hand-written", "ready")).notLookedAt).toEqual([]);
    });

    test("another folder has the same project", async () => {
      await cluster.shell("mkdir -p copy && cp docker-compose.yml copy/");
      await expectFirst(cluster, "foreign-project", "foreign-project", "copy");
      await cluster.shell("rm -r copy");
    });

    test("drift: a container changed by hand, and data somewhere else", async () => {
      await cluster.shell("docker update --memory 3g --memory-swap 3g doctor-hand-minio-1");
      const { diagnostics } = await expectFirst(
        cluster,
        "unapplied-change.by-hand",
        "unapplied-change",
      );
      await write(good.replace("./volumes/etcd", "./data/etcd"));
      await expectFirst(cluster, "drifted-data", "drifted-data");
      await write(good);
      await cluster.shell(diagnostics[0]?.commands.join("\n") ?? "");
      expect((await examine(cluster)).diagnostics.map(({ code }) => code)).not.toContain(
        "unapplied-change",
      );
    });

    test("the application dials its own loopback, or shares no network", async () => {
      // Under Milvus' own name, the image would count as a second Milvus, and `--write` would refuse.
      await cluster.shell(`docker tag ${image} doctor-app`);
      const app = (uri: string, more: string) =>
        `${good}  app:\n    image: doctor-app\n    command: [sleep, "600"]\n    environment:\n` +
        `      MILVUS_URI: ${uri}\n      SESSION_SECRET: ${otherPassword}\n${more}`;
      await up(app("http://127.0.0.1:19530", ""));
      await expectFirst(cluster, "misdirected-client.loopback", "misdirected-client");
      await up(app("http://standalone:19530", "    networks: [web]\nnetworks: {web: {}}\n"));
      await expectFirst(cluster, "misdirected-client.apart", "misdirected-client");
      await upAndReady(app("http://standalone:19530", ""));
    });

    test("etcd stalls", async () => {
      await upAndReady(good.replace("on-failure", "always"));
      await cluster.shell("docker compose pause etcd");
      await expectFirst(cluster, "stopped-container.paused", "stopped-container");
      await cluster.shell("sleep 25; docker compose unpause etcd");
      await expectFirst(cluster, "stalled-etcd", "stalled-etcd");
      await upAndReady(good.replace("on-failure", "always"));
      expect((await expectFirst(cluster, "stalled-etcd", "stalled-etcd")).status).toBe("ready");
    });

    test("etcd's quota, and the printed remedy brings all rows back", async () => {
      const small = good.replace("4294967296", "2097152");
      await upAndReady(small);
      await smoke(place, "--keep");
      await cluster.tryShell(`for n in 1 2 3 4 5 6; do
        head -c 600000 /dev/zero | tr '\\0' x | docker compose exec -T etcd etcdctl put filler; done; sleep 8`);
      const { diagnostics } = await expectFirst(
        cluster,
        "etcd-quota-exceeded",
        "etcd-quota-exceeded",
      );
      await write(small.replace("2097152", /\d{10}/.exec(diagnostics[0]?.help ?? "")?.[0] ?? ""));
      await cluster.shell(`set -e\n${diagnostics[0]?.commands.join("\n")}`);
      await expectFirst(cluster, "ready.after-quota", "ready");
      await smoke(place, "--check");
    });

    test("the store's login differs, and the printed remedy brings all rows back", async () => {
      await upAndReady(good);
      await smoke(place, "--keep");
      const changed = good.replace(
        `MINIO_ROOT_PASSWORD: ${password}`,
        `MINIO_ROOT_PASSWORD: ${otherPassword}`,
      );
      await up(changed);
      await cluster.shell("docker compose restart standalone; sleep 15");
      const { diagnostics } = await expectFirst(
        cluster,
        "refused-store-login",
        "refused-store-login",
      );
      expect(diagnostics[0]?.help).toContain(
        "MINIO_SECRET_ACCESS_KEY of Milvus to the value of MINIO_ROOT_PASSWORD",
      );
      await write(changed.replace(password, otherPassword));
      await cluster.shell(`set -e\n${diagnostics[0]?.commands.join("\n")}`);
      await expectFirst(cluster, "ready.after-login", "ready");
      await smoke(place, "--check");
    });

    test.each([
      ["refused-store-login.user", good.replace("ID: shop-user", "ID: other-user")],
      ["unreachable-store.name", good.replace("minio:9000", "storage:9000")],
      [
        "unreachable-store.network",
        `${good.replace("    command: etcd", "    networks: [back]\n$&")}networks: {back: {}}\n`,
      ],
      ["unreachable-store.port", good.replace("S: etcd:2379", "S: etcd:2479")],
      ["wrong-store-address.console", good.replace("minio:9000", "minio:9001")],
      ["wrong-store-address.tls", good.replace("      COMMON_", '      MINIO_USESSL: "true"\n$&')],
      [
        "wrong-store-address.bucket",
        good.replace("      COMMON_", "      MINIO_BUCKETNAME: A_b\n$&"),
      ],
      ["unwritable-folder", inMilvus('user: "999:999"')],
      [
        "hidden-configuration",
        good.replace("      - ./volumes/milvus", "      - ./configs:/milvus/configs\n$&"),
      ],
      ["out-of-memory", inMilvus("mem_limit: 24m\n    memswap_limit: 24m")],
      ["rejected-setting", good.replace("      COMMON_", "      MQ_TYPE: rabbitmq\n$&")],
      [
        "refused-container",
        good.replace(
          "[milvus, run, standalone]",
          "[milvus, run, standalone]\n    entrypoint: [/absent]",
        ),
      ],
      ["broken-health-check", good.replace("[CMD, curl,", "[CMD, absent,")],
      [
        "unknown-failure",
        good.replace(
          "--data-dir /etcd",
          "$& --initial-cluster other=http://other:2380 --wal-dir /dev/null/wal",
        ),
      ],
    ])("%s", async (name, text) => {
      await up(text);
      await cluster.tryShell("docker compose restart standalone; sleep 8");
      await expectFirst(cluster, name, name.split(".")[0] ?? "");
    });

    test("a proxy from the Docker client's settings", async () => {
      const proxy = "http://127.0.0.1:22699";
      await write(good);
      await cluster.shell(`mkdir -p client
        ln -sfn "\${DOCKER_CONFIG:-$HOME/.docker}/cli-plugins" client/cli-plugins
        echo '{"proxies": {"default": {"httpProxy": "${proxy}", "httpsProxy": "${proxy}"}}}' >client/config.json
        DOCKER_CONFIG=$PWD/client docker compose up -d --force-recreate`);
      await expectFirst(cluster, "inherited-proxy", "inherited-proxy");
    });

    test("etcd's files are damaged", async () => {
      await write(good);
      await cluster.shell("docker compose down");
      await cluster.asRoot("head -c 20000 /dev/urandom >volumes/etcd/member/snap/db");
      await up(good);
      await expectFirst(cluster, "damaged-store", "damaged-store");
    });

    test("the object store's disk is full", async () => {
      await cluster.shell("docker compose down");
      await cluster.asRoot("rm -rf volumes");
      await up(
        good.replace(
          "    volumes:\n      - ./volumes/minio:/minio_data",
          "    tmpfs: [/minio_data:size=40m]",
        ),
      );
      await cluster.shell("docker compose up -d --wait");
      await cluster.tryShell(
        "docker compose exec -T minio sh -c 'cat /dev/zero >/minio_data/filler'",
      );
      void trySmoke(place);
      await cluster.shell("sleep 30");
      await expectFirst(cluster, "full-disk", "full-disk");
    });
  });

  describe("emitted files", { timeout }, () => {
    const cluster = new Cluster(program("doctor-emitted", 22602));
    if (canSearch) useClient(cluster, { host: "127.0.0.1", port: 22602, user: "", password: "" });
    const values = (secret: string) =>
      writeFile(cluster, ".env", `KEYS_ACCESSKEY=shop-user\nKEYS_SECRETKEY=${secret}\n`);
    beforeAll(async () => {
      cluster.write(program("doctor-emitted", 22602));
      await cluster.build();
    });
    afterAll(() => cluster.remove(), timeout);

    test("a missing variable, the start, and a build that was never applied", async () => {
      await expectFirst(cluster, "unset-variable", "unset-variable");
      await values(password);
      const started = cluster.start();
      for (let status = ""; status !== "ready"; ) {
        status = await expectNoError(cluster);
      }
      await started;
      await smoke(cluster.place, "--keep");
      expect((await expectFirst(cluster, "ready.emitted", "ready")).diagnostics).toEqual([]);
      cluster.write(program("doctor-emitted", 22602, "standalone { memory 6Gi }"));
      await cluster.build();
      await expectFirst(cluster, "unapplied-change.build", "unapplied-change");
    });

    test("the login is changed on one side, and the printed remedy brings all rows back", async () => {
      await values(otherPassword);
      await cluster.shell(
        "docker compose up -d --no-deps minio && docker compose restart -t 2 standalone; sleep 10",
      );
      const { diagnostics } = await expectFirst(
        cluster,
        "refused-store-login.emitted",
        "refused-store-login",
      );
      const remedy = diagnostics[0]?.commands.join("\n").replace("milvusc apply", "$& --yes");
      await cluster.shell(`set -e\n${remedy}\ndocker compose up -d --wait`);
      await smoke(cluster.place, "--check");
    });

    test("the data check refuses", async () => {
      await cluster.shell("docker compose down -t 2");
      await cluster.asRoot("rm -rf data/etcd");
      await cluster.tryShell("docker compose up -d");
      await expectFirst(cluster, "refused-start", "refused-start");
    });
  });

  test("one container of `docker run`, whose embedded etcd reaches its quota", { timeout }, async ({
    onTestFinished,
  }) => {
    const cluster = new Cluster("cluster doctor-embedded");
    const place = { host: "127.0.0.1", port: 22605, user: "", password: "" };
    onTestFinished(async () => {
      await cluster.tryShell("docker rm -f doctor-embedded");
      await cluster.remove();
    }, timeout);
    const settings = (quota: string) =>
      writeFile(
        cluster,
        "etcd.yaml",
        `listen-client-urls: http://0.0.0.0:2379\nadvertise-client-urls: http://0.0.0.0:2379\nquota-backend-bytes: ${quota}\n`,
      );
    await settings("2097152");
    await cluster.shell(`docker run -d --name doctor-embedded -p 127.0.0.1:22605:19530 --stop-timeout 2 \\
      -e ETCD_USE_EMBED=true -e ETCD_DATA_DIR=/var/lib/milvus/etcd -e COMMON_STORAGETYPE=local \\
      -e ETCD_CONFIG_PATH=/milvus/configs/embedEtcd.yaml -e DEPLOY_MODE=STANDALONE \\
      -v "$PWD/volumes:/var/lib/milvus" -v "$PWD/etcd.yaml:/milvus/configs/embedEtcd.yaml" ${image} milvus run standalone`);
    expect((await expectFirst(cluster, "ready.embedded", "ready")).diagnostics).toEqual([]);
    await smoke(place, "--keep");
    await cluster.shell(`for n in 1 2 3 4 5 6; do
      printf '{"key": "eA==", "value": "%s"}' "$(head -c 800000 /dev/zero | tr '\\0' A)" |
        docker exec -i doctor-embedded curl -s localhost:2379/v3/kv/put -d @-; sleep 1; done`);
    const { diagnostics } = await expectFirst(
      cluster,
      "etcd-quota-exceeded.embedded",
      "etcd-quota-exceeded",
    );
    await settings(/\d{10}/.exec(diagnostics[0]?.help ?? "")?.[0] ?? "");
    await cluster.shell(`set -e\n${diagnostics[0]?.commands.join("\n")}`);
    await expectFirst(cluster, "ready.embedded", "ready");
    await smoke(place, "--check");
  });

  test("no error on a distributed cluster that starts or works", { timeout }, async ({
    onTestFinished,
  }) => {
    const text = `cluster doctor-distributed distributed <
  milvus ${milvusVersion}
  storage ${usualQueue === "rocksmq" ? "kafka(1)" : usualQueue}, etcd(3), minio(1)
  expose client 127.0.0.1:22603
>
`;
    const cluster = new Cluster(text);
    onTestFinished(() => cluster.remove(), timeout);
    await cluster.emit(text);
    await watch(cluster, cluster.start());
    await watch(cluster, smoke(cluster.place));
    expect(
      (await expectFirst(cluster, "ready.distributed", "ready")).diagnostics.map(
        ({ code }) => code,
      ),
    ).not.toContain("unapplied-change");
  });
});

const podman = process.env.MILVUSC_LIVE_PODMAN;

withOracle(
  "podman",
  () => (podman ? { oracle: podman } : { reason: "MILVUSC_LIVE_PODMAN is not set" }),
  () => {
    test("Podman: no error when it is ready, and a login that differs", { timeout }, async ({
      onTestFinished,
    }) => {
      const cluster = new Cluster("cluster doctor-podman");
      const good = handWritten("doctor-podman", 22604)
        .replace("image: m", "image: docker.io/m")
        .replace("image: m", "image: docker.io/m");
      onTestFinished(async () => {
        await cluster.tryShell("podman-compose down -v -t 1");
        await cluster.remove();
      }, timeout);
      await writeFile(cluster, "compose.yaml", good);
      await cluster.shell(
        `mkdir -p volumes/{etcd,minio,milvus}; ${podman} compose.yaml && podman-compose up -d`,
      );
      expect((await expectFirst(cluster, "ready.podman", "ready")).diagnostics).toEqual([]);
      await writeFile(cluster, "compose.yaml", good.replace(password, otherPassword));
      await cluster.shell("podman-compose down -t 1 && podman-compose up -d; sleep 15");
      await expectFirst(cluster, "refused-store-login.podman", "refused-store-login");
    });
  },
);
