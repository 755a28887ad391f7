/** Which PVCs `apply` may delete: only those that have never had a volume. */
import { expect, test } from "vitest";
import { planDisks } from "../../../../src/operate/apply/kubernetes/disks/plan.ts";
import { listRequests } from "../../../../src/operate/apply/kubernetes/disks/requests.ts";
import { deleteObjects } from "../../../../src/operate/apply/steps/kubernetes.ts";
import { merge } from "../../../support/kubernetes/server.ts";

const disk = (storageClassName) => ({
  storageClassName,
  resources: { requests: { storage: "1Gi" } },
});

const statefulSet = (storageClass) => ({
  kind: "StatefulSet",
  metadata: { name: "etcd" },
  spec: {
    replicas: 2,
    volumeClaimTemplates: [{ metadata: { name: "data" }, spec: disk(storageClass) }],
  },
});

const claim = (member, storageClass) => ({
  apiVersion: "v1",
  kind: "PersistentVolumeClaim",
  metadata: { name: `data-etcd-${member}`, labels: { "app.kubernetes.io/instance": "dev" } },
  spec: disk(storageClass),
  status: { phase: "Pending" },
});

async function plan(live, storageClass, target = "k8s") {
  const classes = [{ metadata: { name: "gp2" } }];
  const tryList = async (kinds) => ({
    objects: kinds === "storageclasses" ? classes : live,
    forbidden: [],
  });
  const namespace = { instance: "dev", owner: { target }, tryList, kubectl: Array, advice: String };
  const { steps, refusals } = await planDisks(namespace, () =>
    listRequests([statefulSet(storageClass)], live),
  );
  return {
    deleted: steps.flatMap(({ objects = [] }) => objects.map(({ name }) => name)),
    refusals,
  };
}

test.each([
  [undefined, undefined, "gp2", true],
  ["typo", "typo", "gp2", true],
  ["typo", "typo", undefined, true],
  ["gp2", "gp2", undefined, true],
  ["gp2", "typo", "gp2", true],
  ["gp2", "gp2", "gp2", false],
  [undefined, "gp2", undefined, false],
])(
  "a template with %s and a pending PVC with %s are replaced for %s: %s",
  async (old, real, now, isReplaced) => {
    const { deleted } = await plan([statefulSet(old), claim(0, real)], now);
    expect(deleted).toEqual(isReplaced ? ["etcd", "data-etcd-0"] : []);
  },
);

test.each([
  { status: { phase: "Bound" } },
  { status: { phase: "Lost" } },
  { spec: { volumeName: "old" } },
  { spec: { selector: {} } },
  { spec: { dataSource: { name: "snapshot" } } },
  { metadata: { annotations: { "pv.kubernetes.io/bind-completed": "yes" } } },
  { metadata: { labels: { "app.kubernetes.io/instance": "other" } } },
])("nothing is deleted if one PVC has %j", async (fields) => {
  const { deleted } = await plan([statefulSet(), claim(0), merge(claim(1), fields)], "gp2");
  expect(deleted).toEqual([]);
});

test("with the operator, the user gets the command", async () => {
  const { deleted, refusals } = await plan([statefulSet(), claim(0)], "gp2", "operator");
  expect(deleted).toEqual([]);
  expect(refusals[0].remedy.join()).toContain("persistentvolumeclaim/data-etcd-0");
});

test("a PVC stays if it is bound after the plan was made", async () => {
  const bound = merge(claim(0), { spec: { volumeName: "new" } });
  const tools = { read: async () => JSON.stringify(bound) };
  const objects = [{ kind: bound.kind, name: "data-etcd-0" }];
  await expect(deleteObjects(tools, { objects })).rejects.toThrowErrorMatchingSnapshot();
});
