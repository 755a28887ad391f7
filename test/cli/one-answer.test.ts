/** `check` says what it has left out and what `build` would refuse, and a first guess at a command leads on. */

import { expect, test } from "vitest";
import { milvusc } from "../support/command-line.ts";
import { lastLineOf } from "../support/printed.ts";

const valid = "cluster dev standalone < milvus 2.6.27 >\n";

test.each([
  [{ "a.mvs": "" }, []],
  [{ "a.mvs": "cluster prod < attu; expose attu 19530 >" }, ["prod"]],
  [{ "a.mvs": `${valid}cluster prod < >` }, ["prod"]],
  [{ "a.mvs": valid, "b.mvs": "cluster dev < >" }, ["dev"]],
  [
    {
      "a.mvs": 'import "base.mvs"\ncluster a standalone extends small < >',
      "base.mvs": "cluster small < milvus 2.6.27 >\ncluster large < >",
    },
    [],
  ],
])("clusters without a mode: %j", async (files, unchecked) => {
  for (const format of ["pretty", "json"]) {
    const ran = await milvusc(["check", "--strict", "--format", format, "."], { files });
    expect([ran.exit, ran.errors.match(/\b(?:dev|prod|small|large)\b/g) ?? []]).toEqual([
      0,
      unchecked,
    ]);
    expect(ran.errors).toMatchSnapshot();
  }
});

test.each(['out "compose.yaml"', 'out "~/deploy"', 'out "d" }; target k8s { out "d"'])(
  "`check` knows the folders that `build` refuses: %s",
  async (setting) => {
    const files = {
      "a.mvs": `cluster a standalone < milvus 2.6.27; target compose { ${setting} } >`,
    };
    expect((await milvusc(["build"], { files })).exit).toBe(1);
    expect((await milvusc(["check"], { files })).errors.split("\n")[0]).toMatchSnapshot();
  },
);

test.each(["-t compose -o out", "-tcompose -o=out"])("build %s", async (options) => {
  const { files } = await milvusc(["build", ...options.split(" ")], { files: { "a.mvs": valid } });
  expect(files).toHaveProperty(["out/compose.yaml"]);
});

test("`compile` leads to `build`", async () => {
  expect((await milvusc(["compile"])).errors).toContain('"build"?');
});

test("--fix says why it leaves a fix", async () => {
  const { errors } = await milvusc(["check", "--fix"], {
    files: { "a.mvs": "cluster a standalone < >" },
  });
  expect(errors.match(/= fix: .*/g)).toMatchSnapshot();
});

test.each([
  ["", false],
  ["authorization off; expose client 19531", true],
  ["expose client 127.0.0.1:19530", false],
  ["expose client 19530; authorization on { root secret root }", false],
  ["authorization off; expose client 19530; target k8s { }", false],
])("with `%s`, the last line names the open client port: %s", async (statement, isOpen) => {
  const { errors } = await milvusc(["check"], {
    files: { "a.mvs": `cluster a standalone < ${statement} >` },
  });
  // The summary counts the files first, and then the open clusters.
  expect(/\b1 cluster (?!file)/.test(lastLineOf(errors))).toBe(isOpen);
  expect(lastLineOf(errors)).toMatchSnapshot();
});

test.each([
  ["distributed", "compose", "copy"],
  ["standalone", "k8s", "copy"],
  ["distributed", "k8s", "rolling"],
])("`upgrade --rolling` of an edited %s on %s offers `%s`", async (mode, target, method) => {
  const files = { "cluster.mvs": `cluster a ${mode} < milvus 2.6.27; target ${target} { } >` };
  const { errors } = await milvusc(["upgrade", "--to", "2.6.27", "--rolling"], { files });

  expect(errors).toContain(`--upgrade ${method}`);
  expect(errors).toMatchSnapshot();
});
