/** The rollback copies that the shell of earlier releases has made, in the texts that it stored. */

import { execFileSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { long, program, Team } from "./team.ts";

const recordKey = "configmap/milvusc-upgrade-a-2-6-26";

const podSettings = `imagePullSecrets: 
nodeSelector: {"disk":"ssd"}
runtimeClassName: 
securityContext: {}
tolerations: 
affinity:
  nodeAffinity: 
containers:
- securityContext: {runAsUser: 1001, runAsGroup: 0, "allowPrivilegeEscalation":false}
  image: milvusdb/milvus:v2.6.26`;

const claimMetadata = `  labels:
    "app.kubernetes.io/instance": "a"
  annotations:
    "helm.sh/resource-policy": "keep"`;

const restoredClaim = (name) => `apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: ${name}
${claimMetadata}
spec:
  accessModes: ["ReadWriteOnce"]
  resources: {"requests":{"storage":"${name.includes("etcd") ? 10 : 100}Gi"}}
  storageClassName: standard
  dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: ${name}-2-6-26}`;

/** Returns a team whose upgrade has stopped after the copy, as milvusc 0.19 leaves that. */
async function copiedBy19(method) {
  const team = await Team.with();
  const { cluster } = team;
  if (method === "volumesnapshot")
    cluster.create({ kind: "VolumeSnapshotClass", metadata: { name: "c" }, driver: "disk" });
  const folder = await team.upgrade();
  await team.succeed(folder, "sh copy.sh");

  const { uid, generation } = cluster.get("statefulset/standalone").metadata;
  const checksum = execFileSync("cksum", { input: `${uid}:${generation}\n`, encoding: "utf8" });
  const claims = ["data-etcd-0", "data-minio-0"];
  const kind = method === "pvc" ? "persistentvolumeclaim" : method;
  const copies = claims.map((claim) => cluster.get(`${kind}/${claim}-2-6-26`).metadata);
  cluster.get(recordKey).data = {
    methods: claims.map((claim) => `${claim} ${method}`).join("\n"),
    copies: copies.map(({ name, uid }) => `${name} ${uid} `).join("\n"),
    generation: checksum.trim(),
    state: "copied",
  };
  for (const [index, { annotations }] of copies.entries())
    Object.assign(
      annotations,
      method === "pvc"
        ? { "milvusc/pod": podSettings, "milvusc/metadata": claimMetadata }
        : { "milvusc/pvc": restoredClaim(claims[index]) },
    );
  return { team, folder, copies };
}

test.each(["pvc", "volumesnapshot"])(
  "a %s from 0.19 is used for the upgrade, and restored",
  long,
  async (method) => {
    const { team } = await copiedBy19(method);
    const edited = await team.clone(program().replace("2.6.26", "2.6.27"), program());
    const { requests } = await team.succeed(edited, "milvusc apply --yes --upgrade copy");
    expect(requests.filter((text) => /^create .*-2-6-26/s.test(text))).toEqual([]);

    team.cluster.pvc("data-etcd-0").rows = "a newer format";
    const users = [];
    team.cluster.podFault = (_, { spec }) =>
      void users.push([spec.nodeSelector, spec.containers[0].securityContext.runAsUser]);
    await team.succeed(await team.clone(program()), "milvusc apply --yes --rollback");
    team.expectRunning();
    expect(team.cluster.pvc("data-etcd-0").metadata.annotations["helm.sh/resource-policy"]).toBe(
      "keep",
    );
    expect(users).toEqual(Array(method === "pvc" ? 4 : 0).fill([{ disk: "ssd" }, 1001]));
  },
);

test("a script restores a copy from 0.7, whose record is in files", long, async () => {
  const { team, folder, copies } = await copiedBy19("volumesnapshot");
  const { cluster } = team;
  await team.succeed(folder, "sh next.sh");

  const files = { ...cluster.get(recordKey).data };
  cluster.delete(recordKey);
  for (const { name } of copies) {
    const { annotations } = cluster.get(`volumesnapshot/${name}`).metadata;
    files[name.replace("-2-6-26", ".pvc")] = annotations["milvusc/pvc"];
    delete annotations["milvusc/pvc"];
  }
  const old = join(folder, "deploy/.milvus-2.6.26");
  mkdirSync(old);
  for (const [name, text] of Object.entries(files)) writeFileSync(join(old, name), `${text}\n`);

  cluster.pvc("data-etcd-0").rows = "a newer format";
  await team.succeed(folder, "sh rollback.sh");
  team.expectRunning();
});
