/** The starters of `milvusc init`. */

import { describe, expect, test } from "vitest";
import { starter, starterModes } from "../../src/cli/starters.ts";
import { parse } from "../../src/compiler/syntax/parse.ts";
import { print } from "../../src/compiler/syntax/print.ts";
import { milvusc } from "../support/command-line.ts";
import { linesWith } from "../support/printed.ts";

const starters = ["compose", "k8s", "helm", "operator"].flatMap((target) =>
  starterModes.map((mode) => ({ mode, target })),
);

describe.each(starters)("$mode for $target", ({ mode, target }) => {
  test("is formatted, has no finding, and a plain build leads to an address", async () => {
    const ran = await milvusc(["init", mode, "--target", target]);
    expect(ran).toMatchObject({ exit: 0, output: "" });
    const text = ran.files["cluster.mvs"];
    expect(print(parse({ name: "cluster.mvs", text }).value)).toBe(text);
    // The operator's object store needs three more lines.
    expect(text.split("\n").length - 1).toBeLessThanOrEqual(target === "operator" ? 26 : 24);
    const checked = await milvusc(["check", "--strict", "cluster.mvs"], { files: ran.files });
    expect(checked).toMatchObject({ exit: 0, errors: "" });
    const built = await milvusc(["build"], { files: ran.files });
    expect(built.exit).toBe(0);
    expect(built.errors).not.toMatch(/^(?:warning|note)/m);
    const output = Object.values(built.files).join("");
    expect(output).toMatch(/maxInterval\W+(?:value\W+)?30ms/i);
    expect(output).toContain("dmlChannelNum: 2\n");
    expect(output).toContain("UpdateNextTargetInterval: 2\n");
    expect(output.includes("checkBalanceInterval: 3000\n")).toBe(mode === "standalone");
    expect(output).toContain(
      target === "compose" ? 'start_interval: "250ms"\n' : "periodSeconds: 2\n",
    );
    if (target === "compose") {
      expect(linesWith(built.errors, "http://127.0.0.1:19530 ")).toMatchSnapshot();
      // The first program must run on any laptop, and Docker refuses more cores than the machine has.
      expect(built.files["compose.yaml"]).not.toContain("cpus:");
    } else
      expect(built.files["deploy/install-milvus.txt"]).toMatch(
        /Start: .*Wait: +kubectl --namespace work-milvus .*port-forward/s,
      );
  });

  test("its hints compile", async () => {
    const text = starter(mode, target, "work").replaceAll(
      /^ {2}\/\/ (?=[a-z])|\/\/ (?=storage-class)/gm,
      "  ",
    );
    expect(text).toMatch(/^ {2}authorization on/m);
    const checked = await milvusc(["check", "--strict", "cluster.mvs"], {
      files: { "cluster.mvs": text },
    });
    expect(checked).toMatchObject({ exit: 0, errors: "" });
  });
});

describe.each(starters)("$mode for production on $target", ({ mode, target }) => {
  const check = (text) => milvusc(["check", "--strict"], { files: { "cluster.mvs": text } });

  test("is formatted, has no finding, and needs nothing before `apply`", async () => {
    const { files } = await milvusc(["init", mode, "--target", target, "--as", "production"]);
    const text = files["cluster.mvs"];
    expect(print(parse({ name: "cluster.mvs", text }).value)).toBe(text);
    expect(text).toMatch(/^ {2}environment production$.*^ {2}authorization on \{ root generated/ms);
    expect(text).not.toMatch(/^[^/\n]*\ballow /m);
    expect(text).not.toContain("maxInterval");
    expect(text).not.toContain("tuning");
    expect(/^ {4}clients namespace work \{ to client \}$/m.test(text)).toBe(target !== "compose");
    expect(text).not.toMatch(/sync on|heal on|version 3\.5/);
    const hasGoal = mode === "distributed" && target !== "compose";
    expect(/^ {2}survive host$/m.test(text)).toBe(hasGoal);
    expect(text.match(/stop-timeout 30m/g) ?? []).toHaveLength(
      hasGoal && target !== "operator" ? 2 : 0,
    );
    const checked = await check(text);
    expect(checked.exit).toBe(0);
    if (hasGoal && target !== "k8s")
      expect(checked.errors.match(/^(?:\w+\[|checked ).*/gm)).toMatchSnapshot();
    else expect(checked.errors).toBe("");

    const { errors } = await milvusc(["build"], { files });
    expect(errors).toMatch(/Next:\n(?: {2}Needs: .*\n(?: {4}.*\n)*)? {2}Run: +milvusc apply\n/);
    expect(linesWith(errors, "Connect: ")).toMatchSnapshot();
  });

  test("its hints compile", async () => {
    const text = starter(mode, target, "work", "production")
      .replaceAll(/^ {2}\/\/ (?=[a-z])/gm, "  ")
      .replace(/^ {2}storage minio(?:.*\}$|[\s\S]*?^ {2}\})/m, "");
    const { exit, errors } = await check(text);
    expect(exit, errors).toBe(0);
  });
});

