/** The gate of a release. `.ci/release` starts it, with the variables of `.ci/tools.sh`. */
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { imageJob, listJobs } from "./jobs.mjs";
import { findMissing, needs, withDocker } from "./needs.mjs";
import { notRun, pathOf, readResult, runJob } from "./run.mjs";
import { fingerprintOf, readSubject } from "./subject.mjs";
import { isAccepted, judgeGate, renderTable, verdictOf } from "./table.mjs";

const usage = `usage: .ci/release [JOB…] [OPTION…]

Without a JOB, it runs all. \`.ci/release live/readme\` needs only Docker and Python.

  --milvus VERSION      a release such as 2.5.27, or a series for its newest release. Default: 2.6
  --excuse NAME=REASON  accept that a job, or the tests that need a missing tool, do not run. Repeat it for each
  --list                name the jobs and what is missing, and run nothing
  --anew                repeat the jobs that have passed with this build
  --no-install          use the tools and dist/ as they are
  --results FOLDER      where logs, results and table.md go. Default: gate-results`;

const defaultSeries = "2.6";
const minutesAllowed = 120;

const say = (text) => process.stdout.write(`${text}\n`);

function refuse(text) {
  process.stderr.write(`${text}\n`);
  process.exit(2);
}

function readOptions() {
  const options = {
    milvus: { type: "string", default: process.env.MILVUSC_LIVE_MILVUS ?? defaultSeries },
    excuse: { type: "string", multiple: true, default: [] },
    results: { type: "string", default: "gate-results" },
    ...Object.fromEntries(
      ["list", "anew", "no-install", "help"].map((name) => [name, { type: "boolean" }]),
    ),
  };
  try {
    return parseArgs({ options, allowPositionals: true });
  } catch (error) {
    return refuse(`${error.message}\n\n${usage}`);
  }
}

function readRelease(text) {
  const [, series, patch] = /^(\d+\.\d+)(\.\d+)?$/.exec(text) ?? [];
  const path = `src/catalog/versions/${series}.ts`;
  if (!existsSync(path)) refuse(`--milvus ${text} is no release of a supported series.`);
  return {
    series,
    version: patch ? text : /newest: "([\d.]+)"/.exec(readFileSync(path, "utf8"))[1],
  };
}

function readExcuses(texts, jobs) {
  const names = [...jobs, ...needs].map(({ name }) => name);
  const excuses = texts.map((text) => /^([^=]*)=?(.*)/s.exec(text).slice(1));

  for (const [name, reason] of excuses) {
    if (!names.includes(name) && !/^search-\d\.\d+$/.test(name))
      refuse(
        `Nothing is named ${name}. An excuse names a job or a missing tool, as --list prints them.`,
      );
    if (reason.trim() === "") refuse(`Give the reason, as in --excuse '${name}=REASON'.`);
  }
  return new Map(excuses);
}

function choose(jobs, names) {
  const unknown = names.find((name) => !jobs.some((job) => job.name === name));
  if (unknown) refuse(`There is no job ${unknown}. --list prints the jobs.`);
  return jobs.filter(({ name }) => names.length === 0 || names.includes(name));
}

/** Ends the gate if something is missing without an excuse. Returns the results of the jobs that cannot start. */
function checkNeeds(jobs, excuses) {
  const missing = findMissing(jobs.filter(({ name }) => !excuses.has(name)));
  const unexcused = missing.filter(({ name }) => !excuses.has(name));
  const lines = unexcused.map(({ name, remedy }) => `missing: ${name}. ${remedy}`);
  if (lines.length > 0)
    refuse(
      `${lines.join("\n")}\nNothing has run. To go on without one of them, add --excuse 'NAME=REASON'.`,
    );

  const causeOf = (job) =>
    excuses.has(job.name)
      ? job
      : missing.find((need) => !need.isForSomeTests && need.jobs.test(job.name));
  return new Map(jobs.filter(causeOf).map((job) => [job.name, notRun(causeOf(job).name, "")]));
}

