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
  const wrong = [
    "biuld",
    "frobnicate",
    "down",
    "plan",
    "restart",
    "backup",
    "logs --tail many",
    "logs --since 2027-01-05",
    "logs proxy etcd",
    "--verison",
    "toString",
    "compare",
    "check --formt json",
    "check a.mvs --format",
    "check a.mvs --format=",
    "check a.mvs --format jsn",
    "check a.mvs --as prod",
    "check a.mvs --strict=yes",
    "check a.mvs --format json --format=json",
    "check - --fix",
    "check missing.mvs",
    "check empty",
    "check a.mvs --root nowhere",
    "build a.mvs --out x",
    "build a.mvs --target compsoe",
    "build a.mvs --target compose --check",
    "build a.mvs --target compose --cluster deb",
    "build template.mvs --target compose",
    "build two.mvs --target compose",
    "graph a.mvs b.mvs",
    "explain duplicate-host-prot",
    "explain nonsense",
    "explain a.mvs",
    "explain a.mvs dve.etcd",
    "explain a.mvs dev.etc.cpu",
    "explain a.mvs dev.etcd.memroy",
    "explain a.mvs dev.config.no.such",
    "init cluster",
    "completion bsh",
    "completion",
  ];
  const files = {
    "a.mvs": "cluster dev standalone < milvus 2.6.27 >\n",
    "two.mvs":
      "cluster dev standalone < milvus 2.6.27 >\ncluster test standalone < milvus 2.6.27; host b >\n",
    "template.mvs": "cluster base < milvus 2.6.27 >\n",
    "empty/readme.txt": "",
  };
  test.each(wrong)("%s", async (line) => {
    const { exit, output, errors } = await milvusc(line.split(" "), { files });
    expect(errors).toMatchSnapshot();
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
