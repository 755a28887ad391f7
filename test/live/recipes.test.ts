/** Takes each recipe from the manual, and follows it on a Compose cluster with rows. */
import { expect, onTestFinished, test, vi } from "vitest";
import { isAtLeast, lineOf, lines } from "../../src/compiler/catalog/version.ts";
import { recipe } from "../docs/recipes.ts";
import { Cluster } from "./cluster.ts";
import { Reader } from "./reader.ts";
import { milvusVersion, usualQueue, withClusters } from "./smoke.ts";

vi.setConfig({ testTimeout: 1_800_000, hookTimeout: 300_000 });

const prepare = process.env.MILVUSC_LIVE_PREPARE ?? ":";
const hasAttu = !(process.env.MILVUSC_SKIP ?? "").split(",").includes("attu");
const newer = lines
  .slice(lines.indexOf(lineOf(milvusVersion)))
  .map(({ newest }) => newest)
  .find((version) => version !== milvusVersion);

function newReader(name: string, port: number): Reader {
  const reader = new Reader(name, port);
  onTestFinished(() => reader.cluster.remove());
  return reader;
}

async function started(name: string, port: number): Promise<Reader> {
  const reader = newReader(name, port);
  await reader.start();
  return reader;
}

await withClusters(() => {
  test.skipIf(!isAtLeast(milvusVersion, "2.4.7"))(
    "turn on a login, change the password of root, and reset a forgotten one",
    async () => {
      const reader = await started("passwords", 21700);
      async function acceptsOnly(password: string, ...others: string[]) {
        reader.password = password;
        await reader.hasRows();
        for (const other of others) expect((await reader.tryCount(other)).isGood).toBe(false);
      }
      const printed = await reader.follow(...recipe("passwords", "Turn on authentication"));
      const generated = (await reader.shell(/To read the password:\n(.*)/.exec(printed)[1])).trim();
      await acceptsOnly(generated, "", "Milvus");

      await reader.follow(...recipe("passwords", "Change the password of root"));
      await acceptsOnly("NEW-PASSWORD", generated);

      const asUser = (code: string, token: string) =>
        reader.follow({
          lang: "python",
          text: `from pymilvus import MilvusClient\nMilvusClient("http://127.0.0.1:19530", token="${token}").${code}`,
        });
      const [ownUser] = recipe("passwords", "Give an application its own user");
      if (isAtLeast(milvusVersion, "2.5.0"))
        await reader.follow({ ...ownUser, text: ownUser.text.replace("YOUR-", "NEW-") });
      else await asUser('create_user("shop", "SHOP-PASSWORD")', "root:NEW-PASSWORD");
      reader.words.set("NEW-PASSWORD", "third $password");
      const [, variable, commands] = recipe("passwords", "Reset a forgotten password of root");
      expect(await reader.follow(variable, commands)).toMatch(/^1$/m);
      await acceptsOnly("third $password", "NEW-PASSWORD", "Milvus", "");
      await asUser("list_collections()", "shop:SHOP-PASSWORD");
    },
  );

  test.skipIf(!isAtLeast(milvusVersion, "2.4.7"))(
    "reset the password in an embedded etcd",
    async () => {
      const reader = newReader("embedded", 21760);
      const [line, variable, , commands] = recipe(
        "passwords",
        "Reset a forgotten password of root",
      );
      await reader.init();
      const stores = "- storage woodpecker, etcd, minio\n+ storage rocksmq, embedded-etcd, local";
      await reader.follow({ lang: "diff", text: `${stores}\n+ ${line.text}` });
      await reader.shell(
        "echo MILVUS_ROOT_PASSWORD=forgotten >.env; milvusc build\ndocker compose up -d --wait",
      );
      reader.password = "forgotten";
      await reader.fill();
      await reader.follow(variable, commands);
      expect((await reader.tryCount()).isGood).toBe(false);
      reader.password = "NEW-PASSWORD";
      await reader.hasRows();
    },
  );

  test("everyday edits, and a stop", async () => {
    const reader = await started("everyday", 21765);
    const inspect = (service: string, field: string) =>
      reader.shell(`docker inspect --format '{{.${field}}}' "$(docker compose ps -q ${service})"`);
    const etcd = await inspect("etcd", "Id");

    await reader.follow(...recipe("sizes", "Give Milvus more memory"));
    expect(Number(await inspect("standalone", "HostConfig.Memory"))).toBe(8 * 2 ** 30);

    const milvus = await inspect("standalone", "Id");
    await reader.follow(...recipe("stopping", "Restart Milvus"));
    expect(await inspect("standalone", "Id")).not.toBe(milvus);
    expect(await inspect("etcd", "Id")).toBe(etcd);

    await reader.follow(...recipe("compose", "Choose the subnet"));
    expect(await reader.shell(`docker network inspect ${reader.project}_backend`)).toContain(
      "10.89.1.0/24",
    );

    const [stop, start] = recipe("stopping", "Stop a cluster");
    await reader.follow(stop);
    expect(await reader.cluster.containers()).toEqual([""]);
    await reader.follow(start);
    await reader.shell("docker compose stop");
    await reader.follow(start);
    await reader.hasRows();

    reader.port += 1;
    reader.words.set("127.0.0.1:19531", `127.0.0.1:${reader.port}`);
    await reader.follow(...recipe("connecting", "Change the port"));
    await reader.hasRows();
  });

  test("replace minioadmin", async () => {
    const reader = await started("minioadmin", 21705);
    await reader.follow(...recipe("passwords", "Replace `minioadmin`"));
    const listing = await reader.attempt(
      "docker compose exec -e MC_HOST_old=http://minioadmin:minioadmin@localhost:9000 minio mc ls old",
    );
    expect(listing.errors).toContain("Access Key Id you provided does not exist");
    await reader.hasRows();
    expect(await reader.shell("milvusc doctor 2>&1")).toContain(" is ready");
  });

  test.skipIf(!isAtLeast(milvusVersion, "2.5.0"))("open the web consoles", async () => {
    const reader = await started("consoles", 21710);
    const [edit, commands] = recipe("connecting", "Open the web UIs");
    const text = hasAttu ? edit.text : edit.text.replace(/\n.*attu.*/g, "");
    await reader.follow({ ...edit, text }, commands);
    const pages = ["http://127.0.0.1:9091/webui/", ...(hasAttu ? ["http://127.0.0.1:3000"] : [])];
    for (const page of pages)
      await expect
        .poll(async () => (await fetch(reader.adapted(page))).text(), { timeout: 60_000 })
        .toMatch(/<html/i);
    await reader.hasRows();
  });

  test("raise the gRPC limit", async () => {
    const reader = await started("grpc", 21715);
    // 70 MiB of vectors.
    const rows = 35_840;
    expect((await reader.tryInsert(rows)).errors).toContain("received message larger than max");
    await reader.follow(...recipe("connecting", "Raise the gRPC limit"));
    await reader.insert(rows);
    await reader.hasRows();
  });

  test("move the data to another disk", async () => {
    const reader = await started("disk", 21720);
    const disk = `${(await reader.cluster.shell("pwd")).trim()}/disk`;
    reader.words.set("/mnt/big", disk);
    await reader.follow(...recipe("disks", "Move the data to another disk"));
    expect(await reader.shell(`ls ${disk}/*`)).toMatch(/etcd\nminio\nstandalone/);
    expect(await reader.shell(`docker volume ls -q -f name=${reader.project}_`)).not.toMatch(
      /etcd|minio|standalone/,
    );
    await reader.shell("milvusc build --check");
    await reader.hasRows();
  });

  test("add members to etcd", async () => {
    const reader = await started("members", 21725);
    await reader.follow(
      ...recipe("moving-data", "Add members to etcd or MinIO, or rename a cluster"),
    );
    await reader.shell(`docker volume rm ${reader.project}_etcd; docker compose stop etcd-0`);
    await reader.hasRows();
  });

  test("move from MinIO to S3", async () => {
    const reader = await started("s3", 21730);
    const store = new Cluster("cluster recipes-s3-store");
    onTestFinished(() => store.remove());
    const address = await store.startBucket("my-bucket", 21733);
    reader.words
      .set("https://s3.example.com:443", `http://${address}`)
      .set("s3.example.com:443", address)
      .set("ACCESS-KEY", "minioadmin")
      .set("SECRET-KEY", "minioadmin");
    await reader.follow(...recipe("moving-data", "Move from MinIO to S3"));
    await reader.shell(`docker volume rm ${reader.project}_minio`);
    expect(await reader.shell("docker compose logs standalone")).toContain("data check: passed");
    await reader.hasRows();
    await reader.shell("sed -i.old /allow/d cluster.mvs; milvusc build");
  });

  test.skipIf(usualQueue !== "woodpecker")("go from standalone to distributed", async () => {
    const reader = await started("distributed", 21735);
    const [edit, commands] = recipe("moving-data", "Go from standalone to distributed");
    await reader.follow(edit, commands);
    await reader.shell(`docker volume rm ${reader.project}_standalone`);
    expect((await reader.cluster.containers()).join("\n")).not.toContain("standalone");
    await reader.hasRows();

    await reader.insert();
    const text = edit.text.replace(/^[-+]/gm, (sign) => (sign === "-" ? "+" : "-"));
    await reader.follow({ ...edit, text }, commands);
    await reader.hasRows();
  });

  test("move to another machine", async () => {
    const reader = await started("machine", 21740);
    const [edit, leave, arrive] = recipe("moving-data", "Move to another host");
    reader.words.set("rsync -a", "mkdir -p ../new; cp -a").set("NEW-MACHINE:shop/", "../new/");
    reader.words.set("~/milvus-backups", "./milvus-backups").set("NEW-MACHINE:", "../new/");
    await reader.shell("touch .env");
    await reader.follow(edit, leave);
    await reader.shell("docker compose down -v");
    reader.folder = "new";
    await reader.follow(arrive);
    await reader.hasRows();
  });

  test("remove a cluster", async () => {
    const reader = await started("removed", 21755);
    const printed = await reader.shell("milvusc destroy");
    expect(await reader.cluster.containers()).toEqual([""]);
    await reader.shell(/docker volume rm .*/.exec(printed)[0]);
    const left = await reader.shell(
      `docker compose ls --all; docker ps --all; docker volume ls; docker network ls`,
    );
    expect(left).not.toContain(reader.project);
  });

  test.skipIf(newer === undefined)("upgrade, and go back", async () => {
    const reader = await started("upgrade", 21745);
    onTestFinished(() => reader.shell(`docker volume rm -f ${reader.project}-${milvusVersion}`));
    reader.words.set("milvus 3.0.6", `milvus ${newer}`);
    const image = () => reader.shell("docker compose ps --format '{{.Image}}' standalone");

    const copied = reader.orders;
    await reader.follow(...recipe("upgrades", "Upgrade Milvus").slice(0, 2));
    expect(await image()).toContain(newer);
    await reader.hasRows();

    await reader.follow(...recipe("upgrades", "Roll back an upgrade"));
    expect(await image()).toContain(milvusVersion);
    reader.orders = copied;
    await reader.hasRows();
    await reader.follow(...recipe("upgrades", "Delete the copy"));
    await reader.shell("milvusc build --check; [ ! -e .milvus-* ]");
  });

  // The settings are those of the script: etcd and the files are inside Milvus, and user.yaml may choose the queue.
  test.for([...new Set(["rocksmq", usualQueue])])(
    "adopt the Milvus of standalone_embed.sh, with %s",
    async (queue) => {
      const reader = newReader("adopted", 21750);
      const container = `${reader.project}-old`;
      onTestFinished(() => reader.shell(`docker rm -f ${container}`));
      reader.words
        .set("milvus-standalone", container)
        .set("cluster milvus", `cluster ${reader.project}`)
        .set("client 19530", `client 127.0.0.1:${reader.port}`)
        .set("local, rocksmq", `local, ${queue}`)
        .set("sudo ", "");
      const woodpecker = "mq: {type: woodpecker}\nwoodpecker: {storage: {type: local}}";
      await reader.write("user.yaml", queue === "rocksmq" ? "# No settings." : woodpecker);
      await reader.write(
        "embedEtcd.yaml",
        "listen-client-urls: http://0.0.0.0:2379\nadvertise-client-urls: http://0.0.0.0:2379",
      );
      await reader.write("images.yaml", `image: milvusdb/milvus:v${milvusVersion}`);
      const healthy = `docker exec ${container} curl -sSf --retry 150 --retry-delay 2 --retry-all-errors localhost:9091/healthz`;
      await reader.shell(`${prepare} images.yaml; touch standalone_embed.sh; mkdir -p -m 777 volumes/milvus
        docker run -d --name ${container} --security-opt seccomp:unconfined -p 127.0.0.1:${reader.port}:19530 \
          -e ETCD_USE_EMBED=true -e ETCD_DATA_DIR=/var/lib/milvus/etcd -e ETCD_CONFIG_PATH=/milvus/configs/embedEtcd.yaml \
          -e COMMON_STORAGETYPE=local -e DEPLOY_MODE=STANDALONE -v "$PWD/volumes/milvus:/var/lib/milvus" \
          -v "$PWD/embedEtcd.yaml:/milvus/configs/embedEtcd.yaml" -v "$PWD/user.yaml:/milvus/configs/user.yaml" \
          milvusdb/milvus:v${milvusVersion} milvus run standalone
        ${healthy}`);
      await reader.fill();

      const [look, program, change, tidy] = recipe(
        "existing-deployments",
        "Adopt the Milvus of `standalone_embed.sh`",
      );
      const seen = await reader.follow(look);
      expect(seen).toContain(milvusVersion);
      expect(seen.includes("rdb_data"), seen).toBe(queue === "rocksmq");
      const text = program.text.replace(/milvus \d\S*/, `milvus ${milvusVersion}`);
      await reader.follow({ ...program, text }, change);
      await reader.hasRows();
      await reader.shell(`milvusc destroy; docker start ${container}; ${healthy}`);
      await reader.hasRows();
      await reader.follow(change, tidy);
      await reader.hasRows();
    },
  );
});
