/** Edits after which the names of all stores stay, and their data does not. */
import { expect, test } from "vitest";
import { createMemoryHost } from "../../support/memory-host.ts";
import { diffOn, handWritten } from "./support.ts";

function edited(old: string, from: string, to: string) {
  expect(old).toContain(from);
  const files = { "old.yaml": old, "new.yaml": old.replace(from, to) };
  return diffOn(createMemoryHost({ files }), "old.yaml", "new.yaml");
}

const manifests = `
{ apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: meta }, spec: { storageClassName: local } }
---
{ apiVersion: v1, kind: PersistentVolume, metadata: { name: disk },
  spec: { storageClassName: local, capacity: { storage: 1Gi }, hostPath: { path: /srv/etcd } } }
---
{ apiVersion: v1, kind: ConfigMap, metadata: { name: notes } }
---
{ apiVersion: apps/v1, kind: Deployment, metadata: { name: etcd }, spec: { template: { spec: {
  containers: [{ name: etcd, image: "quay.io/coreos/etcd:v3.5.25", args: [--data-dir, /d], volumeMounts: [{ name: d, mountPath: /d }] }],
  volumes: [{ name: d, persistentVolumeClaim: { claimName: meta } }] } } } }
---
{ apiVersion: apps/v1, kind: Deployment, metadata: { name: milvus, namespace: shop }, spec: { template: { spec: {
  containers: [{ name: milvus, image: "milvusdb/milvus:v2.6.27", env: [{ name: ETCD_ENDPOINTS, value: "etcd:2379" }] }] } } } }
`;

test.each([
  ["{ name: meta }, spec", "{ name: meta, namespace: b }, spec", 'one in namespace "b"'],
  ["{ name: etcd }, spec", "{ name: etcd, namespace: b }, spec", 'one in namespace "b"'],
  ["{ storageClassName: local }", "{ storageClassName: local, volumeName: other }", "`volumeName`"],
  [
    "{ storageClassName: local }",
    "{ storageClassName: local, dataSource: { name: a } }",
    "`dataSource`",
  ],
  ["/srv/etcd", "/srv/other", 'PersistentVolume "disk"'],
])("manifests: %s becomes %s", async (from, to, message) => {
  const { data, changes } = await edited(manifests, from, to);
  expect(data).toEqual(["moved-volume"]);
  expect(changes[0].message).toContain(message);
  expect(changes.map((one) => one.message).join()).not.toContain("updated in place");
});

test.each([
  ["{ name: meta }, spec", "{ name: meta, namespace: shop }, spec", "updated in place"],
  ["storage: 1Gi", "storage: 2Gi", "updated in place"],
  ["{ name: notes }", "{ name: notes, namespace: b }", 'created again in namespace "b"'],
])("manifests: %s becomes %s, and the data stays", async (from, to, message) => {
  const { changes } = await edited(manifests, from, to);
  expect(changes.map((one) => [one.rank, one.message])).toEqual([
    ["restart", expect.stringContaining(message)],
  ]);
});

const values = "cluster: { enabled: false }\nminio: { mode: standalone }\n";

test.each([
  ["image: { repository: rustfs/rustfs }", ["replaced-store"]],
  ["image: { repository: chrislusf/seaweedfs }", ["replaced-store"]],
  ["image: { repository: registry.example.com:5000/mirrored-minio }", []],
  ["image: { repository: pgsty/silo }", []],
  ["persistence: { VolumeName: other }", ["moved-objects"]],
])("the chart's MinIO gets %s", async (setting, codes) => {
  expect((await edited(values, "standalone", `standalone, ${setting}`)).data).toEqual(codes);
});

test("Milvus gets a Compose profile", async () => {
  const { codes } = await edited(
    handWritten,
    "  standalone:\n",
    "  standalone:\n    profiles: [vectors]\n",
  );
  expect(codes).toEqual(["restart changed-profiles"]);
});
