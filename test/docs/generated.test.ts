/** The pages on commands and rules are made from their definitions. `UPDATE=1` overwrites them. */
import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { commandsPage, rulesPage } from "../../scripts/pages.ts";
import { troubleshootingPage } from "../../scripts/troubleshooting.ts";

test.each([
  ["docs/commands.md", commandsPage],
  ["docs/rules.md", rulesPage],
  ["docs/troubleshooting.md", troubleshootingPage],
])("%s is current", async (path, page) => {
  const text = await page();
  if (process.env.UPDATE === "1") writeFileSync(path, text);
  expect(readFileSync(path, "utf8"), "`npm run docs` writes it anew").toBe(text);
});
