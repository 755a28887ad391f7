/** Plans the fields that the chart has no value for: the patches that a Deployment lacks, and those that must go. */

import { chartSeconds, type Patch } from "../../../../targets/helm/header.ts";
import { compareValues, type Fields, fieldsOf } from "../../../base/fields.ts";
import { drainFields, graceFields } from "../../../ir/chart-patches.ts";
import type { Change } from "../../../review/changes/kind.ts";
import type { Grace } from "../../../review/changes/stop-times.ts";
import { findSame, type KubeObject, titleOf } from "../../cluster/kubernetes/objects.ts";
import { changedFields, type FieldChange, inObject } from "../fields.ts";
import { readRole } from "../kubernetes/pruning/leftovers.ts";
import { describeRestart } from "./differences.ts";

export interface PatchPlan {
  readonly patches: readonly Patch[];
  readonly changes: readonly Change[];
  readonly fields: readonly FieldChange[];
}

const graceKey = "terminationGracePeriodSeconds";

/** Returns the patches to run after the upgrade, each for only the Deployments that it changes. */
export function planPatches(
  wanted: readonly Patch[],
  rendered: readonly KubeObject[],
  live: readonly KubeObject[],
): PatchPlan {
  const deployments = rendered.filter(({ kind }) => kind === "Deployment");
  const named = (name: string): KubeObject | undefined =>
    deployments.find(({ metadata }) => metadata.name === name);
  const lacks = (name: string, { fields }: Patch): boolean => {
    const deployment = named(name);
    return deployment !== undefined && !hasFields(findSame(live, deployment), fields);
  };
  const patches = [
    ...wanted.map((patch) => ({
      ...patch,
      deployments: patch.deployments.filter((name) => lacks(name, patch)),
    })),
    ...planUndoing(wanted, deployments, live),
  ].filter((patch) => patch.deployments.length > 0);

  const effects = deployments.flatMap((deployment) => {
    const current = findSame(live, deployment);
    const own = patches.filter((patch) => patch.deployments.includes(deployment.metadata.name));
    return current ? own.map((patch) => ({ deployment, current, patch })) : [];
  });
  return {
    patches,
    changes: effects.map(({ deployment, patch }) =>
      describeRestart(deployment, `will restart, because its ${patch.subject} changed`),
    ),
    fields: effects
      .filter(({ patch }) => patch.subject === "stop timeout")
      .flatMap(({ current, patch }) => {
        const [from, to] = [current, patch.fields].map(
          (side) => readPod(side)[graceKey] ?? chartSeconds,
        );
        return inObject(titleOf(current), changedFields({ [graceKey]: from }, { [graceKey]: to }));
      }),
  };
}

/** Returns the time that the installed Deployments of a role get to stop, whoever has set it. */
export function installedGrace(live: readonly KubeObject[]): Grace {
  return ({ component }) => {
    const times = live
      .filter((object) => readRole(object) === component)
      .map((deployment) => Number(readPod(deployment)[graceKey] ?? chartSeconds));
    return times.length > 0 ? Math.min(...times) : undefined;
  };
}

/** Returns each Deployment of the patch, with only the patched fields. */
export function listPatchedObjects({ deployments, fields }: Patch): readonly KubeObject[] {
  return deployments.map((name) => ({
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name },
    ...fields,
  }));
}

/** Helm leaves a patched field alone, also when the program no longer has the patch. */
function planUndoing(
  wanted: readonly Patch[],
  deployments: readonly KubeObject[],
  live: readonly KubeObject[],
): readonly Patch[] {
  const select = (
    subject: Patch["subject"],
    isPatched: (object: KubeObject) => boolean,
  ): readonly string[] =>
    deployments
      .filter((deployment) => {
        const current = findSame(live, deployment);
        return readRole(deployment) && current && isPatched(current);
      })
      .map(({ metadata }) => metadata.name)
      .filter(
        (name) =>
          !wanted.some((patch) => patch.subject === subject && patch.deployments.includes(name)),
      );

  const hasGrace = (current: KubeObject): boolean =>
    wasPatched(current, graceKey) && readPod(current)[graceKey] !== chartSeconds;
  const hasDelay = (current: KubeObject): boolean =>
    wasPatched(current, "preStop") && hasFields(current, drainFields("proxy"));

  const why = "the cluster file no longer sets it";
  return [
    {
      subject: "stop timeout",
      deployments: select("stop timeout", hasGrace),
      fields: graceFields(chartSeconds),
      why,
    },
    {
      subject: "delay before the stop",
      deployments: select("delay before the stop", hasDelay),
      fields: drainFields("proxy", null),
      why,
    },
  ];
}

/** The server records who has set a field. One that a webhook or a copied chart has set is not ours to undo. */
function wasPatched({ metadata: { managedFields = [] } }: KubeObject, key: string): boolean {
  const managers = managedFields.filter((entry) => JSON.stringify(entry).includes(`"f:${key}"`));
  return managers.length > 0 && managers.every(({ manager }) => manager === "kubectl-patch");
}

function hasFields(object: KubeObject | undefined, fields: object): boolean {
  return compareValues(object, fields).every(({ after }) => after === undefined);
}

function readPod(workload: object): Fields {
  return fieldsOf(fieldsOf(fieldsOf(fieldsOf(workload).spec).template).spec);
}
