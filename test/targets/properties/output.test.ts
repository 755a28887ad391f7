/** The output depends only on the program: no exceptions, always the same bytes, valid YAML for each parser. */
import * as fc from "fast-check";
import { afterEach, expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { compileAnew, compileProgram, outputOf } from "../../generator/compiled.ts";
import { patience, runs } from "../../generator/runs.ts";
import { printProgram } from "../../generator/tree.ts";
import { someStarters, wholeCluster } from "../../generator/whole.ts";

const text = wholeCluster.map(printProgram);
const { TZ, LANG } = process.env;

afterEach(() => {
  setVariable("TZ", TZ);
  setVariable("LANG", LANG);
});

function setVariable(name: string, value: string | undefined): void {
  if (value === undefined) delete process.env[name];
  else process.env[name] = value;
}

test(
  "each target that supports a valid program emits the same YAML for version 1.1 and 1.2",
  patience,
  async () => {
    await fc.assert(
      fc.property(text, (written) => {
        for (const [path, content] of outputOf(compileProgram(written))) {
          if (!/\.ya?ml$/.test(path) || content.includes("{{")) continue;
          const [old, current] = (["1.1", "1.2"] as const).map((version) =>
            parseAllDocuments(content, { version, merge: true }),
          );
          for (const document of current ?? []) expect(document.errors, path).toEqual([]);
          const values = (documents: typeof current) =>
            documents?.map((one) => one.toJS() as unknown);
          expect(values(old), path).toEqual(values(current));
        }
      }),
      runs(12, ...(await someStarters(0)).map(printProgram)),
    );
  },
);

test("two runs give the same bytes, in any time zone and language", patience, async () => {
  await fc.assert(
    fc.property(text, fc.constantFrom("Asia/Tokyo", "America/St_Johns"), (written, zone) => {
      const first = outputOf(compileProgram(written));
      setVariable("TZ", zone);
      setVariable("LANG", "tr_TR.UTF-8");
      expect(outputOf(compileAnew(written))).toEqual(first);
    }),
    runs(8),
  );
});

test("the output contains neither the machine nor the time", patience, async () => {
  const year = String(new Date().getFullYear());
  await fc.assert(
    fc.property(text, (written) => {
      for (const [path, content] of outputOf(compileProgram(written))) {
        expect(content, path).not.toContain(process.cwd());
        const years = content.match(new RegExp(`\\b${year}-\\d\\d-\\d\\d`, "g")) ?? [];
        // The names of MinIO's releases are dates, too.
        expect(
          years.filter((date) => !content.includes(`RELEASE.${date}`)),
          path,
        ).toEqual([]);
      }
    }),
    runs(10),
  );
});
