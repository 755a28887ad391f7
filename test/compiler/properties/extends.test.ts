/** A child that extends a parent equals a cluster that contains all of the parent's statements. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { compileProgram, errorsOf } from "../../generator/compiled.ts";
import { family } from "../../generator/program.ts";
import { patience, runs } from "../../generator/runs.ts";
import { printProgram } from "../../generator/tree.ts";

const texts = family.map(({ extended, flat }) => ({
  extended: printProgram(extended),
  flat: printProgram(flat),
}));

test("a child equals a cluster that contains all statements itself", patience, async () => {
  await fc.assert(
    fc.property(texts, ({ extended, flat }) => {
      const child = compileProgram(extended);
      const whole = compileProgram(flat);
      const named = child.workspace.deployments.filter(({ name }) => name === "dev");
      expect(named).toEqual(whole.workspace.deployments);
      // A parent with a mode is a cluster itself, with its own diagnostics.
      if (child.workspace.deployments.length === 1) expect(errorsOf(child)).toBe(errorsOf(whole));
    }),
    runs(30),
  );
});
