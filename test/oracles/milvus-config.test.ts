/**
 * Milvus' own code reads the emitted files: it must find the values of the program, and must not exit with an error.
 */

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { lineName } from "../../src/catalog/version.ts";
import type { Resolved } from "../../src/ir/origins.ts";
import { compose } from "../../targets/compose/target.ts";
import { k8s } from "../../targets/k8s/target.ts";
import { compileProgram, errorsOf, isAccepted, isSupported } from "../generator/compiled.ts";
import { resolved } from "../generator/deployment.ts";
import { type Head, headOf } from "../generator/facts.ts";
import { runs } from "../generator/runs.ts";
import { freeKeys } from "../generator/statements.ts";
import { compileFixture } from "../support/fixture.ts";
import { hostileTexts, quoted } from "./hostile.ts";
import { differences, otherValue, wantedOf } from "./milvus-config-check.ts";
import { findMilvusReader, release } from "./milvus-config-tool.ts";
import { composeContainers, kubernetesContainers } from "./milvus-containers.ts";
import { withOracle } from "./support.ts";

const fixtures = join(import.meta.dirname, "../../fixtures/valid");
const patience = 600_000;

/** Whether a program is for the minor version of the tested code: others have other keys. */
const isOfLine = ({ milvusVersion }: { readonly milvusVersion: string }) =>
  lineName(milvusVersion) === lineName(release);

function compiled(settings: readonly string[]): Resolved {
  const checked = compileProgram(
    `cluster a standalone < milvus ${release}; config { ${settings.join("; ")} } >`,
  );
  expect(errorsOf(checked)).toBe("");
  return checked.resolved[0] as Resolved;
}

withOracle("milvus-config", findMilvusReader, (read) => {
  function expectRead(all: readonly Resolved[]): void {
    const wanted = all.flatMap((one) =>
      [
        ...(isSupported(compose, one) ? composeContainers(one) : []),
        ...(isSupported(k8s, one) ? kubernetesContainers(one) : []),
      ].map((container) => wantedOf(one, container)),
    );
    expect(wanted.length).toBeGreaterThan(all.length);
    expect(differences(wanted, read(wanted))).toEqual([]);
  }

  test("the empty variable replaces the placeholder for the CA of an object store", () => {
    const key = "minio.ssl.tlsCACert";
    const questions = ["443", "9000"].flatMap((port) => {
      const store = `external s3 "s3.example.com:${port}" { bucket vectors; credentials secret s }`;
      const { resolved } = compileProgram(`cluster a standalone < milvus ${release}; ${store} >`);
      return resolved
        .flatMap((one) => [...composeContainers(one), ...kubernetesContainers(one)])
        .map((container) => ({ ...container, reads: { [key]: "text" as const } }));
    });
    const placeholder = "/path/to/public.crt";
    expect(read(questions).map(({ values }) => values?.[key])).toEqual([
      "",
      "",
      placeholder,
      placeholder,
    ]);
  });

  test("a variable overrides the file", () => {
    const files = { "user.yaml": "log: { level: warn }" };
    const [answer] = read([
      { variables: { LOG_LEVEL: "debug" }, files, reads: { "log.level": "text" } },
    ]);
    expect(answer?.values).toEqual({ "log.level": "debug" });
  });

  test("a value that Milvus does not find is noticed", () => {
    const one = compiled(["log.level warn"]);
    const wanted = composeContainers(one).map((found) => wantedOf(one, { ...found, files: {} }));
    expect(differences(wanted, read(wanted))).toEqual([
      'a: log.level should be "warn", but is "info"',
    ]);
  });

  test("fixtures with the release of the module", { timeout: patience }, ({ task }) => {
    const all = readdirSync(fixtures).flatMap((name) => {
      const text = readFileSync(join(fixtures, name, "main.mvs"), "utf8");
      const changed = text.replace(/\bmilvus \d+\.\d+\.\d+/g, `milvus ${release}`);
      const checked = compileFixture(join(fixtures, name), changed);
      // Some fixtures have roles that this version does not have.
      return isAccepted(checked) ? checked.resolved : [];
    });
    const readable = all.filter(({ deployment }) => isOfLine(deployment));
    task.meta.cases = readable.length;
    expectRead(readable);
  });

  test("every key", { timeout: patience }, async ({ task }) => {
    const [head] = (await fc.sample(headOf("a").filter(isOfLine), 1)) as [Head];
    const keys = freeKeys({ ...head, milvusVersion: release });
    const settings = keys.map((key) => `${key.name} ${quoted(otherValue(key))}`);
    const parts = settings.flatMap((_, at) => (at % 50 === 0 ? [settings.slice(at, at + 50)] : []));
    task.meta.cases = keys.length;
    expectRead(parts.map(compiled));
  });

  test("hostile texts", { timeout: patience }, ({ task }) => {
    task.meta.cases = hostileTexts.length;
    const settings = hostileTexts.map((text, at) => `credential.t${at}.apikey ${quoted(text)}`);
    expectRead([compiled(settings)]);
  });

  test("random programs", { timeout: patience }, async ({ task }) => {
    const { seed, numRuns } = runs(100);
    const readable = resolved.filter(({ deployment }) => isOfLine(deployment));
    const all = await fc.sample(readable, { seed, numRuns });
    task.meta.cases = all.length;
    expectRead(all);
  });
});
