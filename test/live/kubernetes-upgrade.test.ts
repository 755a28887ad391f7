/** The manual's upgrade with a stop, and its rollback, on a node that is made for tests. Run it on that node. */
import { join } from "node:path";
import { expect, test } from "vitest";
import { milvusVersion as from, usualQueue } from "./smoke.ts";
import { nextPatch, Upgraded, withNode } from "./upgraded.ts";

const to = process.env.MILVUSC_LIVE_UPGRADE_TO ?? nextPatch;
const long = { timeout: 7_200_000 };
const stores = `storage ${usualQueue}, etcd, minio`;

/** Runs the commands with kubectl-stand-in.sh, in a process group of their own. */
const withStandIn = (variables, commands) => `mkdir -p stand-in volumes
  ln -sf ${join(import.meta.dirname, "kubectl-stand-in.sh")} stand-in/kubectl
  export REAL_KUBECTL=$(command -v kubectl) NAMESPACE=$namespace VOLUMES=$PWD/volumes ${variables}
  export TAKE_OVER=$(k get configmap -l milvusc/lock -o jsonpath={..data.run})
  PATH=$PWD/stand-in:$PATH; set -m
  ${commands.trimEnd()} &
  wait $!`;

async function started(target, context) {
  const cluster = new Upgraded(target, stores);
  context.onTestFinished(() => cluster.remove(), 600_000);
  await cluster.install(to);
  const [look, copy, upgrade, deletion] = await cluster.plan(to);
  await cluster.shell(look.commands);
  return { cluster, copy, upgrade, deletion };
}

async function expectDeleted(cluster, deletion) {
  await cluster.shell(`${deletion.commands}\nmilvusc build --check; [ ! -e .milvus-* ]`);
  expect(await cluster.shell("k get pvc,pod -l milvusc/spare -o name")).toBe("");
}

