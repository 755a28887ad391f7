/** Compose and a strict API server accept what has passed `check --strict`, and its ports hold in what they read. */
import { mkdtempSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import * as fc from "fast-check";
import { afterAll, beforeAll, expect, test } from "vitest";
import { isSample, patience, runs } from "../generator/runs.ts";
import {
  composeProblems,
  documentsOf,
  manifestProblems,
  repeatedPorts,
} from "../targets/passes/judges.ts";
import { type Output, outputsOf, programs } from "../targets/passes/programs.ts";
import { findApiServer, newest } from "./api-server.ts";
import { findHelms, renderRelease } from "./charts/render.ts";
import { findCompose } from "./compose-tool.ts";
import { oracleFolder, run, withOracle } from "./support.ts";

// Few of these programs pass, so a tenth of them would leave a target without any.
const drawn = await fc.sample(programs, { ...runs(1), numRuns: 400 });
const all = (await Promise.all(drawn.map(outputsOf))).flat();

function sampleFor(target: string): readonly Output[] {
  return all
    .filter((output) => output.target === target && output.networks.length > 0)
    .slice(0, isSample ? 4 : 10);
}

const compose = await findCompose();
withOracle(
  "compose",
  () => compose,
  ({ words: [program, ...words] }) => {
    test("addresses and networks hold in the project", patience, () => {
      for (const output of sampleFor("compose")) {
        // compose.yaml extends the data check's file.
        const folder = mkdtempSync(join(oracleFolder(), "passes-"));
        const paths = output.files.map(({ path }) => join(folder, basename(path)));
        for (const [at, { text }] of output.files.entries()) writeFileSync(paths[at], text);

        const input = output.files[0].text;
        const env = Object.fromEntries(
          [...input.matchAll(/\$\{(\w+):\?/g)].map(([, name]) => [name, "12345678"]),
        );
        const args = [...words, "-f", paths[0], "--profile", "*", "config", "--format", "json"];
        const { stdout, stderr } = run(program, args, { env });

        expect(stderr, output.text).toBe("");
        expect(composeProblems(JSON.parse(stdout), output), output.text).toEqual([]);
      }
    });
  },
);

withOracle(
  newest.oracle,
  () => findApiServer({ ...newest, port: newest.port + 700 }),
  ({ start, stop, kubectl }) => {
    beforeAll(start, patience.timeout);
    afterAll(stop);

    test.each(["k8s", "helm", "operator"])("%s: the objects are valid", patience, (target) => {
      for (const output of sampleFor(target)) {
        const items = documentsOf(output)
          .filter(({ kind, metadata }) => metadata?.namespace && kind !== "Milvus")
          .map((object) => ({ ...object, metadata: { ...object.metadata, namespace: "default" } }));
        const args = [
          "apply",
          "--server-side",
          "--dry-run=server",
          "--validate=strict",
          "-o",
          "json",
          "-f",
          "-",
        ];
        const { stdout, stderr } = kubectl(
          args,
          JSON.stringify({ apiVersion: "v1", kind: "List", items }),
        );

        expect(stderr, output.text).toBe("");
        if (target === "k8s")
          expect(manifestProblems(JSON.parse(stdout).items, output), output.text).toEqual([]);
      }
    });
  },
);

withOracle("helm", findHelms, ([helm]) => {
  test("no Service of the chart has a port twice", patience, () => {
    for (const { files, text } of sampleFor("helm"))
      expect(
        repeatedPorts(
          renderRelease(
            files.map((file) => file.text),
            helm,
          ),
        ),
        text,
      ).toEqual([]);
  });
});
