/** Scripts and Git on Windows: `build` repairs CRLF, and tells Git to keep LF. */
import { expect, test } from "vitest";
import { milvusc } from "../../support/command-line.ts";
import { lastLineOf } from "../lines.ts";

const withBoth = 'backup { to "./backups" }; target compose { data-check-script file }';
const build = (body: string, files = {}, ...more: string[]) =>
  milvusc(["build", "a.mvs", "--target", "compose", "--out", ".", ...more], {
    files: { ...files, "a.mvs": `cluster a standalone < milvus 2.6.27; ${body} >\n` },
  });
const withCrlf = (files: Record<string, string>) =>
  Object.fromEntries(
    Object.entries(files).map(([path, text]) => [path, text.replaceAll("\n", "\r\n")]),
  );

test("a checkout with CRLF is out of date only in its scripts, and a build repairs them", async () => {
  const { files } = await build(withBoth);
  const checkout = withCrlf(files);
  expect(lastLineOf((await build(withBoth, checkout, "--check")).errors)).toMatchSnapshot();
  const repaired = await build(withBoth, checkout);
  expect(repaired.exit).toBe(0);
  expect(repaired.errors).toContain("wrote backup.sh");
  expect(repaired.files).toMatchObject({
    "backup.sh": files["backup.sh"],
    "data-check.sh": files["data-check.sh"],
    "compose.yaml": checkout["compose.yaml"],
    ".gitattributes": checkout[".gitattributes"],
  });
});

test("an edited script with CRLF is not overwritten", async () => {
  const checkout = withCrlf((await build(withBoth)).files);
  const edited = { ...checkout, "backup.sh": `${checkout["backup.sh"]}echo done\r\n` };
  expect(await build(withBoth, edited)).toMatchObject({
    exit: 1,
    files: { "backup.sh": edited["backup.sh"] },
  });
});

test("no line of a script is a command with CRLF before the line that repairs it", async () => {
  const { files } = await build(withBoth);
  for (const script of ["backup.sh", "data-check.sh"])
    expect(files[script]).toMatch(/^(?:#.*\n)+if grep .* # .*\n/);
});

test(".gitattributes names our scripts, and goes with the last one", async () => {
  const both = await build(withBoth);
  expect(both.files[".gitattributes"]).toMatch(
    /^#.*\n\/data-check.sh text eol=lf\n\/backup.sh text eol=lf\n$/,
  );
  const inline = "target compose { data-check-script inline }";
  const one = await build(`backup { to "./backups" }; ${inline}`, both.files);
  expect(one.files[".gitattributes"]).toMatch(/^#.*\n\/backup.sh text eol=lf\n$/);
  expect((await build(inline, one.files)).files[".gitattributes"]).toBeUndefined();
  expect((await build(inline)).files[".gitattributes"]).toBeUndefined();
});

test("a folder without .gitattributes is up to date", async () => {
  const { ".gitattributes": _, ...files } = (await build(withBoth)).files;
  expect((await build(withBoth, files, "--check")).exit).toBe(0);
  expect((await build(withBoth, files)).files).toEqual(files);
});

test.each([
  ["*.png binary\n", true],
  ["* text=auto\n", true],
  ["*.sh text eol=lf\n* eol=crlf\n", true],
  ["* text=auto eol=lf\n", false],
  ["* text=auto\r\n*.sh text eol=lf\r\n", false],
  ["/data-check.sh text eol=lf\n/backup.sh text eol=lf\n", false],
])(
  "the user's .gitattributes stays as it is, with a note if %j needs one",
  async (text, isOpen) => {
    const { exit, errors, files } = await build(withBoth, { ".gitattributes": text });
    expect([exit, files[".gitattributes"]]).toEqual([0, text]);
    expect(errors.includes("  /backup.sh text eol=lf\n")).toBe(isOpen);
    expect((await build("", files)).files[".gitattributes"]).toBe(text);
  },
);

test("a line that the user adds to our .gitattributes stays", async () => {
  const { files } = await build(withBoth);
  const text = `${files[".gitattributes"]}/deploy.sh text eol=lf\n`;
  expect((await build("", { ...files, ".gitattributes": text })).files[".gitattributes"]).toBe(
    text,
  );
});

test("each folder of a pair gets its own file", async () => {
  const site = (name, more = "") =>
    `cluster ${name} standalone < milvus 2.6.27; host "${name}.example.com"; ${more} >\n`;
  const { files } = await milvusc(["build", "a.mvs", "--target", "k8s", "--out", "."], {
    files: { "a.mvs": site("east") + site("west", "standby-of east") },
  });
  for (const name of ["east", "west"])
    expect(files[`${name}/.gitattributes`]).toMatch(/^#.*\n\/standby.py text eol=lf\n$/);
});
