/** What an object of Kubernetes must have, beyond the fields that its schema requires. */

import { suggest } from "../../../base/diagnostics/suggest.ts";
import { once } from "../../../base/text/once.ts";
import { apiVersions, kubernetesSchema, otherVersions } from "../../../catalog/fields.ts";
import { isKustomization } from "../../../view/kubernetes/kustomize.ts";
import { isMilvusResource } from "../../../view/kubernetes/objects.ts";
import { entriesAt, get, textAt, type YamlNode } from "../../../view/node.ts";
import type { View } from "../../../view/view.ts";
import { hasLabels, isWhole, podOf, templateOf } from "../pods.ts";
import type { Part } from "./fields.ts";
import { nodesAt } from "./nodes-at.ts";
import { type Demand, type Problem, where } from "./problems.ts";

export const handlers = "httpGet|tcpSocket|grpc|exec";

/** Demands a field that is required only in some cases, or one of several. */
function needs(types: string, path: string, applies?: (node: YamlNode) => unknown): Demand {
  const [first = ""] = path.split("|");
  const isThere = (node: YamlNode) =>
    nodesAt(node, path).some(([, one]) => one.items?.length !== 0);
  return where(
    types,
    (node, { isBroken }) => !isBroken && (applies?.(node) ?? !applies) && !isThere(node),
    `is missing "${first}"`,
    `Add \`${first}\`${first === path ? "" : " or an alternative"}.`,
  );
}

/** Demands that a patch of Kustomize need not meet. */
export const onWhole = (): readonly Demand[] => [
  where(
    "DeploymentSpec.selector.matchLabels StatefulSetSpec.selector.matchLabels",
    (labels, { node, isBroken }) =>
      !isBroken && get(node, "template") && !hasLabels(get(node, "template"), labels),
    "doesn't match the pod's labels",
    "Put the same labels in `template.metadata.labels`.",
  ),
  needs("DeploymentSpec.selector StatefulSetSpec.selector", "matchLabels|matchExpressions.*"),
  needs([...apiVersions.keys()].join(" "), "metadata.name|generateName"),
  { ...needs("Container", "image"), isUncertain: true },
  needs("Probe", handlers),
  needs("LifecycleHandler", "exec|httpGet|sleep|tcpSocket"),
  needs("EnvFromSource", "configMapRef|secretRef"),
  needs("EnvVarSource", "secretKeyRef|configMapKeyRef|fieldRef|resourceFieldRef|fileKeyRef"),
  needs("IngressBackend", "service|resource"),
  needs("IngressSpec", "rules|defaultBackend"),
  needs("HTTPIngressPath", "path", (path) => textAt(path, "pathType") !== "ImplementationSpecific"),
  needs("MetricSpec", "resource|pods|object|external|containerResource"),
  needs("MetricTarget", "averageUtilization|averageValue|value"),
  needs("NodeSelectorRequirement LabelSelectorRequirement", "values", (one) =>
    /In$/.test(textAt(one, "operator") ?? ""),
  ),
  needs("Toleration", "key", (one) => textAt(one, "operator") !== "Exists"),
  where(
    "PersistentVolumeSpec",
    (spec, { isBroken }) =>
      !isBroken &&
      entriesAt(spec).every(
        ([key, { fields }]) => !fields || /^(?:capacity|claimRef|nodeAffinity)$/.test(key),
      ),
    "is missing a volume source",
    "Add `csi`, `nfs`, `local` or `hostPath`.",
  ),
  needs("NetworkPolicyPeer", "podSelector|namespaceSelector|ipBlock"),
  needs("ServiceBackendPort", "number|name"),
  needs("PersistentVolumeClaimSpec", "resources.requests.storage"),
  needs("PersistentVolumeSpec", "capacity.storage"),
  needs("PersistentVolumeSpec", "nodeAffinity", (spec) => get(spec, "local")),
  needs("JobSpec.template.spec", "restartPolicy"),
  needs(
    "ServiceSpec",
    "ports",
    (spec) => textAt(spec, "clusterIP") !== "None" && textAt(spec, "type") !== "ExternalName",
  ),
  where(
    "ServiceSpec.ports",
    ({ items = [] }, { isBroken }) =>
      !isBroken && items.length > 1 && items.some((one) => !get(one, "name")),
    "has more than one entry, so each one needs a name",
    "Give each port a `name`.",
  ),
];

/** Whether the files have patches of Kustomize, or leave labels and selectors to it. */
export const isPatched = once(({ files, workloads, neighbours, isPlain }: View): boolean => {
  const keys = files.filter(isKustomization).flatMap(({ documents }) => entriesAt(documents[0]));
  return (
    keys.some(([key]) => /^(?:patches|components|commonLabels|labels)/.test(key)) ||
    [...workloads, ...neighbours].some(
      (one) =>
        podOf(one) &&
        !one.isTask &&
        !isWhole(one.node) &&
        !(one.image && (isPlain || get(templateOf(one), "metadata", "labels"))),
    )
  );
});

/** A wrong `apiVersion` or `kind`, with which no type applies. */
export function headProblems(node: YamlNode): readonly Problem[] {
  const part: Part = { tool: "Kubernetes", schema: kubernetesSchema, node };
  const [version, kind] = [textAt(node, "apiVersion"), textAt(node, "kind")];
  const wanted = apiVersions.get(kind ?? "");
  const at = (key: string, problem: string, help: string): readonly Problem[] => [
    { part, key, node: get(node, key) as YamlNode, problem, help },
  ];
  if (version === undefined) {
    const [near] = entriesAt(node).find(([key]) => /^api.?version$/i.test(key)) ?? [];
    const help = near ? `Rename \`${near}\` to \`apiVersion\`.` : `Add \`apiVersion: ${wanted}\`.`;
    return wanted ? at("kind", 'needs "apiVersion" next to it', help) : [];
  }
  if (kind === undefined)
    return get(node, "metadata")
      ? at("apiVersion", 'needs "kind" next to it', "Add the object's `kind`.")
      : [];
  // A group with a domain belongs to an extension, whose kinds may have the same names.
  const isExtension =
    /\..*\//.test(version) &&
    !/^(?:networking\.k8s|milvus)\.io\//i.test(version) &&
    !isMilvusResource(node);
  if (isExtension || /[${]/.test(version + kind) || otherVersions.includes(version)) return [];
  // The operator defines this former kind only in v1alpha1.
  if (kind === "MilvusCluster")
    return at(
      "kind",
      `can't be "${kind}" in ${version}`,
      "Use `kind: Milvus`, with `mode: cluster` in `spec`.",
    );
  if (wanted === undefined) {
    const kinds = [...apiVersions].filter(([, one]) => one === version).map(([name]) => name);
    const near = suggest(kind, kinds);
    const isTypo = near?.only && (kind.length > 4 || kind.length === near.name.length);
    if (isTypo) return at("kind", `can't be "${kind}"`, `Did you mean \`${near.name}\`?`);
    return /^[A-Z]/.test(kind)
      ? []
      : at("kind", `can't be "${kind}"`, "Start the kind with a capital letter.");
  }
  return version === wanted
    ? []
    : at("apiVersion", `can't be "${version}" for this kind of object`, `Use \`${wanted}\`.`);
}
