/** What autoscalers, storage, OpenShift and Argo CD need. */
import { expect, test } from "vitest";
import {
  clusterWith,
  find,
  manifests,
  podOf,
  resolveText,
  streamOf,
  type Tree,
} from "./manifests.ts";

const withJobs =
  'storage pulsar(3); backup "0 2 * * *" { deadline 6h; to s3 "s3.example.com:443" { bucket dumps; credentials identity } }';

test("a range of replicas has an autoscaler and no fixed count", () => {
  const all = manifests(clusterWith("", "querynode x1..8 { cpu 2; memory 5Gi..10Gi }"));
  expect(find(all, "Deployment", "querynode").spec).not.toHaveProperty("replicas");
  expect(find(all, "PodDisruptionBudget", "querynode").spec.maxUnavailable).toBe(1);
  expect(find(all, "HorizontalPodAutoscaler", "querynode").spec).toMatchObject({
    scaleTargetRef: { kind: "Deployment", name: "querynode" },
    minReplicas: 1,
    maxReplicas: 8,
    metrics: [{ resource: { name: "cpu" } }, { resource: { target: { averageValue: "7Gi" } } }],
    behavior: { scaleDown: { policies: [{ type: "Pods", value: 1 }] } },
  });
});

test.each(["gp3", "all gp3"])(
  "a component's storage class wins over `storage-class %s`",
  (general) => {
    const settings = `storage-class querynode nvme; storage-class etcd io2; storage-class ${general}`;
    const all = manifests(clusterWith(settings, "querynode { disk 100Gi }"));
    const classOf = (name: string) =>
      find(all, "StatefulSet", name).spec.volumeClaimTemplates[0].spec.storageClassName;
    expect(["etcd", "minio"].map(classOf)).toEqual(["io2", "gp3"]);
    const { ephemeral } = podOf(all, "querynode").volumes.find((one: Tree) => one.ephemeral);
    expect(ephemeral.volumeClaimTemplate.spec.storageClassName).toBe("nvme");
  },
);

test("with assigned IDs, no pod names a user or a group", () => {
  const ids = /(?:runAsUser|runAsGroup|fsGroup|supplementalGroups):/;
  expect(streamOf(clusterWith("", withJobs))).toMatch(ids);
  const one = clusterWith("user-ids assigned", withJobs);
  expect(streamOf(one)).not.toMatch(ids);
  expect(podOf(manifests(one), "proxy").securityContext.runAsNonRoot).toBe(true);
});

test("Jobs have a deadline, and the one that deletes itself is a hook of Argo CD", () => {
  const all = manifests(clusterWith("", withJobs));
  expect(find(all, "CronJob", "backup").spec.jobTemplate.spec.activeDeadlineSeconds).toBe(6 * 3600);
  expect(find(all, "Job", "pulsar-init")).toMatchObject({
    metadata: { annotations: { "argocd.argoproj.io/hook": "Sync" } },
    spec: { activeDeadlineSeconds: 7200 },
  });
});

test("the fields of a StatefulSet that cannot change can be pinned", () => {
  const text =
    "cluster p standalone < milvus 2.6.27; target k8s { claim-protection off; pod-management ordered } >";
  const { spec } = find(manifests(resolveText(text)), "StatefulSet", "standalone");
  expect(spec.podManagementPolicy).toBeUndefined();
  expect(spec.volumeClaimTemplates[0].metadata).toEqual({ name: "data" });
});

test("a query node is told the limit of its folder", () => {
  const { containers, volumes } = podOf(manifests(clusterWith("")), "querynode");
  const { value } = containers[0].env.find(({ name }: Tree) => name === "LOCAL_STORAGE_SIZE");
  expect(volumes.map(({ emptyDir }: Tree) => emptyDir?.sizeLimit)).toContain(`${value}Gi`);
});
