/** `milvusc destroy` on a Helm release beside an application, as far as a client's search. */
import { expect, test } from "vitest";
import { Checkouts } from "./checkouts.ts";
import { milvusVersion, usualQueue } from "./smoke.ts";
import { withNode } from "./upgraded.ts";

const options = { timeout: 3_600_000, skip: !process.env.MILVUSC_HELM_CHART };

withNode(() => {
  test("helm: destroy leaves the data, and apply brings the rows back", options, async () => {
    const cluster = new Checkouts("helm", "standalone", `storage ${usualQueue}, etcd, minio`);
    await cluster.install();
    const storage = await cluster.listStorage();

    expect(await cluster.shell("milvusc destroy --yes")).toContain(
      "persistentvolumeclaim/data-shop-etcd-0",
    );
    const left = await cluster.shell(
      "k get deployments,statefulsets,services,networkpolicies -o name",
    );
    expect([left.trim(), await cluster.listStorage()]).toEqual(["deployment.apps/web", storage]);

    await cluster.shell("milvusc apply --yes");
    await cluster.expectAfterInsert(milvusVersion, 501);
  });
});
