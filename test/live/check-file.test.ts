/** The starter with `data-check-script file`, which has the data check in data-check.sh. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { Cluster } from "./cluster.ts";
import { milvusVersion, smoke, usualQueue, withClusters, woodpeckerKeySed } from "./smoke.ts";

const project = "first-steps";
const patience = 1_200_000;
const place = { host: "127.0.0.1", port: 21404, user: "", password: "" };
const oldest = process.env.MILVUSC_COMPOSE_OLDEST;

await withClusters(() => {
  const cluster = new Cluster(`cluster ${project}`);
  const build = () => cluster.shell("milvusc build cluster.mvs --target compose --out .");
  const idOf = (service) => cluster.shell(`docker compose ps -q ${service}`);
  afterAll(() => cluster.remove(), patience);

  beforeAll(async () => {
    await cluster.shell("milvusc init");
    // With this umask, only the owner could read a new file. Milvus 3.0 is not that user.
    await cluster.shell(`set -e; umask 077
      sed -i.old -E 's/^  milvus .*/  milvus ${milvusVersion}/; s/storage woodpecker/storage ${usualQueue}/; ${woodpeckerKeySed}
        s/:19530/:${place.port}/; s/^    project .*/project ${project}/; s/script extends/script file/' cluster.mvs
      milvusc build`);
    await cluster.start();
  }, patience);

  test("Milvus takes rows, and the check runs by hand", { timeout: patience }, async () => {
    await smoke(place, "--keep");
    const byHand = await cluster.tryShell("docker compose run --rm data-check");
    expect(byHand).toMatchObject({ isGood: true, errors: expect.stringContaining("data check: ") });
    expect(byHand.errors).not.toContain("not checked");
    const written = await cluster.tryShell(
      "docker compose exec -T standalone touch /data-check.sh",
    );
    expect(written.isGood).toBe(false);
  });

  test("`up` applies a changed script, and restarts no store", { timeout: patience }, async () => {
    const stores = await cluster.starts("etcd minio");
    const before = await idOf("standalone");
    // As if another release of milvusc had written both files.
    await cluster.shell(`sed -i.old 's/\\(DATA_CHECK_SCRIPT_HASH:\\).*/\\1 other/' compose.yaml
      sed -i.old '1a echo the other script' data-check.sh`);
    await cluster.start();
    expect(await idOf("standalone")).not.toBe(before);
    expect(await cluster.shell("docker compose logs standalone")).toContain("the other script");
    expect(await cluster.starts("etcd minio")).toBe(stores);
    await cluster.shell("rm compose.yaml data-check.sh");
    await build();
  });

  test("without the script, Milvus does not start, and no folder appears", {
    timeout: patience,
  }, async () => {
    await cluster.shell("docker compose stop --timeout 10 standalone; rm data-check.sh");
    const starts = [
      "docker compose start standalone",
      "docker compose up -d --wait",
      ...(oldest ? [`${oldest} up -d --wait --no-deps --force-recreate standalone`] : []),
    ];
    for (const start of starts) {
      const ended = await cluster.tryShell(start);
      expect(ended, start).toMatchObject({
        isGood: false,
        errors: expect.stringContaining("data-check.sh"),
      });
      await cluster.shell("[ ! -e data-check.sh ]");
    }
    await build();
    await cluster.start();
    await smoke(place, "--check");
  });
});
