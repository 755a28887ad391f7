/** `storage seaweedfs` on Compose: it keeps what it acknowledges, admits nobody without credentials, and takes over from MinIO. */
import { describe, expect, test } from "vitest";
import { imageOf, releaseOf } from "../../src/compiler/catalog/images.ts";
import { recipe } from "../docs/recipes.ts";
import { Checked, down, seconds, slow, up } from "./checked.ts";
import { countInserts, startInserts } from "./inserts.ts";
import { Reader } from "./reader.ts";
import { rememberSearch } from "./same-search.ts";
import { canSearch, milvusVersion, smoke, usualQueue, withClusters } from "./smoke.ts";

const programOf = (name, more = "") => `cluster seaweed-${name} standalone <
  milvus ${milvusVersion}
  storage ${usualQueue}, seaweedfs { credentials secret keys }
  expose client 127.0.0.1:19860
  ${more}
>
`;

async function built(name, more, onTestFinished) {
  const program = programOf(name, more);
  const cluster = new Checked(program);
  onTestFinished(async () => {
    await cluster.tryShell(`${down}; umount disk`);
    await cluster.remove();
  }, slow.timeout);
  cluster.write(program);
  await cluster.shell(
    `echo KEYS_ACCESSKEY=operator >.env; echo "KEYS_SECRETKEY='a b+/c:d'" >>.env`,
  );
  expect(await cluster.build()).toMatchObject({ isGood: true });
  return cluster;
}

/** Runs a script in the store's container. `s3` sends a signed request, and fails unless it succeeds. */
function inStore(cluster, script) {
  return cluster.tryShell(`docker compose exec -T seaweedfs sh -e <<'END'
s3() {
  path=$1; shift
  curl -fsS -m 60 --aws-sigv4 aws:amz:us-east-1:s3 -u "$AWS_ACCESS_KEY_ID:$AWS_SECRET_ACCESS_KEY" \\
    -H 'x-amz-content-sha256: UNSIGNED-PAYLOAD' "$@" "localhost:8333/$path" </dev/null
}
${script}
END`);
}

async function doInStore(cluster, script) {
  const { isGood, output, errors } = await inStore(cluster, script);
  expect(isGood, errors).toBe(true);
  return output.trim();
}

const onDisk = 'target compose { data all "./disk/data" }';
const mountDisk = (size) =>
  `truncate -s ${size} disk.img && mkfs.ext4 -q -m 0 disk.img && mkdir disk && mount -o loop disk.img disk`;
const freeMegabytes = "df -Pm /data | awk 'END { print $4 }'";

