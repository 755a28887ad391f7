/** Runs `milvusc logs`: chooses the containers, and lets Docker, Podman or kubectl print their logs. */
import type { Machine } from "../../base/host/machine.ts";
import type { User } from "../../base/host/user.ts";
import { listed } from "../../base/text/lists.ts";
import { parseDuration } from "../../compiler/model/quantity.ts";
import type { Component, LogOptions } from "../../operate/cluster/components.ts";
import type { Container } from "../../operate/cluster/observations/observations.ts";
import { Failure } from "../../operate/cluster/tools.ts";
import { unknownName } from "../arguments.ts";
import { type Call, exitCodes, retyped, UsageError } from "../command.ts";
import { inspectCluster } from "./inspect.ts";
import { repeatSelection } from "./options.ts";

/** Returns the exit code of `milvusc logs`. */
export async function showLogs(typed: Call, machine: Machine, user: User): Promise<number> {
  const options = readLogOptions(typed);
  const [name, another] = typed.operands.filter((operand) => !isPath(operand));
  if (another !== undefined)
    throw new UsageError(`expected one component, but got "${name}" and "${another}"`);

  const call = retyped(typed, { operands: typed.operands.filter(isPath) });
  const status = ["milvusc status", ...repeatSelection(call)].join(" ");
  const advice = `To see the state of the cluster, run \`${status}\`.`;

  return await inspectCluster(call, { machine, user }, async (cluster, output) => {
    const { components, listLogCommands } = await cluster.readComponents();
    const containers = selectContainers(components, name);
    if (containers.length === 0)
      throw new Failure(`${name ?? "Milvus"} has no containers in ${cluster.subject}`, [advice]);

    const started = containers.filter(({ startedAt }) => startedAt !== undefined);
    const waiting = containers.filter((container) => !started.includes(container));
    const gap = `there is no log yet for ${listed(waiting.map((container) => container.name))}`;
    if (started.length === 0) throw new Failure(gap, [advice]);
    if (waiting.length > 0) output.error(`note: ${gap}\n`);

    // A command that follows a log never ends, so it cannot wait for its turn.
    const runs: Promise<boolean>[] = [];
    for (const { command, cwd } of listLogCommands(started, options)) {
      runs.push(cluster.tools.passThrough(command, cwd));
      if (!options.follows) await runs.at(-1);
    }
    const results = await Promise.all(runs);
    return results.every(Boolean) ? exitCodes.success : exitCodes.errors;
  });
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

  return {
    follows: call.has("follow"),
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
