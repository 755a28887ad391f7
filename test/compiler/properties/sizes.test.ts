/** Laws of the sizes that workloads derive. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
  oversizedSegment,
  unsupportedWorkload,
  workloadExceedsDisk,
  workloadExceedsMemory,
} from "../../../src/advice/rules/resources/index.ts";
import { deploymentLoadOf } from "../../../src/catalog/sizing/copies.ts";
import { isKnownToTool } from "../../../src/catalog/sizing/estimate.ts";
import { indexKinds, vectorTypes } from "../../../src/catalog/sizing/indexes.ts";
import { isAtLeast } from "../../../src/catalog/version.ts";
import { workloadsOf } from "../../../src/ir/queries.ts";
import { patience, runs } from "../../generator/runs.ts";
import { compileText, described } from "../../support/compile.ts";
import { sizesOf } from "../../support/sizes.ts";

const parameterValues = {
  m: [8, 64],
  nlist: [1024, 65536],
  refine: [0, 8, 32],
  "raw-data": ["on", "off"],
  "max-degree": [32, 128],
  "pq-m": [8, 32],
  bits: [4, 8],
};

const pick = (values, die) => values[die % values.length];

/** From a hundred to a billion, evenly on a logarithmic scale. */
const amount = fc
  .noBias(fc.integer({ min: 200, max: 900 }))
  .map((power) => Math.round(10 ** (power / 100)));

const workload = fc.record({
  vectors: amount,
  dim: fc.constantFrom(32, 128, 384, 768, 1024, 1536, 3072),
  scalars: fc.constantFrom(0, 256, 4096),
  dice: fc.noBias(fc.array(fc.nat(999), { minLength: 6, maxLength: 6 })),
});

const cluster = fc.record({
  mode: fc.constantFrom("distributed", "standalone", "distributed"),
  version: fc.constantFrom("2.6.27", "2.3.22", "2.5.27", "2.6.9", "2.6.10"),
  config: fc.constantFrom(
    "",
    "dataCoord.segment.maxSize 4096",
    "dataCoord.segment.maxSize 16384",
    "queryNode.mmap.vectorIndex true",
    "queryNode.mmap.vectorField false",
    "queryCoord.clusterLevelLoadReplicaNumber 2",
  ),
  workloads: fc.array(workload, { minLength: 1, maxLength: 3 }),
});

function settingsOf({ vectors, dim, scalars, dice }, version) {
  const has = (since = "2.2.0") => isAtLeast(version, since);
  const kind = pick([...indexKinds.filter(({ since }) => has(since)), undefined], dice[0]);
  const types = (kind?.types ?? Object.keys(vectorTypes)).filter((type) =>
    has(vectorTypes[type].since),
  );
  const parameters = Object.keys(dice[1] % 2 ? (kind?.parameters ?? {}) : {}).map(
    (name) => `${name} ${pick(parameterValues[name], dice[2])}`,
  );
  const more = ["sparse 120", "bm25 on", "", "", ""];

  return [
    `vectors ${vectors}; dim ${dim}; scalars ${scalars}B`,
    dice[3] % 2 ? `type ${pick(types, dice[4])}` : "",
    kind ? `index ${kind.name} { ${parameters.join("; ")} }` : "",
    has("2.5.0") ? pick(more, dice[5]) : "",
  ]
    .filter(Boolean)
    .join("; ");
}

function programOf({ mode, version, config, workloads }, nameOf = (index) => `w${index}`) {
  const statements = workloads.map(
    (one, index) => `workload ${nameOf(index)} { ${settingsOf(one, version)} }`,
  );
  const keys = version === "2.3.22" && !config.startsWith("dataCoord") ? "" : config;
  return `cluster a ${mode} < milvus ${version}; config { ${keys} }; ${statements.join("; ")} >`;
}

const deploymentOf = (text) => compileText(text, { rules: [] }).resolved[0].deployment;

test(
  "the derived sizes pass `check` for memory and local disks on each target",
  patience,
  async () => {
    const rules = [
      workloadExceedsMemory,
      workloadExceedsDisk,
      oversizedSegment,
      unsupportedWorkload,
    ];
    const target = fc.constantFrom("k8s", "compose", "helm", "operator");
    const property = fc.property(cluster, target, (drawn, name) => {
      const text = programOf(drawn).replace(/>$/, `; target ${name} { } >`);
      const { diagnostics, resolved } = compileText(text, { rules });

      // A standalone's claim holds data, so it keeps a released size, and no key changes it.
      const workloads = workloadsOf(resolved[0].deployment);
      const keepsClaim =
        workloads.every(isKnownToTool) ||
        drawn.config.includes("vectorIndex") ||
        drawn.version < "2.6";
      const isAboutClaim = ({ code, params, variant, severity, fixes }) =>
        keepsClaim &&
        code === "workload-exceeds-disk" &&
        ["disk", "mapped"].includes(variant) &&
        params.role === "standalone" &&
        severity === "warning" &&
        fixes.length === 1;
      // The disks of the data stores have a test of their own.
      const findings = diagnostics.filter(
        (finding) =>
          rules.some(({ code }) => code === finding.code) &&
          finding.variant !== "small" &&
          !isAboutClaim(finding),
      );
      expect(described({ diagnostics: findings }), text).toBe("");
    });
    await fc.assert(property, runs(300));
  },
);

test("more data never needs less", patience, async () => {
  const growth = fc.constantFrom(1.01, 1.1, 1.5, 4);
  const property = fc.property(cluster, growth, (drawn, factor) => {
    const [first, ...others] = drawn.workloads;
    const larger = {
      ...drawn,
      workloads: [{ ...first, vectors: Math.ceil(first.vectors * factor) }, ...others],
    };

    const [before, after] = [drawn, larger].map((one) => {
      const deployment = deploymentOf(programOf(one));
      const line = sizesOf(deployment).find((size) => /^(?:querynode|standalone) /.test(size));
      const [nodes, , memory, disk] = line.split(" ").slice(1).map(Number);
      return { ...deploymentLoadOf(deployment), memory: nodes * memory, disk: nodes * disk, nodes };
    });
    for (const field of ["heldBytes", "diskBytes", "indexBytes", "memory"])
      expect(after[field], `${field} of ${programOf(larger)}`).toBeGreaterThanOrEqual(
        before[field],
      );
    expect(after.disk * 2 ** 30, programOf(larger)).toBeGreaterThanOrEqual(
      drawn.mode === "standalone" ? before.disk * 2 ** 30 : before.diskBytes,
    );
  });
  await fc.assert(property, runs(200));
});

test("splitting a workload into two changes no size", patience, async () => {
  const property = fc.property(cluster, fc.integer({ min: 1, max: 99 }), (drawn, percent) => {
    const [first, ...others] = drawn.workloads;
    const part = Math.floor((first.vectors * percent) / 100);
    const halves = [part, first.vectors - part].map((vectors) => ({ ...first, vectors }));
    const split = programOf({ ...drawn, workloads: [halves[0], ...others, halves[1]] });

    expect(deploymentOf(split).components, split).toEqual(
      deploymentOf(programOf(drawn)).components,
    );
  });
  await fc.assert(property, runs(100));
});

test("a name changes no size", patience, async () => {
  const property = fc.property(cluster, (drawn) => {
    const unnamed = programOf(drawn, (index) => ["", "z", "b"][index]);
    expect(deploymentOf(unnamed).components, unnamed).toEqual(
      deploymentOf(programOf(drawn)).components,
    );
  });
  await fc.assert(property, runs(50));
});
