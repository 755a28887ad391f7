/** Imports a running, hand-written standalone, and pastes the commands to switch and to go back. */
import { expect, test } from "vitest";
import { inVolumes, standalone } from "../review/import/files.ts";
import { Cluster, commandsIn } from "./cluster.ts";
import { milvusVersion, smoke, withClusters } from "./smoke.ts";

const project = "import-shop";
const password = "test-password-1";
const place = { host: "127.0.0.1", port: 21501, user: "", password: "" };

// The application is a TCP proxy, so every row that the client finds came through the old name and network.
const proxy = [
  "resolvers docker",
  " parse-resolv-conf",
  "listen milvus",
  " bind :19530",
  ` server milvus ${project}_milvus:19530 resolvers docker init-addr none`,
  "",
].join("\n");

const services = {
  minio: { environment: { MINIO_ACCESS_KEY: "shop", MINIO_SECRET_KEY: password } },
  milvus: {
    image: `milvusdb/milvus:v${milvusVersion}`,
    container_name: `${project}_milvus`,
    ports: ["127.0.0.1:21500:19530"],
    restart: "on-failure",
    environment: {
      MINIO_ACCESS_KEY_ID: "shop",
      MINIO_SECRET_ACCESS_KEY: password,
      MINIO_REGION: "us-east-1",
      MINIO_BUCKET_NAME: "products",
      ETCD_ROOT_PATH: "shop",
    },
  },
  app: {
    image: "haproxy:3.2-alpine",
    configs: [{ source: "app", target: "/usr/local/etc/haproxy/haproxy.cfg" }],
    ports: [`${place.host}:${place.port}:19530`],
    depends_on: ["milvus"],
  },
};

const top = (network: object) => ({
  name: project,
  networks: { default: network },
  configs: { app: { content: proxy } },
});
const ready = `for i in $(seq 180); do docker exec ${project}_milvus curl -fs localhost:9091/healthz && break; sleep 1; done`;

const milvusCommand = `docker inspect -f '{{.Config.Cmd}}' ${project}_milvus`;

const prepare = process.env.MILVUSC_LIVE_PREPARE ?? ":";

function start(cluster: Cluster, file: string, text: string) {
  return cluster.shell(
    `cat >${file} <<'END'\n${text}END\n${prepare} ${file} && docker compose up -d && ${ready}`,
  );
}

const direct = { ...place, port: 21500 };
const { environment: _, ...milvus } = services.milvus;
const named = { name: project };
const script = ["sh", "-c", "touch /tmp/prepared && exec minio server /objects"];
const inside = {
  ETCD_ENDPOINTS: undefined,
  MINIO_ADDRESS: undefined,
  ETCD_USE_EMBED: "true",
  DEPLOY_MODE: "STANDALONE",
  COMMON_STORAGETYPE: "local",
};

const refusedFiles = {
  "all three stores are in their containers": {
    etcd: {
      command:
        "etcd -listen-client-urls http://0.0.0.0:2379 -advertise-client-urls=http://etcd:2379",
    },
    minio: { volumes: [] },
    milvus: { ...milvus, volumes: [] },
  },
  "an embedded etcd is beside the volume": {
    etcd: undefined,
    minio: undefined,
    milvus: { ...milvus, environment: inside, depends_on: undefined },
  },
  "the object store has a script": { minio: { command: undefined, entrypoint: script }, milvus },
};

/** Own names for all services, two volumes and a folder. */
const ownNames = inVolumes(
  {
    app: { image: "debian:12-slim", command: "sleep infinity", depends_on: ["milvus"] },
    etcd: { container_name: `${project}-meta` },
    minio: { ...services.minio, container_name: `${project}-objects` },
    milvus: {
      ...services.milvus,
      environment: { ...services.milvus.environment, ROOTCOORD_DMLCHANNELNUM: "2" },
      volumes: ["./data:/var/lib/milvus"],
    },
  },
  { ...named, volumes: { meta: null, objects: null } },
)
  .replace("- etcd:/etcd", "- meta:/etcd")
  .replace(/(?<=^ {2}| - |: |\/\/)(etcd|minio)(?=:?$|:\d)/gm, "shop-$1");

