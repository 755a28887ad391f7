/**
 * A power cut just after the data check has renewed its mark. All stores are on one ext4 disk in a file, and a copy of
 * that file has only what reached the disk. Needs root.
 */
import { describe, expect, test } from "vitest";
import { Checked, down, seconds, slow, standalone } from "./checked.ts";
import { countInserts, startInserts } from "./inserts.ts";
import { smoke, usualQueue, withClusters } from "./smoke.ts";

async function onDisk(queue, onTestFinished) {
  const program = standalone(
    "power-cut",
    20411,
    'target compose { data all "./disk/data" }',
    queue,
  );
  const cluster = new Checked(program);
  onTestFinished(async () => {
    await cluster.tryShell(`${down}; umount disk`);
    await cluster.remove();
  }, slow.timeout);
  await cluster.shell(
    "truncate -s 3G disk.img && mkfs.ext4 -q disk.img && mkdir disk && mount -o loop disk.img disk",
  );
  await cluster.emit(program);
  await cluster.fill();
  return cluster;
}

/** `change` makes the check renew the mark. */
async function cutAfterRenewal(cluster, delay, change = ":") {
  await cluster.shell(`set -e; all=$(docker compose ps -q); mark=disk/data/minio/a-bucket/files/milvusc-mark/xl.meta
    before=$(cksum $mark); ${change}
    while [ "$(cksum $mark)" = "$before" ]; do sleep 0.05; done; sleep ${delay}
    docker pause $all; cp --sparse=always disk.img copy.img; docker kill $all
    ${down}; umount disk; mv copy.img disk.img; mount -o loop disk.img disk`);
}

/** Returns what the check says. */
async function startAgain(cluster) {
  await cluster.up();
  const [verdict] = await cluster.said();
  process.stdout.write(`${verdict}\n`);
  return verdict;
}

await withClusters(() =>
  describe("a power cut", slow, () => {
    test("with RocksMQ, Milvus starts with its rows", async ({ onTestFinished }) => {
      const cluster = await onDisk("rocksmq", onTestFinished);
      for (const delay of [0.3, 1]) {
        await seconds(10);
        const change = `sync -f disk; docker compose exec -T etcd etcdctl put by-dev/meta/test/${delay} x`;
        await cutAfterRenewal(cluster, delay, change);
        expect(await startAgain(cluster)).toContain("passed");
        await smoke(cluster.place, "--check");
      }
    });

    // MinIO acknowledges an object before its name is on the disk. No other store knows of that last write.
    test.skipIf(usualQueue !== "woodpecker").for([
      ["by default, Milvus loses at most the row that MinIO took last", "minio", 1],
      [
        "if MinIO syncs each write, Milvus has every row",
        'minio { variables { MINIO_FS_OSYNC "on" } }',
        0,
      ],
    ])(
      "with Woodpecker under inserts: %s, or is refused",
      async ([, minio, most], { onTestFinished }) => {
        const cluster = await onDisk(`woodpecker, ${minio}`, onTestFinished);
        const inserts = await startInserts(cluster.place);
        await seconds(12);
        await cutAfterRenewal(cluster, 0.3);
        const { acknowledged } = await inserts.stop();
        if ((await startAgain(cluster)).includes("Milvus is not started")) return;
        expect(acknowledged - (await countInserts(cluster.place))).toBeLessThanOrEqual(most);
      },
    );
  }),
);
