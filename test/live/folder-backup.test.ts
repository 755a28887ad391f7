/** Backups to a folder, with the commands that docs/operate/backups.md and the header of compose.yaml print. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, test } from "vitest";
import { Cluster } from "./cluster.ts";
import { milvusVersion, smoke, usualQueue, withClusters } from "./smoke.ts";

const prepare = process.env.MILVUSC_LIVE_PREPARE ?? ":";
const manual = readFileSync(join(import.meta.dirname, "../../docs/operate/backups.md"), "utf8");
const blocks = [...manual.matchAll(/```sh\n(.*?)```/gs)].map(([, block]) =>
  block
    .replace("milvusc apply", "$& --yes")
    .replace(/milvusc (?:apply|build)/, "$& --target compose --out ."),
);
const pasted = (words: string) =>
  blocks.find((block) => block.includes(words)) ?? expect.unreachable(words);

const name = "backup-folder";
const program = (more: string, mode = "standalone") => `cluster ${name} ${mode} <
  milvus ${milvusVersion}
  expose client 127.0.0.1:21201
  allow known-vulnerability "a test of each line"
  backup "0 2 * * *" { to "./backups"; keep 2 }
  ${more}
>`;
const withLogin = `storage ${usualQueue}, etcd, minio { credentials secret "keys" }`;
const values = "printf 'KEYS_ACCESSKEY=operator\\nKEYS_SECRETKEY=test-password-1\\n' >.env";
const minutes = 60_000;

await withClusters(() => {
  const cluster = new Cluster(`cluster ${name}`);
  afterEach(async () => {
    await cluster.tryShell("umount backups");
    await cluster.remove();
  }, 15 * minutes);

  async function startWithRows(text: string) {
    cluster.write(text);
    await cluster.shell(`${values}; milvusc build cluster.mvs --target compose --out .`);
    await cluster.start();
    await smoke(cluster.place, "--keep");
  }

  /** Runs the header's line as cron does. A crontab would name the engine too, if it is not the default one. */
  const byCron = (folder: string) => `
    line=$(sed -n "s|^# *0 2 \\* \\* \\* \\(.*\\)FOLDER|\\1$PWD/${folder}|p" ${folder}/compose.yaml)
    (cd / && env -i HOME="$HOME" PATH=/usr/bin:/bin DOCKER_HOST="$DOCKER_HOST" sh -c "\${line:?}")`;

  test.each([
    ["volumes", program(`${withLogin}; target compose { data-check-script file }`), ""],
    ["volumes, into folders", program(withLogin), 'target compose { data all "./volumes" }'],
    [
      "one container with a folder",
      program('storage local, embedded-etcd, rocksmq; target compose { data all "./volumes" }'),
      "",
    ],
    ["several members", program("storage etcd(3), minio(4), kafka", "distributed"), ""],
  ])(
    "a deleted project comes back in another folder: %s",
    async (_, text, added) => {
      await startWithRows(text);
      await cluster.shell(byCron("."));
      await smoke(cluster.place, "--check");
      await cluster.shell(`set -e; docker compose down -v --timeout 5
      mkdir 'new home'; mv .env backups 'new home'; sed '$d' cluster.mvs >'new home/cluster.mvs'
      cd 'new home'; echo '${added} >' >>cluster.mvs
      ${pasted("backup.sh list")}
      ${pasted("backup.sh restore").replace(/shop_\w+/, () => '"$(sh backup.sh list)"')}`);
      await smoke(cluster.place, "--check");
    },
    30 * minutes,
  );

  test(
    "failed backups leave Milvus running and the earlier ones whole",
    async () => {
      await startWithRows(program(withLogin));
      await cluster.shell(pasted("sh backup.sh\n"));
      const state = () => cluster.shell("sh backup.sh list; cat backups/*/* | cksum");
      const [before, running] = [await state(), (await cluster.containers()).toSorted()];
      /** Sends the signal as soon as the first archive exists. */
      const killed = (signal: string) =>
        cluster.tryShell(`sh backup.sh &
      while kill -0 $! && ! ls backups/.*.partial/*.tar >/dev/null 2>&1; do sleep 0.05; done
      kill -${signal} $!; wait $!`);

      expect((await killed("TERM")).errors).toContain("The backup has failed");
      expect(await state()).toBe(before);
      expect((await cluster.containers()).toSorted()).toEqual(running);

      expect((await killed("KILL")).isGood).toBe(false);
      expect(await state()).toBe(before);
      // The next run starts what the killed one stopped. Its disk has room for the earlier backup and little more.
      const full =
        await cluster.tryShell(`rm backups/.*.partial/*.tar; mv backups kept; mkdir backups
      mount -t tmpfs -o size=$(($(du -sk kept | cut -f1) + 1024))k tmpfs backups && cp -a kept/. backups &&
      sh backup.sh`);
      expect(full.errors).toContain("has room for");
      expect(await state()).toBe(before);
      expect((await cluster.containers()).toSorted()).toEqual(running);

      // Drops the collection.
      await smoke(cluster.place);
      const refused = await cluster.tryShell('sh backup.sh restore "$(sh backup.sh list)"');
      expect(refused.isGood).toBe(false);
      const restored = await cluster.shell(
        /sh backup.sh restore --replace .*/.exec(refused.errors)?.[0] ?? "false",
      );
      await cluster.shell(/docker compose up .*/.exec(restored)?.[0] ?? "false");
      await smoke(cluster.place, "--check");
    },
    30 * minutes,
  );

  test(
    "an application that includes the file is neither stopped nor copied",
    async () => {
      cluster.write(program(`storage ${usualQueue}, etcd, minio`));
      const application = `name: ${name}
include: [milvus/compose.yaml]
services:
  app: { image: "milvusdb/milvus:v${milvusVersion}", entrypoint: [sleep, infinity], init: true, volumes: ["app:/app"] }
volumes: { app: {} }`;
      // The override file moves a store, so the copy has to follow it.
      const override = 'services: { etcd: { volumes: ["./moved:/etcd"] } }';
      await cluster.shell(`set -e; milvusc build cluster.mvs --target compose --out milvus; ${prepare} milvus/compose.yaml
      echo '${application}' >compose.yaml; echo '${override}' >compose.override.yaml
      docker compose up -d --wait; docker compose exec -T app sh -c 'echo order >/app/orders'`);
      await smoke(cluster.place, "--keep");
      const app = () =>
        cluster.shell(`docker compose exec -T app cat /app/orders
      docker inspect -f '{{.Id}} {{.State.StartedAt}}' $(docker compose ps -q app)`);
      const before = await app();
      await cluster.shell(byCron("milvus"));
      expect(
        await cluster.shell("for one in milvus/backups/*/*.tar; do tar -tf $one; done"),
      ).not.toContain("orders");
      await smoke(cluster.place);
      await cluster.shell(`set -e; sh milvus/backup.sh restore --replace "$(sh milvus/backup.sh list)"
      docker compose up -d --wait`);
      await smoke(cluster.place, "--check");
      expect(await app()).toBe(before);
    },
    30 * minutes,
  );
});
