/** Where `destroy` must remove nothing. */

import { expect, test } from "vitest";
import { headingOf } from "../../support/printed.ts";
import { addLock } from "./refusals/example.ts";
import { program, World } from "./world.ts";

const install = (target) => World.installed(program(target));

async function expectRefusal(world, code) {
  const { exit, changed, said } = await world.destroy(["--yes"]);
  expect(said).toContain(`code: ${code}\n`);
  expect([exit, changed]).toEqual([1, []]);
}

test("a cluster that a colleague has locked stays", async () => {
  const world = await install("k8s");
  addLock(world, { job: "apply", run: "0badf00d", since: world.now() });
  await expectRefusal(world, "locked-cluster");
});

test("the release of a parent chart stays", async () => {
  const world = await install("helm");
  world.edit(program("helm", "", { block: "parent shop" }));
  await expectRefusal(world, "parent-chart");
});

test("a release stays if Helm would delete a PVC with it", async () => {
  const world = await install("helm");
  const claim = {
    apiVersion: "v1",
    kind: "PersistentVolumeClaim",
    metadata: {
      name: "shop-minio",
      labels: { release: "shop" },
      annotations: {
        "meta.helm.sh/release-name": "shop",
        "meta.helm.sh/release-namespace": "shop",
      },
    },
  };
  world.helm.history.at(-1).objects.push(claim);
  world.kubernetes.put(claim);
  await expectRefusal(world, "deleted-claim");
});

test("a resource stays if the operator would delete its PVCs with it", async () => {
  const world = await install("operator");
  world.kubernetes.patch("milvus/shop", {
    spec: { dependencies: { etcd: { inCluster: { pvcDeletion: true } } } },
  });
  await expectRefusal(world, "deleted-claim");
});

test("a cluster stays if the user says no", async () => {
  const world = await install("compose");
  const { exit, changed, said } = await world.destroy([], "no");
  expect(headingOf(said)).toMatchSnapshot();
  expect([exit, changed]).toEqual([1, []]);
});
