/** The namespace: who else may run in it, and what we may therefore do to it. */

import { pathWord, toolText } from "../../src/base/text/shell.ts";
import type { Layout } from "../shared/kubernetes/layout.ts";
import { type KubernetesObject, keptAnnotations } from "../shared/kubernetes/objects.ts";
import { isBuiltInNamespace, namespaceSteps } from "../shared/kubernetes/requirements.ts";
import { applyFile, applyFolder, type InstallStep, printAction } from "../shared/steps.ts";

/** The program says that nothing else runs in the namespace. */
export function isDedicated({ options }: Layout): boolean {
  return options.choiceOf("namespace") === "dedicated";
}

/** A namespace that the program names may hold other applications. One named after the cluster is made for it. */
export function isShared(layout: Layout): boolean {
  const isNamed = layout.options.lastArgumentOf("namespace") !== undefined;
  return !isDedicated(layout) && (isNamed || isBuiltInNamespace(layout.namespace));
}

/** The strictest Pod Security level, which all components support. */
const securityLevel = "restricted";

/**
 * The Namespace. A shared one stays in the output, with the cluster's labels: Argo CD, Flux and `kubectl apply --prune
 * -l` delete a Namespace that they applied once and no longer find, with all that is in it.
 */
export function namespaceObjects(layout: Layout): readonly KubernetesObject[] {
  const { namespace, labels, options } = layout;
  if (options.choiceOf("namespace") === "existing") return [];
  const levels = {
    "pod-security.kubernetes.io/enforce": securityLevel,
    "pod-security.kubernetes.io/warn": securityLevel,
  };
  const metadata = {
    name: namespace,
    labels: isShared(layout) ? labels : { ...labels, ...levels },
    annotations: keptAnnotations(layout),
  };
  return [{ apiVersion: "v1", kind: "Namespace", metadata }];
}

/** Only `dedicated` says that nothing else runs in the namespace. A name such as `prod` is often taken. */
export function restrictionNotes(layout: Layout): readonly string[] {
  if (isDedicated(layout) || isShared(layout)) return [];

  const { namespace } = layout;
  return [
    `This enforces the \`${securityLevel}\` Pod Security level in namespace "${namespace}", ` +
      "which rejects most other pods.",
    `If other applications run in that namespace, first add \`target k8s { namespace ${namespace} existing }\` ` +
      "to the cluster file.",
  ];
}

/** Returns the steps for standard output, which has no Namespace object. */
export function listStreamSteps(layout: Layout): readonly InstallStep[] {
  const { namespace } = layout;
  const kubectl = toolText("kubectl", layout.context);
  const label = `${kubectl} label namespace ${namespace} pod-security.kubernetes.io/enforce=${securityLevel}`;
  const labelling: InstallStep = {
    label: "Before",
    action: label,
    notes: restrictionNotes(layout),
  };
  const build = `milvusc build ${pathWord(layout.deployment.file)} --target k8s`;
  return [
    ...namespaceSteps(layout),
    ...(isShared(layout) ? [] : [labelling]),
    { label: "Start", action: `${build} | ${printAction(applyFile("-"), layout.context)}` },
  ];
}

/** Returns the steps for a folder. Objects have plain names such as `minio`, which a neighbour may have taken. */
export function listSteps(layout: Layout): readonly InstallStep[] {
  const start: InstallStep = { label: "Start", action: applyFolder };
  if (!isShared(layout)) return [{ ...start, notes: restrictionNotes(layout) }];

  const action = ["kubectl", "get", "-k", ".", "--ignore-not-found"];
  const why = "lists existing objects that the next step would change";
  const warning =
    "Don't run `kubectl delete -k .`: it would delete the whole namespace, including other applications.";
  const notes = namespaceObjects(layout).length === 0 ? [] : [warning];
  return [{ label: "Before", action, why, notes }, start];
}
