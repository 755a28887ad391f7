/** The scripts run without milvusc, so they read quantities themselves. Both readers get the same table. */
import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { parseQuantity } from "../../../../src/compiler/model/quantity.ts";
import admission from "../../../../src/operate/scripts/kubernetes/copy/admission.sh?raw";

const quantities = [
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
];

test("TypeScript and awk read each form of a quantity", () => {
  const texts = quantities.map(([text]) => text);
  const script = `${admission}\nawk "$(quantity_function)"' { printf "%.2f\\n", quantity($0) }'`;
  const printed = execFileSync("sh", ["-c", script], { input: texts.join("\n"), encoding: "utf8" });

  const amounts = quantities.map(([, amount]) => amount);
  expect(texts.map(parseQuantity)).toEqual(amounts);
  expect(printed.trim().split("\n").map(Number)).toEqual(amounts);
});

test.each(["", "1K", "1mi", "1GB", "1e3Gi", "1.2.3", undefined])("%s is no quantity", (text) => {
  expect(parseQuantity(text)).toBeUndefined();
});
