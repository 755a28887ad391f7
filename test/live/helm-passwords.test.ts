/** An imported release has the password of root in user.yaml. No later edit may open Milvus, or lock its owner out. */
import { expect, test } from "vitest";
import { chartFor } from "../../src/compiler/catalog/charts/index.ts";
import { hasFeature } from "../../src/compiler/catalog/version.ts";
import { start } from "./adopted.ts";
import { commandsIn } from "./cluster.ts";
import { forward } from "./forward.ts";
import { milvusVersion, python, smoke, trySmoke } from "./smoke.ts";
import { Upgraded, withNode } from "./upgraded.ts";

const chart = chartFor(milvusVersion);
const password = "test-password-1";

const values = `image: { all: { tag: v${milvusVersion} } }
cluster: { enabled: false }
readinessProbe: { initialDelaySeconds: 10 }
standalone:
  messageQueue: rocksmq
  persistence: { persistentVolumeClaim: { size: 2Gi } }
etcd: { replicaCount: 1, readinessProbe: { initialDelaySeconds: 5 } }
minio:
  mode: standalone
  image: { repository: milvusdb/minio, tag: RELEASE.2024-12-18T13-15-44Z }
  resources: { requests: { memory: 100Mi } }
pulsar: { enabled: false }
pulsarv3: { enabled: false }
extraConfigFiles:
  user.yaml: |
    common:
      security:
        authorizationEnabled: true
        defaultRootPassword: ${password}
`;

const settled = "k rollout status deployment,statefulset --timeout=15m";
const apply = `milvusc build; ${start("shop-helm", "values.yaml")}; ${settled}`;

/** A build of Milvus that ignores `defaultRootPassword` starts with the well-known password. */
const replaceWellKnown = ({ host, port }) => `${python} -W ignore -c '
from pymilvus import connections, utility
connections.connect(host="${host}", port=${port}, user="root", password="Milvus")
utility.reset_password("root", "Milvus", "${password}")' 2>/dev/null || :`;

withNode(() =>
  test.runIf(hasFeature(milvusVersion, "rootPassword"))(
    "a login is needed after an import, a new key of `config`, and the move to a Secret",
    { timeout: 3_600_000 },
    async ({ onTestFinished }) => {
      const cluster = new Upgraded("helm", "");
      onTestFinished(() => cluster.remove(), 600_000);
      const install = `shop milvus/milvus --version ${chart} -n $namespace -f values.yaml`;
      await cluster.shell(`cat >values.yaml <<'END'\n${values}END
        helm template ${install} >images; \${MILVUSC_NODE_PREPARE:-:} images; rm images
        helm install ${install} --create-namespace; ${settled}`);

      const address = await forward(await cluster.shell("k get service shop-milvus -o json"));
      const root = { ...address, user: "root", password };
      await cluster.shell(replaceWellKnown(address));
      await smoke(root, "--keep");

      // A client's error does not tell a refusal from an outage, so root logs in before and after.
      const expectClosed = async () => {
        await smoke(root, "--check");
        const anonymous = await trySmoke({ ...root, user: "", password: "" }, "--check");
        expect(anonymous.isGood).toBe(false);
        await smoke(root, "--check");
        expect(await cluster.shell("cat cluster.* shop-helm/*")).not.toContain(password);
      };
      const takesLongName = async () =>
        (await trySmoke(root, "--collection=a_name_of_21_letters")).isGood;
      const pods = await cluster.pods();

      // The file of passwords is the one of the report, with its blank filled in.
      const report = await cluster.shell(
        `milvusc import values.yaml --release shop --namespace $namespace --chart ${chart} --out cluster.mvs 2>&1`,
      );
      const [, blanks] = /^Save this as .*\n((?: {2}.*\n)+)/m.exec(report);
      const passwords = blanks.replace("defaultRootPassword: ", `$&${password}`);
      await cluster.shell(`cat >shop-passwords.yaml <<'END'\n${passwords}END`);
      expect(await cluster.shell(commandsIn(report)[0])).toContain("No changes.");
      await cluster.shell(apply);
      expect(await cluster.pods()).toEqual(pods);
      await expectClosed();
      expect(await takesLongName()).toBe(true);

      await cluster.shell(
        `sed -i 's/^  target helm/  config { proxy.maxNameLength 12 }\\n&/' cluster.mvs; ${apply}`,
      );
      await expectClosed();
      expect(await takesLongName()).toBe(false);

      await cluster.shell(`k create secret generic milvus-root --from-literal=password=${password}
        sed -i 's/authorization on/& { root secret milvus-root }/; /^ *passwords /d' cluster.mvs
        rm shop-passwords.yaml; ${apply}`);
      await expectClosed();
      expect(await takesLongName()).toBe(false);
      expect(await cluster.shell("helm get manifest shop -n $namespace")).not.toContain(password);
    },
  ),
);
