/** Origins by path. */
import { expect, test } from "vitest";
import { spanOf } from "../../src/base/text/source.ts";
import { Origins } from "../../src/ir/origins.ts";

const source = { name: "a.mvs", text: "cluster a standalone < querynode { memory 1Gi } >" };
const [cluster, role, memory] = [
  spanOf(source, 8, 9),
  spanOf(source, 23, 32),
  spanOf(source, 35, 45),
];

test("a value that is not written has the place of its nearest parent", () => {
  const origins = new Origins();
  origins.written([], cluster);
  origins.written(["components", "querynode"], role);
  origins.writtenOr(["components", "querynode", "requirements", "memory"], memory, "the default");
  origins.writtenOr(["components", "querynode", "requirements", "cpu"], undefined, "the default");
  expect(origins.placeOf(["components", "querynode", "requirements", "memory"])).toBe(memory);
  expect(origins.placeOf(["components", "querynode", "requirements", "cpu"])).toBe(role);
  expect(origins.placeOf(["tls"])).toBe(cluster);
  expect(origins.get(["components", "querynode", "image"])).toBeUndefined();
});
