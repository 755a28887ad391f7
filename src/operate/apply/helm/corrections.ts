/** The steps around `helm upgrade` for the fields that Helm alone would get wrong. */
import { compareValues, fieldsOf, without } from "../../../base/fields.ts";
import type { View } from "../../../view/view.ts";
import { isDeploymentOf } from "../../cluster/helm/held-replicas.ts";
import { holdOption } from "../../cluster/helm/held-values.ts";
import type { Release } from "../../cluster/helm/release.ts";
import type { Namespace } from "../../cluster/kubernetes/namespace.ts";
import {
  findSame,
  isWorkload,
  type KubeObject,
  lastAppliedKey,
} from "../../cluster/kubernetes/objects.ts";
import { hasSameRules } from "../../cluster/kubernetes/policies.ts";
import { printObjects } from "../../cluster/kubernetes/reader.ts";
import type { Command } from "../../cluster/tools.ts";
import { referTo, replacementStep } from "../kubernetes/removal.ts";
import { commandStep, type Step } from "../steps/step.ts";
import { selectChanged } from "./differences.ts";

export interface Upgrade {
  readonly namespace: Namespace;
  readonly release: Release;
  readonly rendered: readonly KubeObject[];
  readonly live: readonly KubeObject[];
  /** Whether Helm applies this upgrade on the server. */
  readonly isServerSide: boolean;
}

/** Returns the steps that run before the upgrade. */
export function prepareFields(upgrade: Upgrade): readonly Step[] {
  const { namespace, rendered, live, isServerSide } = upgrade;
  const replacements = rendered.flatMap((object) => {
    const current = findSame(live, object);
    if (current === undefined) return [];

    // Helm keeps a rule that somebody has added.
    if (object.kind === "NetworkPolicy" && !hasSameRules(current, object))
      return replacementStep(namespace, current, "/spec", object.spec);

    // The server keeps its default for `rollingUpdate`, and then rejects that field beside `Recreate`.
    const strategy = fieldsOf(object.spec?.strategy);
    const stopsRolling =
      strategy.type === "Recreate" && fieldsOf(current.spec?.strategy).rollingUpdate;
    return isServerSide && stopsRolling
      ? replacementStep(namespace, current, "/spec/strategy", strategy)
      : [];
  });
  return [...replacements, ...keepReplicas(upgrade)];
}

/** Returns the workloads whose count becomes a range. Helm removes `replicas`, and the server would set it to 1. */
function selectLosingCount({ release, rendered, live }: Upgrade): readonly KubeObject[] {
  return live.filter(isWorkload).filter((workload) => {
    const now = findSame(rendered, workload);
    const hadCount =
      findSame(release.objects, workload)?.spec?.replicas !== undefined ||
      release.heldRoles.some((role) => isDeploymentOf(role, workload));
    return (
      hadCount && now && now.spec?.replicas === undefined && Number(workload.spec?.replicas) > 1
    );
  });
}

/** Returns the options with which an upgrade on the client keeps those counts. The groups of a role share one value. */
export function holdReplicas(upgrade: Upgrade, { workloads }: View): Command {
  const counted = upgrade.isServerSide ? [] : selectLosingCount(upgrade);
  return workloads.flatMap(({ name, component }) => {
    const counts = counted
      .filter((workload) => isDeploymentOf(component, workload))
      .map(({ spec }) => Number(spec?.replicas));
    return counts.length === 0 ? [] : holdOption(name, component, Math.max(...counts));
  });
}

function keepReplicas(upgrade: Upgrade): readonly Step[] {
  const { namespace, isServerSide } = upgrade;
  const counted = selectLosingCount(upgrade);
  if (counted.length === 0 || !isServerSide) return [];

  // A field stays as long as it has another owner: kubernetes.io/docs/reference/using-api/server-side-apply.
  const counts = counted.map(({ apiVersion, kind, metadata: { name }, spec }) => ({
    apiVersion,
    kind,
    metadata: { name },
    spec: { replicas: spec?.replicas },
  }));
  const command = [
    "kubectl",
    "apply",
    "--server-side",
    "--field-manager=milvusc",
    "--validate=false",
    "-f",
    "-",
  ];
  const comment = `keeps the replica count of ${counts.map(referTo).join(", ")}`;
  return [{ action: "run", command, input: printObjects(counts, namespace.name), comment }];
}

function withoutCount(object: KubeObject): KubeObject {
  return isWorkload(object) ? { ...object, spec: without(object.spec ?? {}, "replicas") } : object;
}

/**
 * Returns the steps that remove the fields of failed upgrades. Without server-side apply, Helm compares only with the
 * last deployed revision, so it takes them for somebody else's. kubectl removes them if it gets the failed revision
 * as its record.
 */
export function removeFailedFields({
  namespace,
  release,
  rendered,
  live,
  isServerSide,
}: Upgrade): readonly Step[] {
  if (isServerSide) return [];
  const { name } = namespace;

  const hasOtherField = (failed: KubeObject): boolean => {
    const now = findSame(rendered, failed);
    if (now === undefined || !findSame(live, failed) || ["Job", "Secret"].includes(failed.kind))
      return false;
    return compareValues(failed, now).some(({ after }) => after === undefined);
  };

  const attempts = release.attempts.filter(({ revision }) => revision > release.base.revision);
  return attempts.flatMap(({ revision, objects }) => {
    const failed = selectChanged(release.objects, objects).map(withoutCount).filter(hasOtherField);
    if (failed.length === 0) return [];

    const input = printObjects(
      rendered.filter((object) => findSame(failed, object)),
      name,
    );
    const names = failed.map(referTo).join(", ");
    return [
      {
        ...commandStep(["kubectl", "apply", "set-last-applied", "--create-annotation", "-f", "-"]),
        input: printObjects(failed, name),
        comment: `${names} as in revision ${revision}`,
      },
      {
        ...commandStep(["kubectl", "apply", "-f", "-"]),
        input,
        comment: `${names} without the fields of revision ${revision}`,
      },
      { ...commandStep(["kubectl", "annotate", "-f", "-", `${lastAppliedKey}-`]), input },
    ];
  });
}
