/** The checks before Milvus stops, beyond those that `apply` makes for its plan. */

import { renderNotice } from "../../../base/diagnostics/notice.ts";
import { fieldsOf, listOf } from "../../../base/fields.ts";
import { listed } from "../../../base/text/lists.ts";
import type { Findings } from "../../apply/installer.ts";
import { judgeRights } from "../../apply/kubernetes/checks/access.ts";
import { checkAdmission } from "../../apply/kubernetes/checks/admission.ts";
import { planRollout } from "../../apply/kubernetes/checks/planned-rollout.ts";
import { managerOf, readArgoApplication } from "../../apply/kubernetes/refusals.ts";
import { type DryRunError, parseErrors } from "../../cluster/kubernetes/dry-run.ts";
import type { KubeObject } from "../../cluster/kubernetes/objects.ts";
import { errorLines, printObjects } from "../../cluster/kubernetes/reader.ts";
import { type Command, Failure } from "../../cluster/tools.ts";
import { findObject, type Reference, type Site } from "./site.ts";
import { countReplicas } from "./stopping.ts";
import { isOwn, listMilvus, listMilvusPods, listWorkloads, refuseForeign } from "./workloads.ts";

/** Prints what wasn't checked, and throws the first refusal. */
export function requireFindings(
  site: Site,
  { refusals = [], unchecked = [] }: Partial<Findings>,
): void {
  for (const gap of unchecked) site.run.print(`Not checked: ${renderNotice(gap)}`);
  const [refusal] = refusals;
  if (refusal) throw new Failure(refusal.reason, refusal.remedy);
}

/**
 * Throws unless the user may stop the cluster's workloads and delete its PVCs, and also the `deleted` objects. Dry runs
 * tell. The trial copy shows whether the user may create PVCs and pods.
 */
export async function checkRights(
  site: Site,
  claims: readonly string[],
  deleted: readonly Reference[] = [],
): Promise<void> {
  const { namespace } = site;
  const ask = async (...words: Command): Promise<readonly DryRunError[]> => {
    const command = namespace.kubectl(...words, "--dry-run=server");
    const ended = await namespace.tools.attempt(command);
    return ended.status === 0 ? [] : parseErrors(command, ended);
  };

  const workloads = (await listWorkloads(site)).filter(isOwn);
  const patched = [...Map.groupBy(workloads, ({ object }) => object.kind).values()].flatMap(
    ([first]) => first?.reference ?? [],
  );
  const doomed = [...claims.map((claim) => `pvc/${claim}`), ...deleted];
  const errors = await Promise.all([
    ...patched.map((reference) => ask("patch", reference, "--type=merge", "-p", "{}")),
    doomed.length > 0 ? ask("delete", "--ignore-not-found", ...doomed) : [],
  ]);
  requireFindings(site, judgeRights(errors.flat()));
}

/** The commands that suspend what would start Milvus again. */
export interface Restarters {
  /** For Argo CD or Flux. */
  readonly managers: readonly string[];
  /** For KEDA. */
  readonly scalers: readonly string[];
}

/** Throws unless Milvus is here, and nothing would start it again or write to its stores while it is stopped. */
export async function checkMilvus(site: Site): Promise<Restarters> {
  const { namespace, own, settings } = site;
  const workloads = await listWorkloads(site);
  const milvus = workloads.filter(({ part }) => part === "milvus");
  if (milvus.length === 0)
    throw new Failure(
      `there is no Milvus cluster named "${namespace.instance}" in ${namespace.subject}`,
    );
  const unnamed = workloads.filter(({ part }) => part === "unnamed");
  refuseForeign(site, unnamed, "has the Milvus labels and image");

  const resource =
    own.installer === "operator"
      ? await findObject(site, `milvus/${namespace.instance}`)
      : undefined;
  const objects = [...milvus.map(({ object }) => object), ...(resource ? [resource] : [])];
  const managers = [...new Set(objects.flatMap(adviseSuspension))].sort();
  const scalers = await findScalers(
    site,
    milvus.map(({ reference }) => reference),
  );
  if (managers.length + scalers.length > 0 && !settings.isSuspended)
    throw new Failure("something would restart Milvus while the data is being copied", [
      "Suspend it:",
      ...[...managers, ...scalers].map((command) => `  ${command}`),
      "Then run this command again with SUSPENDED=1 set.",
    ]);
  return { managers, scalers };
}

/** Prints the workloads that a procedure may stop or delete. */
export async function announceWorkloads(site: Site): Promise<void> {
  const names = (await listWorkloads(site)).filter(isOwn).map(({ reference }) => `  ${reference}`);
  if (names.length === 0) return;
  site.run.print(["Only these workloads will be stopped or deleted:", ...names].join("\n"));
}

