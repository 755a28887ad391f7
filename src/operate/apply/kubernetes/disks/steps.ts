/** The steps that resize a PVC and create a StatefulSet again, and their dry runs. */
import { defineNotices, message } from "../../../../base/diagnostics/notice.ts";
import { without } from "../../../../base/fields.ts";
import { listed } from "../../../../base/text/lists.ts";
import { type DryRunError, parseErrors } from "../../../cluster/kubernetes/dry-run.ts";
import type { Namespace } from "../../../cluster/kubernetes/namespace.ts";
import { type KubeObject, lastAppliedKey, titleOf } from "../../../cluster/kubernetes/objects.ts";
import type { Findings, Refusal } from "../../installer.ts";
import { identify, type Step } from "../../steps/step.ts";
import { referTo, replacementStep } from "../removal.ts";

const notice = defineNotices({
  "claim-growth": {
    effect: "none",
    text: message`whether the PVCs can grow`,
    why: message`${"reason"}`,
  },
});

export interface Growth {
  readonly claim: KubeObject;
  readonly from: string;
  readonly to: string;
  /** kubectl, Helm or the operator resizes such a PVC itself. */
  readonly isByInstaller: boolean;
}

const sizePath = "/spec/resources/requests/storage";

export function growthStep(namespace: Namespace, { claim, to }: Growth): Step {
  return replacementStep(namespace, claim, sizePath, to);
}

/**
 * Returns the steps that replace a StatefulSet by `renewed`, which is the live object with other disks. One from the
 * files would lack the mark of `rollout restart` and the fields that people have added, and so replace its pods.
 */
export function recreationSteps(namespace: Namespace, renewed: KubeObject): readonly Step[] {
  return [
    { action: "delete", objects: [identify(renewed, namespace.name)], orphansPods: true },
    ...creationSteps(namespace, renewed),
  ];
}

/** Returns the steps that create a deleted StatefulSet again. */
export function creationSteps(namespace: Namespace, renewed: KubeObject): readonly Step[] {
  const { managedFields } = renewed.metadata;
  const record = renewed.metadata.annotations?.[lastAppliedKey];
  const patch = namespace.kubectl("patch", referTo(renewed), "--type=merge");
  // Whoever creates an object owns all its fields, and Helm could then remove none of them.
  const handBack: Step = {
    action: "run",
    command: [...patch, `--patch=${JSON.stringify({ metadata: { managedFields } })}`],
    shown: patch,
    comment: "restores its previous managedFields",
  };

  return [
    {
      action: "run",
      ...requestCreation(renewed),
      comment: `recreates ${referTo(renewed)} with the new disk settings`,
    },
    ...(record ? [restoreRecord(record)] : []),
    ...(managedFields ? [handBack] : []),
  ];
}

function restoreRecord(input: string): Step {
  const command = ["kubectl", "apply", "set-last-applied", "--create-annotation", "-f", "-"];
  return { action: "run", command, input, comment: "restores its last-applied configuration" };
}

function requestCreation({ apiVersion, kind, metadata, spec }: KubeObject) {
  const { name, namespace, labels, ownerReferences } = metadata;
  // `kubectl create` would fill this record with all live fields, and the next apply would remove those of others.
  const annotations = without(metadata.annotations ?? {}, lastAppliedKey);
  const object = {
    apiVersion,
    kind,
    metadata: { name, namespace, labels, annotations, ownerReferences },
    spec,
  };
  return { command: ["kubectl", "create", "-f", "-"], input: JSON.stringify(object) };
}

/** Returns what the server says to the steps. It knows whether a class can expand, which few users may read. */
export async function trySteps(
  namespace: Namespace,
  growths: readonly Growth[],
  renewed: readonly KubeObject[],
): Promise<Omit<Findings, "warnings">> {
  const answers = await Promise.all(growths.map((growth) => tryGrowth(namespace, growth)));
  const errors = answers.flat();

  // The plan of a user who may only read is no refusal. A run would fail at its first step.
  const forbidden = errors.find(({ cause }) => cause === "forbidden");
  if (forbidden)
    return { refusals: [], unchecked: [notice("claim-growth", { reason: forbidden.message })] };

  const ofCreations = await Promise.all(renewed.map((object) => tryCreation(namespace, object)));
  return { refusals: [...refuseGrowths(errors), ...ofCreations.flat()], unchecked: [] };
}

async function tryGrowth(
  namespace: Namespace,
  growth: Growth,
): Promise<readonly (DryRunError & Growth)[]> {
  const patch = JSON.stringify([{ op: "replace", path: sizePath, value: growth.to }]);
  const command = namespace.kubectl(
    "patch",
    referTo(growth.claim),
    "--type=json",
    "-p",
    patch,
    "--dry-run=server",
  );
  const ended = await namespace.tools.attempt(command);
  return ended.status === 0
    ? []
    : parseErrors(command, ended).map((error) => ({ ...error, ...growth }));
}

function refuseGrowths(errors: readonly (DryRunError & Growth)[]): readonly Refusal[] {
  const explain = ({ claim, from, to, message }: DryRunError & Growth): string => {
    const answer =
      claim.status?.phase === "Bound"
        ? message.replace(/^.* is forbidden: /, "")
        : "it isn't bound to a volume yet";
    return `can't grow from ${from} to ${to}: ${answer}`;
  };

  return [...Map.groupBy(errors, explain)].map(([explanation, same]): Refusal => {
    const reason = `${listed(same.map(({ claim }) => titleOf(claim)))} ${explanation}`;
    if (same.some(({ message }) => /exceeded quota|usage per/.test(message)))
      return {
        code: "exceeded-quota",
        reason,
        remedy: ["Raise the limit, or request less in the cluster file."],
      };

    const remedy = [
      "Ask your Kubernetes administrator to set `allowVolumeExpansion: true` on the storage class.",
    ];
    return { code: "unexpandable-claim", reason, remedy };
  });
}

/** A policy may be newer than the StatefulSet. The server checks the name and the quota last. */
async function tryCreation({ tools }: Namespace, renewed: KubeObject): Promise<readonly Refusal[]> {
  const { command, input } = requestCreation(renewed);
  const ended = await tools.attempt([...command, "--dry-run=server"], { input });
  if (ended.status === 0 || /\(AlreadyExists\)|exceeded quota/.test(ended.errors)) return [];

  return parseErrors(command, ended).map(({ cause, message }) => ({
    code: cause === "forbidden" ? "missing-right" : "rejected-object",
    reason: `${titleOf(renewed)} has to be recreated, but the API server would reject that: ${message}`,
    remedy: ["Fix this error first, then change the disk."],
  }));
}
