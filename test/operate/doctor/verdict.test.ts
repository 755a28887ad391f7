/**
 * For each saved observation, and for mutations of those that pass: if the report predicts a failure or has a gap, the
 * last line and the strict exit code of the doctor say so, and so does the end of `apply`.
 */

import { expect, test } from "vitest";
import { Output } from "../../../src/cli/apply/output.ts";
import { doctor } from "../../../src/index.ts";
import { conclude } from "../../../src/operate/apply/flow/conclusion.ts";
import { printObservations } from "../../../src/operate/cluster/observations/observations.ts";
import { parseObservations } from "../../../src/operate/doctor/parse.ts";
import { milvusc } from "../../support/command-line.ts";
import { compileText } from "../../support/compile.ts";
import { createMemoryHost } from "../../support/memory-host.ts";
import { lastLineOf } from "../../support/printed.ts";
import { distribute, examine } from "./cluster.ts";
import { collection } from "./milvus.ts";
import { savedNames, savedText } from "./support.ts";

const readerOf = (seen) => seen.containers.find(({ reads }) => reads);
const coordinatorOf = (seen) => seen.containers.find(({ quotaStates }) => quotaStates);
const withReads = (change) => (seen) => Object.assign(readerOf(seen).reads, change);
const without = (code: string, params: object) => (seen) =>
  seen.notLookedAt.push({ code, params, why: "it is forbidden" });
const hundred = { total: 100, asked: 100, loaded: 100, queried: 100 };

/** Each takes something that the verdict needs from the observations. */
const gaps = {
  "a sample of the load states": withReads({ total: 100, asked: 30 }),
  "a sample of the databases": withReads({ unlistedDatabases: 2 }),
  "a refused query": withReads({ unknown: "a query of books: not permitted" }),
  "no answer to a request": (seen) => delete readerOf(seen).request,
  "no answer about health": (seen) => delete readerOf(seen).answer,
  "too little time": (seen) => Object.assign(seen, { ranOutOfTime: true }),
  "no list of the workloads": without("workloads", { resource: "statefulsets" }),
  "no metrics of the coordinator": without("milvus-metrics", { member: "coordinator" }),
  "no look at a subject of a later release": without("moon", {}),
};
const gapsOfCopies = {
  "a sample of the copies": withReads({ ...hundred, copies: { asked: 30, incomplete: [] } }),
  "a sample of the queries": withReads({
    ...hundred,
    queried: 30,
    copies: { asked: 100, incomplete: [] },
  }),
  "no look at the copies": withReads({ copies: undefined }),
};

/** After each, requests of clients fail. */
const failures = {
  "a load": withReads({ loading: ["books"] }),
  "a failed query": withReads({ failures: [{ what: "a query of books", why: "it hangs" }] }),
  "an exhausted quota": (seen) => coordinatorOf(seen).quotaStates.push("DiskQuotaExhausted"),
  "a switch that denies searches": (seen) =>
    Object.assign(coordinatorOf(seen).variables, { QUOTAANDLIMITS_LIMITREADING_FORCEDENY: "true" }),
};

const { seen } = await examine({
  milvus: { collections: { books: collection() } },
  change: distribute(),
});
const healthy = {
  standalone: printObservations(parseObservations(savedText("ready.requests"))),
  distributed: printObservations(seen),
};

function mutate(base, mutations, truth) {
  return Object.entries(mutations).map(([name, change]) => {
    const observations = JSON.parse(healthy[base]);
    change(observations);
    return [`a ${base} cluster with ${name}`, JSON.stringify(observations), truth];
  });
}

const cases = [
  ...savedNames.map((name) => [name, savedText(name), {}]),
  ...Object.keys(healthy).flatMap((base) => [
    ...mutate(base, gaps, { hasGap: true }),
    ...mutate(base, failures, { hasFailure: true }),
  ]),
  ...mutate("distributed", gapsOfCopies, { hasGap: true }),
];

const runDoctor = (text: string, gate: string) =>
  milvusc(["doctor", "--from", "seen.json", gate], { files: { "seen.json": text } });

const [resolved] = compileText("cluster shop standalone < milvus 2.6.27 >").resolved;

/** Returns how `apply` ends if the doctor keeps seeing this. */
async function endApply(text: string, isUnchanged: boolean) {
  const [host, diagnosis] = [createMemoryHost(), await doctor(text)];
  let time = 0;
  const session = {
    host,
    request: { selection: [], allowed: [] },
    report: {},
    built: { files: [], folder: "deploy", resolved },
    planned: { request: { sources: { listClusterFiles: () => [] } } },
    installer: {},
    output: new Output(host, []),
    doctor: { diagnose: () => diagnosis },
    environment: {
      seconds: 10,
      user: { interruption: new AbortController().signal },
      machine: { now: () => time, wait: (seconds) => (time += seconds) },
    },
  };
  const { outcome } = await conclude(session, { isUnchanged });
  return { hasSucceeded: outcome !== "failed", lastLine: lastLineOf(host.written.output) };
}

// The property reads the last line as a user would. These are the only words that it depends on.
const allClear = "No problems found";
const namesGap = /Not checked: |ran out of time/;
const namesFailure = /\d errors?\b|Requests may fail|still starting/;

test.each(cases)("%s", async (_, text, truth) => {
  const { exit, output } = await runDoctor(text, "--strict");
  const hasGap = truth.hasGap || /^ {2}unknown /m.test(output);
  const hasFailure = truth.hasFailure || /^ {2}no {2}|^error\[/m.test(output);
  expect(output).not.toMatch(/^ {2}yes .*(?:\b(\d+) of (?!\1 )\d+ (?:loaded )?coll|not checked)/m);
  if (!hasGap && !hasFailure) return;

  const lastLines = [lastLineOf(output)];
  expect(exit).not.toBe(0);
  // The fault of an application is an error that holds no drain.
  if (!lastLines[0].includes("An application"))
    expect((await runDoctor(text, "--before-drain")).exit).not.toBe(0);

  for (const isUnchanged of [false, true]) {
    const { hasSucceeded, lastLine } = await endApply(text, isUnchanged);
    if (hasSucceeded) lastLines.push(lastLine);
  }
  for (const lastLine of lastLines) {
    expect(lastLine.endsWith(`${allClear}.`), lastLine).toBe(false);
    if (hasGap) expect(lastLine).toMatch(namesGap);
    if (hasFailure) expect(lastLine).toMatch(namesFailure);
  }
});

test.each(Object.entries(healthy))("a healthy %s cluster passes", async (_, text) => {
  for (const gate of ["--strict", "--before-drain"])
    expect(await runDoctor(text, gate)).toMatchObject({ exit: 0, errors: "" });
  const { hasSucceeded, lastLine } = await endApply(text, false);
  expect([hasSucceeded, lastLine]).toEqual([true, expect.stringContaining(allClear)]);
  expect(lastLine).toMatchSnapshot();
});
