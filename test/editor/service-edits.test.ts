/** After each edit, also of an imported file, the service reports what the compiler reports for the whole text. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Checked } from "../../src/compiler/compile.ts";
import { Program } from "../../src/editor/program.ts";
import type { Diagnostic, SourceFile, Span } from "../../src/index.ts";
import { compile } from "../../src/review/programs.ts";
import { change, changed, type Files, fixtures, main, partsOf } from "../generator/mutations.ts";
import { patience, runs } from "../generator/runs.ts";

/**
 * Diagnostics in a form that can be compared and printed: names replace whole sources, and edits of a fix are sorted.
 */
function plain(diagnostics: readonly Diagnostic[]): unknown {
  const place = ({ source, start, end }: Span) => `${source.name} ${start}-${end}`;
  return diagnostics.map(({ primary, labels, fixes, ...rest }) => ({
    ...rest,
    primary: place(primary),
    labels: labels.map(({ span, message }) => `${place(span)} ${message}`),
    fixes: fixes.map(({ title, safe, edits }) => ({
      title,
      safe,
      edits: edits.map(({ span, text }) => `${place(span)} ${text}`).sort(),
    })),
  }));
}

/** Fixtures with several files, or with settings that a target does not support. */
const connected = fixtures.filter(
  (files) => Object.keys(files).length > 1 || /^ *target /m.test(files[main] as string),
);
const fixture = fc.oneof(fc.constantFrom(...fixtures), fc.constantFrom(...connected));

/** One to three fixtures, joined into one program, and random edits of its files. */
const edited = fc.record({
  files: fc.array(fixture, { minLength: 1, maxLength: 3 }).map(
    (chosen): Files => ({
      ...Object.assign({}, ...chosen),
      [main]: chosen.map((files) => files[main]).join("\n"),
    }),
  ),
  changes: fc.array(
    fc.record({
      // Most edits are in the open file.
      name: fc.oneof({ weight: 3, arbitrary: fc.constant(0) }, fc.nat()),
      edit: fc.array(change, { minLength: 1, maxLength: 3 }),
    }),
    { minLength: 1, maxLength: 6 },
  ),
});

function results({ resolved, diagnostics }: Pick<Checked, "resolved" | "diagnostics">) {
  return [plain(diagnostics), ...resolved.map(({ deployment }) => deployment)];
}

test(
  "diagnostics and deployments after each edit are those of the compiler",
  patience,
  async () => {
    await fc.assert(
      fc.property(edited, async ({ files, changes }) => {
        const sources = new Map<string, SourceFile>();
        for (const [name, text] of Object.entries(files)) sources.set(name, { name, text });
        const load = (file: string) =>
          sources.get(file) ?? ({ problem: "missing", text: "no such file" } as const);
        const program = new Program(load);
        const names = [main, ...Object.keys(files).filter((name) => name !== main)];
        for (const { name: index, edit } of [{ name: 0, edit: [] }, ...changes]) {
          const name = names[index % names.length] as string;
          const parts = partsOf(sources.get(name)?.text as string);
          sources.set(name, {
            name,
            text: edit.reduce<readonly string[]>(changed, parts).join(""),
          });
          const fresh = () => {
            const file = { name: main, text: sources.get(main)?.text as string };
            sources.set(main, file);
            return file;
          };
          const file = fresh();
          const found = await program.ask(file, results);
          const expected = await compile([fresh()], { files: load, withBlocks: true });
          expect(found, file.text).toEqual(results(expected));
        }
      }),
      { ...runs(12), endOnFailure: true },
    );
  },
);
