/** Each command finds the same clusters, however they are spread over files. */

import { describe, expect, test } from "vitest";
import { parseArguments } from "../../src/cli/arguments.ts";
import { doctor } from "../../src/cli/commands/doctor.ts";
import { describeLeftOut } from "../../src/cli/doctor/program.ts";
import { observeWith } from "../operate/doctor/support.ts";
import { milvusc } from "../support/command-line.ts";
import { createMemoryHost } from "../support/memory-host.ts";
import { linesWith } from "../support/printed.ts";

const base = "cluster base < milvus 2.6.27 >\n";
const child = (name, body = "", up = "") =>
  `cluster ${name} standalone extends base <\n  target compose { out "${up}deploy/${name}" }\n  host "${name}"\n  ${body}\n>\n`;
const spread = (template, folder, up) => (prod) => ({
  [template]: base,
  [`${folder}dev.mvs`]: `import "${up}${template}"\n${child("dev", "", up)}`,
  [`${folder}prod.mvs`]: `import "${up}${template}"\n${child("prod", prod, up)}`,
});
const layouts = {
  "one file": (prod) => ({ "cluster.mvs": base + child("prod", prod) + child("dev") }),
  "one file each": spread("base.mvs", "", ""),
  subfolders: spread("cluster.mvs", "envs/", "../"),
};

const run = (line, files) => milvusc(line.split(" "), { files });
const builtIn = (files) => ["dev", "prod"].filter((name) => `deploy/${name}/compose.yaml` in files);

describe.each(Object.entries(layouts))("%s", (_, layout) => {
  test("a plain command takes all clusters", async () => {
    const { files } = await run("build", layout());
    expect(builtIn(files)).toEqual(["dev", "prod"]);
    for (const command of ["diff", "graph"])
      expect((await run(command, files)).output).toMatch(/^(?=.*\bdev\b)(?=.*\bprod\b)/s);

    expect((await run("fmt --check .", (await run("fmt", files)).files)).exit).toBe(0);
  });

  test.each(["check --strict", "build", "diff", "graph", "images", "upgrade --to 3.0.6"])(
    "an error in prod stops %s only for prod",
    async (command) => {
      const forDev = await run(`${command} --cluster dev`, layout("nonsense 1"));
      expect(forDev.exit, forDev.errors).toBe(0);
      expect((await run(`${command} --cluster prod`, layout("nonsense 1"))).exit).toBe(1);
    },
  );

  test.each(["apply", "check", "diff", "doctor"])("%s dev leads to --cluster", async (command) => {
    const { exit, errors } = await run(`${command} dev`, layout());
    expect([exit, errors]).toEqual([
      2,
      expect.stringContaining(`\`milvusc ${command} --cluster dev\``),
    ]);
  });

  test.each(["check --fix", "doctor"])("%s refuses an unknown cluster", async (command) => {
    const { exit, errors, files } = await run(`${command} --cluster prd`, layout("milvus: 2.6.26"));
    expect([exit, errors]).toEqual([2, expect.stringContaining('"prod"?')]);
    expect(files).toEqual(layout("milvus: 2.6.26"));
  });
});

