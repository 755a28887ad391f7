/** PyYAML, which podman-compose and many scripts use, reads the intended values in emitted Compose files. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import type { Checked } from "../../src/compiler/compile.ts";
import { compose } from "../../targets/compose/target.ts";
import { program } from "../generator/program.ts";
import { runs } from "../generator/runs.ts";
import { printProgram } from "../generator/tree.ts";
import { compileText } from "../support/compile.ts";
import { compileFixture, emitFixture } from "../support/fixture.ts";
import { hostileProgram, hostileTexts } from "./hostile.ts";
import { lastLines, run, withOracle } from "./support.ts";

const fixtures = join(import.meta.dirname, "../../fixtures/valid");

/** Reads YAML texts, and prints the documents of each text or the error of the parser. */
const reader = `
import json, sys, yaml
def read(text):
    try:
        return list(yaml.safe_load_all(text))
    except yaml.YAMLError as error:
        return str(error)
json.dump([read(text) for text in json.load(sys.stdin)], sys.stdout, default=repr)
`;

function findPyYaml() {
  const asked = run("python3", ["-c", "import yaml"]);
  return asked.status === 0 ? { oracle: "python3" } : { reason: lastLines(asked) };
}

withOracle("pyyaml", findPyYaml, (python) => {
  function expectRead(all: readonly Checked[]): number {
    const texts = all
      .flatMap(({ resolved }) => resolved)
      .flatMap((one) => emitFixture(one, compose))
      .flatMap(({ path, text }) => (path.endsWith(".yaml") ? [text] : []));
    const { status, stdout, stderr } = run(python, ["-c", reader], {
      input: JSON.stringify(texts),
      timeoutSeconds: 600,
    });
    expect(status, stderr).toBe(0);
    for (const [at, read] of (JSON.parse(stdout) as unknown[]).entries()) {
      const text = texts[at] ?? "";
      const meant = parseAllDocuments(text, { merge: true }).map((one) => one.toJS());
      expect(read, text).toEqual(meant);
    }
    return texts.length;
  }

  test("fixtures", ({ task }) => {
    const all = readdirSync(fixtures).map((name) => compileFixture(join(fixtures, name)));
    task.meta.cases = expectRead(all);
  }, 600_000);

  test("hostile texts", ({ task }) => {
    const all = ["2.4.0", "2.6.27"].flatMap((version) =>
      hostileTexts.map((single) => compileText(hostileProgram(version, hostileTexts, single))),
    );
    task.meta.cases = expectRead(all);
  }, 600_000);

  test("random programs", async ({ task }) => {
    const texts = await fc.sample(program.map(printProgram), runs(100));
    const all = texts
      .map((text) => compileText(text))
      .filter(({ diagnostics }) => diagnostics.every(({ severity }) => severity !== "error"));
    task.meta.cases = expectRead(all);
  }, 600_000);
});
