/** A move that cannot finish does not begin, and `check` changes nothing. */

import { expect, test } from "vitest";
import { messagesOf } from "../../../support/printed.ts";
import { milvusLabels, workload } from "./neighbours.ts";
import { at, fastEtcd, long, program, Team } from "./team.ts";

async function expectRefusal(team, folder, intercept) {
  const before = [...team.cluster.objects.keys()].sort();
  team.cluster.stopped.clear();
  const { output } = await team.fail(folder, "sh move.sh", intercept);
  expect([[...team.cluster.objects.keys()].sort(), team.cluster.stopped.size]).toEqual([before, 0]);
  return output;
}

test("check prints the size and the downtime, and leaves nothing", long, async () => {
  const team = await Team.with(program(), true);
  const before = new Map(team.cluster.objects);
  const { output } = await team.succeed(await team.move(), "sh move.sh check");
  expect(output).toMatch(/data-etcd-0: .*\b2 MiB\b.*\b7 files.*\n.*: \d+ /);
  expect(team.cluster.objects).toEqual(before);
});

test("an earlier edit was built, but not applied", long, async () => {
  const team = await Team.with();
  const both = program("storage-class etcd fast", "etcd, minio { disk 20Gi }");
  const folder = await team.move(both, fastEtcd);
  await expectRefusal(team, folder);
  await team.fail(folder, "OVERWRITE=1 sh move.sh");
});

test(
  "after a move: the same script, a kept spare, and scripts of an older checkout",
  long,
  async () => {
    const team = await Team.with();
    await team.succeed(await team.move(fastEtcd, fastEtcd), "sh move.sh");
    const again = await team.succeed(await team.move(), "sh move.sh");
    expect(messagesOf(again.output).split("\n").slice(-3)).toMatchSnapshot();
    expect(again.requests.filter((text) => /^apply(?!.*--dry-run)/.test(text))).toEqual([]);

    const later = await team.move(program("storage-class etcd faster"), fastEtcd);
    await expectRefusal(team, later);
    team.cluster.objects.delete("persistentvolumeclaim/data-etcd-0-spare");
    await team.succeed(later, "sh move.sh");
    team.cluster.objects.delete("persistentvolumeclaim/data-etcd-0-spare");
    expect(await expectRefusal(team, await team.move(fastEtcd, fastEtcd))).toContain("AGAIN=1");
    // As after moves of milvusc 0.19, which saved no revisions.
    for (const key of ["configmap/milvusc-record-a", "secret/milvusc-revisions-a"])
      team.cluster.objects.delete(key);
    expect(await expectRefusal(team, await team.move(fastEtcd, fastEtcd))).toContain("AGAIN=1");
    // As after moves of milvusc 0.7.
    team.cluster.objects.delete("configmap/milvusc-moves-a");
    await expectRefusal(team, await team.move());
    team.expectRunning();
  },
);

test.each(["etcd", "minio"])(
  "a fixed field of %s that the move does not set",
  long,
  async (store) => {
    const team = await Team.with();
    team.cluster.get(`statefulset/${store}`).spec.serviceName = "other";
    await expectRefusal(team, await team.move());
  },
);

test("a quota without room for each new member", long, async () => {
  const team = await Team.with(program(), true);
  const quota = team.cluster.create({
    kind: "ResourceQuota",
    metadata: { name: "q" },
    spec: { hard: { pods: "5", persistentvolumeclaims: "7" } },
  });
  const count = () => {
    const persistentvolumeclaims = `${team.cluster.all("persistentvolumeclaim").length}`;
    quota.status = { used: { pods: "3", persistentvolumeclaims } };
  };
  // The three members would fit, but not together with the spare.
  const folder = await team.move(program("", "etcd(3), minio"));
  expect(await expectRefusal(team, folder, count)).toMatch(
    /"persistentvolumeclaims" to 7, .* 8\b/s,
  );
});

test("a quota without memory for each new member", long, async () => {
  const team = await Team.with();
  const [hard, used] = ["8Gi", "7Gi"].map((memory) => ({ "limits.memory": memory }));
  team.cluster.create({
    kind: "ResourceQuota",
    metadata: { name: "q" },
    spec: { hard },
    status: { used },
  });
  const folder = await team.move(program("", "etcd(3), minio"));
  expect(await expectRefusal(team, folder)).toMatch(/"limits.memory" to 8Gi, .* 9Gi\b/s);
});

