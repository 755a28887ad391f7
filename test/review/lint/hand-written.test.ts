/** The findings in fixtures/hand-written/. `UPDATE=1` overwrites them. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { rangeOf } from "../../../src/base/text/lines.ts";
import { check } from "../../../src/index.ts";

const root = join(import.meta.dirname, "../../../fixtures/hand-written");
const mainFiles = ["compose.yaml", "manifests.yaml", "values.yaml", "milvus.yaml"];
const readme = readFileSync(join(root, "README.md"), "utf8");

test.each(readdirSync(root).filter((name) => name !== "README.md"))("%s", async (fixture) => {
  const folder = join(root, fixture);
  const names = readdirSync(folder).filter((name) => name !== "expected");
  const files = Object.fromEntries(
    names.map((name) => [name, readFileSync(join(folder, name), "utf8")]),
  );
  const name = mainFiles.find((one) => one in files);
  const text = (await check([{ name, text: files[name] }], { files }))
    .map(
      ({ primary, severity, code, message }) =>
        `${primary.source.name}:${rangeOf(primary).start.line} ${severity}[${code}]: ${message}\n`,
    )
    .join("");
  const golden = join(folder, "expected/findings.txt");
  if (process.env.UPDATE === "1") {
    mkdirSync(join(folder, "expected"), { recursive: true });
    writeFileSync(golden, text);
  }
  expect(text).toBe(readFileSync(golden, "utf8"));
  expect(readme).toContain(`| \`${fixture}\` |`);
});
