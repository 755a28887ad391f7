/** What the operator leaves behind is also removed if the script of an upgrade or a move applies the resource. */
import { expect, test } from "vitest";
import {
  planRemnants,
  withEarlierRemnants,
} from "../../../../src/operate/apply/kubernetes/operator/remnants.ts";

const resource = (env, uid = "first") => ({
  kind: "Milvus",
  metadata: { name: "shop", uid },
  spec: { components: { standalone: { env } } },
  status: { observedGeneration: 1 },
});
const deployment = {
  kind: "Deployment",
  metadata: { name: "shop-milvus-standalone", ownerReferences: [{ uid: "first" }] },
};

async function planRemoval() {
  const namespace = {
    tools: { environment: {} },
    kubectl: (...words) => ["kubectl", ...words],
    tryList: async () => ({ objects: [deployment], forbidden: [] }),
  };

  const live = resource([{ name: "OLD", value: "1" }]);
  const resources = { live, written: live, wanted: resource([]) };
  return await planRemnants({ workloads: [] }, namespace, resources);
}

test("a later plan keeps the removal of a variable, once, and no other earlier step", async () => {
  const { steps } = await planRemoval();
  const earlier = [{ action: "run", command: ["kubectl", "apply"] }, ...steps];

  expect(withEarlierRemnants(earlier, [])).toMatchObject([
    {
      command: expect.arrayContaining(["patch", expect.stringContaining("OLD")]),
      afterOperator: { uid: "first" },
    },
  ]);
  expect(withEarlierRemnants(earlier, earlier)).toEqual(earlier);
});
