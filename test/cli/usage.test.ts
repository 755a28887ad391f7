/** Command lines, valid and invalid: help, version, suggestions, exit codes. */
import { describe, expect, test } from "vitest";
import packageJson from "../../package.json" with { type: "json" };
import { commands } from "../../src/cli/commands/index.ts";
import { milvusc } from "../support/command-line.ts";

const names = Object.keys(commands);

test("the general help", async () => {
  const { exit, output, errors } = await milvusc(["--help"]);
  expect({ exit, errors }).toEqual({ exit: 0, errors: "" });
  for (const name of names) expect(output).toContain(`\n  ${name} `);
  expect((await milvusc(["help"])).output).toBe(output);
  const nothing = await milvusc([]);
  expect(nothing).toEqual({ exit: 2, output: "", errors: output, files: {} });
});

test.each(names)("the help of %s has examples", async (name) => {
  const { exit, output, errors } = await milvusc([name, "--help"]);
  expect({ exit, errors }).toEqual({ exit: 0, errors: "" });
  for (const part of ["Usage:\n", "Options:\n", "Examples:\n", `milvusc ${name}`])
    expect(output).toContain(part);
  for (const line of output.split("\n")) expect(line.length).toBeLessThanOrEqual(100);
  expect((await milvusc(["help", name])).output).toBe(output);
});

test("version", async () => {
  expect(await milvusc(["--version"])).toMatchObject({
    exit: 0,
    output: `${packageJson.version}\n`,
  });
});

describe("a wrong command line exits with 2 and suggests a correction", () => {
  const wrong: readonly (readonly [words: readonly string[], text: string])[] = [
    [["biuld"], 'unknown command "biuld"\nDid you mean "build"?'],
    [["frobnicate"], 'unknown command "frobnicate"\nUse one of: build, apply, status, logs'],
    [["down"], "run `milvusc stop`"],
    [["plan"], "run `milvusc apply --dry-run`"],
    [["restart"], "see `milvusc explain stopping`"],
    [["backup"], "see `milvusc explain backups`"],
    [["logs", "--tail", "many"], "--tail expects a number of lines"],
    [["logs", "--since", "2027-01-05"], "--since expects a duration or a time"],
    [["logs", "proxy", "etcd"], "expected one component"],
    [["--verison"], "unknown option --verison"],
    [["toString"], 'unknown command "toString"'],
    [["compare"], "missing FILE\nUse `milvusc compare FILE[#CLUSTER] FILE[#CLUSTER]`."],
    [["check", "--formt", "json"], "has no option --formt\nDid you mean --format?"],
    [["check", "a.mvs", "--format"], "missing value: --format FORMAT"],
    [["check", "a.mvs", "--format="], "missing value: --format FORMAT"],
    [
      ["check", "a.mvs", "--format", "jsn"],
      'unknown value of --format "jsn"\nDid you mean "json"?',
    ],
    [["check", "a.mvs", "--as", "prod"], 'unknown value of --as "prod"'],
    [["check", "a.mvs", "--strict=yes"], "--strict does not take a value"],
    [["check", "a.mvs", "--format", "json", "--format=json"], "--format may be used only once"],
    [["check", "-", "--fix"], "--fix cannot change standard input"],
    [["check", "missing.mvs"], "cannot read missing.mvs: no such file or folder"],
    [["check", "empty"], "(.mvs) in empty"],
    [["check", "a.mvs", "--root", "nowhere"], "--root nowhere is not a folder"],
    [["build", "a.mvs", "--out", "x"], "missing --target NAME\nUse one of:\n  compose "],
    [
      ["build", "a.mvs", "--target", "compsoe"],
      'unknown target "compsoe"\nDid you mean "compose"?',
    ],
    [["build", "a.mvs", "--target", "compose", "--check"], "Add --out DIR."],
    [["build", "a.mvs", "--target", "compose", "--cluster", "deb"], 'Did you mean "dev"?'],
    [["build", "template.mvs", "--target", "compose"], "no cluster found"],
    [
      ["build", "two.mvs", "--target", "compose"],
      "cannot write 2 clusters to standard output: dev, test",
    ],
    [["graph", "a.mvs", "b.mvs"], 'unexpected argument "b.mvs"'],
    [["explain", "duplicate-host-prot"], 'Did you mean "duplicate-host-port"?'],
    [["explain", "nonsense"], "Run `milvusc explain --all` for a list of names."],
    [["explain", "a.mvs"], "a.mvs CLUSTER.COMPONENT.SETTING"],
    [["explain", "a.mvs", "dve.etcd"], 'unknown cluster "dve"\nDid you mean "dev"?'],
    [["explain", "a.mvs", "dev.etc.cpu"], 'Did you mean "etcd"?'],
    [["explain", "a.mvs", "dev.etcd.memroy"], 'Did you mean "memory"?'],
    [["explain", "a.mvs", "dev.config.no.such"], 'no configuration key "no.such"'],
    [["init", "cluster"], 'unknown kind "cluster"'],
    [["completion", "bsh"], 'unknown shell "bsh"\nDid you mean "bash"?'],
    [["completion"], "missing shell"],
  ];
  const files = {
    "a.mvs": "cluster dev standalone < milvus 2.6.27 >\n",
    "two.mvs":
      "cluster dev standalone < milvus 2.6.27 >\ncluster test standalone < milvus 2.6.27; host b >\n",
    "template.mvs": "cluster base < milvus 2.6.27 >\n",
    "empty/readme.txt": "",
  };
  test.each(wrong)("%j", async (words, text) => {
    const { exit, output, errors } = await milvusc(words, { files });
    expect(errors).toContain(text);
    expect(errors.startsWith("milvusc: ")).toBe(true);
    expect({ exit, output }).toEqual({ exit: 2, output: "" });
  });
});

test("everything after -- is a file name", async () => {
  const { exit } = await milvusc(["fmt", "--check", "--", "--check"], {
    files: { "--check": "cluster a standalone < >\n" },
  });
  expect(exit).toBe(0);
});

test("a bug exits with 70, and shows the stack", async () => {
  const fails = () => {
    throw new TypeError("oh");
  };
  const { exit, errors } = await milvusc(["init"], { fails });
  expect(exit).toBe(70);
  const [headline, , ...stack] = errors.split("\n");
  expect(headline).toContain(`${packageJson.version}: oh`);
  expect(stack.join("\n")).toMatch(/^TypeError: oh\n {4}at /);
});

test("a full disk is not reported as a bug", async () => {
  const { exit, errors, files } = await milvusc(["init"], { fails: () => true });
  expect({ exit, files }).toEqual({ exit: 1, files: {} });
  expect(errors).toContain("the disk is full");
});
