/** The doctor's remedies that touch data, run as they are printed, on a hand-written Compose file. */
import { expect, test } from "vitest";
import { openJourney } from "./cluster.ts";
import { expectFirst } from "./doctor.ts";
import { handWritten, replaced } from "./programs.ts";

const cluster = openJourney("doctor");
let file = handWritten("doctor", cluster.version);

function up(text = file) {
  cluster.write("compose.yaml", text);
  return cluster.attempt("docker compose up -d");
}

async function recoverWith({ commands }) {
  await cluster.shell(commands.join("\n"));
  await expectFirst(cluster, "ready");
  await cluster.expectRows();
}

test("a store without a volume is copied out of its container", async () => {
  await up(replaced(file, ["    volumes:\n      - ./volumes/etcd:/etcd\n", ""]));
  await cluster.fill();

  const { diagnostics } = JSON.parse(
    (await cluster.attempt("milvusc doctor --format json")).output,
  );
  const { help, commands } = diagnostics.find((finding) => finding.commands.length > 0);
  await cluster.shell(commands.join("\n"));
  await cluster.asRoot(`mv ${/mount (\S+) at \/etcd/.exec(help)[1]} volumes/etcd`);
  await up();
  await expectFirst(cluster, "ready");
  await cluster.expectRows();
});

test("beside a missing etcd, it starts no Milvus, and stops one that runs", async () => {
  await cluster.shell("docker compose down");
  await cluster.asRoot("mv volumes/etcd volumes/away");
  expect((await expectFirst(cluster, "missing-data.down")).commands).toEqual([]);

  await up();
  await expect
    .poll(async () => (await expectFirst(cluster, "missing-data.running")).help, {
      timeout: 180_000,
    })
    .toMatch(/^Stop Milvus now/);
  await cluster.shell((await expectFirst(cluster, "missing-data.running")).commands.join("\n"));
  expect(await cluster.instances(/standalone/)).toEqual([]);

  await cluster.shell("docker compose down");
  await cluster.asRoot("rm -r volumes/etcd; mv volumes/away volumes/etcd");
  await up();
  await cluster.expectRows();
});

/** Overwrites a WAL record near byte 3000. Each record starts with its length in 8 bytes, and is padded to 8 bytes. */
const damageWal = (offset) => `
  wal=$(ls -t volumes/etcd/member/wal/*.wal | head -n 1); at=0; size=0
  until [ $at -gt 3000 ] && [ $size -gt 64 ]; do
    at=$((at + size)); size=$((8 + ($(od -An -tu4 -j$at -N4 $wal) + 7) / 8 * 8))
  done
  printf damaged! | dd of=$wal bs=1 seek=$((at + ${offset})) conv=notrunc`;

test.each([
  ["etcd-length", damageWal(0)],
  ["etcd", damageWal(32)],
  ["rocksmq", "echo damaged >volumes/milvus/rdb_data/$(cat volumes/milvus/rdb_data/CURRENT)"],
])("damaged files: %s", async (store, damage) => {
  await cluster.shell("docker compose stop");
  await cluster.asRoot(damage);
  await up();
  await recoverWith(await expectFirst(cluster, `damaged-store.${store}`));
});

test("etcd has reached its quota", async () => {
  file = replaced(file, ["4294967296", "2097152"]);
  await up();
  await cluster.attempt(`docker compose up -d --wait etcd; for n in 1 2 3 4 5 6; do
    head -c 600000 /dev/zero | tr '\\0' x | docker compose exec -T etcd etcdctl put filler; done`);

  const finding = await expectFirst(cluster, "etcd-quota-exceeded");
  cluster.write("compose.yaml", replaced(file, ["2097152", /\d{10}/.exec(finding.help)[0]]));
  await recoverWith(finding);
});
