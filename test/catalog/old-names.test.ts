import { expect, test } from "vitest";
import { keysOf, normalizeKey } from "../../src/catalog/configuration.ts";
import { newNameOf, oldNamesOf } from "../../src/catalog/keys/renamed.ts";
import { keyValues } from "../../src/catalog/keys/values.ts";
import { lines } from "../../src/catalog/version.ts";

const releases = lines.flatMap(({ name, newest }) => [
  [`${name}.0`, name],
  [newest, name],
]);

test.each(releases)("in %s, each new name leads back to all of its old ones", (version, line) => {
  const keys = [...keysOf(line).values()];
  const renamed = keys.filter(({ name }) => newNameOf(version, name) !== undefined);
  // The entries of a map would have no row to find.
  expect(renamed.filter(({ type }) => type === "map")).toEqual([]);

  for (const { name } of renamed)
    expect(oldNamesOf(version, newNameOf(version, name)), name).toContain(normalizeKey(name));
});

test("a key has the value of its old name, and not that of another key", () => {
  const values = keyValues("2.6.11", new Map([[normalizeKey("DATA_NODE_IBUFSIZE"), "7"]]));
  expect(values.get("dataNode.segment.insertBufSize")).toBe("7");
  expect(values.get("dataCoord.segment.maxSize")).toBe("1024");
});
