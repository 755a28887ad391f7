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
  const names = () => [...cluster.objects.keys()].sort();
  const image = () => cluster.get("pod/standalone-0").spec.containers[0].image;
  const before = names();
  const rehearsal = await team.succeed(await team.upgrade(), "REHEARSE=1 sh copy.sh");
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

  await team.succeed(folder, "sh upgrade.sh copy upgrade");
  team.cluster.pvc("data-minio-0-2-6-26").rows = "damaged";
  await team.fail(folder, "sh rollback.sh");
  team.expectRunning();
});

test("a copy keeps moves out, serves one rollback, and gives way to the next", long, async () => {
  const team = await Team.with();
  const folder = await team.upgrade();
  const asApply = `MILVUSC_APPLY=apply sh -c 'yes ok | sh upgrade.sh rollback'`;
  await team.succeed(folder, "sh upgrade.sh copy upgrade");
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

test("a rolling upgrade is over only when it has finished, and Milvus runs", long, async () => {
  const team = await Team.with();
  const folder = await team.upgrade();
  await team.fail(folder, "sh next.sh");

  // The step `check` now runs one function of the script, under the lock.
  const callFunction = `sed 's/check) run_check/check) $CALLED/' upgrade.sh >call.sh`;
  await team.succeed(folder, callFunction);
  const script = (name) => `CALLED=${name} sh call.sh check`;

  await team.succeed(folder, script("step_roll"));
  await team.fail(folder, script("check_over"));
  await team.succeed(folder, `GIVE_UP=1 ${script("check_over")}`);
  await team.succeed(folder, script("step_finish"));
  await team.succeed(folder, script("check_over"));

  team.cluster.get("statefulset/standalone").spec.replicas = 0;
  await team.fail(folder, script("check_over"));
});
