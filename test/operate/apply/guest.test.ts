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
