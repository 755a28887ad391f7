/** Whole runs of `apply` among the labels, finalizers, policies and quotas of a company's cluster. */
import { expect, test } from "vitest";
import { program, World } from "./world.ts";

test.each([
  ["apply", true],
  ["put", false],
])("whether a namespace that got the label `name` by %s is left alone", async (verb, isForeign) => {
  const world = new World(program("k8s"));
  world.kubernetes[verb]({
    apiVersion: "v1",
    kind: "Namespace",
    metadata: { name: "shop", labels: { name: "shop" } },
  });
  const { exit, output } = await world.apply(["--dry-run"]);
  expect([exit, output.includes("somebody else has set it up")]).toEqual([0, isForeign]);
});

test("a workload that a finalizer holds is awaited, and created again", async () => {
  const world = new World(program("k8s"));
  await world.apply();
  const metadata = { finalizers: ["a.test/cleanup"], deletionTimestamp: world.now() };
  world.kubernetes.patch("StatefulSet etcd", { metadata });

  const { exit, errors } = await world.apply(["--yes", "--timeout=5s"]);
  expect(exit).not.toBe(0);
  expect(errors).toContain("StatefulSet etcd (held by the finalizer a.test/cleanup)");

  world.fault = () => {
    if (!world.host.written.output.includes("+ kubectl")) return;
    for (const title of ["StatefulSet etcd", "Pod etcd-0"]) world.kubernetes.remove(title);
    world.fault = () => undefined;
  };
  expect((await world.apply()).exit).toBe(0);
  expect(world.kubernetes.objects.get("StatefulSet etcd").metadata.finalizers).toBeUndefined();
});
