/** Helm renders generated values, and what `import` and `build` make of them. Both must be the same. */

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { afterAll, describe, expect, test } from "vitest";
import { parse } from "yaml";
import { chartNamed } from "../../../src/catalog/charts/index.ts";
import { keyPath } from "../../../src/ir/value-keys.ts";
import { runs } from "../../generator/runs.ts";
import { generatedValues, password } from "../../review/import/generated-values.ts";
import { adopted, installed } from "../../review/import/support.ts";
import { findHelms } from "../charts/render.ts";
import { findRenderers } from "../renderers.ts";
import { oracleFolder, run, withOracle } from "../support.ts";
import { at, leaves, withValue } from "./mutations.ts";

/** The only reason for which generated values may be refused. */
const refusal = /^Cannot import .*\n.* the password defaultRootPassword, .*\n +help: .*\n$/;

const folder = mkdtempSync(join(oracleFolder("import"), "adoption-"));
afterAll(() => rmSync(folder, { recursive: true }));
const parsed = (text) => parse(text, { version: "1.1", merge: true });

function rendered(program, chart, texts, env = {}) {
  const files = texts.flatMap((text, index) => {
    writeFileSync(join(folder, `${index}.yaml`), text);
    return ["-f", join(folder, `${index}.yaml`)];
  });
  const { status, stdout, stderr } = run(program, ["template", "search", chart, ...files], { env });
  expect(status, stderr).toBe(0);
  return stdout.replace(/^( *cpu: )"(.*)"$/gm, "$1$2");
}

/** `render` gets the files of the two sides. Every other program has its own values inline. */
async function judge(version, render, more = []) {
  const pulsar = chartNamed(version).defaultOf("pulsarv3", "enabled") ? "pulsarv3" : "pulsar";
  const numRuns = Number(process.env.MILVUSC_COUNT ?? 40);
  const samples = [
    ...(await fc.sample(generatedValues(pulsar), {
      seed: runs(1).seed,
      numRuns,
      plugins: [fc.unbiased()],
    })),
    ...more,
  ];
  let refused = 0;
  test.each([...samples.entries()])("values %i", async (index, text) => {
    const flags = [...installed(version), ...(index % 2 ? ["--out", "cluster.mvs"] : [])];
    const { report, emitted, created } = await adopted({ "values.yaml": text }, ...flags);
    if (emitted === undefined) {
      refused += 1;
      return expect(report, text).toMatch(refusal);
    }
    expect(JSON.stringify([report, created])).not.toContain(password);
    const keys = [...report.matchAll(/^ {2}values\.yaml:\d+: (\S+)$/gm)].map(([, key]) =>
      keyPath(key),
    );
    const passwords = keys.reduce(
      (tree, path) => withValue(tree, path, at(parsed(text), path)),
      {},
    );
    const [before, after] = render([[text], [emitted, JSON.stringify(passwords)]]);
    expect(after, text).toEqual(before);
  });
  test("few are refused", () => expect(refused).toBeLessThan(samples.length / 5));
}

/** Prints the merged values, without the empty ones that Milvus' chart skips. Roles inherit their placement as there. */
const template = `{{- $values := deepCopy .Values }}
{{- $roles := ternary "proxy queryNode dataNode streamingNode mixCoordinator" "standalone" $values.cluster.enabled }}
{{- $roles = print $roles (ternary " attu" "" $values.attu.enabled) }}
{{- range $key := list "nodeSelector" "tolerations" }}
  {{- range $name := splitList " " $roles }}
    {{- $role := get $values $name | default dict }}
    {{- $_ := set $values $name (set $role $key (get $role $key | default (get $values $key))) }}
  {{- end }}
  {{- $_ := unset $values $key }}
{{- end }}
{{- range $section := $values }}
  {{- range $key := list "nodeSelector" "tolerations" "resources" "extraEnv" }}
    {{- if and (kindIs "map" $section) (not (get $section $key)) }}{{ $_ := unset $section $key }}{{ end }}
  {{- end }}
{{- end }}
{{- with $values.externalS3 }}{{ $_ := set . "port" (toString .port) }}{{ end }}
{{ toYaml (dict "values" $values) }}`;

// Without the Milvus chart, a stand-in has the defaults of the catalog.
withOracle("renderers", findRenderers, async (PATH) => {
  const chart = join(folder, "chart");
  mkdirSync(join(chart, "templates"), { recursive: true });
  writeFileSync(join(chart, "Chart.yaml"), "{apiVersion: v2, name: milvus, version: 5.0.19}");
  writeFileSync(join(chart, "templates/values.yaml"), template);
  const { defaultOf } = chartNamed("5.0.19");
  await judge("5.0.19", (sides) => {
    const defaults = [...sides.flat(), "{cluster: {enabled: true}, attu: {enabled: false}}"]
      .flatMap((text) => leaves(parsed(text)))
      .filter(([path]) => defaultOf(...path) !== undefined)
      .reduce((tree, [path]) => withValue(tree, path, defaultOf(...path)), {});
    writeFileSync(join(chart, "values.yaml"), JSON.stringify(defaults));
    return sides.map((texts) => rendered("helm", chart, texts, { PATH }));
  });
});

withOracle("helm", findHelms, ([{ program, charts }]) => {
  for (const [version, chart] of charts)
    describe(`chart ${version}`, () =>
      judge(version, (sides) => sides.map((texts) => rendered(program, chart, texts)), [
        readFileSync(join(chart, "values.yaml"), "utf8"),
      ]));
});
