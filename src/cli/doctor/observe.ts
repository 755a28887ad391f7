/** Turns the command line of `doctor` into a search for one cluster, and returns the observations of that. */

import type { Machine } from "../../base/host/machine.ts";
import { readFilePassword } from "../../operate/apply/passwords.ts";
import { withOwner } from "../../operate/cluster/deployment.ts";
import { findProject } from "../../operate/cluster/docker/find.ts";
import { findNamespace } from "../../operate/cluster/kubernetes/find.ts";
import type { Files, Observations } from "../../operate/cluster/observations/observations.ts";
import { createSessions, type Reach } from "../../operate/cluster/session.ts";
import type { LogChoice } from "../../operate/doctor/diagnosis.ts";
import {
  type Examination,
  type Observed,
  observeNamespace,
  observeProject,
  withoutPasswords,
  withProgram,
} from "../../operate/doctor/observe.ts";
import { gates } from "../../operate/doctor/verdict.ts";
import { type Call, UsageError, workspaceOf } from "../command.ts";
import { tokenOf, writeIfSafe } from "./client.ts";
import { findDeployments } from "./deployment.ts";
import { readProgram, resolveSource } from "./program.ts";

export interface Listener {
  /** Called once, before anything of the cluster is asked. */
  onSubject(subject: string): void;
  onProgress(done: number, all: number): void;
  readonly logs?: LogChoice;
  /** The seconds of `--timeout`. */
  readonly seconds?: number | undefined;
}

/** The observations have no passwords. */
export async function observe(
  call: Call,
  machine: Machine,
  listener: Listener,
): Promise<Observations> {
  const token = tokenOf(call);
  const observed = await collect(call, machine, listener, token);
  const { files } = observed.seen;
  const seen = withProgram(observed, files && (await readProgram(call, files)));
  const hidden = withoutPasswords(seen, observed, token);
  if (!call.has("write")) return hidden;

  const write = await writeIfSafe({ ...observed, seen: hidden }, observed.view);
  return withoutPasswords({ ...seen, write }, observed, token);
}

async function collect(
  call: Call,
  machine: Machine,
  { onSubject, onProgress, logs, seconds }: Listener,
  token: string | undefined,
): Promise<Observed> {
  const { host, operands, has, value } = call;
  const workspace = workspaceOf(call);
  const deployments = await findDeployments(call, operands);
  const all = await Promise.all(deployments.map((deployment) => withOwner(workspace, deployment)));
  const onEngine = all.filter(({ files }) => files.target === "compose");

  const isEngineNamed = has("engine") || has("project");
  const isClusterNamed = has("namespace") || has("release");
  if (isEngineNamed && isClusterNamed)
    throw new UsageError(
      "can't combine --engine or --project (for Docker and Podman) with --namespace or --release (for Kubernetes)",
    );

  const open = createSessions(machine, onProgress, seconds, reachOf(call));
  const examination: Examination = { open, token, logs, onSubject };
  const context = value("context");
  const isKubernetes =
    isClusterNamed ||
    (!isEngineNamed && onEngine.length === 0 && (all.length > 0 || has("context")));
  if (isKubernetes) {
    const others = all.filter((deployment) => !onEngine.includes(deployment));
    const query = { context, namespace: value("namespace"), release: value("release") };
    const found = await findNamespace(others, query, open);
    return await observeNamespace(found, examination, readFilePassword(host, found.deployment));
  }

  const query = {
    context,
    engine: value("engine"),
    name: value("project"),
    folder: operands[0],
    hasNamedFiles: operands.some((path) => host.kindFollowingLinks(path) !== "directory"),
    resolveSource: (files: Files) => resolveSource(call, files),
  };
  return await observeProject(await findProject(workspace, onEngine, query, open), examination);
}

/** A gate asks each collection. Without `--timeout`, it has the time for that. */
function reachOf(call: Call): Reach {
  const asksAll = gates.some((gate) => call.has(gate));
  return { asksAll, isPatient: asksAll && !call.has("timeout") };
}
