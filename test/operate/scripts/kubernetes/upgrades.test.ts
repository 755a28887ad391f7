/** The blocks of an upgrade's plan, each pasted in a checkout of its own. */

import { expect, test } from "vitest";
import { linesWith, messagesOf } from "../../../support/printed.ts";
import { at, creatingEtcd, fastEtcd, long, program, Team } from "./team.ts";

test.each(["spares", "snapshots"])("upgrade and rollback with %s", long, async (method) => {
  const team = await Team.with(program(), method === "snapshots");
  const { cluster } = team;
  cluster.isKubectlOld = method === "snapshots";
  if (method === "snapshots")
    cluster.create({ kind: "VolumeSnapshotClass", metadata: { name: "c" }, driver: "disk" });
  // The saved state stays with the data.
  const names = () =>
    [...cluster.objects.keys()].filter((key) => !/-(?:record|revisions)-/.test(key)).sort();
  const image = () => cluster.get("pod/standalone-0").spec.containers[0].image;
  const before = names();
  const rehearsal = await team.succeed(await team.upgrade(), "sh upgrade.sh check");
  expect(rehearsal.output).toMatch(/downtime: \d/);
  expect(rehearsal.output).toMatch(
    /:\n {2}statefulset\/etcd\n {2}statefulset\/minio\n {2}statefulset\/standalone\n\S/,
  );
  expect([names(), cluster.stopped.size]).toEqual([before, 0]);

  const { output } = await team.succeed(await team.upgrade(), "sh copy.sh");
  expect(linesWith(messagesOf(output), "data-etcd-0")).toMatchSnapshot();
  await team.fail(await team.move(), "sh move.sh back");
  await team.fail(await team.upgrade(), "sh clean.sh");
  const labels = {
    "app.kubernetes.io/name": "milvus",
    "app.kubernetes.io/instance": "a",
    component: "attu",
  };
  const status = { conditions: [{ type: "Ready", status: "True" }] };
  cluster.create({
    kind: "Pod",
    metadata: { name: "attu", labels, ownerReferences: [{ kind: "ReplicaSet", name: "attu-1" }] },
    spec: { volumes: [] },
    status,
  });
  await team.fail(await team.upgrade(), "sh clean.sh");
  cluster.delete("pod/attu");

  await team.succeed(await team.upgrade(), "sh next.sh");
  team.expectRunning();
  expect(image()).toContain("2.6.27");
  cluster.pvc("data-etcd-0").rows = "a newer format";
  await team.fail(await team.upgrade(), "sh rollback.sh", at(creatingEtcd, "refused"));
  await team.fail(await team.upgrade(), "sh next.sh");
  await team.succeed(await team.upgrade(), "sh rollback.sh");
  await team.succeed(await team.upgrade(), "sh clean.sh");
  team.expectRunning();
  expect([image(), names()]).toEqual([expect.stringContaining("2.6.26"), before]);
});

test("a copy that is outdated or damaged is not used", long, async () => {
  const team = await Team.with();
  const folder = await team.upgrade();
  await team.succeed(folder, "sh copy.sh");
  await team.succeed(folder, "sh cancel.sh");
  team.insert(" new");
  await team.fail(folder, "sh next.sh");
  await team.fail(folder, "sh rollback.sh");

  for (const step of ["copy", "next"]) await team.succeed(folder, `sh ${step}.sh`);
  team.cluster.pvc("data-minio-0-2-6-26").rows = "damaged";
  await team.fail(folder, "sh rollback.sh");
  team.expectRunning();
});

test("a copy keeps moves out, serves one rollback, and gives way to the next", long, async () => {
  const team = await Team.with();
  const folder = await team.upgrade();
  const asApply = "milvusc apply --yes --rollback";
  for (const step of ["copy", "next"]) await team.succeed(folder, `sh ${step}.sh`);
  const upgraded = [fastEtcd, program()].map((text) => text.replace("2.6.26", "2.6.27"));
  await team.fail(await team.move(...upgraded), "sh move.sh");

  await team.succeed(folder, "sh rollback.sh");
  team.insert(" later");
  await team.succeed(folder, asApply);
  await team.succeed(folder, "kubectl apply -k upgraded/deploy");
  for (const command of ["sh rollback.sh", asApply]) await team.fail(folder, command);
  team.expectRunning();

  await team.succeed(folder, "kubectl apply -k deploy");
  await team.succeed(folder, "sh copy.sh");
  expect(team.cluster.pvc("data-etcd-0-2-6-26").rows).toBe("etcd rows later");
});

