/** A move and its reversal, with a Milvus that deletes unknown objects within 30 seconds. */
import { afterAll, expect, test } from "vitest";
import { Checked, seconds, slow, standalone } from "./checked.ts";
import { smoke, withClusters } from "./smoke.ts";

const withEtcd = (members) =>
  standalone("guard-back", 21020, 'target compose { data minio "./hdd/minio" }').replace(
    "rocksmq",
    `rocksmq, etcd(${members})`,
  );

await withClusters(() => {
  const cluster = new Checked(withEtcd(1));
  afterAll(() => cluster.remove(), slow.timeout);

  async function commandsFor(members) {
    cluster.write(withEtcd(members));
    expect((await cluster.build()).errors).toContain("--move");
    return "milvusc build cluster.mvs --target compose --out . --script move.sh || true; sh move.sh";
  }

  test("going back keeps all objects and rows", slow, async () => {
    await cluster.remove();
    cluster.write(withEtcd(1));
    await cluster.build();
    await cluster.fill();
    await cluster.shell(await commandsFor(3));
    await smoke(cluster.place, "--keep", "--collection=newer");
    const objects = await cluster.objects();
    expect(objects.length).toBeGreaterThan(4);

    // The old file has the old etcd, which does not know the newer collection.
    const withOldFile = `docker compose down --timeout 3; mv compose.yaml three.txt; cp compose.old.yaml compose.yaml
      docker compose run --rm data-check 'rm -f /data/is'; docker compose up -d`;
    expect(await cluster.refusalOf(withOldFile)).toContain("etcd is a copy from");
    await cluster.shell("docker compose down --timeout 3; mv three.txt compose.yaml");
    await cluster.start();

    const back = await commandsFor(1);
    const { isGood, errors } = await cluster.tryShell(back);
    expect(isGood).toBe(false);
    await smoke(cluster.place, "--check", "--collection=newer");
    await cluster.shell(/^ {2}docker volume rm .*/m.exec(errors)[0]);
    await cluster.shell(back);
    await seconds(45);
    expect(await cluster.objects()).toEqual(expect.arrayContaining(objects));
    await smoke(cluster.place, "--check");
    await smoke(cluster.place, "--check", "--collection=newer");
    expect(await cluster.build()).toMatchObject({ isGood: true });
  });
});
