/** Docker Compose accepts the emitted files and reads the intended values. */
import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { afterAll, expect, test } from "vitest";
import type { Checked } from "../../src/compiler/compile.ts";
import type { Resolved } from "../../src/ir/origins.ts";
import { compose } from "../../targets/compose/target.ts";
import { imagesOf } from "../../targets/shared/emitted.ts";
import { orderedProgram } from "../compiler/passes/order/programs.ts";
import { program } from "../generator/program.ts";
import { sampleOf } from "../generator/runs.ts";
import { printProgram } from "../generator/tree.ts";
import { compileText } from "../support/compile.ts";
import { compileFixture } from "../support/fixture.ts";
import { ComposeChecker } from "./compose-check.ts";
import { type ComposeTool, findCompose, findOldestCompose } from "./compose-tool.ts";
import { examplesFor } from "./examples.ts";
import { hostileProgram, hostileTexts } from "./hostile.ts";
import { oracleFolder, withOracle } from "./support.ts";

const fixtures = join(import.meta.dirname, "../../fixtures/valid");

/** The number of random programs, from `MILVUSC_COUNT`. */
const programCount = Number(process.env.MILVUSC_COUNT ?? 1000);
/** Parallel runs of Compose: more than the number of cores would not be faster. */
const workers = Math.min(4, availableParallelism());

const found = await findCompose();
const foundOldest = await findOldestCompose();
withOracle("compose", () => found, checkAll);
withOracle("compose-oldest", () => foundOldest, checkAll);

async function checkAll(tool: ComposeTool): Promise<void> {
  const work = mkdtempSync(join(oracleFolder(), "compose-"));
  afterAll(() => rmSync(work, { recursive: true, force: true }));
  const checker = new ComposeChecker(tool, work);

  test.each(await sampleOf(readdirSync(fixtures).sort(), 2))(
    "%s",
    async (fixture) => {
      const checked = compileFixture(join(fixtures, fixture));
      expect(hasErrors(checked)).toBe(false);
      for (const one of emittable(checked)) {
        expect(await checker.accepts(one)).toEqual([]);
        expect(await checker.check(one)).toEqual([]);
        expect([...imagesOf(one, compose)].sort()).toEqual(await checker.images(one));
      }
    },
    120_000,
  );

  test.each(examplesFor("compose"))("%s", async (_name, one) => {
    expect(await checker.check(one)).toEqual([]);
  });

  test("each start order that the pass accepts", async ({ task }) => {
    const programs = await fc.sample(orderedProgram, { seed: 1, numRuns: 60 });
    const accepted = programs.map(({ text }) => compileText(text)).filter((one) => !hasErrors(one));
    task.meta.cases = accepted.length;
    for (const one of accepted.flatMap(emittable)) expect(await checker.accepts(one)).toEqual([]);
  }, 300_000);

  test("hostile texts are read as they were written", async ({ task }) => {
    const singles = await sampleOf(hostileTexts, 4);
    const programs = ["2.4.0", "2.6.27"].flatMap((version) =>
      singles.map((single) => hostileProgram(version, hostileTexts, single)),
    );
    task.meta.cases = programs.length;
    await inParallel(programs, async (text) => {
      const checked = compileText(text);
      expect(hasErrors(checked), text.slice(0, 100)).toBe(false);
      const all = emittable(checked);
      expect(all).toHaveLength(1);
      for (const one of all) expect(await checker.check(one), text.slice(0, 100)).toEqual([]);
    });
  }, 900_000);

  test("a changed text is noticed", async () => {
    for (const one of emittable(compileText(hostileProgram("2.6.27", ["$$a", "b"], "c"))))
      for (const [said, wrong] of [
        ["V0: $$$$a", "V0: $$a"],
        ["- $$$$a", "- $$a"],
        ["region: c", "region: d"],
        ["memory: 1g", "memory: 1000m"],
      ] as const) {
        const problems = await checker.check(one, (text) => text.replaceAll(said, () => wrong));
        expect(problems, said).not.toEqual([]);
      }
    expect.assertions(4);
  }, 120_000);

  test(`${programCount} random programs`, async ({ task }) => {
    const texts = await fc.sample(program.map(printProgram), {
      seed: 20240601,
      numRuns: programCount,
    });
    let refused = 0;
    task.meta.cases = 0;
    await inParallel(texts, async (text) => {
      const checked = compileText(text);
      if (hasErrors(checked)) refused += 1;
      else
        for (const one of emittable(checked)) {
          task.meta.cases = (task.meta.cases ?? 0) + 1;
          expect(await checker.check(one), text).toEqual([]);
        }
    });
    // The generator must produce valid programs: if many are rejected, this test checks little.
    expect(refused).toBeLessThanOrEqual(programCount / 100);
    expect(task.meta.cases).toBeGreaterThanOrEqual(programCount);
  }, 3_600_000);
}

function hasErrors({ diagnostics }: Checked): boolean {
  return diagnostics.some(({ severity }) => severity === "error");
}

/** Deployments that Compose supports. */
function emittable(checked: Checked): readonly Resolved[] {
  return checked.resolved.filter(
    (one) => !compose.supports(one).some(({ severity }) => severity === "error"),
  );
}

async function inParallel<T>(items: readonly T[], each: (item: T) => Promise<void>): Promise<void> {
  const waiting = items.values();
  await Promise.all(
    Array.from({ length: workers }, async () => {
      for (const item of waiting) await each(item);
    }),
  );
}
