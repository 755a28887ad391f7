/**
 * An upgrade of the chart and its rollback, with each Helm, beside an application that has Milvus' labels. Once there
 * is a release. Once the chart is only rendered and applied, as Argo CD does.
 */
import { delimiter, dirname } from "node:path";
import { expect, test } from "vitest";
import { milvusVersion as from, usualQueue } from "./smoke.ts";
import { nextPatch, Upgraded, withNode } from "./upgraded.ts";

const to = process.env.MILVUSC_LIVE_UPGRADE_TO ?? nextPatch;
const helms = (process.env.MILVUSC_LIVE_HELMS ?? "helm").split(delimiter);
const long = { timeout: 3_600_000 };

const labels = {
  "app.kubernetes.io/instance": "shop",
  "app.kubernetes.io/name": "milvus",
  release: "shop",
};

/** It runs MinIO's image only because the node has that. */
const application = (kind, name) => `cat <<END | k create -f -
apiVersion: apps/v1
kind: ${kind}
metadata: { name: ${name}, labels: ${JSON.stringify(labels)} }
spec:
  selector: { matchLabels: { part: ${name} } }
  template:
    metadata: { labels: ${JSON.stringify({ ...labels, part: name })} }
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - { name: main, image: "$(k get deployment shop-minio -o jsonpath={..image})", command: [sleep, infinity] }
END
k rollout status ${kind}/${name}`;

const applicationState = `k get deployment/shop-web statefulset/shop-db -o jsonpath='{..uid} {..generation} '
  k get pods -l part -o jsonpath='{.items[*].metadata.uid}'`;

const installs = {
  "a release": {
    install: "helm install shop milvus-*.tgz -n $namespace -f values.yaml",
    hotfix:
      "helm upgrade shop milvus-*.tgz -n $namespace --reuse-values --set attu.resources.limits.memory=9Gi",
    undoHotfix: "helm rollback shop -n $namespace",
    reported: /values attu.resources.limits.memory is 9Gi/,
    variables: "",
  },
  "no release": {
    install: `helm template shop milvus-*.tgz -n $namespace -f values.yaml --no-hooks |
      kubectl annotate --local -f - -o json argocd.argoproj.io/tracking-id=shop:x | k apply -f -`,
    hotfix: `k patch service shop-milvus -p '{"spec": {"type": "NodePort"}}'`,
    undoHotfix: `k patch service shop-milvus -p '{"spec": {"type": "ClusterIP"}}'`,
    reported: /service\/shop-milvus spec.type is NodePort/,
    variables: "export SUSPENDED=1",
  },
};

withNode(() => {
  const cases = helms.flatMap((helm) => Object.keys(installs).map((name) => [helm, name]));

  test.for(cases)("%s with %s", long, async ([helm, name], context) => {
    const { install, hotfix, undoHotfix, reported, variables } = installs[name];
    const cluster = new Upgraded("helm", `storage ${usualQueue}, etcd, minio`);
    context.onTestFinished(() => cluster.remove(), 600_000);
    cluster.setUp = `${helm.includes("/") ? `PATH=${dirname(helm)}:$PATH` : ""}\n${variables}`;
    await cluster.installWith(install, to);
    await cluster.shell(application("Deployment", "shop-web"));
    await cluster.shell(application("StatefulSet", "shop-db"));
    const untouched = await cluster.shell(applicationState);
    const [, copy, upgrade, deletion] = await cluster.plan(to);

    const pods = await cluster.pods();
    await cluster.shell(hotfix);
    expect((await cluster.attempt(copy.commands)).errors).toMatch(reported);
    expect(await cluster.pods()).toEqual(pods);
    await cluster.shell(undoHotfix);

    const copied = await cluster.shell(copy.commands);
    expect(copied).toContain("deployment/shop-milvus-standalone\n");
    expect(copied).not.toMatch(/shop-web|shop-db/);
    await cluster.edit(upgrade.edit);
    await cluster.shell(upgrade.commands);
    await cluster.expectAfterInsert(to, 501);

    cluster.undoEdits();
    await cluster.shell(upgrade.rollback);
    await cluster.expectAfterInsert(from, 501);
    await cluster.shell(deletion.commands);
    expect(await cluster.shell(applicationState)).toBe(untouched);

    // As Helm 4 would grow the new PVC. Its class may refuse that, but no field may belong to the script.
    const grown = { spec: { resources: { requests: { storage: "900Gi" } } } };
    const claim = {
      apiVersion: "v1",
      kind: "PersistentVolumeClaim",
      metadata: { name: "shop-minio" },
      ...grown,
    };
    const apply = "k apply --server-side --field-manager=helm --dry-run=server -f -";
    const { errors } = await cluster.attempt(`echo '${JSON.stringify(claim)}' | ${apply}`);
    expect(errors).not.toMatch(/conflict.* "(?:kubectl-create|milvusc-script)"/);
  });
});
