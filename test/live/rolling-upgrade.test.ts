/** A client inserts without retries while the printed plan of `upgrade --rolling` runs, is interrupted, and runs again. */
import { expect, test } from "vitest";
import { chartFor } from "../../src/compiler/catalog/charts/index.ts";
import { withOracle } from "../oracles/support.ts";
import { Cluster } from "./cluster.ts";
import { forward } from "./forward.ts";
import { countInserts, startInserts } from "./inserts.ts";
import { milvusVersion as to } from "./smoke.ts";

const { MILVUSC_NODE_KUBECONFIG: kubeconfig, MILVUSC_NODE_PREPARE: prepare = ":" } = process.env;
const from = to.replace(/\d+$/, (patch) => String(Number(patch) - 1));
const order = ["mixcoord", "streamingnode", "querynode", "datanode", "proxy"];
const password = "test-password-1";

const targets = {
  k8s: {
    statements: "",
    service: "proxy",
    install: `${prepare} *.yaml; kubectl apply -k .`,
  },
  // The chart's own etcd needs an image of Bitnami, so the stores are plain pods.
  helm: {
    statements: `mixcoord x2
      external etcd "metadata:2379"
      external s3 "objects:9000" { bucket data; credentials { access-key "shop"; secret-key "${password}" } }`,
    service: "live-milvus",
    install: `k run metadata --image=quay.io/coreos/etcd:v3.5.25 --port=2379 --expose --dry-run=client -o yaml --command -- \\
        etcd --data-dir /etcd --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://metadata:2379 >etcd
      k run objects --image=milvusdb/minio:RELEASE.2024-12-18T13-15-44Z --port=9000 --expose --dry-run=client -o yaml \\
        --env=MINIO_ROOT_USER=shop --env=MINIO_ROOT_PASSWORD=${password} --command -- minio server /data >minio
      ${prepare} etcd minio; k create -f etcd -f minio; k wait pod --all --for=condition=Ready --timeout=5m
      helm package "$MILVUSC_HELM_CHART"
      helm install live milvus-${chartFor(to)}.tgz --namespace $namespace -f values.yaml
      kubectl apply -f network-policies.yaml
      eval "$(sed -n 's/^# *Then: *//p' values.yaml)"`,
  },
};

withOracle(
  "kubernetes-node",
  () => (kubeconfig ? { oracle: kubeconfig } : { reason: "MILVUSC_NODE_KUBECONFIG is not set" }),
  () => {
    test.for(Object.keys(targets))("%s", { timeout: 2_400_000 }, async (target, context) => {
      const { statements, service, install } = targets[target];
      const namespace = `rolling-${target}-${process.pid}`;
      const program = (version) => `cluster live distributed <
        milvus ${version}
        proxy x2
        streamingnode x2
        ${statements}
        target ${target} { namespace ${namespace} }
      >`;
      const cluster = new Cluster(program(from));
      const setup = `export KUBECONFIG=${kubeconfig}; namespace=${namespace}; k() { kubectl -n $namespace "$@"; }`;
      const shell = (script) => cluster.shell(`set -e; ${setup}\n${script}`);
      context.onTestFinished(() =>
        shell('k delete namespace $namespace --wait=false; rm -r "$PWD"'),
      );
      cluster.write(program(from));
      await shell(`milvusc build cluster.mvs --target ${target} --out .
        printf 'image: docker.io/milvusdb/milvus:v%s\\n' ${from} ${to} >images; ${prepare} images
        k create namespace $namespace
        ${install}
        k rollout status deployment
        while k get pods -o jsonpath='{..deletionTimestamp}' | grep -q .; do sleep 2; done`);
      const plan = await shell(`milvusc upgrade cluster.mvs --to ${to} --rolling --format json`);
      const [look, backup, replace, clean] = JSON.parse(plan).steps.map(({ commands }) =>
        commands.join("\n"),
      );
      const place = await forward(await shell(`k get service ${service} -o json`));
      const inserts = await startInserts(place);

      await shell(`${look}\necho | ${backup}`);
      cluster.write(program(to));
      // As with Ctrl-C, while the second role is half replaced.
      await shell(`set -m
        ${replace} &
        until k get pods --no-headers -o custom-columns=:.metadata.name,:.spec.containers[0].image |
          grep -q 'streamingnode.*${to}'; do kill -0 $!; sleep 1; done
        kill -INT -- -$!; ! wait $!`);
      const pods = async () =>
        JSON.parse(await shell("k get pods --sort-by=.metadata.creationTimestamp -o json"))
          .items.map(({ spec: { containers } }) => containers[0])
          .filter(({ name }) => order.includes(name))
          .map(({ name, image }) => `${name} ${image.split(":v")[1]}`);
      expect(await pods()).not.toContain(`querynode ${to}`);
      await shell(replace);
      const ids = "k get pods -o name";
      const replaced = await shell(ids);
      await shell(`${replace}\n${clean}`);
      expect(await shell(ids)).toBe(replaced);

      const result = await inserts.stop();
      process.stdout.write(`${target}, ${from} to ${to}: ${JSON.stringify(result)}\n`);
      expect([...new Set(await pods())]).toEqual(order.map((role) => `${role} ${to}`));
      expect(await countInserts(place)).toBe(result.acknowledged);
      expect(result.failed).toBe(0);
      expect(result.longest).toBeLessThanOrEqual(10);
    });
  },
);
