/**
 * Following a fix does no harm that it does not name, and writing out a default changes nothing.
 * `RUNS=1` takes all cases of each rule, and all other programs in place of a share.
 */
import { readFileSync } from "node:fs";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { rules } from "../../../src/advice/rules/index.ts";
import { build, check } from "../../../src/index.ts";
import { compile as compileForBuild } from "../../../src/review/programs.ts";
import { soleCluster } from "../../generator/program.ts";
import { drawFrom, isSample, patience, runs } from "../../generator/runs.ts";
import { printProgram } from "../../generator/tree.ts";
import { milvusc } from "../../support/command-line.ts";
import { applyFix } from "../../support/fixes.ts";
import { listFiles } from "../../support/fixture.ts";
import { casesOf } from "../rules/cases.ts";

/** Each pattern matches `CODE: VIOLATION`. */
const exceptions = [
  {
    pattern: /^single-member: the family no longer builds: plaintext-credentials$/,
    reason:
      "A child that replaces SeaweedFS inherits no settings for MinIO. That error has a fix of its own.",
  },
  {
    pattern: /^shared-(?:bucket|root-path|channels): the sibling changes$/,
    reason:
      "The finding is about both children of a template with an external store, and the fix moves the one for tests.",
  },
  {
    pattern: /^missing-gpu: \S+-gpu loses its hardening$/,
    reason:
      "The index needs a GPU, and a role with one keeps its capabilities, because dropping them is untested there.",
  },
];

const targets = ["compose", "k8s", "helm", "operator"];
const isError = ({ severity }) => severity === "error";
const sourcesOf = (text) => [{ name: "a.mvs", text }];

async function compile(text, options) {
  let clusters = [];
  const onResolved = (resolved) => {
    clusters = resolved.map(({ deployment }) => deployment);
  };
  const findings = await check(sourcesOf(text), { ...options, onResolved });
  return { findings, clusters };
}

async function findBuildError(text, target) {
  return (await compileForBuild(sourcesOf(text), { targets: [target] })).diagnostics.find(isError);
}

function expectNone(violations, title) {
  const unexcused = violations.filter(
    (text) => !exceptions.some(({ pattern }) => pattern.test(text)),
  );
  expect.soft(unexcused, title).toEqual([]);
}

function* listViolations(finding, fix, before, after) {
  const countIn = ({ findings }) =>
    findings.filter(({ code, message }) => code === finding.code && message === finding.message)
      .length;
  if (countIn(after) >= countIn(before)) yield "the finding stays";
  if (/restart|one at a time|outage/i.test(`${fix.title} ${fix.warning}`))
    yield "the fix predicts a restart";

  for (const [index, { components }] of before.clusters.entries())
    for (const old of components) {
      const now = after.clusters[index]?.components.find(({ name }) => name === old.name);
      if (now === undefined) continue;

      if (old.capabilities && !now.capabilities) yield `${now.image} loses its hardening`;
      const grows =
        old.count === now.count &&
        old.volumes.some(
          ({ persistent, sizeBytes }, at) => persistent && now.volumes[at]?.sizeBytes > sizeBytes,
        );
      if (grows && !/explain (?:disks|moving-data)/.test(finding.help))
        yield `a disk of ${old.name} grows without a word`;
    }
}

/** Applies each fix by itself. `judge` returns further violations. */
async function followFixes(text, environment, judge) {
  const before = await compile(text, { environment });
  for (const finding of before.findings)
    for (const fix of finding.fixes) {
      const fixed = applyFix({ text }, fix);
      const after = await compile(fixed, { environment });
      const violations = [
        ...listViolations(finding, fix, before, after),
        ...(await judge({ finding, fixed, before, after })),
      ];
      expectNone(
        violations.map((violation) => `${finding.code}: ${violation}`),
        `from\n${text}\nto\n${fixed}\n`,
      );
    }
}

async function followAlone(text, environment) {
  const building = [];
  for (const target of targets) if (!(await findBuildError(text, target))) building.push(target);

  await followFixes(text, environment, async ({ fixed, before }) => {
    const named = before.clusters.flatMap((cluster) => Object.keys(cluster.targets));
    const violations = [];
    for (const target of building) {
      const error = await findBuildError(fixed, target);
      const kind = named.length === 0 || named.includes(target) ? "target" : "other target";
      if (error) violations.push(`${kind} ${target} fails: ${error.message}`);
    }
    return violations;
  });
}

