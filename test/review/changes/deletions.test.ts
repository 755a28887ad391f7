/** Helm deletes what leaves its manifest, so `diff` names each object that disappears. */
import { expect, test } from "vitest";
import { manifests, object } from "../../../src/advice/rules/yaml-examples.ts";
import { diff } from "../../../src/index.ts";
import { edited, standalone } from "./support.ts";

test.each([
  ["PersistentVolumeClaim", "data"],
  ["PersistentVolume", "data"],
  ["StatefulSet", "data"],
  ["Deployment", "outage"],
  ["Service", "restart"],
  ["Secret", "restart"],
  ["NetworkPolicy", "restart"],
  ["Certificate", "restart"],
])("a %s that disappears is named once, as %s", async (kind, rank) => {
  // The name starts like that of a component that changes too, which must not hide it.
  const title = `${kind} standalone-shop`;
  const texts = [manifests("", "", object(title, "")), manifests("v2.6.27", "v2.6.28")];
  const { differences } = await diff(...texts.map((text) => [{ name: "a.yaml", text }]));
  const named = differences[0].changes.filter((one) => one.object.includes(title));
  expect(named.map((one) => one.rank)).toEqual([rank]);
});

test("a program may drop a StatefulSet of its own, whose claims stay", async () => {
  const { codes } = await edited(standalone("monitor"), standalone(), "k8s");
  expect(codes).toContain("restart removed-object");
  expect(codes).not.toContain("data removed-claim");
});
