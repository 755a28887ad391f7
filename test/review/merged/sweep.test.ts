/** `defaults chart` defeats no statement, so the step must not raise a false alarm for any of them. */
import { expect, test } from "vitest";
import { uniqueBy } from "../../../src/base/text/lists.ts";
import { createCompiler } from "../../../src/review/programs.ts";
import { editsFor, withChartDefaults } from "../../targets/own-values/edits.ts";
import { files } from "../../targets/vocabulary/samples.ts";

test.each(["helm", "operator"])(
  "%s",
  async (target) => {
    const compile = await createCompiler({ files, targets: [target] });
    const findingsOf = (text) => compile([{ name: "main.mvs", text }]).diagnostics;
    const texts = uniqueBy(editsFor(target), ({ path }) => path).map(({ sides }) => sides[1]);

    const alarms = texts.flatMap((text) => {
      const usual = findingsOf(text);
      if (usual.some(({ severity }) => severity === "error")) return [];
      return findingsOf(withChartDefaults(text, target))
        .filter(
          ({ code, severity }) =>
            severity === "error" || /^(?:shadowed-statement|value-left)/.test(code),
        )
        .map(({ code, message }) => `${code}: ${message} in ${text}`);
    });
    expect(alarms).toEqual([]);
    expect(texts.length).toBeGreaterThan(100);
  },
  300_000,
);
