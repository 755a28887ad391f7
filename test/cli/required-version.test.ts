/** `required-version` in the project file. */
import { expect, test } from "vitest";
import { toolVersion } from "../../src/base/version.ts";
import { meetsRequirement } from "../../src/review/lint/required-version.ts";
import { milvusc } from "../support/command-line.ts";

const cluster = 'cluster shop standalone < milvus 2.6.27; target compose { out "deploy" } >\n';

function run(command: string, project: string) {
  const files = { "prod/cluster.mvs": cluster, ".milvusc.yaml": project };
  return milvusc([command, "prod/cluster.mvs"], { files });
}

test.each([
  [true, ["0.20.1", "==0.20.*", ">=0.9", ">0.20, <0.21", "~=0.20.0", "~=0.19", "!=0.20", "<=1"]],
  [false, ["0.20", "==0.2.*", ">=0.100", ">=0.19, <0.20.1", "~=0.19.0", "!=0.20.*", ">0.20.1"]],
  [undefined, ["", "latest", "^0.20", ">=0.20 <1", ">=0.20,", ">=0.*", "~=0", "0.20.1.2"]],
])("0.20.1 meets these requirements: %s", (verdict, requirements) => {
  for (const requirement of requirements)
    expect(meetsRequirement("0.20.1", requirement), requirement).toBe(verdict);
});

test.each(["check", "build", "fmt", "apply", "stop", "destroy"])(
  "%s stops at another release, and not at the keys of that release",
  async (command) => {
    const { exit, output, errors, files } = await run(
      command,
      'required-version: ">=99"\nnew: 1\n',
    );
    expect((output + errors).match(/(?<=^error\[)[\w-]+/gm)).toEqual(["wrong-milvusc-version"]);
    expect([exit, Object.keys(files).length]).toEqual([1, 2]);
  },
);

test.each([
  [`required-version: ${toolVersion}`, 0, ""],
  ["required-version: >=0.20", 1, "Put it in quotes"],
  ["required-version: latest", 1, "a version or a range"],
  ["required-version: 0.10", 1, "requires milvusc 0.10,"],
  ["misspelt: true", 0, ""],
])("build with `%s` exits with %i", async (project, exit, text) => {
  expect(await run("build", `${project}\n`)).toMatchObject({
    exit,
    errors: expect.stringContaining(text),
  });
});

test("the key `milvusc` leads to `required-version`", async () => {
  const { output, errors } = await run("check", 'milvusc: ">=0.19"\n');
  expect(output + errors).toContain("Did you mean `required-version`?");
});