function adviseSuspension(object: KubeObject): readonly string[] {
  if (managerOf(object) === undefined) return [];

  const { labels = {} } = object.metadata;
  const flux = Object.entries({ kustomize: "kustomization", helm: "helmrelease" }).flatMap(
    ([group, kind]) => {
      const [name, place] = ["name", "namespace"].map(
        (key) => labels[`${group}.toolkit.fluxcd.io/${key}`],
      );
      return name ? `flux suspend ${kind} ${name} --namespace ${place}` : [];
    },
  );
  if (flux.length > 0) return flux;

  const application = readArgoApplication(object)?.replace("_", "/") ?? "APPLICATION";
  return [`argocd app set ${application} --sync-policy none`];
}

/** An autoscaler of Kubernetes leaves a stopped workload alone. One of KEDA doesn't. */
async function findScalers(
  { namespace }: Site,
  milvus: readonly Reference[],
): Promise<readonly string[]> {
  const { objects } = await namespace.tryList("horizontalpodautoscalers");
  return objects.flatMap(({ metadata, spec }) => {
    const { kind, name } = fieldsOf(spec?.scaleTargetRef);
    const scaler = metadata.labels?.["scaledobject.keda.sh/name"];
    if (!scaler || !milvus.includes(`${String(kind).toLowerCase()}/${name}`)) return [];

    const pause = "autoscaling.keda.sh/paused=true";
    return namespace.advice(namespace.kubectl("annotate", "scaledobject", scaler, pause));
  });
}

/** Throws if a backup is running, or if Milvus couldn't start again. */
export async function checkRestart(site: Site): Promise<void> {
  const { namespace, own } = site;
  await tryRestart(
    site,
    (await listMilvus(site)).map(({ object }) => object),
  );
  if (own.backups.length === 0 || (await listMilvusPods(site)).length === 0) return;

  const { objects, forbidden } = await namespace.tryList("cronjobs");
  if (forbidden.length > 0)
    site.run.print(
      "Not checked: whether a backup is running (you don't have permission to list cronjobs)",
    );

  for (const { metadata, status } of objects.filter((job) =>
    own.backups.includes(job.metadata.name),
  )) {
    const jobs = listOf(status?.active).map((job) => String(fieldsOf(job).name));
    if (jobs.length > 0)
      throw new Failure("a backup is running, and stopping Milvus would make it fail", [
        "Wait for it, or cancel it:",
        `  ${namespace.advice(namespace.kubectl("delete", "job", ...jobs))}`,
      ]);
    site.run.print(
      `If CronJob ${metadata.name} starts a backup while Milvus is down, that backup will fail.`,
    );
  }
}

/** A LimitRange or a policy may be newer than the pods of these workloads, and refuse the next ones. */
export async function tryRestart(site: Site, workloads: readonly KubeObject[]): Promise<void> {
  const { namespace } = site;
  const { objects: live, forbidden } = await namespace.tryList("serviceaccounts");
  const rollouts = workloads.map((workload) => ({
    ...planRollout(workload, undefined),
    replicas: countReplicas(workload),
  }));
  const situation = {
    objects: [],
    removed: [],
    live,
    rollouts,
    forbidden,
    unknownKinds: [],
    errors: [],
  };
  requireFindings(site, await checkAdmission(namespace, situation));
}

/** Throws if the server would refuse to create these objects once those that have their names and quota are gone. */
export async function tryCreation(
  { namespace }: Site,
  what: string,
  objects: readonly KubeObject[],
): Promise<void> {
  if (objects.length === 0) return;

  const command = namespace.kubectl("create", "-f", "-", "--dry-run=server", "--validate=false");
  const ended = await namespace.tools.attempt(command, {
    input: printObjects(objects, namespace.name),
  });
  if (ended.status === 0) return;

  const lines = errorLines(ended);
  const others = lines.filter((line) => !/\(AlreadyExists\)|: exceeded quota: /.test(line));
  if (others.length > 0 || lines.length === 0)
    throw new Failure(`Kubernetes would reject ${what}`, others);
}

/** Returns what the user must do after a procedure, to resume what they have suspended. */
export function adviseResumption({ managers, scalers }: Restarters): readonly string[] {
  const tools = [
    ...new Set(managers.map((command) => (command.startsWith("flux") ? "Flux" : "Argo CD"))),
  ];
  return [
    ...(tools.length > 0
      ? [`Push the cluster file and the generated files before you resume ${listed(tools)}.`]
      : []),
    ...(scalers.length > 0
      ? ["To resume KEDA, remove the annotation autoscaling.keda.sh/paused."]
      : []),
  ];
}
