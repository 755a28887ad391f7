/** The same mistake in many places of a file is one diagnostic, with a fix for all places. */
import { expect, test } from "vitest";
import { sortDiagnostics } from "../../../src/base/diagnostics/diagnostic.ts";
import { mergeSimilar } from "../../../src/base/diagnostics/merge.ts";
import { renderPretty } from "../../../src/base/diagnostics/render/pretty.ts";
import { parse } from "../../../src/compiler/syntax/parse.ts";
import { applyFix, safeFixOf } from "../../support/fixes.ts";
import { marked, markedText } from "../../support/marked.ts";

test("characters of another language are one mistake, shown once for each kind", () => {
  const program = [
    "cluster a standalone <",
    "  milvus «:» 2.6.27",
    "  host: a",
    "  members «[»b«,»]",
    "  storage etcd,",
    ">",
  ].join("\n");
  const { source } = marked(program);
  const [found, ...others] = mergeSimilar(sortDiagnostics(parse(source).diagnostics));
  expect(others).toEqual([]);
  const { primary, labels = [] } = found ?? {};
  const places = [...(primary ? [primary] : []), ...labels.map(({ span }) => span)];
  expect(markedText(source, places)).toBe(program);
  const fix = found && safeFixOf(found);
  const text = fix ? applyFix(source, fix) : "";
  expect(parse({ name: "a.mvs", text }).diagnostics).toEqual([]);
});

test("other mistakes, other files and mistakes without a safe fix stay separate", () => {
  const text = "cluster a < host ./b; host ./c; host 'd; registry \"e; attu ) >";
  const files = ["a.mvs", "b.mvs"].flatMap((name) => parse({ name, text }).diagnostics);
  expect(mergeSimilar(files)).toEqual(files);
  const quotes = ["a.mvs", "b.mvs"].flatMap(
    (name) => parse({ name, text: "cluster a < host 'b'; host 'c' >" }).diagnostics,
  );
  expect(mergeSimilar(quotes).map(({ primary }) => primary.source.name)).toEqual([
    "a.mvs",
    "b.mvs",
  ]);
});

test("a fix with very many places shows the first ones", () => {
  for (const end of [" ", "\n"]) {
    const text = `cluster a <${`b: 1;${end}`.repeat(4000)}>`;
    const found = mergeSimilar(parse({ name: "a.mvs", text }).diagnostics);
    const shown = renderPretty(found, { colour: false, ascii: false });
    expect(shown).toContain("(4000 places)");
    expect(shown.split("\n").length).toBeLessThan(50);
  }
});