test("the default is a standalone for Compose", async () => {
  const { files } = await milvusc(["init"]);
  expect(files["cluster.mvs"]).toBe(starter("standalone", "compose", "work"));
});

test("`--as test` writes one container on a free port, and has no finding", async () => {
  const { files } = await milvusc(["init", "--as", "test"]);
  const text = files["cluster.mvs"];
  expect(print(parse({ name: "cluster.mvs", text }).value)).toBe(text);
  expect(await milvusc(["check", "--strict"], { files })).toMatchObject({ exit: 0, errors: "" });
  const built = (await milvusc(["build"], { files })).files["ci/compose.yaml"];
  expect(built).toMatch(/^# Size: +1 container,.*"127\.0\.0\.1::19530"/ms);
});

describe("`tuning small`", () => {
  const generate = async (body: string, target: string) => {
    const files = { "cluster.mvs": `cluster a standalone < milvus 2.6.27; ${body} >` };
    return (await milvusc(["build", "--target", target], { files })).output.replace(/^#.*\n/gm, "");
  };
  const keys =
    "rootCoord.dmlChannelNum 2; queryCoord.UpdateNextTargetInterval 2; queryCoord.checkBalanceInterval 3000";

  test.each([
    ["compose", "", "healthcheck { interval 4s; retries 23 }"],
    ["compose", "target compose { quick-start on }", ""],
    ...["k8s", "helm", "operator"].map((name) => [
      name,
      "",
      "healthcheck { interval 2s; retries 45 }",
    ]),
  ])("stands for three keys and a health check: %s %s", async (target, block, checks) => {
    const tuned = await generate(`tuning small\n${block}`, target);
    expect(tuned).toContain("dmlChannelNum: 2");
    expect(tuned).toBe(await generate(`config { ${keys} }\n${checks}\n${block}`, target));
  });

  test("yields to `config` and `healthcheck`", async () => {
    const own = "config { rootCoord.dmlChannelNum 4 }; healthcheck { interval 7s }";
    expect(await generate(`tuning small; ${own}`, "compose")).toMatch(
      /dmlChannelNum: 4\n.*interval: 7s/s,
    );
  });

  test("is reported in production, where the fix turns it off", async () => {
    const text = "cluster a standalone < milvus 2.6.27; environment production; tuning small >";
    const { errors } = await milvusc(["check"], { files: { "cluster.mvs": text } });
    expect(errors).toMatch(/\[few-channels\].*tuning off/s);
  });
});

test("an unknown target writes nothing", async () => {
  const { exit, files, errors } = await milvusc(["init", "--target", "kubernetes"]);
  expect([exit, files, errors]).toEqual([2, {}, expect.stringContaining("k8s")]);
});

test.each([
  ["shop", "shop-milvus"],
  ["shop-milvus", "shop-milvus"],
  ["my__app_", "my-app-milvus"],
  ["2024", '"2024-milvus"'],
  ["milvus", "milvus"],
  ["a".repeat(80), `${"a".repeat(56)}-milvus`],
])("the project %s gets the namespace %s", (project, namespace) => {
  expect(starter("standalone", "helm", project)).toContain(`    namespace ${namespace} //`);
});

test("does not overwrite", async () => {
  const own = { "cluster.mvs": "mine" };
  const ran = await milvusc(["init"], { files: own });
  expect(ran).toMatchObject({ exit: 1, files: own });
  expect(ran.errors).toMatchSnapshot();
});
