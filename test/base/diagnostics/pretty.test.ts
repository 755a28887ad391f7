/** Diagnostics on a terminal: the documented form, and special characters. */
import { describe, expect, test } from "vitest";
import type { Diagnostic } from "../../../src/base/diagnostics/diagnostic.ts";
import { renderDiagnostic, renderPretty } from "../../../src/base/diagnostics/render/pretty.ts";
import { spanOf } from "../../../src/base/text/source.ts";
import { marked } from "../../support/marked.ts";

const plain = { colour: false, ascii: false };

function diagnostic(text: string, more: Partial<Diagnostic> = {}): Diagnostic {
  const [primary] = marked(text, "demo.mvs").spans;
  if (primary === undefined) throw new Error("mark a place");
  return {
    code: "some-rule",
    severity: "error",
    message: "it is so",
    primary,
    labels: [],
    fixes: [],
    ...more,
  };
}

function rendered(text: string, more: Partial<Diagnostic> = {}, style = {}): string {
  return `\n${renderDiagnostic(diagnostic(text, more), { ...plain, ...style })}`;
}

test("two places in one file, as the documentation shows it", () => {
  const { spans } = marked(
    "cluster demo standalone <\n  attu;\n\n  expose «attu 3000»;\n  expose «minio.console " +
      "3000»\n>\n",
    "demo.mvs",
  );
  const [first, second] = spans as [(typeof spans)[0], (typeof spans)[0]];
  const text = renderDiagnostic(
    {
      code: "duplicate-host-port",
      severity: "error",
      message: "host port 3000 is published twice",
      primary: second,
      primaryLabel: "and again here",
      labels: [{ span: first, message: "first here" }],
      why: 'The second container fails to start with "port is already allocated".',
      help: "Publish one of them on another port, e.g. `expose minio.console 9001`.",
      fixes: [],
    },
    plain,
  );
  expect(`\n${text}`).toBe(`
error[duplicate-host-port]: host port 3000 is published twice
  ┌─ demo.mvs:5:10
4 │   expose attu 3000;
  │          ───────── first here
5 │   expose minio.console 3000
  │          ━━━━━━━━━━━━━━━━━━ and again here
  = why: The second container fails to start with "port is already allocated".
  = help: Publish one of them on another port, e.g. \`expose minio.console 9001\`.
`);
});

test("labels in other files have a separate block, and lines between distant places are omitted", () => {
  const here = marked(`«a»\nb\nc\nd\n«e»\nf\n«g»`, "here.mvs");
  const there = marked("one\ntwo «three»", "there.mvs");
  const [a, e, g] = here.spans as [
    (typeof here.spans)[0],
    (typeof here.spans)[0],
    (typeof here.spans)[0],
  ];
  const labels = [
    { span: there.spans[0] as typeof a, message: "there" },
    { span: e, message: "" },
    { span: g, message: "last" },
  ];
  expect(rendered("«x»", { primary: a, labels })).toBe(`
error[some-rule]: it is so
  ┌─ here.mvs:1:1
1 │ a
  │ ━
  ⋮
5 │ e
  │ ─
6 │ f
7 │ g
  │ ─ last
  ┌─ there.mvs:2:5
2 │ two three
  │     ───── there
`);
});

describe("columns", () => {
  test("wide characters have two, combining ones none, and tabs end at the next stop", () => {
    expect(rendered('\thost "漢字e\u0301🙂" «x»')).toBe(`
error[some-rule]: it is so
  ┌─ demo.mvs:1:15
1 │     host "漢字e\u0301🙂" x
  │ ${" ".repeat(19)}━
`);
  });

  test("control characters and direction marks are shown as codes", () => {
    expect(rendered('"\x1b[31m\u202e" «x»')).toBe(`
error[some-rule]: it is so
  ┌─ demo.mvs:1:10
1 │ "\ufffd[31m\ufffd" x
  │          ━
`);
  });

  test("without UTF-8, the output is ASCII", () => {
    const text = rendered('"é漢" «x»', { message: "é" }, { ascii: true });
    expect(text).toBe(`
error[some-rule]: \\u{e9}
  --> demo.mvs:1:6
1 | "\\u{e9}\\u{6f22}" x
  |                  ^
`);
  });

  test("a byte order mark has no column, and all kinds of line ends are recognized", () => {
    const text = rendered("one\r\ntwo\rthree\n«four»\r\n");
    expect(text).toContain("demo.mvs:4:1\n4 │ four\n");
  });

  test("a finding about a whole file underlines nothing", () => {
    expect(rendered("«»cluster a")).toMatch(/ demo\.mvs\n$/);
  });

  test("an empty place has one column, also at the end of the file", () => {
    expect(rendered("cluster a «»")).toContain("1 │ cluster a\n  │           ━\n");
    expect(rendered("«»")).toContain("demo.mvs:1:1\n1 │\n  │ ━\n");
  });

  test("a place of several lines is marked at its start and its end", () => {
    expect(rendered("a «{\n  b\n  c\n  d }» e", { primaryLabel: "all of it" })).toBe(`
error[some-rule]: it is so
  ┌─ demo.mvs:1:3
1 │ a {
  │   ━
  ⋮
4 │   d } e
  │   ━━━ all of it
`);
  });
});