test(
  "a script runs no step out of order, and none without the edit of the cluster file",
  long,
  async () => {
    const team = await Team.with();
    const folder = await team.upgrade();
    const objects = new Map(team.cluster.objects);
    for (const step of ["next", "rollback"]) await team.fail(folder, `sh ${step}.sh`);
    expect(team.cluster.objects).toEqual(objects);

    await team.succeed(folder, "sh copy.sh");
    await team.fail(folder, "sh upgrade.sh upgrade");
    await team.succeed(folder, "sh next.sh");
    for (const step of ["cancel", "copy"]) await team.fail(folder, `sh ${step}.sh`);

    team.cluster.delete("persistentvolumeclaim/data-minio-0-2-6-26");
    team.cluster.settle();
    const { requests } = await team.fail(folder, "sh rollback.sh");
    expect(requests.filter((text) => /^delete (?!.*milvusc-lock|.*--dry-run)/.test(text))).toEqual(
      [],
    );
    team.expectRunning();
  },
);

test(
  "under Argo CD, a script needs SUSPENDED=1, and undoes no hotfix without asking",
  long,
  async () => {
    const team = await Team.with();
    const { cluster } = team;
    const annotations = { "argocd.argoproj.io/tracking-id": "prod:apps/StatefulSet:a/standalone" };
    cluster.patch("statefulset/standalone", { metadata: { annotations } });
    const folder = await team.upgrade();
    await team.fail(folder, "sh copy.sh");

    cluster.patch("statefulset/standalone", {
      spec: { template: { spec: { terminationGracePeriodSeconds: 7 } } },
    });
    await team.fail(folder, "SUSPENDED=1 sh copy.sh");
    expect(cluster.stopped.size).toBe(0);

    for (const step of ["copy", "next"])
      await team.succeed(folder, `SUSPENDED=1 OVERWRITE=1 sh ${step}.sh`);
    team.expectRunning();
  },
);

test("an upgrade starts a role again that scales by itself", long, async () => {
  const text = program().replace("standalone <", "distributed < querynode x2..8 { cpu 1 };");
  const team = await Team.with(text);
  await team.succeed(
    await team.clone(text.replace("2.6.26", "2.6.27"), text),
    "milvusc apply --yes --upgrade copy",
  );
  expect(team.cluster.get("deployment/querynode").spec.replicas).toBe(2);
});

test.each(["persistentvolumeclaim", "volumesnapshot"])(
  "a %s that has lost its record is neither deleted nor taken for a cancelled copy",
  long,
  async (kind) => {
    const team = await Team.with();
    const { cluster } = team;
    if (kind === "volumesnapshot")
      cluster.create({ kind: "VolumeSnapshotClass", metadata: { name: "c" }, driver: "disk" });
    const edited = await team.clone(program().replace("2.6.26", "2.6.27"), program());
    await team.run(
      edited,
      "milvusc apply --yes --upgrade copy",
      at(/^apply -k/, "killed afterwards"),
    );
    cluster.pvc("data-etcd-0").rows = "a newer format";
    cluster.delete("configmap/milvusc-upgrade-a-2-6-26");

    await team.fail(await team.clone(program()), "milvusc apply --yes --rollback");
    expect(cluster.get(`${kind}/data-etcd-0-2-6-26`).rows).toBe("etcd rows");
    expect(cluster.get("pod/standalone-0").spec.containers[0].image).toContain("2.6.27");
  },
);

test(
  "a script uses the context of the cluster file, unless CONTEXT names another",
  long,
  async () => {
    const text = program('context "me@prod"');
    const team = await Team.with(text);
    const folder = await team.upgrade(text);
    for (const [variable, context] of [
      ["", "me@prod"],
      ["CONTEXT=me@test ", "me@test"],
    ]) {
      const { requests } = await team.succeed(folder, `${variable}sh upgrade.sh check`);
      const contexts = requests.map((request) => /--context[ =](\S+)/.exec(request)?.[1]);
      expect([...new Set(contexts)]).toEqual([context]);
    }
  },
);
