/** What the operator leaves behind is also removed if the script of an upgrade or a move applies the resource. */
import { expect, test, vi } from "vitest";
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

async function planRemoval(laterUid) {
  const change = vi.fn();
  const namespace = {
    tools: { change, environment: { machine: { now: () => 0 } } },
    kubectl: (...words) => ["kubectl", ...words],
    tryList: async () => ({ objects: [deployment], forbidden: [] }),
    find: async () => [resource([], laterUid)],
  };

  const live = resource([{ name: "OLD", value: "1" }]);
  const resources = { live, written: live, wanted: resource([]) };
  const { steps } = await planRemnants({ workloads: [] }, namespace, resources);
  return { steps, change };
}

test("a later plan keeps the removal of a variable, once, and no other earlier step", async () => {
  const { steps } = await planRemoval("first");
  const earlier = [{ text: "kubectl apply -f milvus.yaml" }, ...steps];

  expect(withEarlierRemnants(earlier, [])).toMatchObject([
    { text: expect.stringMatching(/patch deployment.*OLD/) },
  ]);
  expect(withEarlierRemnants(earlier, earlier)).toEqual(earlier);
});

test.each([
  ["first", 1],
  ["recreated", 0],
])("the %s resource gets %i patches", async (uid, patches) => {
  const { steps, change } = await planRemoval(uid);
  await steps[0].run();
  expect(change).toHaveBeenCalledTimes(patches);
});
