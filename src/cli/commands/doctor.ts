/** `milvusc doctor`: tells why a cluster does not start, and whether what runs is what its files say. */

import { renderNotice } from "../../base/diagnostics/notice.ts";
import { printable } from "../../base/diagnostics/render/cells.ts";
import { createMachine } from "../../base/host/machine.ts";
import { analyse, subjectOf } from "../../operate/doctor/analyse.ts";
import { type Observations, printObservations } from "../../operate/doctor/observations.ts";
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
  summary: "find out why a cluster does not work, and whether it is what its files say",
  usage: ["[FILE… or DIR]", "--cluster NAME", "--namespace NAME", "--from FILE"],
  about: [
    "Looks at the containers or pods of a deployment with your own docker, podman or kubectl, and names the cause " +
      "of a fault with its evidence and its remedy. Before the first start, it checks the host. On Docker and " +
      "Podman, it also compares the containers with the files. It says that Milvus is ready only if Milvus has " +
      "answered the requests of a client. Without --write, it only reads.",
    "Without an argument, it looks for the deployment of this folder. The exit code is 0 if it finds no error, " +
      "1 if it does, and 2 if there is nothing to look at, or if --write could not try its steps. " +
      "In a script, use --strict: the exit code is then 0 only if the doctor saw a ready cluster without warnings. " +
      "--before-drain does the same, but ignores warnings that do not concern a drain, such as those about " +
      "isolation. Both ask each loaded collection, and not a sample.",
  ],
  operands: { least: 0, most: Infinity, choices: "files", what: "FILE" },
  options: [
    { name: "cluster", value: "NAME", summary: "look at this cluster of the programs" },
    {
      name: "engine",
      value: "NAME",
      choices: ["docker", "podman"],
      summary: "docker or podman (default: the one that has the containers)",
    },
    {
      name: "project",
      value: "NAME",
      summary: "the Compose project, or a container that `docker run` started",
    },
    { name: "namespace", value: "NAME", summary: "look at this namespace of Kubernetes" },
    {
      name: "release",
      value: "NAME",
      summary: "look only at this Helm release or Milvus resource",
    },
    {
      name: "context",
      value: "NAME",
      summary: "the context of kubectl or Docker, or the connection of Podman",
    },
    {
      name: "write",
      summary: "also create a scratch collection, insert, flush, load, search, and drop it",
    },
    {
      name: "token-env",
      value: "NAME",
      summary: "log in to Milvus with the USER:PASSWORD in this environment variable",
    },
    { name: "strict", summary: "exit with code 0 only for a ready cluster without warnings" },
    {
      name: "before-drain",
      summary: "exit with code 0 only if the cluster is whole, so that a node may be drained",
    },
    {
      name: "timeout",
      value: "TIME",
      summary: "how long the doctor may look (default: 24s, and more to ask each collection)",
    },
    {
      name: "save",
      value: "FILE",
      choices: "files",
      summary: "also write the observations to a file, without passwords",
    },
    {
      name: "from",
      value: "FILE",
      choices: "files",
      summary: "analyse a file of --save, and look at nothing else",
    },
    formatOption(["pretty", "json"]),
    rootOption,
  ],
  examples: {
    "look at the deployment of this folder": "milvusc doctor",
    "decide whether the next node may be drained": "milvusc doctor --before-drain --timeout 5m",
    "also try a write, with credentials": "milvusc doctor --write --token-env MILVUS_TOKEN",
    "look at a namespace, whichever installer was used": "milvusc doctor --namespace search",
    "keep what was seen, to send it to somebody": "milvusc doctor --save observations.json",
    "analyse it on another host": "milvusc doctor --from observations.json",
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
      `${save} exists and holds no observations`,
      "Name another file for --save.",
    );
  const clear = (): void => {
    if (from === undefined && host.errors.isTerminal) host.showProgress("");
  };
  const onSubject = (subject: string): void => {
    clear();
    if (!isJson) host.writeOutput(headline(subject, style));
  };
  const onProgress = (done: number, all: number): void => {
    if (host.errors.isTerminal) host.showProgress(`${done} of ${all} commands have answered`);
  };
  const seen =
    from === undefined
      ? await observe(call, createMachine(host.variable("PATH") ?? "", host.tools), {
          onSubject,
          onProgress,
          seconds,
        }).finally(clear)
      : saved(call, from);
  if (from !== undefined) onSubject(subjectOf(seen));
  const diagnosis = await analyse(seen);
  host.writeOutput(isJson ? renderReportJson(diagnosis) : renderReport(diagnosis, style));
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
    throw new UsageError("--before-drain has not looked at Kubernetes", "Add --cluster NAME.");

  if (objection !== undefined) {
    if (isKubernetes && findObjection(diagnosis, "before-drain") === undefined)
      host.writeError("To ask only whether a node may be drained, use --before-drain instead.\n");
    host.writeError(
      `--${gate} fails, because ${printable(renderNotice(objection), style.ascii)}.\n`,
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
