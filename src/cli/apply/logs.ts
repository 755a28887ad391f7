/** Runs `milvusc logs`: chooses the containers, and prints what Docker, Podman or kubectl has of their logs. */
import type { Host } from "../../base/host/host.ts";
import type { Machine, TextReader } from "../../base/host/machine.ts";
import type { User } from "../../base/host/user.ts";
import { listed } from "../../base/text/lists.ts";
import { parseDuration } from "../../ir/quantity.ts";
import type { ReadableCluster } from "../../operate/apply/status/status.ts";
import {
  type Component,
  type LogCommand,
  type LogOptions,
  listComponents,
} from "../../operate/cluster/components.ts";
import type { Container } from "../../operate/cluster/observations/observations.ts";
import { Failure, type Tools } from "../../operate/cluster/tools.ts";
import { createLogHider } from "../../operate/doctor/redact.ts";
import { unknownName } from "../arguments.ts";
import { type Call, exitCodes, retyped, UsageError } from "../command.ts";
import { inspectCluster } from "./inspect.ts";
import type { Output } from "./output.ts";

/** Returns the exit code of `milvusc logs`. */
export async function showLogs(typed: Call, machine: Machine, user: User): Promise<number> {
  const options = readLogOptions(typed);
  const [name, another] = typed.operands.filter((operand) => !isPath(operand));
  if (another !== undefined)
    throw new UsageError(`expected one component, but got "${name}" and "${another}"`);

  const call = retyped(typed, { operands: typed.operands.filter(isPath) });
  const advice = "To see the state of the cluster, run `milvusc status`.";

  return await inspectCluster(call, { machine, user }, async (cluster, output) => {
    const running = await cluster.readComponents();
    const components = listComponents(running);
    const containers = selectContainers(components, name);
    if (containers.length === 0)
      throw new Failure(`${name ?? "Milvus"} has no containers in ${cluster.subject}`, [advice]);

    const hasLog = ({ startedAt, endedAt }: Container): boolean =>
      (options.isPrevious ? endedAt : startedAt) !== undefined;
    const without = containers.filter((container) => !hasLog(container));
    const names = listed(without.map((container) => container.name));
    const gap = options.isPrevious
      ? `${names} ${without.length === 1 ? "hasn't" : "haven't"} restarted, so there is no previous log`
      : `there is no log yet for ${names}`;
    if (without.length === containers.length) throw new Failure(gap, [advice]);
    // Most replicas have never restarted, and that needs no note.
    if (without.length > 0 && !options.isPrevious) output.error(`note: ${gap}\n`);

    const commands = running.listLogCommands(containers.filter(hasLog), options);
    const everyContainer = components.flatMap((component) => component.containers);
    const failures = await printLogs(commands, options.follows, cluster.tools, {
      host: call.host,
      hide: call.has("raw") ? (text) => text : await prepareHider(cluster, everyContainer, output),
      onFailure: (failure) => output.failure(failure),
    });
    return failures === 0 ? exitCodes.success : exitCodes.errors;
  });
}

/** Milvus logs the keys of its object store and the password of Kafka, and people paste logs into public issues. */
async function prepareHider(
  cluster: ReadableCluster,
  containers: readonly Container[],
  output: Output,
): Promise<LogPrinter["hide"]> {
  const installed = await cluster.readPodSecrets?.(containers.map(({ name }) => name));
  if (installed !== undefined && installed.forbidden.length > 0)
    output.error(
      `note: you don't have permission to read ${listed(installed.forbidden)}, so their values ` +
        "are only hidden where the log labels them as passwords\n",
    );
  return createLogHider(containers, cluster.view, installed);
}

interface LogPrinter {
  readonly host: Host;
  hide(lines: string): string;
  onFailure(failure: Failure): void;
}

/** Prints what the commands print, until they end or nobody reads it. Returns how many of them have failed. */
async function printLogs(
  commands: readonly LogCommand[],
  follows: boolean,
  tools: Tools,
  { host, hide, onFailure }: LogPrinter,
): Promise<number> {
  const closing = new AbortController();
  const write: TextReader = (text, stream) => {
    const { isTerminal } = stream === "stdout" ? host.output : host.errors;
    // The host would show a terminal the colours of a data store's log as garbage.
    const shown = hide(isTerminal ? text.replace(colour, "") : text);
    if (stream === "stdout") host.writeOutput(shown, "file");
    else host.writeError(shown, "text");

    if (host.isOutputClosed?.()) closing.abort();
    return !closing.signal.aborted;
  };

  let failures = 0;
  const print = async ({ command, cwd, lastLines }: LogCommand): Promise<void> => {
    const tail = lastLines === undefined ? undefined : keepLastLines(lastLines);
    try {
      await tools.stream(command, { cwd, signal: closing.signal, onText: tail?.add ?? write });
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
      failures += 1;
      onFailure(error);
    } finally {
      tail?.flush(write);
    }
  };

  // A command that follows a log never ends, so it cannot wait for its turn.
  if (follows) await Promise.all(commands.map(print));
  else for (const command of commands) if (!closing.signal.aborted) await print(command);
  return failures;
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: a colour starts with an escape character
const colour = /\u001b\[[\d;]*m/g;

/** Returns a reader that holds back the last `count` lines of each stream, and drops the others. */
function keepLastLines(count: number): { add: TextReader; flush(write: TextReader): void } {
  const kept = { stdout: [] as string[], stderr: [] as string[] };
  return {
    add(text, stream) {
      const lines = [...kept[stream], ...text.split(/(?<=\n)/)];
      kept[stream] = lines.slice(Math.max(0, lines.length - count));
      return true;
    },
    flush(write) {
      for (const stream of ["stdout", "stderr"] as const) write(kept[stream].join(""), stream);
    },
  };
}

/** Components have neither dots nor slashes in their names. */
function isPath(operand: string): boolean {
  return /[./\\]/.test(operand) || operand === "-";
}

function selectContainers(
  components: readonly Component[],
  name: string | undefined,
): readonly Container[] {
  const chosen = components.filter((component) =>
    name === undefined ? component.role === "milvus" : component.name === name,
  );
  if (name === undefined || chosen.length > 0 || components.length === 0)
    return chosen.flatMap(({ containers }) => containers);

  const named = components
    .flatMap(({ containers }) => containers)
    .filter((container) => container.service === name || container.name === name);
  if (named.length > 0) return named;

  const names = components.map((component) => component.name);
  throw unknownName("component", name, names);
}

function readLogOptions(call: Call): LogOptions {
  const [tail, since] = [call.value("tail"), call.value("since")];
  if (tail !== undefined && !/^\d{1,9}$/.test(tail))
    throw new UsageError(`--tail expects a number of lines, such as 100, but got "${tail}"`);

  if (call.has("previous") && call.has("follow"))
    throw new UsageError("--previous can't be combined with --follow, because that run has ended");

  return {
    follows: call.has("follow"),
    isPrevious: call.has("previous"),
    tail: tail === undefined ? undefined : Number(tail),
    since: since === undefined ? undefined : parseSince(since),
  };
}

/** Docker and kubectl disagree about a time without a zone, so the zone is required. */
function parseSince(text: string): number | string {
  const seconds = parseDuration(text);
  if (seconds) return Math.ceil(seconds);

  const isTime = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:\d\d)$/.test(text);
  if (isTime && !Number.isNaN(Date.parse(text))) return text;
  throw new UsageError(
    `--since expects a duration or a time, but got "${text}"`,
    "Use a duration such as 10m or 48h, or a time with its zone, such as 2027-01-05T08:00:00Z.",
  );
}
