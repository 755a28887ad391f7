/** Counts with a unit. */
import { expect, test } from "vitest";
import { parseAmount } from "../../../src/compiler/model/quantity.ts";

test("decimal counts are exact, and must be whole", () => {
  for (let tenths = 1; tenths < 1000; tenths += 1)
    expect(parseAmount(`${tenths / 10}M`)).toBe(tenths * 100_000);
  expect(["7", "1.5k", "2G", "1.5"].map(parseAmount)).toEqual([7, 1500, 2e9, undefined]);
});