await withClusters(() =>
  describe("SeaweedFS", slow, () => {
    test("rows survive `down`, a reboot, a kill under inserts and a restore, and an emptied store is refused", async ({
      onTestFinished,
    }) => {
      const cluster = await built("rows", 'backup { to "./backups" }', onTestFinished);
      await cluster.fill();
      const isSame = await rememberSearch(cluster.place);
      const startAndSearch = () => cluster.start().then(() => isSame());
      await cluster.shell(down);
      await startAndSearch();

      // After a reboot, Docker starts all containers at once.
      const since = new Date().toISOString();
      await cluster.shell("all=$(docker compose ps -q); docker kill $all; docker start $all");
      await startAndSearch();
      expect((await cluster.said(since)).join("\n")).not.toContain("warning");

      const inserts = await startInserts(cluster.place);
      await seconds(5);
      await cluster.shell(
        "store=$(docker compose ps -q seaweedfs); docker kill $store; docker start $store",
      );
      const before = inserts.result().acknowledged;
      await expect
        .poll(() => inserts.result().acknowledged, { timeout: 300_000, interval: 1000 })
        .toBeGreaterThan(before + 100);
      const { acknowledged, failed } = await inserts.stop();
      await startAndSearch();
      const count = await countInserts(cluster.place);
      process.stdout.write(`${acknowledged} rows acknowledged, ${failed} failed, ${count} found\n`);
      expect(count).toBeGreaterThanOrEqual(acknowledged);
      expect(count).toBeLessThanOrEqual(acknowledged + failed);

      await cluster.shell(`sh backup.sh && ${down} && docker volume rm seaweed-rows_seaweedfs`);
      expect(await cluster.refusalOf("docker compose up -d")).toContain("a-bucket/files");
      await cluster.shell(
        `${down} --volumes && sh backup.sh restore "$(sh backup.sh list | tail -n 1)"`,
      );
      await startAndSearch();
      expect(await countInserts(cluster.place)).toBe(count);
      await cluster.shell(canSearch ? "milvusc doctor --write" : "milvusc doctor");

      // The bucket stays, and for a while so do its folders.
      await cluster.shell("docker compose stop --timeout 3 standalone");
      await doInStore(
        cluster,
        `for key in $(s3 'a-bucket?list-type=2' | grep -o '<Key>[^<]*' | cut -c6-); do s3 "a-bucket/$key" -X DELETE; done`,
      );
      expect(await cluster.refusalOf("docker compose up -d")).toContain("a-bucket/files");
    });

    test("the default opens a store that 4.18 wrote", async ({ onTestFinished }) => {
      const cluster = await built("update", "", onTestFinished);
      await cluster.shell(
        "cp compose.yaml new.txt; sed -i -E 's/seaweedfs:4[.][0-9]+/seaweedfs:4.18/; /port.lance/d' compose.yaml",
      );
      await cluster.fill();
      const isSame = await rememberSearch(cluster.place);
      const version = () => doInStore(cluster, "weed version");
      const keys = await doInStore(
        cluster,
        "s3 'a-bucket?list-type=2' | grep -o '<Key>files/insert_log[^<]*' | cut -c6- | xargs",
      );
      const sums = () =>
        doInStore(cluster, `for key in ${keys}; do s3 a-bucket/$key -o /tmp/a; cksum /tmp/a; done`);
      const before = [await sums(), await cluster.starts("etcd")];
      expect(keys).not.toBe("");
      expect(await version()).toContain(" 4.18");

      await cluster.shell(`mv new.txt compose.yaml; ${up}`);
      expect(await version()).toContain(` ${releaseOf(imageOf("seaweedfs", ""))}`);
      expect([await sums(), await cluster.starts("etcd")]).toEqual(before);
      // Compose has restarted Milvus with its store, so the segments come from the new release.
      await isSame();
      await smoke(cluster.place, "--collection=later");
    });

    test("I/O errors lose no object", async ({ onTestFinished }) => {
      const cluster = await built("errors", "", onTestFinished);
      await cluster.shell(`${up} seaweedfs`);
      const each = (command) => `for i in $(seq 40); do seq $i 9999 >/tmp/a; ${command}; done`;
      const readable = () =>
        doInStore(cluster, `${each("! s3 one/$i -m 5 | cmp -s - /tmp/a || echo")} | wc -l`);
      await doInStore(cluster, `s3 one -X PUT; ${each("s3 one/$i -T /tmp/a")}`);
      const files = await doInStore(cluster, "echo /data/one_*.dat");

      async function failing(call, requests) {
        const pid = "$(docker inspect -f '{{.State.Pid}}' $(docker compose ps -q seaweedfs))";
        const tracer = await cluster.shell(
          `strace -f -p ${pid} ${files.replaceAll("/data", "-P /data")} -e trace=${call} -e inject=${call}:error=EIO >trace 2>&1 &
          echo $!; sleep 3`,
        );
        await inStore(cluster, requests);
        await cluster.shell(`kill ${tracer.trim()}; grep -q INJECTED trace`);
        // SeaweedFS acts on the errors at its next heartbeat.
        await seconds(15);
        // After three errors in a row, it serves that file only after a restart.
        await cluster.shell(`docker compose restart seaweedfs && ${up} seaweedfs`);
      }
      await failing("pread64", "s3 one/1 -m 5");
      expect(await readable()).toBe("40");
      await failing(
        "pwrite64",
        "for i in $(seq 10); do s3 one/new-$i -m 2 -T /tmp/a || true; done",
      );
      expect(await readable()).toBe("40");
    });

    test("another container reaches no object without the credentials", async ({
      onTestFinished,
    }) => {
      const cluster = await built("ports", "monitor", onTestFinished);
      await cluster.shell(`${up} seaweedfs`);
      await doInStore(cluster, "s3 one -X PUT; echo secret >/tmp/a; s3 one/a -T /tmp/a");
      const listening = await doInStore(
        cluster,
        "netstat -ltn | awk '/LISTEN/ && $4 !~ /^127/ { print $4 }'",
      );
      expect(listening.match(/\d+$/gm).sort()).toEqual(["18333", "8333", "9327"]);

      const statusOf = async (words) => {
        const run = `docker run --rm --network seaweed-ports_backend --entrypoint curl ${imageOf("seaweedfs", "")}`;
        return (await cluster.tryShell(`${run} -s -m 3 -o /dev/null -w '%{http_code}' ${words}`))
          .output;
      };
      const grpc = "-H 'content-type: application/grpc' -d ''";
      const call = "seaweedfs:18333/messaging_pb.SeaweedS3IamCache/ListPolicies";
      const expected = {
        "seaweedfs:8333/healthz": "200",
        "seaweedfs:8333/one/a": "403",
        "seaweedfs:8333/one": "403",
        "-X PUT -d other seaweedfs:8333/one/a": "403",
        "-X DELETE seaweedfs:8333/one/a": "403",
        // The S3 Tables API.
        "seaweedfs:8333/buckets": "403",
        '-X PUT -d \'{"name":"tables"}\' seaweedfs:8333/buckets': "403",
        "seaweedfs:8888/buckets/one/a": "000",
        "seaweedfs:9327/metrics": "200",
        "seaweedfs:9327/buckets/one/a": "404",
        [`--http2-prior-knowledge ${grpc} http://${call}`]: "000",
        [`--insecure ${grpc} https://${call}`]: "000",
      };
      const found = {};
      for (const words of Object.keys(expected)) found[words] = await statusOf(words);
      expect(found).toEqual(expected);
      expect(await doInStore(cluster, "s3 one/a")).toBe("secret");
    });

    test("it fills a disk of 2 GB, frees deleted objects, and can be read when it is full", async ({
      onTestFinished,
    }) => {
      const cluster = await built("full", onDisk, onTestFinished);
      await cluster.shell(`${mountDisk("2G")} && ${up} seaweedfs`);
      await doInStore(
        cluster,
        "s3 one -X PUT; head -c 16777216 /dev/urandom >/tmp/a; for i in $(seq 20); do s3 one/old-$i -T /tmp/a; done",
      );
      const filled = Number(await doInStore(cluster, freeMegabytes));
      await doInStore(cluster, "for i in $(seq 20); do s3 one/old-$i -X DELETE; done");
      const [, vacuum] = recipe("object-stores", "SeaweedFS");
      const freed = async () => {
        await cluster.shell(vacuum.text);
        return Number(await doInStore(cluster, freeMegabytes)) - filled;
      };
      await expect.poll(freed, { timeout: 120_000, interval: 5000 }).toBeGreaterThan(310);

      const { errors } = await inStore(
        cluster,
        "for i in $(seq 200); do s3 one/$i -T /tmp/a; done",
      );
      expect(errors).toContain("500");
      expect(Number(await doInStore(cluster, freeMegabytes))).toBeLessThan(40);
      expect(await cluster.shell("docker compose logs seaweedfs")).toMatch(
        /no space left|disk free/,
      );
      await cluster.shell(`docker compose restart seaweedfs && ${up} seaweedfs`);
      await doInStore(cluster, "s3 one/1 -o /tmp/b; cmp /tmp/a /tmp/b");
      const state =
        "docker inspect -f '{{.State.OOMKilled}} {{.RestartCount}}' $(docker compose ps -q seaweedfs)";
      expect(await cluster.shell(state)).toBe("false 0\n");
    });

    test("a kill loses no acknowledged object, and a power cut only those that were not synced", async ({
      onTestFinished,
    }) => {
      const cluster = await built("cut", onDisk, onTestFinished);
      await cluster.shell(`${mountDisk("1G")} && ${up} seaweedfs`);
      const write = (name) =>
        `for i in $(seq 20); do echo $i >/tmp/a; s3 one/${name}-$i -T /tmp/a; done`;
      const count = (name) =>
        doInStore(
          cluster,
          `for i in $(seq 20); do [ "$(s3 one/${name}-$i)" != $i ] || echo; done | wc -l`,
        );
      await doInStore(cluster, `s3 one -X PUT; ${write("old")}`);
      await cluster.shell(`docker compose kill seaweedfs && ${up} seaweedfs`);
      expect(await count("old")).toBe("20");

      // A copy of the file has only what reached the disk.
      const cutPower = (options) =>
        cluster.shell(`set -e; docker compose pause; cp --sparse=always disk.img copy.img; docker compose kill
          ${down}; umount disk; mv copy.img disk.img; mount -o ${options} disk.img disk; ${up} seaweedfs`);
      await doInStore(cluster, `sync -f /data; ${write("new")}`);
      await cutPower("loop,sync");
      expect(await count("old")).toBe("20");
      process.stdout.write(`the power cut left ${await count("new")} of the newest 20 objects\n`);

      await doInStore(cluster, write("synced"));
      await cutPower("loop");
      expect(await count("synced")).toBe("20");
    });

    test("a cluster moves from MinIO, although the script is killed, and back", async ({
      onTestFinished,
    }) => {
      const reader = new Reader("seaweed", 19860);
      onTestFinished(() => reader.cluster.remove(), slow.timeout);
      await reader.init();
      await reader.shell(`milvusc build\n${up}`);
      const place = { host: reader.host, port: reader.port, user: "", password: "" };
      await smoke(place, "--keep");
      const isSame = await rememberSearch(place);
      const [edit] = recipe("moving-data", "Move from MinIO to SeaweedFS");
      const build = { lang: "sh", text: "milvusc build --script move.sh" };
      const run = { lang: "sh", text: "sh move.sh" };
      await reader.follow(edit, build);
      // The client of the copy is the only container with these variables.
      const isCopying =
        "docker inspect $(docker ps -q --filter label=milvusc.helper) 2>&1 | grep -q OLD_URL";
      await reader.shell(`setsid sh move.sh >move.log 2>&1 & script=$!
        until ${isCopying}; do kill -0 $script; sleep 0.1; done; kill -KILL -- -$script`);
      // The old file still runs, and takes rows that the first copy lacks.
      await reader.shell(`grep -q 'minio(1)' compose.yaml\n${up}`);
      await smoke(place, "--keep", "--collection=later");
      expect(await reader.follow(run)).toMatch(/All [1-9]\d* objects have the same content/);
      expect(await reader.shell("docker compose ps --services")).toBe(
        "etcd\nseaweedfs\nstandalone\n",
      );
      await isSame();
      await smoke(place, "--check", "--collection=later");

      const kept = `docker run --rm --network none -v ${reader.project}_minio:/old:ro --entrypoint ls`;
      expect(
        await reader.shell(`${kept} milvusdb/milvus:v${milvusVersion} /old/a-bucket/files`),
      ).toContain(usualQueue === "woodpecker" ? "wp" : "insert_log");

      await reader.shell(
        `docker volume rm ${reader.project}_minio; sed -i 's/, seaweedfs/, minio/' cluster.mvs`,
      );
      await reader.follow(build, run);
      await isSame();
    });
  }),
);