test("under Argo CD, no permission to create a StatefulSet again", long, async () => {
  const team = await Team.with();
  const annotations = { "argocd.argoproj.io/tracking-id": "prod:apps/StatefulSet:a/standalone" };
  team.cluster.patch("statefulset/standalone", { metadata: { annotations } });
  await team.fail(await team.move(), "SUSPENDED=1 sh move.sh", (request) =>
    /^create .*"kind":"StatefulSet","metadata"/s.test(request) ? "refused" : undefined,
  );
  expect(team.cluster.stopped.size).toBe(0);
  team.expectRunning();
});

test("a policy that would refuse the next pod of Milvus", long, async () => {
  const team = await Team.with();
  const refusal = at(/^create.*"name":"standalone-dry-run"/s, "refused");
  await expectRefusal(team, await team.move(), refusal);
});

test("a running backup", long, async () => {
  const backup = 'backup { to s3 "s3.example.com:443" { bucket dumps; credentials secret d } }';
  const [before, after] = ["", "storage-class etcd fast"].map((setting) =>
    program(setting, `etcd, minio; ${backup}`),
  );
  const team = await Team.with(before);
  team.cluster.get("cronjob/backup").status = { active: [{ name: "backup-1" }] };
  expect(await expectRefusal(team, await team.move(after, before))).toContain(
    "delete job backup-1",
  );
});

test.each([
  ["runs Milvus", milvusLabels, { image: "milvusdb/milvus:v2.6.26" }],
  ["mounts a PVC of a store", {}, { claimName: "data-etcd-0" }],
])("a foreign workload that %s is left to its owner", long, async (_, labels, settings) => {
  const team = await Team.with();
  team.cluster.create(workload("Deployment", "extra", labels, settings));
  team.cluster.settle();
  expect(await expectRefusal(team, await team.move())).toContain("scale deployment/extra ");
});

test("a hotfix with kubectl, also in the store that is migrated", long, async () => {
  const [before, after] = ["", "storage-class etcd fast"].map((setting) =>
    program(setting, "etcd, minio; standalone { memory 4Gi }"),
  );
  const team = await Team.with(before, true);
  const folder = await team.move(after, before);
  const [container] = team.cluster.get("statefulset/standalone").spec.template.spec.containers;
  container.resources.limits.memory = "9Gi";
  // The server rejects the dry run of this StatefulSet, because its template for PVCs changes.
  team.cluster.get("statefulset/etcd").spec.template.spec.containers[0].image = "etcd:patched";

  const output = await expectRefusal(team, folder);
  expect(output).toMatch(/standalone.*limits.memory.*9Gi.*4Gi/);
  expect(output).toContain("etcd:patched");
  await team.succeed(folder, "OVERWRITE=1 sh move.sh check");
});

test("a field that someone added is a hotfix, and their autoscaler is not", long, async () => {
  const team = await Team.with();
  const folder = await team.move();
  const { metadata } = team.cluster.get("statefulset/standalone");
  metadata.labels.owner = "search";
  const fieldsV1 = { "f:metadata": { "f:labels": { "f:owner": {} } } };
  metadata.managedFields = [{ manager: "kubectl-edit", operation: "Update", fieldsV1 }];
  team.cluster.create({
    apiVersion: "autoscaling/v2",
    kind: "HorizontalPodAutoscaler",
    metadata: { name: "by-hand" },
    spec: { scaleTargetRef: { kind: "StatefulSet", name: "standalone" } },
  });

  const output = await expectRefusal(team, folder);
  expect(output).toMatch(/labels\.owner was added manually/);
  expect(output).not.toContain("by-hand");
});

test(
  "where only the new files set a field, a default is no hotfix, but a limit is",
  long,
  async () => {
    const team = await Team.with();
    const folder = await team.move(program("", "etcd(3), minio; standalone { memory 4Gi }"));
    expect(team.cluster.get("statefulset/etcd").spec.podManagementPolicy).toBe("OrderedReady");
    await team.succeed(folder, "sh move.sh check");

    const [container] = team.cluster.get("statefulset/standalone").spec.template.spec.containers;
    container.resources = {
      ...container.resources,
      limits: { ...container.resources.limits, memory: "9Gi" },
    };
    const ofContainer = {
      'k:{"name":"standalone"}': { "f:resources": { "f:limits": { "f:memory": {} } } },
    };
    const fieldsV1 = { "f:spec": { "f:template": { "f:spec": { "f:containers": ofContainer } } } };
    team.cluster.get("statefulset/standalone").metadata.managedFields = [
      { manager: "kubectl-edit", operation: "Update", fieldsV1 },
    ];
    expect(await expectRefusal(team, folder)).toMatch(/limits.memory was added manually/);
  },
);
