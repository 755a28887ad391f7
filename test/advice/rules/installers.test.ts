/**
 * The traps of Helm values and of the operator's resource, one example each. rendered/installers.txt has the findings.
 * `UPDATE=1` overwrites it: read the changes as a user would.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { renderDiagnostic } from "../../../src/base/diagnostics/render/pretty.ts";
import { check } from "../../../src/index.ts";
import { right, wrong } from "./installer-cases.ts";

const codes = Object.keys(wrong);

async function findings(text) {
  const found = await check([{ name: "a.yaml", text }]);
  expect(found.map(({ code }) => code)).not.toContain("no-milvus");
  return found.filter(({ code }) => codes.includes(code));
}

test("each trap is found", async () => {
  const parts = [];
  for (const [code, examples] of Object.entries(wrong))
    for (const text of examples) {
      const own = (await findings(text)).filter((one) => one.code === code);
      expect.soft(own, text).toHaveLength(1);
      parts.push(...own.map((one) => renderDiagnostic(one, { colour: false, ascii: false })));
    }
  const golden = join(import.meta.dirname, "rendered/installers.txt");
  if (process.env.UPDATE === "1") writeFileSync(golden, parts.join("\n"));
  expect(parts.join("\n")).toBe(readFileSync(golden, "utf8"));
});

test("what only looks like a trap is not", async () => {
  for (const text of right)
    expect
      .soft(
        (await findings(text)).map(({ message }) => message),
        text,
      )
      .toEqual([]);
});
