import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { confirmableCodes, seriesCodes } from "../../src/apply/refusals.ts";

/** These rank a change, and refuse nothing. */
const changeCodes = ["replaced-together", "rolling-restart", "updated-in-place"];

function readWrittenCodes(folder) {
  return readdirSync(folder, { recursive: true })
    .filter((path) => path.endsWith(".ts"))
    .flatMap(
      (path) => readFileSync(`${folder}/${path}`, "utf8").match(/(?<=code: ")[a-z-]+/g) ?? [],
    );
}

test("the manual has each code with which `apply` and `destroy` refuse", () => {
  const pages = ["apply", "upgrades"]
    .map((name) => readFileSync(`docs/operate/${name}-reference.md`, "utf8"))
    .join("");
  const written = ["src/apply", "src/cli/apply"].flatMap(readWrittenCodes);
  const codes = [...written, ...confirmableCodes, ...seriesCodes].filter(
    (code) => !changeCodes.includes(code),
  );

  expect(codes).toContain("gitops-owner");
  expect(codes.filter((code) => !pages.includes(`\`${code}\``))).toEqual([]);
});