function install(jobs) {
  const groups = [...new Set(jobs.flatMap(({ tools }) => tools))];
  for (const [program, ...words] of [
    [".ci/install-tools", process.env.MILVUSC_TOOLS, ...groups],
    ["npm", "run", "build"],
  ])
    if (spawnSync(program, words, { stdio: "inherit" }).status !== 0)
      refuse(`${[program, ...words].join(" ")} has failed. No test has run.`);
}

function stopSignal() {
  const controller = new AbortController();
  const milliseconds = minutesAllowed * 60_000 - performance.now();
  setTimeout(
    () => controller.abort(`stopped after ${minutesAllowed} minutes`),
    milliseconds,
  ).unref();
  for (const name of ["SIGINT", "SIGTERM", "SIGHUP"])
    process.on(name, () => controller.abort("interrupted"));
  return controller.signal;
}

/** Gets the images. Then two lanes take the jobs that start containers, which mostly wait, and a third the others. */
async function runAll(jobs, results, setting, excuses) {
  async function run(job) {
    const result = await runJob(job, setting);
    results.set(job.name, result);
    const log = result.failed > 0 ? `, see ${pathOf(setting.folder, job, "log")}` : "";
    if (!setting.signal.aborted) say(`${job.name}: ${verdictOf(result, excuses)}${log}`);
    return result;
  }

  if (jobs.some(({ mode }) => mode === "live") && (await run(imageJob(jobs))).failed > 0) {
    for (const { name } of jobs) results.set(name, notRun(undefined, "an image is missing"));
    return;
  }

  const withContainers = jobs.filter(({ name }) => withDocker.test(name));
  const others = jobs.filter((job) => !withContainers.includes(job));
  const lane = async (...queues) => {
    for (const waiting of queues) while (waiting.length > 0) await run(waiting.shift());
  };
  await Promise.all([lane(withContainers, others), lane(withContainers), lane(others)]);
}

const { values: options, positionals: names } = readOptions();
if (options.help) {
  say(usage);
  process.exit(0);
}

const { series, version } = readRelease(options.milvus);
const allJobs = listJobs(series, defaultSeries);
const excuses = readExcuses(options.excuse, allJobs);
const jobs = choose(allJobs, names);
if (options.list) say(jobs.map(({ name }) => name).join("\n"));
const results = checkNeeds(jobs, excuses);
if (options.list) process.exit(0);

const runnable = jobs.filter(({ name }) => !results.has(name));
if (runnable.length > 0 && !options["no-install"]) install(runnable);

const subject = readSubject(version);
const setting = {
  folder: options.results,
  fingerprint: fingerprintOf(subject),
  variables: { MILVUSC_LIVE_MILVUS: version, MILVUSC_SKIP: [...excuses.keys()].join(",") },
};
mkdirSync(setting.folder, { recursive: true });

const earlier = (options.anew ? [] : runnable)
  .map((job) => [job.name, readResult(job, setting)])
  .filter(([, result]) => result && isAccepted(result, excuses));
for (const [name, result] of earlier) results.set(name, result);

const left = jobs.filter(({ name }) => !results.has(name));
await runAll(left, results, { ...setting, signal: stopSignal() }, excuses);

const order = ["live/images", ...jobs.map(({ name }) => name)].filter((name) => results.has(name));
const rows = order.map((name) => [name, results.get(name)]);
const { isPassed, sentences } = judgeGate(rows, excuses, {
  ...subject,
  isWhole: names.length === 0,
});
const summary = [
  ...sentences,
  `It took ${Math.round(performance.now() / 60_000)} minutes on ${availableParallelism()} cores.`,
  ...(earlier.length > 0 ? [`An earlier run has passed ${earlier.length} of the jobs.`] : []),
  ...(options["no-install"] ? ["`dist/` was not built anew, and may be of another commit."] : []),
];
const report = `${renderTable(rows, excuses)}\n\n${summary.join("\n")}\n`;

writeFileSync(join(setting.folder, "table.md"), report);
say(`\n${report}${isPassed ? "" : "The same command repeats only the jobs that have not passed."}`);
process.exitCode = isPassed ? 0 : 1;
