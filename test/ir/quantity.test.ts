/** Counts with a unit. */
import { expect, test } from "vitest";
import { parseAmount, parseQuantity } from "../../src/ir/quantity.ts";

test("decimal counts are exact, and must be whole", () => {
  for (let tenths = 1; tenths < 1000; tenths += 1)
    expect(parseAmount(`${tenths / 10}M`)).toBe(tenths * 100_000);
  expect(["7", "1.5k", "2G", "1.5"].map(parseAmount)).toEqual([7, 1500, 2e9, undefined]);
});

test.each([
  ["0", 0],
  ["+.5", 0.5],
  ["250m", 0.25],
  ["500000u", 0.5],
  ["2000000000n", 2],
  ["3k", 3000],
  ["3Ki", 3072],
  ["1.5Gi", 1.5 * 2 ** 30],
  ["2G", 2e9],
  ["1E", 1e18],
  ["1Ei", 2 ** 60],
  ["1E3", 1000],
  ["5e-1", 0.5],
])("Kubernetes reads %s as %d", (text, amount) => {
  expect(parseQuantity(text)).toBe(amount);
});

test.each(["", "1K", "1mi", "1GB", "1e3Gi", "1.2.3", undefined])("%s is no quantity", (text) => {
  expect(parseQuantity(text)).toBeUndefined();
});
