/** Runs `milvusc status` for several clusters. */

import { HostError } from "../../base/host/host.ts";
import { isKubernetes } from "../../ir/queries.ts";
import { contextOf } from "../../ir/target-settings.ts";
import {
  isFine,
  type Row,
  readRow,
  renderJsonOverview,
  renderOverview,
} from "../../operate/apply/status/overview.ts";
import { Failure } from "../../operate/cluster/tools.ts";
import { withoutTerminal } from "../../operate/cluster/waiting.ts";
import { filesFor } from "../../review/changes/files/snapshot.ts";
import { fileOf } from "../../review/guard/destinations.ts";
import { exitCodes, retyped, UsageError } from "../command.ts";
import { type Choice, openSelected, type Selected } from "./inspect.ts";
import type { Output } from "./output.ts";

/** Each cluster runs up to four tools at once. */
const mostAtOnce = 25;

/** Prints one row for each cluster and target, and returns the exit code. */
export async function showOverview(selected: Selected, output: Output): Promise<number> {
  const { call, choices, compiled } = selected;
  const rows: Row[] = [];
  const waiting = choices.entries();
  const takeTurns = async (): Promise<void> => {
    for (const [index, choice] of waiting) rows[index] = await readChoice(selected, choice, output);
  };
  await Promise.all(Array.from({ length: mostAtOnce }, takeTurns));

  const { program, cluster, targets } = compiled.request;
  for (const resolved of cluster === undefined && targets.length === 0 ? program : [])
    if (!choices.some((choice) => choice.resolved === resolved))
      output.error(`note: skipped ${resolved.deployment.name}, because it has no \`out\`.\n`);

  output.print(call.value("format") === "json" ? renderJsonOverview(rows) : renderOverview(rows));
  return rows.every(isFine) ? exitCodes.success : exitCodes.errors;
}

async function readChoice(all: Selected, choice: Choice, output: Output): Promise<Row> {
  const { deployment } = choice.resolved;
  const target = choice.entry.name;
  const row = { cluster: deployment.name, target, file: fileOf(choice.resolved) };

  // One name can't be a context of both kubectl and Docker.
  const isForOthers =
    !isKubernetes(target) && all.choices.some(({ entry }) => isKubernetes(entry.name));
  const context =
    contextOf(deployment, target) ?? (isForOthers ? undefined : all.environment.context);
  // kubectl's current context would report every cluster that runs elsewhere as not installed.
  if (context === undefined && isKubernetes(target))
    return { ...row, error: "its `target` block names no `context`. Add one, or pass --context" };

  const { request } = all.compiled;
  const narrowed = {
    ...request,
    program: request.program.filter((resolved) => fileOf(resolved) === row.file),
    cluster: row.cluster,
    targets: [choice.entry],
  };
  const selected: Selected = {
    call: retyped(all.call, {
      options: { cluster: row.cluster, target },
      omitted: isKubernetes(target) ? ["engine"] : [],
    }),
    compiled: { ...all.compiled, request: narrowed },
    choices: [choice],
    environment: { ...all.environment, context, machine: withoutTerminal(all.environment.machine) },
  };
  try {
    const cluster = await openSelected(selected, output);
    if (cluster === undefined) return { ...row, error: "its generated files have errors" };
    const emitter = await choice.entry.load();
    return { ...row, ...(await readRow(cluster, () => filesFor(choice.resolved, emitter))) };
  } catch (error) {
    if (error instanceof Failure)
      return { ...row, error: [error.message, ...error.details.slice(-1)].join(": ") };
    if (error instanceof HostError || error instanceof UsageError)
      return { ...row, error: error.message };
    throw error;
  }
}
