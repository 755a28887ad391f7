/** `milvusc doctor`: tells why a cluster does not start, and whether what runs is what its files say. */

import { renderNotice } from "../../base/diagnostics/notice.ts";
import { printable } from "../../base/diagnostics/render/cells.ts";
import { createMachine } from "../../base/host/machine.ts";
import { selectExamined, withSelection } from "../../operate/cluster/advice.ts";
import {
  type Observations,
  printObservations,
} from "../../operate/cluster/observations/observations.ts";
import { subjectOf } from "../../operate/cluster/subject.ts";
import { reportWaits } from "../../operate/cluster/waiting.ts";
import { analyse } from "../../operate/doctor/analyse.ts";
import { parseObservations } from "../../operate/doctor/parse.ts";
import { headline, renderReport, renderReportJson } from "../../operate/doctor/report.ts";
import { findObjection, gates, isObjection, verdictOf } from "../../operate/doctor/verdict.ts";
import { contentOf } from "../../review/repository/files/sources.ts";
import { parseTimeout } from "../apply/options.ts";
import {
  type Call,
  type Command,
  exitCodeOf,
  formatOption,
  rootOption,
  UsageError,
} from "../command.ts";
import { styleOf } from "../compiler.ts";
import { observe } from "../doctor/observe.ts";
import { describeLeftOut } from "../doctor/program.ts";
import { writeAll } from "../write.ts";

/** The options that need a running system. */
const liveOptions = [
  "cluster",
  "engine",
  "project",
  "namespace",
  "release",
  "context",
  "write",
  "token-env",
  "timeout",
];

export const doctor: Command = {
  name: "doctor",
  summary: "diagnose a running cluster, and check that it matches its files",
  usage: ["[FILE… or DIR]", "--cluster NAME", "--namespace NAME", "--from FILE"],
  about: [
    "Inspects a deployment's containers or pods using your own docker, podman or kubectl. For each problem, " +
      "it reports the cause, the evidence and the fix. If the cluster has never been started, it checks the " +
      "host. On Docker and Podman, it also compares the containers with the deployment files. It only reports " +
      "that Milvus is ready after Milvus has answered client requests. It changes nothing unless you pass " +
      "--write.",
    "If you give no argument, it inspects the deployment in the current folder. The exit code is 0 if it " +
      "finds no errors, 1 if it does, and 2 if there is nothing to inspect or --write couldn't run its test. In " +
      "scripts, use --strict, which only exits with 0 if the cluster is ready and there are no warnings. " +
      "--before-drain does the same, but ignores warnings that don't affect a node drain, such as those about " +
      "network isolation. Both options query every loaded collection instead of a sample.",
  ],
  operands: { least: 0, most: Infinity, choices: "files", what: "FILE" },
  options: [
    { name: "cluster", value: "NAME", summary: "inspect this cluster from your cluster files" },
    {
      name: "engine",
      value: "NAME",
      choices: ["docker", "podman"],
      summary: "docker or podman (default: whichever has the containers)",
    },
    {
      name: "project",
      value: "NAME",
      summary: "the Compose project to inspect, or a container started with `docker run`",
    },
    { name: "namespace", value: "NAME", summary: "inspect this Kubernetes namespace" },
    {
      name: "release",
      value: "NAME",
      summary: "inspect only this Helm release or Milvus resource",
    },
    {
      name: "context",
      value: "NAME",
      summary: "the kubectl context, Docker context or Podman connection to use",
    },
    {
      name: "write",
      summary:
        "also test writes: create a temporary collection, then insert, flush, load, search and drop it",
    },
    {
      name: "token-env",
      value: "NAME",
      summary: "log in to Milvus with the USER:PASSWORD in this environment variable",
    },
    {
      name: "strict",
      summary: "exit with code 0 only if the cluster is ready and there are no warnings",
    },
    {
      name: "before-drain",
      summary:
        "exit with code 0 only if the cluster is healthy and fully loaded, so a node can be drained",
    },
    {
      name: "timeout",
      value: "TIME",
      summary:
        "time limit for the inspection (default: 24s, or longer when querying every collection)",
    },
    {
      name: "save",
      value: "FILE",
      choices: "files",
      summary: "also save the collected observations to a file, with passwords removed",
    },
    {
      name: "from",
      value: "FILE",
      choices: "files",
      summary: "analyze a file written by --save instead of a running cluster",
    },
    formatOption(["pretty", "json"]),
    rootOption,
  ],
  examples: {
    "inspect the deployment in this folder": "milvusc doctor",
    "check whether it is safe to drain the next node": "milvusc doctor --before-drain --timeout 5m",
    "also test writes, using your credentials": "milvusc doctor --write --token-env MILVUS_TOKEN",
    "inspect a namespace, however Milvus was installed": "milvusc doctor --namespace search",
    "save the observations to share them": "milvusc doctor --save observations.json",
    "analyze saved observations on another host": "milvusc doctor --from observations.json",
  },
  run: examine,
};

