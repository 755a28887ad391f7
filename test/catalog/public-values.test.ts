import { expect, test } from "vitest";
import { products } from "../../src/catalog/products.ts";
import { isKnownSetting } from "../../src/catalog/public-values.ts";

// `import` keeps an unknown value out of the cluster file, where `diff` could then no longer see the data move.
test("milvusc knows each variable that says where a store keeps its data", () => {
  const names = products.flatMap(({ variables }) => variables?.folders ?? []);

  expect(names).toContain("ledgerDirectories");
  expect(names.filter((name) => !isKnownSetting(name, "/Disk_A7/x"))).toEqual([]);
});
