/** Follows the Kubernetes forms of the recipes, one after the other, on a node that is made for tests. Run it on that node. */
import { expect, test } from "vitest";
import { recipe } from "../docs/recipes.ts";
import { withOracle } from "../oracles/support.ts";
import { Checkouts } from "./checkouts.ts";
import { forward } from "./forward.ts";
import { Reader } from "./reader.ts";
import { milvusVersion, usualQueue } from "./smoke.ts";

const { MILVUSC_NODE_KUBECONFIG: kubeconfig, MILVUSC_NODE_PREPARE: prepare = ":" } = process.env;
const namespace = "recipes-kubernetes";
const kubectl = `kubectl --namespace ${namespace}`;

withOracle(
  "kubernetes-node",
  () => (kubeconfig ? { oracle: kubeconfig } : { reason: "MILVUSC_NODE_KUBECONFIG is not set" }),
  () => {
    test.skipIf(!process.env.MILVUSC_HELM_CHART)(
      "change a Secret with Helm",
      { timeout: 3_600_000 },
      async () => {
        const stores = `storage ${usualQueue}, etcd, minio { credentials secret minio }`;
        const cluster = new Checkouts("helm", "standalone", stores);
        await cluster.shell(`kubectl create namespace $name
        k create secret generic minio --from-literal=accesskey=milvus --from-literal=secretkey=12345678`);
        await cluster.install();

        const commands = recipe("passwords", "Change a Secret")[0]
          .text.replace(/(?<=delete pod -l ).*/, "app=minio,release=dev")
          .replaceAll("--namespace dev", "--namespace $name")
          .replaceAll("=dev", "=shop");
        expect(await cluster.shell(commands)).toMatch(/deleted.*restarted.*Milvus is ready/s);
        await cluster.expectAfterInsert(milvusVersion, 501);
      },
    );

    test.skipIf(usualQueue !== "woodpecker")(
      "grow a disk, reset the password, go distributed, and remove the cluster",
      { timeout: 3_600_000 },
      async ({ onTestFinished }) => {
        process.env.KUBECONFIG = kubeconfig;
        const reader = new Reader("kubernetes", 19530);
        reader.words.set("--namespace dev", `--namespace ${namespace}`);
        onTestFinished(async () => {
          await reader.shell(`${kubectl} delete namespace ${namespace} --wait=false`);
        });
        async function connectTo(service: string) {
          await reader.shell(`for one in $(${kubectl} get deployment,statefulset -o name); do
            ${kubectl} rollout status $one --timeout=800s; done`);
          reader.port = (
            await forward(await reader.shell(`${kubectl} get service/${service} -o json`))
          ).port;
        }

        const login = "authorization on { root secret milvus-root }";
        const target = `target k8s { out "."; namespace ${namespace} }`;
        const stores = "storage woodpecker, etcd, minio";
        await reader.write(
          "cluster.mvs",
          ["cluster dev standalone <", `milvus ${milvusVersion}`, stores, login, target, ">"].join(
            "\n",
          ),
        );
        await reader.shell(`milvusc build; ${prepare} statefulset-*.yaml; kubectl apply -k .
          ${kubectl} create secret generic milvus-root --from-literal=password=forgotten`);
        reader.password = "forgotten";
        await connectTo("standalone");
        await reader.fill();

        // The node's volumes have no driver that could grow them, so only the request changes.
        const ofClaim = (path) =>
          reader.shell(`${kubectl} get pvc data-etcd-0 -o jsonpath={${path}}`);
        await reader.shell(
          `kubectl patch storageclass ${await ofClaim(".spec.storageClassName")} -p 'allowVolumeExpansion: true'`,
        );
        const etcdPod = () => reader.shell(`${kubectl} get pod etcd-0 -o jsonpath={.metadata.uid}`);
        const before = await etcdPod();
        await reader.follow(...recipe("disks", "Grow a disk").slice(0, 2));
        expect([await ofClaim(".spec.resources.requests.storage"), await etcdPod()]).toEqual([
          "20Gi",
          before,
        ]);
        await reader.hasRows();

        await reader.follow(recipe("passwords", "Reset a forgotten password of root").at(-1));
        await connectTo("standalone");
        expect((await reader.tryCount()).isGood).toBe(false);
        reader.password = "NEW-PASSWORD";
        await reader.hasRows();

        const [, apply] = recipe("passwords", "Replace `minioadmin`");
        await reader.shell(`sed -i 's/, minio$/, minio { credentials secret minio }/' cluster.mvs
          ${kubectl} create secret generic minio --from-literal=accesskey=milvus --from-literal=secretkey=12345678`);
        await reader.follow(apply, ...recipe("passwords", "Change a Secret"));
        await connectTo("standalone");
        await reader.hasRows();

        await reader.insert();
        const [edit, commands] = recipe("moving-data", "Go from standalone to distributed");
        await reader.follow(edit, commands);
        await connectTo("proxy");
        expect(await reader.shell(`${kubectl} get pods`)).not.toContain("standalone");
        await reader.hasRows();
        await reader.shell(`${kubectl} delete pvc data-standalone-0`);

        await reader.write("cluster.mvs", "");
        const printed = await reader.shell("milvusc build 2>&1");
        await reader.shell(
          printed
            .split("\n")
            .slice(1)
            .filter((line) => !/^(?:Cluster|To) .*:$/.test(line))
            .join("\n"),
        );
        const kinds = "all,pvc,networkpolicy,pdb,configmap,serviceaccount";
        const left = () =>
          reader.shell(`${kubectl} get ${kinds} -l app.kubernetes.io/instance=dev -o name`);
        await expect.poll(left, { timeout: 300_000, interval: 5000 }).toBe("");
        expect(await reader.shell(`${kubectl} get pvc -o name; ls`)).toBe("cluster.mvs\n");
      },
    );
  },
);
