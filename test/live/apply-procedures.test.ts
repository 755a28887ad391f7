/** Upgrades, rollbacks and moves with `milvusc apply`, each as far as a client's search. */
import { expect, test } from "vitest";
import { Checkouts } from "./checkouts.ts";
import { milvusVersion, python, usualQueue, withClusters } from "./smoke.ts";
import { nextPatch, withNode } from "./upgraded.ts";

const long = { timeout: 3_600_000 };
const lastRelease = process.env.MILVUSC_LAST_RELEASE;
const apply = (option) => `milvusc apply --yes ${option}`;

async function installStandalone(target) {
  const cluster = new Checkouts(target, "standalone", `storage ${usualQueue}, etcd, minio`);
  await cluster.install();
  return cluster;
}

function testUpgrade(target, upgradeSteps, rollbackSteps) {
  test(`${target}: an upgrade and its rollback, killed in each step`, long, async () => {
    const cluster = await installStandalone(target);
    const storage = await cluster.listStorage();
    await cluster.setVersion(nextPatch);
    expect(await cluster.shell(apply("--upgrade copy --dry-run"))).toMatch(/The copy needs .*\(\d/);
    expect(await cluster.listStorage()).toBe(storage);

    for (const step of upgradeSteps) await cluster.killAt("--upgrade copy", step);
    expect(await cluster.shell(apply("--upgrade copy"))).toContain("After:  1 collection");
    await cluster.expectAfterInsert(nextPatch, 501);
    expect(await cluster.shell(apply("--dry-run"))).toMatch(/nothing changes.*still has the copy/s);

    await cluster.setVersion(milvusVersion);
    for (const step of rollbackSteps) await cluster.killAt("--rollback", step);
    expect(await cluster.shell(apply("--rollback"))).toMatch(
      /All writes since 2\S+ \(.* ago\) are lost/,
    );
    await cluster.expectAfterInsert(milvusVersion, 501);

    await cluster.shell(apply("--rollback"));
    await cluster.shell(apply("--delete-copy"));
    await cluster.expectAfterInsert(milvusVersion, 502);
    expect(await cluster.listStorage()).toBe(storage);
  });
}

function testMove(target, setting, steps) {
  test(`${target}: a move that is killed, and then two upgrades at once`, long, async () => {
    const cluster = await installStandalone(target);
    await cluster.shell(`sed -i "s|out \\"deploy\\"|&; ${setting}|" cluster.mvs`);
    for (const step of steps) await cluster.killAt("--move", step, "cluster.mvs deploy");
    await cluster.shell(apply("--move"));
    await cluster.expectAfterInsert(milvusVersion, 501);

    await cluster.setVersion(nextPatch);
    const runs = await Promise.all([1, 2].map(() => cluster.attempt(apply("--upgrade copy"))));
    expect(runs.find(({ isGood }) => !isGood).output).toMatch(
      /is locked by a running|could not be taken/,
    );
    expect(runs.find(({ isGood }) => isGood).output).toMatch(
      /Estimated downtime.*stop Milvus.*Before: 1 collection with 501 rows.*After: {2}1 collection with 501 rows/s,
    );

    await cluster.shell(apply("--delete-copy"));
    expect(await cluster.listStorage()).not.toMatch(/milvusc|spare|_etcd|\d[.-]\d+[.-]\d+$/m);
    await cluster.expectAfterInsert(nextPatch, 502);
  });
}

function testSavedPlan(target) {
  test.skipIf(!lastRelease)(
    `${target}: a plan of the last release that has begun`,
    long,
    async () => {
      const cluster = await installStandalone(target);
      const plan = await cluster.shell(
        `node ${lastRelease} upgrade --to ${nextPatch} --format json`,
      );
      const [preparation, copy, upgrade, deletion] = JSON.parse(plan).steps;
      const begun = [...preparation.commands, ...copy.commands].join("\n");
      await cluster.shell(`milvusc() { node ${lastRelease} "$@"; }\n${begun}`);

      await cluster.setVersion(nextPatch);
      await cluster.shell(upgrade.commands.join("\n"));
      await cluster.expectAfterInsert(nextPatch, 501);

      await cluster.setVersion(milvusVersion);
      await cluster.shell(apply("--rollback"));
      await cluster.shell(deletion.commands.join("\n"));
      await cluster.expectAfterInsert(milvusVersion, 501);
    },
  );
}

await withClusters(() => {
  testUpgrade(
    "compose",
    ["stops or deletes no", "Step 2 of 6: stop", "Step 3 of 6: copy", "^\\+ docker"],
    ["Step 2 of 4", "copied and compared", "^\\+ docker"],
  );
  testMove("compose", 'data etcd \\"$(dirname $PWD)/etcd\\"', ["Step 3 of 4", "Step 4 of 4"]);
  testSavedPlan("compose");
});

withNode(() => {
  const upgradeSteps = ["Trying PVC", "Step 2 of 5", "Step 3 of 5", "ready, waiting for"];
  const rollbackSteps = ["Deleting (statefulset|deployment)", "Deleting PVC", "start the old"];
  testUpgrade("k8s", upgradeSteps, rollbackSteps);
  if (process.env.MILVUSC_HELM_CHART) testUpgrade("helm", upgradeSteps.slice(-1), ["Deleting PVC"]);
  testMove("k8s", "storage-class etcd fast", ["Deleting PVC"]);
  testSavedPlan("k8s");

  test("k8s: a rolling upgrade, which waits for the user's backup", long, async () => {
    const cluster = new Checkouts("k8s", "distributed", "mixcoord; storage kafka, etcd, minio");
    await cluster.install();
    await cluster.setVersion(nextPatch);
    expect((await cluster.attempt(apply("--upgrade rolling"))).output).toContain("unattended-step");

    const inTerminal = `${python} -c 'import pty, sys; sys.exit(pty.spawn(sys.argv[1:]) > 0)'`;
    await cluster.shell(`echo yes | ${inTerminal} ${apply("--upgrade rolling")}`);
    await cluster.expectAfterInsert(nextPatch, 501);
  });
});