async function examine(call: Call): Promise<number> {
  const { host } = call;
  const isJson = call.value("format") === "json";
  const style = styleOf(host, host.output);
  const [from, save] = [call.value("from"), call.value("save")];
  const timeout = call.value("timeout");
  const seconds = timeout === undefined ? undefined : parseTimeout(timeout);
  const before = save === undefined ? undefined : contentOf(host, save);
  if (before && !before.includes('"observationsVersion"'))
    throw new UsageError(
      `${save} already exists, and wasn't written by --save`,
      "Choose a different file name for --save.",
    );
  const clear = (): void => {
    if (from === undefined && host.errors.isTerminal) host.showProgress("");
  };
  const onSubject = (subject: string): void => {
    clear();
    if (!isJson) host.writeOutput(headline(subject, style), "report");
  };
  const onProgress = (done: number, all: number): void => {
    if (host.errors.isTerminal) host.showProgress(`${done} of ${all} commands have finished`);
  };
  const onWait = (text: string): void => {
    clear();
    host.writeError(text);
  };
  const machine = reportWaits(createMachine(host.variable("PATH") ?? "", host.tools), onWait);
  const seen =
    from === undefined
      ? await observe(call, machine, {
          onSubject,
          onProgress,
          seconds,
        }).finally(clear)
      : saved(call, from);
  if (from !== undefined) onSubject(subjectOf(seen));
  const diagnosis = await analyse(seen);
  const selection = from === undefined ? selectExamined(call, seen.files?.applyArguments) : {};
  const advise = (text: string): string => withSelection(text, selection);
  if (isJson) host.writeOutput(renderReportJson(diagnosis, advise));
  else host.writeOutput(advise(renderReport(diagnosis, style)), "report");
  const leftOut = await describeLeftOut(call, seen.files);
  host.writeError(leftOut);
  if (save !== undefined)
    writeAll(host, [{ path: save, before, after: printObservations(seen), isPrivate: true }]);

  const gate = gates.find((name) => call.has(name));
  const verdict = verdictOf(diagnosis, gate);
  const objection = verdict.reasons.find(isObjection);
  const isKubernetes = seen.platform.tool === "kubectl";

  // In a folder with all environments, a plain `doctor` takes the one on Compose, which says nothing about a node.
  const reachesGate = verdict.outcome === "passed" || objection !== undefined;
  if (call.has("before-drain") && reachesGate && leftOut !== "" && !isKubernetes)
    throw new UsageError(
      "--before-drain didn't inspect any Kubernetes cluster",
      "Add --cluster NAME.",
    );

  if (objection !== undefined) {
    if (isKubernetes && findObjection(diagnosis, "before-drain") === undefined)
      host.writeError(
        "If you only want to know whether a node can be drained, use --before-drain instead.\n",
      );
    host.writeError(
      `--${gate} fails, because ${printable(advise(renderNotice(objection)), style.ascii)}.\n`,
    );
  }
  return exitCodeOf(verdict);
}

function saved(call: Call, path: string): Observations {
  const other = liveOptions.find((name) => call.has(name));
  if (other !== undefined || call.operands.length > 0)
    throw new UsageError(`--from cannot be combined with ${other ? `--${other}` : "a deployment"}`);
  const reading = path === "-" ? call.host.readInput() : call.host.read(path);
  const reason =
    reading.kind === "failed" ? reading.reason : "it is not a text file of at most 64 MiB";
  const found = reading.kind === "text" ? parseObservations(reading.text) : reason;
  if (typeof found === "string") throw new UsageError(`cannot read ${path}: ${found}`);
  return found;
}
