/** No value, key or name of the user's starts a line of the output, where CI would take it for a command. */

import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { isScalar, parseAllDocuments, type Scalar, visit } from "yaml";
import { defineNotices, message } from "../../src/base/diagnostics/notice.ts";
import { harmless } from "../../src/base/host/output.ts";
import { renderDestruction, renderRefusals } from "../../src/operate/apply/render.ts";
import { milvusc } from "../support/command-line.ts";

const planted = "\nplanted\u001b[8m ##[error]";

function faultsIn(text: string): readonly string[] {
  const lines = text.split("\n");
  const isFault = (line: string) => /^\s*planted|\p{Cc}|##\[/u.test(line.replaceAll("\t", ""));
  return lines.flatMap((line, index) => (isFault(line) ? `${lines[index - 1]}⏎${line}` : []));
}

async function faultsOf(commands: readonly string[][], files: Record<string, string>) {
  const faults: string[] = [];
  for (const words of commands) {
    const { exit, output, errors } = await milvusc(words, { files });
    // `import` prints a program.
    const shown = words[0] === "import" ? errors : output + errors;
    faults.push(...faultsIn(shown).map((fault) => `${words.join(" ")}: ${fault}`));
    if (exit === 70) faults.push(errors);
  }
  return faults;
}

/** Returns the text once for each key and value, with the line break in it. */
function plantedIn(text: string): readonly string[] {
  const documents = parseAllDocuments(text);
  const scalars: Scalar[] = [];
  for (const document of documents)
    visit(document, (_, node) => void (isScalar(node) && scalars.push(node)));

  return scalars.map(({ value, range: [start, end] }) => {
    const ending = text.slice(start, end).endsWith("\n") ? "\n" : "";
    return text.slice(0, start) + JSON.stringify(`${value}${planted}`) + ending + text.slice(end);
  });
}

test.each([
  "getting-started/compose.yaml",
  "values-external-s3/values.yaml",
  "resource-standalone/milvus.yaml",
])("a line break in each key and value of %s", async (path) => {
  const old = readFileSync(`fixtures/hand-written/${path}`, "utf8");
  const commands = [
    ["check", "new.yaml", "--as", "production"],
    ["diff", "old.yaml", "new.yaml", "--project", "shop"],
    ["diff", "old.yaml", "new.yaml", "--project", "shop", "--format", "markdown"],
    ["import", "new.yaml"],
  ];
  const faults: string[] = [];
  for (const now of plantedIn(old))
    faults.push(...(await faultsOf(commands, { "old.yaml": old, "new.yaml": now })));
  expect([...new Set(faults)]).toEqual([]);
});

test("a line break in a refusal of `apply`, and in the plan of `destroy`", () => {
  const [text, style] = ["a\nplanted", { colour: false, ascii: false }];
  const refusals = ["one", "other"].map((code) => ({ code, reason: text, remedy: [] }));
  const notice = defineNotices({ any: { effect: "none", text: message`${"text"}` } });
  const notices = [notice("any", { text })];
  const lists = { warnings: notices, kept: [text], unchecked: notices };
  const destruction = { ...lists, removed: [], steps: [], refusals: [] };

  const output = renderRefusals(refusals, style) + renderDestruction(destruction, style);
  expect(output.match(/a\\nplanted/g)).toHaveLength(5);
  expect(faultsIn(output)).toEqual([]);
});

const program = `cluster shop standalone <
  milvus 2.6.20
  registry "registry.example.com"
  config { log.level "info"; minio.bucketName "bucket"; minio.rootPath "r" }
  standalone { variables { A "b" } }
  storage minio { image "minio/minio:1" }
  allow unpinned-version "a reason"
  allow data-left-behind "a reason"
  target compose { out "deploy"; project "shop"; data all "./data" }
  target helm { out "helm"; namespace "shop"; place all { node-label "zone" "a" } }
>
`;

test("a line break in each text of a program", async () => {
  const commands = [
    ["check", "new.mvs"],
    ["build", "new.mvs"],
    ["diff", "old.mvs", "new.mvs", "--target", "compose"],
    ["diff", "old.mvs", "new.mvs", "--target", "helm"],
    ["explain", "new.mvs", "shop"],
    ["explain", "new.mvs", "shop.standalone"],
    ["graph", "new.mvs"],
    ["images", "new.mvs", "--target", "compose"],
    ["compare", "old.mvs", "new.mvs"],
    ["upgrade", "new.mvs", "--to", "3.0", "--target", "compose"],
  ];
  expect(
    (await milvusc(["check", "old.mvs"], { files: { "old.mvs": program } })).errors,
  ).not.toContain("error[");

  const faults: string[] = [];
  for (const { index, 0: text } of program.matchAll(/"[^"]*"/g)) {
    const end = index + text.length - 1;
    const now = `${program.slice(0, end)}\\nplanted ##[error]${program.slice(end)}`;
    faults.push(...(await faultsOf(commands, { "old.mvs": program, "new.mvs": now })));
  }
  expect([...new Set(faults)]).toEqual([]);
});

test("a line break in the name of a folder and of a file", async () => {
  const path = `a${planted}/b${planted}.mvs`;
  const files = { [path]: `cluster  b standalone < target compose { out "deploy" } >` };
  const commands = [
    ["check", "."],
    ["fmt", "--check", "."],
    ["build"],
    ["build", "--check"],
    ["check", `${path}x`],
  ];
  expect(await faultsOf(commands, files)).toEqual([]);
  expect((await milvusc(["build"], { files })).errors).toContain("wrote a\\nplanted");
});

describe("in a pipe", () => {
  const piped = (text: string, kind: "text" | "file" | "annotations" = "text") =>
    harmless(text, kind, () => false);

  test("no text is a command for CI", () => {
    expect(piped(" ::add-mask::a\nx ##vso[task.complete]\r::b::")).toBe(
      " : :add-mask::a\nx ## vso[task.complete]\ufffd::b::",
    );
    expect(piped("::1 and fd00::1\n## [Title]\n")).toBe("::1 and fd00::1\n## [Title]\n");
    expect(piped("::error::a\u001b[0m\n", "annotations")).toBe("::error::a\ufffd[0m\n");
  });

  test("files and JSON keep their values", () => {
    const text = "\ufeff::a::\r\n##[b]\u009b\u202e\u{e0041}";
    expect(piped(text, "file")).toBe(text);

    const json = piped(JSON.stringify({ text }, null, 2));
    expect(JSON.parse(json)).toEqual({ text });
    expect(faultsIn(json)).toEqual([]);
  });
});

test("a terminal gets our colours, and no other escape", () => {
  const shown = harmless("\u001b[1;31ma\u001b[0m\u001b[8m", "text", () => true);
  expect(shown).toBe("\u001b[1;31ma\u001b[0m\ufffd[8m");
});