describe("long lines", () => {
  const long = `${"a".repeat(150)} «here» ${"b".repeat(150)}`;

  test("are cut around the place", () => {
    const lines = rendered(long, {}, { columns: 60 }).split("\n");
    const source = lines.find((line) => line.startsWith("1 │")) ?? "";
    const marks = lines.find((line) => line.includes("━")) ?? "";
    expect(source).toMatch(/^1 │ …a+ here b+…$/);
    expect(source.length).toBe(60);
    expect(source.slice(marks.indexOf("━"), marks.lastIndexOf("━") + 1)).toBe("here");
  });

  test("a wide character at the edge moves nothing", () => {
    for (const pad of ["", "x"]) {
      const text = `${pad}${"漢".repeat(100)} «here» ${"字".repeat(100)}`;
      const lines = rendered(text, {}, { columns: 61 }).split("\n");
      const source = lines.find((line) => line.startsWith("1 │")) ?? "";
      const marks = lines.find((line) => line.includes("━")) ?? "";
      const before = source.slice(0, source.indexOf("here"));
      const width = [...before].reduce((sum, sign) => sum + (/[漢字]/.test(sign) ? 2 : 1), 0);
      expect(width).toBe(marks.indexOf("━"));
    }
  });

  test("text is only wrapped on a terminal", () => {
    const help = "word ".repeat(30).trim();
    expect(rendered("«x»", { help })).toContain(`= help: ${help}\n`);
    const folded = rendered("«x»", { help, primaryLabel: help }, { columns: 50 });
    for (const line of folded.split("\n")) expect(line.length).toBeLessThanOrEqual(50);
  });
});

describe("fixes", () => {
  test("one fix shows the changed lines", () => {
    const { source, spans } = marked("cluster a standalone «{»\n  attu\n«}»\n", "demo.mvs");
    const [open, close] = spans as [(typeof spans)[0], (typeof spans)[0]];
    const edits = [
      { span: open, text: "<" },
      { span: close, text: ">" },
    ];
    const fixes = [{ title: "write `< >`", safe: true, edits }];
    expect(source.name).toBe("demo.mvs");
    expect(rendered("«x»", { primary: open, fixes })).toBe(`
error[some-rule]: it is so
  ┌─ demo.mvs:1:22
1 │ cluster a standalone {
  │                      ━
  = fix: write \`< >\` (try \`milvusc check --fix\`)
1 + cluster a standalone <
3 + >
`);
  });

  test("a removed line that is not underlined is shown; several fixes show only their titles", () => {
    const one = diagnostic("a\n«b»\nc");
    const remove = { title: "remove it", safe: false, edits: [{ span: one.primary, text: "" }] };
    expect(
      rendered("a\n«b»\nc", {
        ...one,
        primary: { ...one.primary, start: 0, end: 1 },
        fixes: [remove],
      }),
    ).toContain("  = fix: remove it\n2 - b\n");
    const two = rendered("a\n«b»\nc", { ...one, fixes: [remove, { ...remove, title: "or so" }] });
    expect(two.endsWith("  = fix: remove it\n  = fix: or so\n")).toBe(true);
  });
});

test("colours are only used if requested", () => {
  expect(rendered("«x»")).not.toContain("\x1b");
  const text = rendered("«x»", { help: "do" }, { colour: true });
  expect(text).toContain("\x1b[1;31merror[some-rule]\x1b[0m\x1b[1m: it is so\x1b[0m");
  expect(text).toContain("\x1b[1;31m━\x1b[0m");
});

describe("all diagnostics together", () => {
  test("are sorted, the worst first, with totals at the end", () => {
    const { source, spans } = marked("«a» «b» «c»", "demo.mvs");
    const list = spans.map((primary, index) => ({
      ...diagnostic("«x»"),
      primary,
      message: `number ${index}`,
      severity: (["error", "warning", "error"] as const)[index] as "error",
    }));
    const text = renderPretty([...list].reverse(), plain);
    expect([...text.matchAll(/number (\d)/g)].map(([, digit]) => digit)).toEqual(["0", "2", "1"]);
    expect(text.endsWith("\n\n2 errors, 1 warning\n")).toBe(true);
    expect(renderPretty([], plain)).toBe("");
    expect(source.text).toBe("a b c");
  });

  test("has at most a hundred diagnostics of all files, errors first", () => {
    const sources = ["a.mvs", "b.mvs"].map((name) => ({ name, text: "x".repeat(400) }));
    const list = Array.from({ length: 150 }, (_, index) => ({
      ...diagnostic("«x»"),
      message: `mistake ${index}`,
      primary: spanOf(sources[index % 2] as (typeof sources)[0], index, index + 1),
      severity: index < 100 ? ("warning" as const) : ("error" as const),
    }));
    const text = renderPretty(list, plain);
    expect(text.match(/^error/gm)).toHaveLength(50);
    expect(text.match(/^warning/gm)).toHaveLength(50);
    expect(text).toContain("\n50 more are not shown\n");
    expect(text.endsWith("50 errors, 100 warnings\n")).toBe(true);
  });

  test("standard input has a name", () => {
    const source = { name: "-", text: "x" };
    const text = renderDiagnostic({ ...diagnostic("«x»"), primary: spanOf(source, 0, 1) }, plain);
    expect(text).toContain("┌─ <stdin>:1:1");
  });
});