describe("--cluster dev", () => {
  const build = (text, files = {}) => run("build --cluster dev", { ...files, "cluster.mvs": text });

  test.each([
    "standalone {",
    "storage etcd(0)",
    "config { proxy.maxFieldNum many }",
    "attu; expose attu 19530",
  ])("names prod, which has %s", async (mistake) => {
    const { errors, files } = await run("build --cluster dev", layouts["one file"](mistake));
    expect(errors).toMatch(/^warning: .*\bprod\b.*`milvusc check`/m);
    expect(builtIn(files)).toEqual(["dev"]);
  });

  test("does not take the files of a cluster with an unknown parent for its own", async () => {
    const { files } = await run("build --cluster prod", layouts["one file"]());
    const { exit, errors } = await build(
      files["cluster.mvs"].replace("extends base", "extends bas"),
      files,
    );
    expect(exit, errors).toBe(0);
  });

  const shared = 'external etcd "etcd.example.com:2379"';
  test.each([
    ["its template", base.replace(" >", "; nonsense 1 >") + child("prod") + child("dev")],
    ["its import", `import "gone.mvs"\n${base}${child("dev")}`],
    ["a store shared with a later cluster", base + child("dev", shared) + child("prod", shared)],
    ["a store shared with an earlier cluster", base + child("prod", shared) + child("dev", shared)],
    ["a shared folder", base + child("dev") + child("prod").replace("/prod", "/dev")],
    ["what may be its standby", base + child("dev") + child("prod", "standby-of dve")],
  ])("is stopped by %s", async (_, text) => {
    const { exit, files } = await build(text);
    expect([exit, builtIn(files)]).toEqual([1, []]);
  });

  test("check names what it leaves out, and keeps an `allow` that prod needs", async () => {
    const template = 'cluster base < allow unpinned-version "a trial" >\n';
    const files = { "cluster.mvs": template + child("dev", "milvus 2.6.27") + child("prod") };
    const { exit, errors } = await run("check --strict --cluster dev", files);
    expect([exit, errors]).toEqual([0, expect.stringMatching(/\bprod\b.*--cluster/)]);
  });
});

test("the production patch for prod leaves dev and the template alone", async () => {
  const before = layouts["one file each"]();
  const { files } = await run("check --cluster prod --as production --fix --unsafe-fixes", before);
  expect(Object.keys(files).filter((name) => files[name] !== before[name])).toEqual(["prod.mvs"]);
});

test("cluster.mvs still comes first, and the others are named", async () => {
  const files = {
    "cluster.mvs": base + child("dev"),
    "prod.mvs": `import "cluster.mvs"\n${child("prod")}`,
  };
  const plain = await run("build", files);
  expect([builtIn(plain.files), plain.errors]).toEqual([
    ["dev"],
    expect.stringContaining(" prod (prod.mvs)"),
  ]);
  expect(builtIn((await run("build --cluster prod", files)).files)).toEqual(["prod"]);
});

describe("doctor, with dev on Compose and prod on Kubernetes", () => {
  const prod = 'cluster prod standalone extends base < target k8s { out "prod"; namespace shop } >';
  const program = { "cluster.mvs": base + child("dev") + prod };
  const observe = async (files, ...words) =>
    (await observeWith(() => ({ status: "missing" }), words, { files })).seen;

  test.each(["build", "build --cluster dev"])("after %s", async (line) => {
    const { files } = await run(line, program);
    const ofProd = await observe(files, "--cluster", "prod");
    expect([ofProd.platform.tool, ofProd.place]).toEqual(["kubectl", "shop"]);

    const call = parseArguments(doctor, [], createMemoryHost({ files }));
    expect(await describeLeftOut(call, (await observe(files)).files)).toContain(
      "`milvusc doctor --cluster prod`",
    );
  });
});

test("destroy takes no cluster from a subfolder unasked", async () => {
  const { exit, errors } = await run("destroy", { "other/cluster.mvs": base + child("dev") });
  expect(exit).toBe(2);
  expect(linesWith(errors, /^milvusc: /)).toMatchSnapshot();
});

test.each([
  ["b.mvs", true],
  ["other/b.mvs", false],
])("a.mvs and %s publish one port: a note is %s", async (name, hasNote) => {
  const text = "cluster a standalone < milvus 2.6.27 >";
  const { exit, errors } = await run("check --strict", {
    "a.mvs": text,
    [name]: text.replace(" a ", " b "),
  });
  expect([exit, errors.includes("note[duplicate-host-port]")]).toEqual([0, hasNote]);
});

test("--cluster with a standby does not pass over an error in its primary", async () => {
  const text = `cluster east standalone < milvus 2.6.27; host "east.example.com"; nonsense 1 >
    cluster west standalone < milvus 2.6.27; host "west.example.com"; standby-of east >`;
  const { exit, errors } = await run("build --cluster west --target compose", {
    "cluster.mvs": text,
  });
  expect([exit, errors]).toEqual([1, expect.stringContaining("nonsense")]);
});
