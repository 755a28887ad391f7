/**
 * The picture of each cluster in the valid fixtures, and of the one in README.md. `UPDATE=1` overwrites them.
 * fixtures/pictures/README.md shows all of them.
 */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { pictureOf } from "../../../src/advice/diagram/picture/picture.ts";
import { textWidth } from "../../../src/advice/diagram/picture/shapes.ts";
import { pictureSvg } from "../../../src/advice/diagram/picture/svg.ts";
import type { Resolved } from "../../../src/ir/origins.ts";
import { compileText } from "../../support/compile.ts";
import { listFiles, resolveFixture, writeFiles } from "../../support/fixture.ts";

const root = join(import.meta.dirname, "..", "..", "..");
const isUpdate = process.env.UPDATE === "1";

function svgOf(resolved: Resolved): string {
  return pictureSvg([pictureOf(resolved)]);
}

test("pictures of the valid fixtures", () => {
  const folder = join(root, "fixtures/pictures");
  const fixtures = readdirSync(join(root, "fixtures/valid"));
  const pictures = fixtures.flatMap((name) =>
    resolveFixture(join(root, "fixtures/valid", name)).resolved.map(
      (one) => [`${name}.${one.deployment.name}.svg`, svgOf(one)] as const,
    ),
  );
  const gallery = pictures.map(([file]) => `## ${file.replace(/\.svg$/, "")}\n\n![](${file})\n`);
  const expected = new Map([
    ...pictures,
    ["README.md", `# Pictures of the valid fixtures\n\n${gallery.join("\n")}`] as const,
  ]);
  if (isUpdate) writeFiles(folder, expected);
  expect(listFiles(folder)).toEqual([...expected.keys()].sort());
  for (const [file, text] of expected)
    expect(text, file).toBe(readFileSync(join(folder, file), "utf8"));
});

test("environments.md shows the picture of its cluster for production", () => {
  const [program = ""] = /(?<=```mvs\n)cluster base [^`]*/.exec(
    readFileSync(join(root, "docs/configure/environments.md"), "utf8"),
  ) as RegExpExecArray;
  const [, resolved] = compileText(program).resolved;
  const file = join(root, "docs/cluster.svg");
  const text = svgOf(resolved as Resolved);
  if (isUpdate) writeFileSync(file, text);
  expect(text).toBe(readFileSync(file, "utf8"));
});

test("texts of a program cannot break the SVG", () => {
  const { resolved, diagnostics } = compileText("cluster a standalone < storage etcd(2) >");
  const hostile = diagnostics.map((one) => ({ ...one, message: '</title>&"\u0001\ud800' }));
  const pictures = resolved.map((one) => pictureOf(one, { diagnostics: hostile }));
  expect(pictureSvg(pictures)).toContain("warning: &lt;/title&gt;&amp;&quot;\ufffd\ufffd</title>");
});

/** Widths of the characters from space to `~` in DejaVu Sans and DejaVu Sans Bold, in hundredths of the font size. */
const dejaVu = {
  regular:
    "32 41 46 84 64 96 78 28 40 40 50 84 32 37 32 34 64 64 64 64 64 64 64 64 64 64 34 34 84 84 84 54 100 69 69 70 77 64 58 78 76 30 30 66 56 87 75 79 61 79 70 64 62 74 69 99 69 62 69 40 34 40 84 50 50 62 64 55 64 62 36 64 64 28 28 58 28 98 64 62 64 64 42 53 40 64 60 82 60 60 53 64 34 64 84",
  bold: "35 46 53 84 70 101 88 31 46 46 53 84 38 42 38 37 70 70 70 70 70 70 70 70 70 70 40 40 84 84 84 58 100 78 77 74 83 69 69 83 84 38 38 78 64 100 84 85 74 85 77 73 69 82 78 111 78 73 73 46 37 46 84 50 50 68 72 60 72 68 44 72 72 35 35 67 35 105 72 69 72 72 50 60 48 72 66 93 65 66 59 72 37 72 84",
};

test("texts are not wider than calculated, with the widest common font", () => {
  for (const [weight, widths] of Object.entries(dejaVu))
    for (const [index, width] of widths.split(" ").entries()) {
      const character = String.fromCharCode(32 + index);
      const calculated = textWidth(character, 100, weight === "bold");
      expect(calculated, `${weight} ${character}`).toBeGreaterThanOrEqual(Number(width));
    }
});
