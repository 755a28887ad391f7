/** The data check on a Kubernetes node that is made for tests. Run it on that node, with MILVUSC_NODE_KUBECONFIG. */
import { expect, test } from "vitest";
import { withOracle } from "../oracles/support.ts";
import { Cluster, production } from "./cluster.ts";
import { forward } from "./forward.ts";
import { smoke } from "./smoke.ts";

const { MILVUSC_NODE_KUBECONFIG: kubeconfig } = process.env;
const name = "compose-data-check";
const ready = "k rollout status statefulset/standalone --timeout=800s";

withOracle(
  "kubernetes-node",
  () => (kubeconfig ? { oracle: kubeconfig } : { reason: "MILVUSC_NODE_KUBECONFIG is not set" }),
  () => {
    test("a restart passes, a new claim for etcd is refused in the same pod, and the printed command starts afresh", {
      timeout: 1_800_000,
    }, async ({ onTestFinished }) => {
      const program = production(name, 19530);
      const cluster = new Cluster(program);
      const shell = (script: string) =>
        cluster.shell(`set -e; export KUBECONFIG="$MILVUSC_NODE_KUBECONFIG"
          k() { kubectl --namespace ${name} "$@"; }
          ${script}`);
      onTestFinished(async () => {
        await shell(`k delete namespace ${name} --wait=false`);
      });
      cluster.write(program);
      await shell(`milvusc build cluster.mvs --target k8s --out k8s
        k apply -k k8s
        k create secret generic keys --from-literal=accesskey=operator --from-literal='secretkey=a "b" \\c:$d'
        k create secret generic root --from-literal=password=Milvus
        ${ready}`);
      const address = await forward(await shell("k get service/standalone -o json"));
      const place = { ...cluster.place, ...address };
      await smoke(place, "--keep");
      await shell(`k delete pod standalone-0 --grace-period=5; sleep 5; ${ready}`);
      await smoke(place, "--check");

      const ofPod = (path: string) => shell(`k get pod standalone-0 -o jsonpath={${path}}`);
      const pod = await ofPod(".metadata.uid");
      await shell(`k scale statefulset etcd --replicas=0
        k wait --for=delete pod/etcd-0 --timeout=300s
        k delete pvc data-etcd-0
        k scale statefulset etcd --replicas=1`);
      const log = () => shell("k logs standalone-0 || true");
      const slowly = { timeout: 300_000, interval: 2000 };
      await expect.poll(log, slowly).toContain("Milvus is not started: etcd is empty");
      const reason = () => ofPod(".status.containerStatuses[0].lastState.terminated.message");
      await expect.poll(reason, slowly).toContain("etcd is empty");
      expect(await ofPod(".metadata.uid")).toBe(pod);
      await shell(`${/kubectl create .*/.exec(await reason())?.[0]}
        k wait --for=condition=Ready pod/standalone-0 --timeout=600s`);
      await smoke(place);
    });
  },
);
