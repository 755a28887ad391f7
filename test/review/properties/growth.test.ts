/** If a workload grows, the plan has both totals, and its statements keep each role's nodes where they hold the data. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { isMilvus } from "../../../src/ir/queries.ts";
import { spellOutSize } from "../../../src/ir/size.ts";
import { patience, runs } from "../../generator/runs.ts";
import { milvusc } from "../../support/command-line.ts";
import { compileText } from "../../support/compile.ts";

const growth = fc.record({
  mode: fc.constantFrom("distributed", "distributed", "distributed", "standalone"),
  version: fc.constantFrom("2.4.23", "2.5.27", "2.6.27"),
  target: fc.constantFrom("compose", "k8s", "helm", "operator"),
  vectors: fc.noBias(fc.integer({ min: 600, max: 830 })).map((power) => 10 ** (power / 100)),
  factor: fc.constantFrom(1.2, 1.5, 2, 3, 10),
  data: fc.constantFrom("dim 128", "dim 768", "dim 1536; type float16", "dim 768; index diskann"),
  copies: fc.constantFrom(1, 1, 2),
});

function programOf({ mode, version, data, copies }, vectors, statements = []) {
  const loads = mode === "distributed" && copies > 1;
  return [
    `cluster a ${mode} <`,
    `milvus ${version}`,
    'external s3 "s3.example.com:443" { bucket vectors; credentials secret s3 }',
    `workload { vectors ${Math.round(vectors)}; ${data} }`,
    loads ? `config { queryCoord.clusterLevelLoadReplicaNumber ${copies} }` : "",
    ...statements,
    ">",
  ].join("\n");
}

async function compiled(text) {
  const { resolved, diagnostics } = await compileText(text);
  const roles = resolved[0].deployment.components.filter(isMilvus);
  return {
    nodes: new Map(roles.map(({ name, count, requirements }) => [name, { count, requirements }])),
    codes: diagnostics.map(({ code }) => code),
  };
}

async function sizeInHeader(text, target) {
  const { output } = await milvusc(["build", "c.mvs", "--target", target], {
    files: { "c.mvs": text },
  });
  return spellOutSize(/^# Size: +(.*)/m.exec(output)[1]);
}

test("more data gives both totals, and statements that keep the nodes", patience, async () => {
  const seen = { totals: 0, kept: 0, outgrown: 0 };

  await fc.assert(
    fc.property(growth, async (sample) => {
      const { target, vectors, factor } = sample;
      const [old, now] = [vectors, vectors * factor].map((count) => programOf(sample, count));
      const run = (...more) =>
        milvusc(["diff", "old.mvs", "new.mvs", "--target", target, ...more], {
          files: { "old.mvs": old, "new.mvs": now },
        });
      const { output, exit } = await run();
      // Too much data for a standalone, or more copies than this release can load by itself.
      fc.pre(exit === 0);

      const [before, after] = [await compiled(old), await compiled(now)];
      const changed = [...after.nodes.keys()].filter(
        (name) => JSON.stringify(before.nodes.get(name)) !== JSON.stringify(after.nodes.get(name)),
      );
      if (changed.length === 0) return;

      const [, sizeBefore, sizeAfter] =
        /\nsize before: (.*)\nsize after: {2}(.*)\n\nresult: .*\n$/.exec(output) ?? [];
      expect(sizeAfter, output).toMatch(/ cores.* of memory/);
      // The header of Compose has no cores.
      if (target !== "compose")
        expect([sizeBefore, sizeAfter]).toEqual([
          await sizeInHeader(old, target),
          await sizeInHeader(now, target),
        ]);
      seen.totals += 1;

      const [difference] = JSON.parse((await run("--format", "json")).output).differences;
      const { statements = [], outgrown = [] } = difference.keptNodes ?? {};
      for (const statement of statements) expect(output).toContain(`\n  ${statement}\n`);

      const kept = await compiled(programOf(sample, vectors * factor, statements));
      expect(after.codes, statements.join("\n")).toEqual(expect.arrayContaining(kept.codes));
      for (const name of changed) {
        const [was, is] = [before.nodes.get(name), kept.nodes.get(name)];
        const isKept = statements.some((statement) => statement.startsWith(`${name} `));
        if (isKept) expect(is.requirements).toEqual(was.requirements);
        if (isKept && !outgrown.includes(name)) {
          expect(is.count).toBe(was.count);
          seen.kept += 1;
          continue;
        }

        const { cpu, memory } = was.requirements;
        const count = name === "standalone" ? "" : `x${was.count}`;
        const disk = /\bdisk \w+/.exec(statements.find((text) => text.startsWith(name)))?.[0] ?? "";
        const asBefore = `${name} ${count} { cpu ${cpu.limit}m; memory ${memory.limit / 2 ** 20}Mi; ${disk} }`;
        const { codes } = await compiled(programOf(sample, vectors * factor, [asBefore]));
        expect(codes.join(), `${asBefore}\n${output}`).toMatch(
          /workload-exceeds|oversized-segment/,
        );
        seen.outgrown += 1;
      }
    }),
    runs(150),
  );
  expect(Math.min(...Object.values(seen)), JSON.stringify(seen)).toBeGreaterThan(0);
});
