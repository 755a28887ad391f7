/** How Helm and the operator get the data check. test/oracles/charts/start-script.test.ts renders the chart. */
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { parse } from "yaml";
import { milvusc } from "../support/command-line.ts";

const rocksmq = "milvus 2.5.27";

async function build(target: string, body: string, block = "", mode = "standalone") {
  const text = `cluster a ${mode} < ${body}; target ${target} { out "out"; ${block} } >`;
  const ran = await milvusc(["build", "a.mvs"], { files: { "a.mvs": text } });
  expect(ran.exit, ran.errors).toBe(0);

  const script = ran.files["out/start-script.yaml"];
  const main = ran.files["out/values.yaml"] ?? ran.files["out/milvus.yaml"];
  return { ...ran, main, values: parse(main), configMap: script && parse(script) };
}

/** Runs `milvus` with the wrapper first in the PATH. Each program that it reaches prints a line. */
function runWrapper(wrapper: string | undefined, words: readonly string[], command = "") {
  const root = mkdtempSync(join(tmpdir(), "start-script-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const [folder, bin] = [join(root, "data-check"), join(root, "bin")];
  for (const path of [folder, bin]) mkdirSync(path);

  writeFileSync(join(bin, "milvus"), '#!/bin/sh\necho "milvus $*"\n', { mode: 0o755 });
  if (wrapper !== undefined) {
    const moved = wrapper.replace(/(?<=[| ])\/data-check/g, folder);
    writeFileSync(join(folder, "milvus"), moved, { mode: 0o755 });
    writeFileSync(join(folder, "data-check.sh"), 'echo check; exec "$@"\n');
  }

  const env = { PATH: `${folder}:${bin}:${process.env.PATH}`, MILVUSC_COMMAND: command };
  return execFileSync("env", ["milvus", ...words], { env, encoding: "utf8" }).split("\n");
}

test("the wrapper runs the check before Milvus, and Milvus also starts without it", async () => {
  const { milvus } = (await build("helm", rocksmq)).configMap.data;
  const start = ["run", "standalone"];

  expect(runWrapper(milvus, start)).toEqual(["check", "milvus run standalone", ""]);
  expect(runWrapper(milvus, start, "echo sync; exec milvus run standalone")).toEqual([
    "check",
    "sync",
    "milvus run standalone",
    "",
  ]);
  expect(runWrapper(milvus, ["mck", "run"], "echo sync")).toEqual(["milvus mck run", ""]);
  expect(runWrapper(undefined, start)).toEqual(["milvus run standalone", ""]);
});

describe.each(["helm", "operator"])("%s", (target) => {
  test("the volume is optional, and the printed commands apply its ConfigMap first", async () => {
    const { files, values, configMap } = await build(target, rocksmq);
    const { volumes } = values.spec?.components.standalone ?? values;
    const { sources } = volumes.find(({ name }) => name === "start-script").projected;

    expect(sources).toEqual([
      { configMap: { name: configMap.metadata.name, optional: true } },
      { configMap: { name: "data-check-afresh", optional: true } },
    ]);
    expect(files["out/install-milvus.txt"]).toMatch(
      /create namespace a.*apply -f start-script\.yaml.*\nStart:/s,
    );
    expect(JSON.stringify(configMap.data)).not.toContain("${");
  });

  test("`data-check off` keeps only what syncs RocksMQ", async () => {
    const syncing = await build(target, `${rocksmq}; data-check off`);
    expect(Object.keys(syncing.configMap.data)).toEqual(["milvus"]);
    expect(JSON.stringify(syncing.values)).toContain("chattr");
    expect(JSON.stringify(syncing.values)).not.toContain("data-check");

    const plain = await build(target, `${rocksmq}; data-check off; storage rocksmq { sync off }`);
    expect(plain.configMap).toBeUndefined();
    expect(plain.main).not.toContain("start-script");
  });

  test("`defaults chart` has the script only with `data-check on`", async () => {
    expect((await build(target, rocksmq, "defaults chart")).main).not.toContain("start-script");
    const asked = await build(target, `${rocksmq}; data-check on`, "defaults chart");
    expect(Object.keys(asked.configMap.data)).toEqual(["milvus", "data-check.sh"]);
    expect(JSON.stringify(asked.values)).toContain("/data-check:");
  });

  test("an import of the generated file keeps the script", async () => {
    const first = await build(target, rocksmq);
    const flags = ["--release", "a", "--namespace", "a", "--chart", "4.2.58"];
    const files = { "old.yaml": first.main.replace(/^#.*\n/gm, "") };
    const words = ["import", "old.yaml", ...(target === "helm" ? flags : [])];
    const imported = await milvusc(words, { files });
    expect(imported.exit, imported.errors).toBe(0);
    expect(imported.output).not.toMatch(/start-script|MILVUSC_COMMAND|\/data-check/);

    const sources = { ...imported.files, "cluster.mvs": imported.output };
    const second = await milvusc(["build", "cluster.mvs"], { files: sources });
    expect(parse(second.files[`a-${target}/start-script.yaml`]).data).toEqual(first.configMap.data);
  });
});

test.each(["argo-cd", "flux"])("the folder for %s includes the ConfigMap", async (tool) => {
  const { files } = await build("helm", rocksmq, `gitops ${tool}`);
  expect(parse(files["out/kustomization.yaml"]).resources).toContain("start-script.yaml");
});

test.each([
  ["a cloud identity", 'milvus 2.6.27; external s3 "s3.test:443" { bucket box }', "standalone"],
  ["an old chart", "milvus 2.4.23", "standalone"],
  ["Woodpecker as a service", "milvus 3.0.3; storage woodpecker(4), minio", "distributed"],
])("with %s, Helm has no script, and `data-check on` is reported", async (_, body, mode) => {
  const { configMap, values, errors } = await build("helm", `${body}; data-check on`, "", mode);
  expect([configMap, values.volumes]).toEqual([undefined, undefined]);
  expect(errors).toContain("[unsupported-by-helm]");
});
