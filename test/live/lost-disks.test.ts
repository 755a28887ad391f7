/** etcd loses the disk of one member, and then all disks, on a Kubernetes node. The doctor's commands run as printed. */
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { Cluster } from "./cluster.ts";
import { expectFirst, until } from "./doctor.ts";
import { forward } from "./forward.ts";
import { milvusVersion, smoke } from "./smoke.ts";
import { withNode } from "./upgraded.ts";

const { MILVUSC_NODE_KUBECONFIG: kubeconfig, MILVUSC_NODE_PREPARE: prepare = ":" } = process.env;

/** The values of another chart would not turn this one's Pulsar off. */
function chartVersion() {
  const text = readFileSync(`${process.env.MILVUSC_HELM_CHART}/Chart.yaml`, "utf8");
  return /^version: "?([\d.]+)/m.exec(text)[1];
}

const helm = (namespace) =>
  `helm upgrade --install shop "$MILVUSC_HELM_CHART" -n ${namespace} --create-namespace --reset-values -f out/values.yaml`;
const installs = {
  k8s: () => `${prepare} out/*.yaml; kubectl apply -k out`,
  helm: (namespace) =>
    `helm template shop "$MILVUSC_HELM_CHART" -f out/values.yaml >images; ${prepare} images; ${helm(namespace)}`,
};

withNode(() => {
  describe.each(["k8s", "helm"])("on %s", { timeout: 900_000 }, (target) => {
    process.env.KUBECONFIG = kubeconfig;
    const namespace = `lost-disks-${target}`;
    const etcd = target === "helm" ? "shop-etcd" : "etcd";
    const small = "{ cpu 10m..1; memory 64Mi..512Mi }";
    const program = `cluster shop standalone <
  milvus ${milvusVersion}
  storage rocksmq, etcd(3) ${small}, minio(4) ${small}
  standalone { cpu 10m..2; memory 128Mi..2Gi }
  ${target === "k8s" ? "data-check off" : ""}
  target ${target} { out "out"; namespace ${namespace}; ${target === "helm" ? `chart ${chartVersion()}` : ""} }
>
`;
    const cluster = new Cluster(program);
    const shell = (script) =>
      cluster.shell(`set -e; k() { kubectl --namespace ${namespace} "$@"; }\n${script}`);
    const first = (name, code) => expectFirst(cluster, `${name}-${target}`, code, "out", 300);
    const client = async (word) => {
      const address = await forward(
        await shell("k get pods -l 'app.kubernetes.io/name=milvus' -o 'jsonpath={.items[0]}'"),
      );
      await smoke({ ...address, user: "", password: "" }, word);
    };
    const loseDisks = (...ordinals) =>
      shell(`k delete pvc ${ordinals.map((ordinal) => `data-${etcd}-${ordinal}`).join(" ")} --wait=false
        k delete pod ${ordinals.map((ordinal) => `${etcd}-${ordinal}`).join(" ")} --grace-period=1`);

    async function loseAndReplace(ordinal) {
      await loseDisks(ordinal);
      const [finding] = (await first("lost-etcd-member.one", "lost-etcd-member")).diagnostics;
      expect(finding.message).toBe(`${etcd}-${ordinal} has lost its data, and cannot rejoin etcd`);

      await cluster.shell(finding.commands.join("\n"));
      const members = await shell(`k exec ${etcd}-${ordinal} -- etcdctl member list`);
      expect(members.match(/, started,/g)).toHaveLength(3);
      await until(cluster, "ready", "out");
      await client("--check");
    }

    beforeAll(async () => {
      cluster.write(program);
      await shell(`milvusc build; ${installs[target](namespace)}`);
      await shell("k rollout status deployment,statefulset --timeout=10m");
      await client("--keep");
    }, 900_000);
    afterAll(() => shell(`k delete namespace ${namespace} --wait=false`));

    test("a healthy cluster has no finding, and its stores are compared", async () => {
      const { diagnostics, notLookedAt } = await first("ready.members", "ready");
      const findings = diagnostics.filter(({ code }) => code !== "unexplained-restart");
      expect([findings, notLookedAt]).toEqual([[], []]);
    });

    test("one member comes back", async () => {
      await loseAndReplace(0);
      if (target === "k8s") await shell("k diff -f out/statefulset-etcd.yaml");
    });

    test.runIf(target === "helm")("after an upgrade with a hotfix, too", async () => {
      await shell(
        `${helm(namespace)} --set attu.name=hotfix; k rollout status statefulset/${etcd}`,
      );
      const { diagnostics } = await first("drifted-release.hotfix", "ready");
      expect(diagnostics.find(({ code }) => code === "drifted-release")?.seen).toEqual([
        "attu.name is hotfix in the release, and not set in the files",
      ]);
      await loseAndReplace(1);
    });

    test.runIf(target === "helm")(
      "after that upgrade, an etcd without disks does not start",
      async () => {
        await loseDisks(0, 1, 2);
        const [finding] = (await first("lost-etcd-member.all", "lost-etcd-member")).diagnostics;
        expect([finding.message, finding.commands]).toEqual([
          expect.stringMatching(/no quorum/),
          [],
        ]);
        // As in a release that was never upgraded.
        await shell(`k set env statefulset/${etcd} ETCD_INITIAL_CLUSTER_STATE=new`);
      },
    );

    test("an empty etcd beside the objects is an error, and the commands stop Milvus", async () => {
      await loseDisks(0, 1, 2);
      await shell(
        `k rollout status statefulset/${etcd}; k delete pod -l app.kubernetes.io/name=milvus --grace-period=1`,
      );
      await shell(
        "k wait pod -l app.kubernetes.io/name=milvus --for=condition=ready --timeout=5m || :",
      );

      const [finding] = (await first("missing-data.members", "missing-data")).diagnostics;
      expect(finding.message).toBe("etcd knows none of the collections in the object store");
      expect(finding.seen.at(-1)).toMatch(/^Milvus deletes these objects \d+ \w+ after its start/);

      await cluster.shell(finding.commands.join("\n"));
      await shell("k wait pod -l app.kubernetes.io/name=milvus --for=delete --timeout=5m");
    });
  });
});
