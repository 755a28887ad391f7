/** Starts Milvus from the files of the cluster file, after a procedure has stopped or deleted it. */

import { applyFile } from "../../../../targets/shared/steps.ts";
import { passwordsFlag } from "../../../review/changes/procedures/passwords.ts";
import { objectsOf, wakeAutoscaled } from "../../apply/kubernetes/applied.ts";
import { resourceStep } from "../../apply/kubernetes/operator.ts";
import { executeStep } from "../../apply/steps/execute.ts";
import { commandStep, type Step } from "../../apply/steps/step.ts";
import { Failure } from "../../cluster/tools.ts";
import { handBack } from "./changes.ts";
import { findObject, type Site } from "./site.ts";
import { forgetStop, pauseKey, pauseOperator, startStores } from "./stopping.ts";
import { listMilvus, readMilvusState } from "./workloads.ts";

/** Writes and applies the files, and waits until Milvus is ready. */
export async function installFiles(site: Site): Promise<void> {
  const { run, own } = site;
  site.notes.stopped = undefined;
  await startStores(site);
  await run.writeFiles();

  if (own.installer === "operator") await resumeOperator(site);
  if (own.installer === "parent") await askOwner(site);
  await run.install();

  if ((await readMilvusState(site)) === "stopped")
    throw new Failure("the files were applied, but Milvus still has no pods", [
      "Check that its Deployments have replicas, and run this command again.",
    ]);
  await forgetStop(site);
  for (const { reference } of await listMilvus(site)) await handBack(site, reference);
}

/** The operator gets the new resource first, or it would start the old version. */
async function resumeOperator(site: Site): Promise<void> {
  const resource = await findObject(site, `milvus/${site.namespace.instance}`);
  if (resource?.metadata.annotations?.[pauseKey] === undefined) return;

  await applyResource(site);
  await pauseOperator(site, false);
}

/** Applies the operator's resource and the files next to it. It doesn't wait. */
export async function applyResource(site: Site): Promise<void> {
  await applyOtherFiles(site);
  await runSteps(site, [resourceStep(site.run.session.built)]);
}

/** Only the owner knows where the parent chart is, and which other values it needs. */
export async function askOwner(site: Site): Promise<void> {
  const { run, namespace } = site;
  const { view } = run.session.built;
  await applyOtherFiles(site);
  const passwords = view.passwords ? ` and${passwordsFlag(view)}` : "";
  await run.ask(
    `In another terminal, upgrade release ${namespace.instance} with its own chart${passwords}`,
  );

  const written = objectsOf(view.files.slice(1));
  for (const { object } of await listMilvus(site))
    await runSteps(site, wakeAutoscaled(namespace, object, written));
}

/** Applies all files but the main one. This comes first, because new roles need their NetworkPolicies. */
export function applyOtherFiles(site: Site): Promise<void> {
  const { view, folder } = site.run.session.built;
  const names = view.files.slice(1).map(({ source }) => source.name.replace(/^.*[\\/]/s, ""));
  return runSteps(
    site,
    names.map((name) => commandStep(applyFile(name), folder)),
  );
}

/** Runs steps of `apply` under the lock of the job. */
export async function runSteps({ lock, namespace }: Site, steps: readonly Step[]): Promise<void> {
  for (const step of steps) {
    await lock.check();
    await executeStep(namespace.tools, step);
  }
}
