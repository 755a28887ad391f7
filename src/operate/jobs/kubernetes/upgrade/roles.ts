/** Gives the roles the image of the cluster file, one after the other, in the order that Milvus recommends. */

import type { RoleComponents } from "../../../../review/changes/platform.ts";
import { objectsOf } from "../../../apply/kubernetes/applied.ts";
import { isTerminating, selectPods } from "../../../apply/kubernetes/checks/pods.ts";
import { commandStep, type Step } from "../../../apply/steps/step.ts";
import type { KubeObject } from "../../../cluster/kubernetes/objects.ts";
import { componentLabel } from "../../../cluster/kubernetes/ownership.ts";
import { printObjects } from "../../../cluster/kubernetes/reader.ts";
import { fieldManager } from "../../../cluster/kubernetes/requests.ts";
import { chartDeployments } from "../../../scripts/kubernetes/own-workloads.ts";
import { isMilvus } from "../../../scripts/kubernetes/workloads.ts";
import { rolesOf } from "../../../scripts/upgrade/rolling.ts";
import { handBack } from "../changes.ts";
import { applyOtherFiles, applyResource, askOwner, runSteps } from "../install.ts";
import { type Reference, type Site, waitUntil } from "../site.ts";
import { awaitReady, awaitWorkloads } from "../stopping.ts";
import { listMilvus } from "../workloads.ts";

const daySeconds = 86_400;

/** Writes the files, replaces the roles, and then applies whatever else has changed. */
export async function replaceRoles(site: Site): Promise<void> {
  const { run, own } = site;
  await run.writeFiles();
  if (own.installer === "operator") await waitForOperator(site);
  else if (own.installer === "manifests") await applyRoles(site);
  else await setImages(site);

  if (own.installer === "parent") await askOwner(site);
  await run.install();
  for (const { reference } of await listMilvus(site)) await handBack(site, reference);
}

/** The roles take as long as they need to hand over their work, unless the user has set `--timeout`. */
function chooseLimit({ run: { session } }: Site): number {
  return session.request.hasOwnTimeout ? session.environment.seconds : daySeconds;
}

/** The operator has the order itself. */
async function waitForOperator(site: Site): Promise<void> {
  await applyResource(site);
  await awaitReady(site, () => site.run.session.installer.progress(), chooseLimit(site));
}

async function applyRoles(site: Site): Promise<void> {
  const { built } = site.run.session;
  const roles = rolesOf(built);
  // `apply` decides itself whether the Namespace is ours, and replaces the Jobs.
  const objects = objectsOf(built.view.files).filter(
    ({ kind }) => !["Kustomization", "Namespace", "Job"].includes(kind),
  );
  const isOf = ({ components }: RoleComponents, { metadata }: KubeObject): boolean =>
    components.includes(metadata.labels?.[componentLabel] ?? "");
  const toStep = (selected: readonly KubeObject[]): Step => ({
    ...commandStep(["kubectl", "apply", "-f", "-"]),
    input: printObjects(selected, site.namespace.name),
  });

  await runSteps(site, [
    toStep(objects.filter((object) => !roles.some((role) => isOf(role, object)))),
  ]);
  for (const role of roles) {
    const references = role.components.flatMap((name) => [
      `deployment/${name}`,
      `statefulset/${name}`,
    ]);
    await replaceRole(
      site,
      role,
      toStep(objects.filter((object) => isOf(role, object))),
      references,
    );
  }
}

/** The chart has one image for all roles, so this does what Milvus' rollingUpdate.sh does. */
async function setImages(site: Site): Promise<void> {
  const { namespace, run } = site;
  const { built } = run.session;
  const image = built.view.workloads.find(isMilvus)?.image?.text;
  await applyOtherFiles(site);

  for (const role of rolesOf(built)) {
    const references = chartDeployments(built.view, role.role);
    // The chart names each container after its role.
    const words = [`--field-manager=${fieldManager}`, ...references, `${role.role}=${image}`];
    await replaceRole(
      site,
      role,
      commandStep(namespace.kubectl("set", "image", ...words)),
      references,
    );
  }
}

/** A rollout ends while the old pods are still handing over their work, so this also waits until they are gone. */
async function replaceRole(
  site: Site,
  { role }: RoleComponents,
  step: Step,
  references: readonly Reference[],
): Promise<void> {
  const { run, namespace } = site;
  run.print(`Replacing ${role}.`);
  await runSteps(site, [step]);

  const workloads = (await listMilvus(site))
    .filter(({ reference }) => references.includes(reference))
    .map(({ object }) => object);
  await awaitWorkloads(site, workloads, chooseLimit(site));
  await waitUntil(site, async () => {
    const pods = await namespace.list("pods");
    const old = workloads.flatMap((workload) => selectPods(workload, pods)).filter(isTerminating);
    run.showAmount(old.length > 0 ? `waiting for the old pods of ${role} to stop` : "");
    return old.length === 0;
  });
}
