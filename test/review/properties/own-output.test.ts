/** `check` finds no error in the files that `build` wrote for a program without errors. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { check } from "../../../src/index.ts";
import { targets } from "../../../targets/all.ts";
import { compileProgram, emitted, isAccepted, isSupported } from "../../generator/compiled.ts";
import { withStandby } from "../../generator/program.ts";
import { runs } from "../../generator/runs.ts";
import { printProgram } from "../../generator/tree.ts";
import { someStarters, wholeCluster } from "../../generator/whole.ts";

/** The errors in the output of each target that supports the program. */
async function errorsInOutput(text: string): Promise<string[]> {
  const [one] = compileProgram(text).resolved;
  const errors = [];
  for (const target of targets.filter((each) => isSupported(each, one))) {
    const output = emitted(one, target).map(({ path, text }) => ({ name: path, text }));
    const files = Object.fromEntries(output.map(({ name, text }) => [name, text]));
    const yaml = output.filter(({ name }) => name.endsWith(".yaml"));
    for (const { severity, code, message } of await check(yaml, { files }))
      if (severity === "error") errors.push(`${target.name} ${code}: ${message}`);
  }
  return errors;
}

test("generated programs", { timeout: 900_000 }, async () => {
  const texts = (await fc.sample(wholeCluster, runs(6)))
    .concat(await someStarters(3))
    .map(printProgram);
  const valid = texts.filter((text) => isAccepted(compileProgram(text)));
  expect(valid.length).toBeGreaterThan(texts.length / 2);
  for (const text of valid) expect.soft(await errorsInOutput(text), text).toEqual([]);
});

test("generated primaries", { timeout: 900_000 }, async () => {
  const texts = await fc.sample(withStandby.map(printProgram), runs(4));
  const valid = texts.filter((text) => isAccepted(compileProgram(text)));
  expect(valid.length).toBeGreaterThan(0);
  for (const text of valid) expect.soft(await errorsInOutput(text), text).toEqual([]);
});

const mounting = (path: string) => `cluster a standalone <
  milvus 2.6.27
  standalone { mount "${path}" { from "./own"; configmap own } }
  config { log.file.rootPath "/var/log/milvus" }
>`;

test("a program whose output would have an error is refused", async () => {
  const text = mounting("/var/log/milvus");
  expect((await errorsInOutput(text)).join()).toContain("k8s ");
  expect(isAccepted(compileProgram(text))).toBe(false);
});

test.each([
  ["/milvus/own", "compose k8s helm operator"],
  ["/milvus/tools", "compose k8s"],
  ["/milvus/configs/operator", "compose k8s helm"],
])("a mount at %s is valid for %s", (path, names) => {
  const [one] = compileProgram(mounting(path)).resolved;
  expect(targets.flatMap((each) => (isSupported(each, one) ? each.name : []))).toEqual(
    names.split(" "),
  );
});