withNode(() => {
  test.for(["k8s", "helm", "operator"])(
    "%s: upgrade and rollback",
    long,
    async (target, context) => {
      const { cluster, copy, upgrade, deletion } = await started(target, context);
      expect(await cluster.shell(copy.commands)).toContain("gets a spare PVC");
      expect(await cluster.pods()).toEqual([]);
      await cluster.edit(upgrade.edit);
      await cluster.shell(upgrade.commands);
      await cluster.expectAfterInsert(to, 501);
      await cluster.expectAfterInsert(to, 502);
      expect((await cluster.attempt(copy.commands)).errors).toContain("The upgrade has begun");

      cluster.undoEdits();
      await cluster.shell(upgrade.rollback);
      await cluster.expectAfterInsert(from, 501);
      await expectDeleted(cluster, deletion);
    },
  );

  test.for(["k8s", "operator"])(
    "%s: Milvus starts again after the copy, which is then outdated",
    long,
    async (target, context) => {
      const { cluster, copy, upgrade } = await started(target, context);
      await cluster.shell(copy.commands);
      await cluster.shell(copy.rollback);
      await cluster.expectAfterInsert(from, 501);
      const pods = await cluster.pods();
      await cluster.edit(upgrade.edit);
      expect((await cluster.attempt(upgrade.commands)).errors).toContain("may lack rows");
      expect(await cluster.pods()).toEqual(pods);
      await cluster.shell(copy.commands);
      await cluster.shell(upgrade.commands);
      await cluster.expectAfterInsert(to, 502);
    },
  );

  test(
    "what can be known stops no Milvus, and a rollback can be killed after each change",
    long,
    async (context) => {
      const { cluster, copy, upgrade, deletion } = await started("k8s", context);
      async function expectRefusal(commands, message) {
        const pods = await cluster.pods();
        const { isGood, errors } = await cluster.attempt(commands);
        expect([isGood, errors, await cluster.pods()]).toEqual([
          false,
          expect.stringContaining(message),
          pods,
        ]);
      }
      /** Makes a context current in a copy of the kubeconfig. */
      const inContext = (name, change = ":") => `kubectl config view --flatten --minify >other
      export KUBECONFIG=$PWD/other
      kubectl config rename-context "$(kubectl config current-context)" ${name}; ${change}\n`;
      const asReader = `k create serviceaccount reader; k create role reader --verb=get,list,watch --resource=pods,pvc
      k create rolebinding reader --role=reader --serviceaccount=$namespace:reader
      kubectl config set-credentials reader --token="$(k create token reader)"
      kubectl config set-context --current --user=reader`;
      const flux = "k label statefulset standalone kustomize.toolkit.fluxcd.io/name";

      await expectRefusal(inContext("reader", asReader) + copy.commands, "you lack these rights");
      await expectRefusal(
        `export CONTEXT=staging\n${copy.commands}`,
        "the cluster of context staging does not answer",
      );
      await expectRefusal(`${flux}=shop\n${copy.commands}`, "flux suspend kustomization shop");
      await cluster.shell(`${flux}-`);
      await expectRefusal(
        `export WAIT=10 IMAGES=localhost/missing:1\n${copy.commands}`,
        "localhost/missing:1",
      );
      await expectRefusal(withStandIn("PENDING=1 WAIT=45", copy.commands), "Pending");
      await expectRefusal(upgrade.commands, "Copy the data first");

      await cluster.shell(copy.commands);
      await cluster.edit(upgrade.edit);
      await cluster.shell(upgrade.commands);
      await cluster.expectAfterInsert(to, 501);
      await cluster.expectAfterInsert(to, 502);
      cluster.undoEdits();
      await expectRefusal(inContext("staging") + upgrade.rollback, "the current one is staging");

      const seen = () => cluster.shell("touch seen; cat seen");
      for (;;) {
        const before = await seen();
        const { isGood, errors } = await cluster.attempt(
          withStandIn("SEEN=$PWD/seen", upgrade.rollback),
        );
        if (isGood) break;
        expect(await seen(), errors).not.toBe(before);
        if ((await cluster.pods()).length === 0)
          expect((await cluster.attempt(deletion.commands)).isGood).toBe(false);
      }
      process.stdout.write(`The rollback was killed after:\n${await seen()}`);
      expect(await seen()).toMatch(/claims\/data-etcd-0.*apply -k/s);
      await cluster.expectAfterInsert(from, 501);
      await expectDeleted(cluster, deletion);
    },
  );

  test(
    "with a mock of volume snapshots for etcd, and none for the other stores",
    long,
    async (context) => {
      const { cluster, copy, upgrade, deletion } = await started("k8s", context);
      const definition = (kind, plural, scope) => ({
        apiVersion: "apiextensions.k8s.io/v1",
        kind: "CustomResourceDefinition",
        metadata: {
          name: `${plural}.snapshot.storage.k8s.io`,
          labels: { mock: cluster.namespace },
          annotations: { "api-approved.kubernetes.io": "unapproved, a mock" },
        },
        spec: {
          group: "snapshot.storage.k8s.io",
          names: { kind, plural },
          scope,
          versions: [
            {
              name: "v1",
              served: true,
              storage: true,
              schema: {
                openAPIV3Schema: { type: "object", "x-kubernetes-preserve-unknown-fields": true },
              },
            },
          ],
        },
      });
      context.onTestFinished(() => cluster.shell("kubectl delete crd -l mock=$namespace"), 600_000);
      await cluster.shell(`echo '${JSON.stringify(definition("VolumeSnapshot", "volumesnapshots", "Namespaced"))}
      ${JSON.stringify(definition("VolumeSnapshotClass", "volumesnapshotclasses", "Cluster"))}' | kubectl create -f -
      kubectl wait crd -l mock=$namespace --for=condition=established
      echo '{"apiVersion": "snapshot.storage.k8s.io/v1", "kind": "VolumeSnapshotClass",
        "metadata": {"name": "mock"}, "driver": "mock"}' | kubectl create -f -
      k annotate --overwrite pvc data-etcd-0 volume.kubernetes.io/storage-provisioner=mock`);
      const labels = () => cluster.shell("k get pvc data-etcd-0 -o jsonpath={.metadata.labels}");
      const before = await labels();

      const copied = await cluster.shell(withStandIn("", copy.commands));
      expect(copied).toContain("PVC data-etcd-0 gets a snapshot.");
      expect(copied).toContain(
        "PVC data-minio-0 gets a spare PVC, because its driver has no VolumeSnapshotClass",
      );
      await cluster.edit(upgrade.edit);
      await cluster.shell(upgrade.commands);
      await cluster.expectAfterInsert(to, 501);
      await cluster.expectAfterInsert(to, 502);
      cluster.undoEdits();
      await cluster.shell(withStandIn("", upgrade.rollback));
      await cluster.expectAfterInsert(from, 501);
      expect(await labels()).toBe(before);
      await expectDeleted(cluster, deletion);
      expect(await cluster.shell("k get volumesnapshot -o name")).toBe("");
    },
  );
});
