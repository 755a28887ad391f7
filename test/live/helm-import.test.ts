/** Takes over a running release of the chart, edits the program, and takes it over again after `helm rollback`. */
import { expect, test } from "vitest";
import { chartFor } from "../../src/compiler/catalog/charts/index.ts";
import { expectOneEdit, importAndCompare, start, undisturbed } from "./adopted.ts";
import { milvusVersion } from "./smoke.ts";
import { Upgraded, withNode } from "./upgraded.ts";

const chart = chartFor(milvusVersion);
const password = "test-password-1";

const values = `image: { all: { tag: v${milvusVersion} } }
cluster: { enabled: false }
labels: { team: shop }
nodeSelector: { kubernetes.io/os: linux }
readinessProbe: { initialDelaySeconds: 10 }
standalone:
  messageQueue: rocksmq
  resources: { requests: { cpu: 0.01, memory: 200Mi }, limits: { memory: 3Gi } }
  persistence: { persistentVolumeClaim: { size: 2Gi } }
etcd: { replicaCount: 1, readinessProbe: { initialDelaySeconds: 5 } }
minio:
  mode: standalone
  secretKey: ${password}
  image: { repository: milvusdb/minio, tag: RELEASE.2024-12-18T13-15-44Z }
  resources: { requests: { memory: 100Mi } }
pulsar: { enabled: false }
pulsarv3: { enabled: false }
extraConfigFiles:
  user.yaml: |
    etcd: { rootPath: shop } # as before the move
`;

const settled = "k rollout status deployment,statefulset --timeout=15m";

withNode(() =>
  test("nothing restarts, and an edit changes only what it names", { timeout: 3_600_000 }, async ({
    onTestFinished,
  }) => {
    const cluster = new Upgraded("helm", "");
    onTestFinished(() => cluster.remove(), 600_000);
    const install = `shop milvus/milvus --version ${chart} -n $namespace -f values.yaml`;
    await cluster.shell(`cat >values.yaml <<'END'\n${values}END
      echo 'minio: { secretKey: ${password} }' >shop-passwords.yaml
      helm template ${install} >images; \${MILVUSC_NODE_PREPARE:-:} images; rm images
      helm install ${install} --create-namespace; ${settled}`);
    await cluster.fill();

    const flags = `--release shop --namespace $namespace --chart ${chart}`;
    const upgrade = `${start("shop-helm", "values.yaml")}; ${settled}`;
    let compare = "";
    await undisturbed(cluster, async () => {
      compare = await importAndCompare(cluster, `milvusc import values.yaml ${flags}`);
      await cluster.shell(upgrade);
    });
    expect(await cluster.shell("cat cluster.* shop-helm/*")).not.toContain(password);
    await expectOneEdit(cluster, compare, upgrade);

    await cluster.shell(`helm rollback shop 1 -n $namespace; ${settled}`);
    await cluster.expectAfterInsert(milvusVersion, 502);
    expect((await cluster.attempt(compare)).isGood).toBe(false);
    await undisturbed(cluster, async () => {
      await cluster.shell("rm -r cluster.* shop-helm");
      await importAndCompare(
        cluster,
        `helm get values shop -n $namespace -o yaml | milvusc import - ${flags}`,
      );
      await cluster.shell(upgrade);
    });
  }),
);
