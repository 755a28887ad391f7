/**
 * Programs with random changes: all of them parse, and every command ends normally. `RUNS=1000` tries a thousand times
 * as many, and lists those that took more than two seconds.
 */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { run } from "../../../src/cli/run.ts";
import { parse } from "../../../src/compiler/syntax/parse.ts";
import { print } from "../../../src/compiler/syntax/print.ts";
import { change, changed, type Files, main, partsOf, programs } from "../../generator/mutations.ts";
import { runs } from "../../generator/runs.ts";
import { createMemoryHost } from "../../support/memory-host.ts";

const changedPrograms = fc
  .tuple(fc.constantFrom(...programs), fc.array(change, { minLength: 1, maxLength: 5 }))
  .map(([files, changes]): Files => {
    const parts = changes.reduce<readonly string[]>(changed, partsOf(files[main] as string));
    return { ...files, [main]: parts.join("") };
  });

/** A long run takes hours. */
const patience = { timeout: 24 * 3_600_000 };

test("all parse, and valid ones can be formatted", patience, async () => {
  await fc.assert(
    fc.property(changedPrograms, ({ [main]: text = "" }) => {
      const { value, diagnostics } = parse({ name: main, text });
      const once = print(value);
      if (diagnostics.length > 0) return;
      const again = parse({ name: main, text: once });
      expect(again.diagnostics).toEqual([]);
      expect(print(again.value)).toBe(once);
    }),
    runs(1000),
  );
});

const commands = [
  ...["check main.mvs", "check main.mvs --fix", "check main.mvs --as production --format json"],
  ...["fmt main.mvs", "build main.mvs --target compose --out out", "graph main.mvs"],
  "build main.mvs --target k8s --target helm --target operator --out out",
];

test("every command ends normally", patience, async () => {
  const slow: { readonly seconds: number; readonly command: string; readonly text?: string }[] = [];
  const count = runs(100);
  await fc.assert(
    fc.property(changedPrograms, fc.constantFrom(...commands), async (files, command) => {
      const host = createMemoryHost({ files });
      const { user } = process.cpuUsage();
      const exit = await run(command.split(" "), host);
      const seconds = (process.cpuUsage().user - user) / 1e6;
      expect([0, 1, 2], `${command}: ${host.written.errors}`).toContain(exit);
      if (seconds > 2) slow.push({ seconds, command, text: files[main] ?? "" });
    }),
    count,
  );
  // On a busy machine, the time of a short run means nothing.
  if (count.numRuns > 1000) expect(slow).toEqual([]);
});
