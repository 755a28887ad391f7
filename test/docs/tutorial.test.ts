/** The steps of the tutorial that need no Docker print what the page shows. `UPDATE=1` rewrites the page's output. */
import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { shortened, show, steps, Terminal } from "./tutorial.ts";

const terminal = new Terminal();
// The page shows what `init` writes for a current Docker.
writeFileSync(join(terminal.home, "bin/docker"), "#!/bin/sh\necho 28.5.2\n", { mode: 0o755 });
afterAll(() => rmSync(terminal.home, { recursive: true, force: true }));

test("the tutorial shows real output", async () => {
  const failed = [];
  for (const { index, script, shown = "", isLive } of steps) {
    if (isLive) {
      // Later steps read the files that `apply` writes.
      if (script === "milvusc apply --yes\n") await terminal.paste("milvusc build");
      if (script.endsWith("cd ..\n")) await terminal.paste("cd ..");
      continue;
    }
    const { isGood, output } = await terminal.paste(script);
    if (!isGood) failed.push(output);
    if (process.env.UPDATE !== "1") expect(shortened(output), script).toBe(shown);
    else if (output !== "") show(index, shortened(output));
  }
  expect(failed).toEqual([expect.stringMatching(/^error\[data-left-behind\]/)]);
}, 120_000);
