/** Values and combinations of fields that Compose or the API server refuses. */
import { resourcesOf } from "../../read/kubernetes/resources.ts";
import { get, itemsAt, textAt, type YamlNode } from "../../read/node.ts";
import type { View, Workload } from "../../read/view.ts";
import { groupBy } from "../../text/lists.ts";
import { hasLabels, podOf, templateOf } from "../pods.ts";
import { nodesAt, ownObjects } from "./fields.ts";

export interface Problem {
  readonly key: string;
  readonly node: YamlNode;
  /** What follows the key in the message. */
  readonly problem: string;
  readonly help: string;
}

type Found = readonly (readonly [key: string, node: YamlNode])[];

function where(
  found: Found,
  isWrong: (node: YamlNode) => unknown,
  problem: string,
  help: string,
): readonly Problem[] {
  return found
    .filter(([, node]) => isWrong(node))
    .map(([key, node]) => ({ key, node, problem, help }));
}

export function composeProblems({ root, workloads, neighbours }: View): readonly Problem[] {
  const all = [...workloads, ...neighbours];
  const names = groupBy(
    all.filter(({ count }) => count > 0).flatMap(({ node }) => nodesAt(node, "container_name")),
    ([, one]) => textAt(one),
  );
  return [
    ...where(
      nodesAt(root, "services.*.healthcheck.test"),
      ({ items: [first] = [] }) =>
        first && !/^(?:CMD|CMD-SHELL|NONE)$|\$/.test(textAt(first) ?? ""),
      "must start with CMD, CMD-SHELL or NONE",
      "Put `CMD` before the command.",
    ),
    ...where(
      nodesAt(root, "services.*.healthcheck.interval|timeout|start_period"),
      (one) => /^[1-9]\d*$/.test(textAt(one) ?? ""),
      "has no unit",
      "Write the seconds as `30s`.",
    ),
    ...where(
      [
        ...nodesAt(root, "services.*.mem_limit|mem_reservation|shm_size"),
        ...nodesAt(root, "services.*.deploy.resources.*.memory"),
      ],
      (one) => !/^[\d.]+ ?(?:[kmgtp](?:i?b)?|b)?$|\$/i.test(textAt(one) ?? ""),
      "is not a size",
      "Write it as `8g`.",
    ),
    ...where(
      [...names.values()].flatMap((same) => same.slice(1)),
      () => true,
      "is used twice",
      "Give each container its own name.",
    ),
    ...all.flatMap((workload) => serviceProblems(workload, all)),
  ];
}

function serviceProblems(workload: Workload, all: readonly Workload[]): readonly Problem[] {
  const { node, count } = workload;
  return [
    ...where(
      nodesAt(node, "container_name"),
      () => count > 1,
      `cannot be shared by ${count} replicas`,
      "Remove `container_name`.",
    ),
    ...where(
      nodesAt(node, "network_mode"),
      () => get(node, "networks"),
      'cannot be combined with "networks"',
      "Remove one of them.",
    ),
    ...where(
      nodesAt(node, "depends_on"),
      () => workload.product === "milvus" && waitsForItself(workload, all),
      "leads back to this service",
      "Remove one of the waits.",
    ),
  ];
}

function waitsForItself({ name, waitsFor = [] }: Workload, all: readonly Workload[]): boolean {
  const awaited = new Set(waitsFor.map(({ workload }) => workload));
  for (const next of awaited)
    for (const { workload } of all.find((one) => one.name === next)?.waitsFor ?? [])
      awaited.add(workload);
  return awaited.has(name);
}

export function objectProblems(view: View): readonly Problem[] {
  const { target, root, workloads } = view;
  const roles = workloads.filter(({ product }) => product === "milvus").map(({ node }) => node);
  const containers =
    target === "k8s"
      ? workloads.flatMap((one) => itemsAt(podOf(one), "containers"))
      : [...roles, get(root, "spec", "components")];
  return [
    ...[...new Set(containers)].flatMap(containerProblems),
    ...workloads.flatMap((one) =>
      where(
        nodesAt(templateOf(one) && one.node, "spec.selector.matchLabels"),
        (labels) => !hasLabels(templateOf(one), labels),
        "does not match the labels of the pod",
        "Write the same labels in `template.metadata.labels`.",
      ),
    ),
    ...(target === "k8s" ? ownObjects(view) : []).flatMap(otherProblems),
  ];
}

const quantity = /^[+-]?[\d.]+(?:[eE][+-]?\d+|[numkMGTPE]|[KMGTPE]i)?$|\$/;

function quantityProblems(found: Found): readonly Problem[] {
  return where(
    found,
    (one) => !quantity.test(textAt(one) ?? "0"),
    "is not a quantity",
    "Write sizes as `8Gi`, and cores as `2` or `500m`.",
  );
}

function containerProblems(container: YamlNode | undefined): readonly Problem[] {
  const { limits, requests } = resourcesOf(get(container, "resources"));
  return [
    ...where(
      nodesAt(container, "env|extraEnv.*.value"),
      ({ value }) => typeof value !== "string",
      "must be text",
      "Put the value in double quotes.",
    ),
    ...where(
      nodesAt(container, "command|args.*"),
      ({ value }) => typeof value !== "string",
      "must have only text",
      "Put the word in double quotes.",
    ),
    ...quantityProblems(nodesAt(container, "resources.limits|requests.memory|cpu")),
    ...(["memory", "cpu"] as const).flatMap((name) =>
      where(
        nodesAt(container, `resources.requests.${name}`),
        () => Number(requests[name]?.text) > Number(limits[name]?.text),
        "is requested above its limit",
        "Lower the request, or raise the limit.",
      ),
    ),
  ];
}

function otherProblems(object: YamlNode): readonly Problem[] {
  const spec = get(object, "spec");
  const isInner =
    textAt(object, "kind") === "Service" && (textAt(spec, "type") ?? "ClusterIP") === "ClusterIP";
  return [
    ...where(
      nodesAt(spec, "ports"),
      ({ items = [] }) => items.length > 1 && items.some((one) => !get(one, "name")),
      "has several entries, so each needs a name",
      "Give each port a `name`.",
    ),
    ...where(
      nodesAt(spec, "ports.*.nodePort"),
      ({ value }) => isInner && value !== 0,
      "needs the type NodePort or LoadBalancer",
      "Set `type`, or remove `nodePort`.",
    ),
    ...quantityProblems([
      ...nodesAt(spec, "resources.requests.storage"),
      ...nodesAt(spec, "volumeClaimTemplates.*.spec.resources.requests.storage"),
    ]),
  ];
}