/** Moves the body of a single cluster into a template, and gives that a second child that differs. */
async function followInFamily(text, environment) {
  const [, name, mode, body] =
    /^cluster (\S+) (standalone|distributed)\s*<(.*)>\s*$/ms.exec(text) ?? [];
  if (body === undefined || /\bcluster \S+ [\w -]*</.test(body)) return;

  const { findings } = await compile(text, { environment });
  const codes = new Set(findings.filter(({ fixes }) => fixes.length > 0).map(({ code }) => code));
  const allows = [...codes].map((code) => `allow ${code} "it differs"`).join("; ");
  const child = `cluster ${name} ${mode} extends base < ${environment ? `environment ${environment}` : ""} >`;

  for (const difference of codes.size > 0 ? [allows, "milvus 2.5.27"] : []) {
    const others = `cluster base <${body}>\ncluster sibling ${mode} extends base < environment test; ${difference} >`;
    const ofSibling = (await compile(others)).findings.map(({ code }) => code);

    await followFixes(`${others}\n${child}`, undefined, ({ finding, before, after }) => {
      const errorsIn = (compiled) =>
        compiled.findings
          .filter(isError)
          .map(({ code }) => code)
          .join();
      const isSame = JSON.stringify(before.clusters[0]) === JSON.stringify(after.clusters[0]);
      return [
        ...(isSame || ofSibling.includes(finding.code) ? [] : ["the sibling changes"]),
        ...(!errorsIn(before) && errorsIn(after)
          ? [`the family no longer builds: ${errorsIn(after)}`]
          : []),
      ];
    });
  }
}

/** Returns the objects in the YAML files of a target, without their comments. */
async function emit(text, target) {
  const { files } = await build(sourcesOf(text), { targets: [target] });
  return files
    .filter(({ path }) => path.endsWith(".yaml"))
    .flatMap((file) => parseAllDocuments(file.text, { merge: true }))
    .map((document) => document.toJS({ maxAliasCount: -1 }));
}

const examples = rules.flatMap((rule) =>
  casesOf(rule).wrong.slice(0, process.env.RUNS ? undefined : 1),
);

const starters = [];
for (const mode of ["standalone", "distributed"])
  for (const target of targets)
    for (const options of [[], ["--as", "production"]]) {
      const { files } = await milvusc(["init", mode, "--target", target, ...options], {
        files: {},
      });
      starters.push(files["cluster.mvs"]);
    }

const manual = ["README.md", ...listFiles("docs").map((name) => `docs/${name}`)]
  .filter((path) => path.endsWith(".md"))
  .flatMap(
    (path) =>
      readFileSync(path, "utf8").match(/(?<=^```(?:mvs)?\n)cluster [^`]*>\n(?=```)/gm) ?? [],
  );

const generated = (await fc.sample(soleCluster, runs(8))).map((cluster) =>
  printProgram({ clusters: [cluster] }),
);

describe.each([
  ["an example of a rule", examples, undefined, 1],
  ["a starter", starters, "production", 0.25],
  ["a program of the manual", manual, "production", 0.25],
  ["a generated program", generated, "production", 0.25],
])("the fixes of %s", async (_, programs, environment, share) => {
  test.each(await drawFrom(programs, process.env.RUNS ? 1 : isSample ? share / 4 : share))(
    "%#",
    patience,
    async (text) => {
      expect(text).toContain("cluster ");
      await followAlone(text, environment);
      await followInFamily(text, environment);
    },
  );
});

/**
 * Writes the default that the IR shows. Not covered, on purpose:
 * - an image under Helm and the operator, whose charts have other images and name the version in further fields;
 * - `healthcheck` there, which takes the place of the chart's own probes;
 * - `timeout` and `retries`, which reach the probes of Kubernetes only if they are written;
 * - the image of several MinIO members under Woodpecker: see src/compiler/resolve/hardening.ts.
 */
const defaults = [
  [
    "sync",
    ({ product }) =>
      ({ minio: "sync on", seaweedfs: "sync on", kafka: "sync on", pulsar: "sync on" })[product],
    targets,
  ],
  ["image", ({ image }) => `image "${image}"`, ["compose", "k8s"]],
  [
    "disk",
    ({ volumes }) => volumes.length === 1 && `disk ${volumes[0].sizeBytes / 2 ** 30}Gi`,
    targets,
  ],
  [
    "healthcheck",
    ({ health }) =>
      `healthcheck { interval ${health.intervalSeconds}s; start ${health.startSeconds}s }`,
    ["compose", "k8s"],
  ],
];

describe.each([
  ["standalone", "2.6.27", "woodpecker, minio, etcd"],
  ["standalone", "3.0.6", "woodpecker, seaweedfs, etcd"],
  ["distributed", "2.6.27", "kafka(3), minio(4), etcd(3)"],
  ["distributed", "2.4.24", "pulsar, minio, etcd"],
])("%s %s with %s", (mode, version, stores) => {
  const programWith = (statements) =>
    `cluster a ${mode} < milvus ${version}; storage ${stores}; ${statements} >`;

  test.each(defaults)("the default `%s` changes no workload", async (_, write, itsTargets) => {
    const [{ components }] = (await compile(programWith(""))).clusters;
    const statements = components.filter(write).map((component) => {
      const { name, product, count } = component;
      return `${product === "milvus" ? `${name} x${count}` : `storage ${product}`} { ${write(component)} }`;
    });

    expect(await emit(programWith(""), "compose")).not.toEqual([]);
    for (const target of itsTargets)
      expect
        .soft(await emit(programWith(statements.join("; ")), target), target)
        .toEqual(await emit(programWith(""), target));
  });
});
