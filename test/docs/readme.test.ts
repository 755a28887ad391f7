/** The README shows what its commands really print. `UPDATE=1` rewrites that output. */
import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { Terminal } from "./tutorial.ts";

test("the output of the README's commands", async () => {
  const page = readFileSync("README.md", "utf8");
  const terminal = new Terminal();
  writeFileSync(`${terminal.home}/cluster.mvs`, /```mvs\n(.*?)```/s.exec(page)[1]);
  let real = page;
  const blocks = [...page.matchAll(/```console\n\$ (.*?)\n.*?```/gs)];
  for (const [block, command] of blocks) {
    const { output } = await terminal.paste(command);
    real = real.replace(block, () => `\`\`\`console\n$ ${command}\n${output}\`\`\``);
  }
  expect(blocks).toHaveLength(2);
  if (process.env.UPDATE) writeFileSync("README.md", real);
  else expect(page).toBe(real);
});
