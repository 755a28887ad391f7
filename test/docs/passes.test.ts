/** The page on the passes shows what `check` prints first. `UPDATE=1` rewrites that output. */
import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { yamlOf } from "../../src/advice/rules/yaml-examples.ts";
import { check } from "../../src/index.ts";

const path = "docs/start/how-it-works.md";
const unordered = {
  name: "compose.yaml",
  text: yamlOf({ standalone: "depends_on: [etcd, minio]" }),
};

test("each pass has a mistake with its real message", async () => {
  const page = readFileSync(path, "utf8");
  const codes = [];
  let real = page;

  for (const [block, command] of page.matchAll(/```console\n\$ (.*?)\n.*?```/gs)) {
    const program = /^echo '(.*)' \|/.exec(command)?.[1];
    const findings = await check([program ? { name: "-", text: program } : unordered]);
    const { severity, code, message } = findings.find((finding) => finding.severity !== "note");
    codes.push(code);
    real = real.replace(
      block,
      () => `\`\`\`console\n$ ${command}\n${severity}[${code}]: ${message}\n\`\`\``,
    );
  }

  expect(codes).toEqual([
    "duplicate-host-port",
    "start-cycle",
    "unordered-start",
    "blocked-connection",
    "unmet-survival",
  ]);
  if (process.env.UPDATE) writeFileSync(path, real);
  else expect(page).toBe(real);
});
