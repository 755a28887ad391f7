/** Takes over a running resource of the operator, edits the program, and removes the cluster. */

import { expect, test } from "vitest";
import { expectOneEdit, importAndCompare, start, undisturbed } from "./adopted.ts";
import { milvusVersion } from "./smoke.ts";
import { Upgraded, withNode } from "./upgraded.ts";

const resource = (namespace) => `apiVersion: milvus.io/v1beta1
kind: Milvus
metadata: { name: shop, namespace: ${namespace} }
spec:
  mode: standalone
  components:
    image: milvusdb/milvus:v${milvusVersion}
    standalone: { resources: { requests: { memory: 200Mi }, limits: { memory: 3Gi } } }
  config: { common: { gracefulStopTimeout: 30 } }
  dependencies:
    rocksmq: { persistence: { enabled: true } }
    etcd:
      inCluster: { values: { replicaCount: 1 } }
    storage:
      inCluster:
        values:
          mode: standalone
          image: { repository: milvusdb/minio, tag: RELEASE.2024-12-18T13-15-44Z }
          resources: { requests: { memory: 100Mi } }
`;

const settled = `k wait milvus shop --for=condition=milvusready --timeout=20m
  k wait milvus shop --for=condition=milvusupdated --timeout=20m
  k rollout status deployment,statefulset --timeout=20m`;

withNode(() =>
  test("nothing restarts, an edit changes only what it names, and a removal keeps the data", {
    timeout: 3_600_000,
  }, async ({ onTestFinished }) => {
    const cluster = new Upgraded("operator", "");
    onTestFinished(() => cluster.remove(), 600_000);
    await cluster.load(milvusVersion);
    await cluster.shell(`cat >old.yaml <<'END'\n${resource(cluster.namespace)}END
      k create namespace $namespace; kubectl apply -f old.yaml; ${settled}`);
    await cluster.fill();

    const apply = `${start("shop-operator", "milvus.yaml")}; sleep 20; ${settled}`;
    let compare = "";
    await undisturbed(cluster, async () => {
      await importAndCompare(cluster, "k get milvus shop -o yaml | milvusc import -");
      await cluster.shell("rm -r cluster.* shop-operator");
      compare = await importAndCompare(cluster, "milvusc import old.yaml");
      await cluster.shell(apply);
    });
    await expectOneEdit(cluster, compare, apply);

    const printed = await cluster.shell(": >cluster.mvs; milvusc build 2>&1");
    const [, stop, erase] = /keep its data:\n(.*)To DELETE[^\n]*\n(.*)To delete its files/s.exec(
      printed,
    );
    const left = () => cluster.shell("k get milvus,deployment,statefulset,service,pvc -o name");
    await cluster.shell(stop);
    expect(await left()).toMatch(/^(?:.*-minio\n){2}(?:persistentvolumeclaim\/.*\n){3}$/);
    await cluster.shell(`k scale deployment --all --replicas=1; ${apply}`);
    await cluster.expectAfterInsert(milvusVersion, 502);
    await cluster.shell(`${stop}\n${erase}`);
    expect(await left()).toBe("");
  }),
);