await withClusters(() => {
  test("after --in-place, Compose and apply both switch, and the application keeps its container", {
    timeout: 1_200_000,
  }, async () => {
    const cluster = new Cluster(`cluster ${project}`);
    const application = () =>
      cluster.shell(
        `docker compose exec -T app bash -c ': </dev/tcp/milvus/19530' && docker compose ps -q app`,
      );
    try {
      await start(cluster, "docker-compose.yml", ownNames);
      await smoke(direct, "--keep");
      const id = await application();

      for (const byApply of [true, false]) {
        const report = await cluster.shell("milvusc import docker-compose.yml --in-place 2>&1");
        const forward = byApply ? "milvusc apply --yes" : /To switch: +(.*)/.exec(report)[1];
        await cluster.shell(`${forward} && ${ready}`);
        expect(await cluster.shell(milvusCommand)).toContain("data-check");
        await smoke(direct, "--check");
        expect(await application()).toBe(id);

        await cluster.shell(`${/To go back: +(.*)/.exec(report)[1]} && ${ready}`);
        expect(await cluster.shell(milvusCommand)).not.toContain("data-check");
        await smoke(direct, "--check");
        expect(await application()).toBe(id);
      }
    } finally {
      await cluster.remove();
    }
  });

  test.each([
    ["folders", "docker-compose.yml", standalone(services, top({ name: project }))],
    ["named volumes", "compose.yaml", inVolumes(services, top({ driver: "bridge" }))],
  ])(
    "the application finds all rows after the switch and after going back: %s",
    { timeout: 1_200_000 },
    async (_, file, text) => {
      const cluster = new Cluster(`cluster ${project}`);
      const application = () =>
        cluster.shell(`docker inspect -f '{{.State.StartedAt}}' ${project}-app-1`);
      const running = async () =>
        (await cluster.containers()).map((line) => line.split(" ")[0]).sort();
      try {
        await start(cluster, file, text);
        await smoke(place, "--keep");
        const started = await application();
        await cluster.shell(`milvusc import ${file} --out cluster.mvs --script switch.sh`);

        // Without the passwords, the commands stop before they touch a container.
        expect((await cluster.tryShell("sh switch.sh")).errors).toContain("MILVUS_MINIO_");
        expect(await running()).toEqual(["app", "etcd", "milvus", "minio"]);

        await cluster.shell(
          `printf '%s\\n' MILVUS_MINIO_ACCESS_KEY=shop MILVUS_MINIO_SECRET_KEY=${password} >.env`,
        );
        await cluster.shell("sh switch.sh");
        expect(await cluster.shell(milvusCommand)).toContain("data-check");
        await smoke(place, "--check");
        await smoke({ ...place, port: 21500 }, "--check");

        await cluster.shell("sh switch.sh back");
        await cluster.shell(ready);
        expect(await running()).toEqual(["app", "etcd", "milvus", "minio"]);
        await smoke(place, "--check");
        expect(await application()).toBe(started);
        expect(await cluster.shell(`cat ${file}`)).toBe(text);

        // The marks of the data check have stayed in the stores meanwhile.
        await cluster.shell(
          `rm cluster.mvs; milvusc import ${file} --out cluster.mvs --script switch.sh && sh switch.sh`,
        );
        expect(await cluster.shell(milvusCommand)).toContain("data-check");
        await smoke(place, "--check");
      } finally {
        await cluster.remove();
      }
    },
  );

  test("a project in a subfolder keeps its rows, also after a plain build of an edit", {
    timeout: 1_200_000,
  }, async () => {
    const cluster = new Cluster(`cluster ${project}`);
    const file = "milvus/docker-compose.yml";
    try {
      await cluster.shell(`set -e; mkdir milvus; cd milvus
cat >docker-compose.yml <<'END'\n${standalone({ milvus }, named)}END
        ${prepare} docker-compose.yml; docker compose up -d; ${ready}`);
      await smoke(direct, "--keep");
      const report = await cluster.shell(`milvusc import ${file} --out cluster.mvs --verbose 2>&1`);
      const [forward, back] = commandsIn(report);
      await cluster.shell(forward);
      await smoke(direct, "--check");

      await cluster.shell("sed -i 's/^>$/  config { log.level warn }\\n>/' cluster.mvs");
      const built = await cluster.shell("milvusc build 2>&1");
      expect(built).toContain(
        "compared with the earlier files in milvus\nwrote milvus/compose.yaml",
      );
      await cluster.shell("cd milvus && docker compose up -d --wait");
      await smoke(direct, "--check");
      expect(await cluster.shell("find . -maxdepth 2 -name volumes")).toBe("./milvus/volumes\n");

      await cluster.shell(`${back}\n${ready}`);
      await smoke(direct, "--check");
    } finally {
      await cluster.remove();
    }
  });

  test.each(Object.entries(refusedFiles))(
    "the commands of a refusal lead to an import with all rows: %s",
    { timeout: 1_200_000 },
    async (_, own) => {
      const cluster = new Cluster(`cluster ${project}`);
      try {
        await start(cluster, "docker-compose.yml", standalone(own, named));
        await smoke(direct, "--keep");
        const steps = commandsIn(
          (await cluster.tryShell("milvusc import docker-compose.yml")).errors,
        );
        const again = steps.pop();
        for (const step of steps) await cluster.shell(`${step}\n${ready}`);
        await smoke(direct, "--check");

        await cluster.shell(again.replace("--out", "--script switch.sh --out"));
        await cluster.shell("sh switch.sh");
        await smoke(direct, "--check");
        await cluster.shell(`sh switch.sh back\n${ready}`);
        await smoke(direct, "--check");
      } finally {
        await cluster.remove();
      }
    },
  );

  test("the bucket that a script sets is used once it is stated", {
    timeout: 1_200_000,
  }, async () => {
    const cluster = new Cluster(`cluster ${project}`);
    const command = [
      "bash",
      "-c",
      "sed -i 's/a-bucket/docs/' /milvus/configs/milvus.yaml && exec milvus run standalone",
    ];
    const switchWith = async (again: string) =>
      commandsIn(
        await cluster.shell(
          `rm -f cluster.mvs; { ${again.replace("--out", "--verbose --out")} } 2>&1`,
        ),
      );
    try {
      const text = standalone({ milvus: { ...milvus, command } }, named);
      await start(cluster, "docker-compose.yml", text);
      await smoke(direct, "--keep");
      expect(await cluster.shell("ls volumes/minio")).toBe("docs\n");
      const [again] = commandsIn(
        (await cluster.tryShell("milvusc import docker-compose.yml")).errors,
      );

      // After a wrong statement, the data check does not start Milvus on the empty bucket.
      const [wrong, undo] = await switchWith(again.replace(":NAME=VALUE", ""));
      expect((await cluster.tryShell(wrong)).isGood).toBe(false);
      await cluster.shell(`${undo}\n${ready}`);
      await smoke(direct, "--check");

      const [forward, back] = await switchWith(
        again.replace("NAME=VALUE", "minio.bucketName=docs"),
      );
      await cluster.shell(forward);
      await smoke(direct, "--check");
      await cluster.shell(`${back}\n${ready}`);
      await smoke(direct, "--check");
    } finally {
      await cluster.remove();
    }
  });

  test("the switch does not start a Milvus that would delete objects", {
    timeout: 1_200_000,
  }, async () => {
    const cluster = new Cluster(`cluster ${project}`);
    const objects = () =>
      cluster.shell(
        `docker run --rm -v "$PWD/volumes/minio:/objects" --entrypoint find ${milvus.image} /objects/a-bucket -type f | sort`,
      );
    try {
      await start(cluster, "docker-compose.yml", standalone({ milvus }, named));
      await smoke(direct, "--keep");
      await cluster.shell("sed 's|:v[0-9.]*$|:latest|' docker-compose.yml >latest.yml");
      const [version] = commandsIn((await cluster.tryShell("milvusc import latest.yml")).errors);
      expect(await cluster.shell(version)).toContain(milvusVersion);

      await cluster.shell("docker compose down");
      await cluster.asRoot("rm -r volumes/etcd");
      const before = await objects();
      expect(before).toContain("insert_log");
      const report = await cluster.shell(
        "milvusc import docker-compose.yml --out cluster.mvs --verbose 2>&1",
      );
      expect(report).toContain("Milvus DELETES the objects");
      expect((await cluster.tryShell(commandsIn(report)[0])).isGood).toBe(false);
      expect(await cluster.shell("docker compose logs milvus")).toContain(
        "data check: Milvus is not started",
      );
      expect(await objects()).toBe(before);
    } finally {
      await cluster.remove();
    }
  });
});
