/** `environment` changes only how strict the rules are, not what is deployed. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { compileProgram, outputOf } from "../../generator/compiled.ts";
import { program } from "../../generator/program.ts";
import { patience, runs } from "../../generator/runs.ts";
import { printProgram } from "../../generator/tree.ts";

const others = ["test", "production"];

/** The first two lines of a file contain a hash of its content. */
function bodies(text: string): ReadonlyMap<string, string> {
  const files = [...outputOf(compileProgram(text))];
  return new Map(files.map(([path, file]) => [path, file.replace(/^.*milvusc:hash.*$/m, "")]));
}

test("another environment does not change the emitted files", patience, async () => {
  await fc.assert(
    fc.property(program.map(printProgram), (text) => {
      const written = text.replace(
        /\benvironment (?:test|production)\b/g,
        "environment development",
      );
      if (!written.includes("environment development")) return;
      const deployed = bodies(written);
      for (const environment of others) {
        const other = written.replaceAll("environment development", `environment ${environment}`);
        expect(bodies(other)).toEqual(deployed);
      }
    }),
    runs(10),
  );
});
