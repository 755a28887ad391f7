/** Reads from NetworkPolicies who may connect to a workload, and where it may connect to. Only TCP counts. */

import { partName } from "../../../../targets/shared/charts/slots.ts";
import { containerOf, objectsOf, portNumber, templateOf } from "../../../advice/yaml-rules/pods.ts";
import { listAdmissions } from "../../../catalog/charts/store-policies.ts";
import type { End } from "../../../ir/reach.ts";
import { ofKind } from "../../../view/kubernetes/objects.ts";
import { get, itemsAt, textAt, type YamlNode } from "../../../view/node.ts";
import { currentText, resolvedOf } from "../../../view/value.ts";
import type { View, Workload } from "../../../view/view.ts";
import { allPorts, anybody, type Grant, namespaceLabel, type Peer, type Ports } from "./grants.ts";
import {
  instanceLabel,
  listAlternatives,
  type Requirement,
  readSelector,
  selectsPods,
} from "./selectors.ts";

type Direction = Grant["direction"];
export type Opening = Required<Pick<Grant, "direction" | "peer" | "ports">>;

const dnsPorts = ["53", "5353"];

/** Returns what the policies allow, apart from DNS and from the connections within the cluster. */
export function readOpenings(workload: Workload, view: View): readonly Opening[] {
  const namespace = resolvedOf(view.place.namespace);
  const specs = ofKind(objectsOf(view), "NetworkPolicy")
    .filter(
      (policy) =>
        !namespace || (textAt(policy, "metadata", "namespace") ?? namespace) === namespace,
    )
    .flatMap((policy) => get(policy, "spec") ?? [])
    .filter((spec) => selectsPods(readSelector(get(spec, "podSelector")), workload, view));

  const ofChart = readChartOpenings(workload, view);
  const ofFiles = (["ingress", "egress"] as const).flatMap((direction) => {
    const isolating = specs.filter((spec) => isolates(spec, direction));
    const isIsolatedByChart =
      direction === "ingress" &&
      Boolean(workload.values?.take("networkPolicy", "enabled")?.value) &&
      ofChart.length > 0;
    if (isolating.length === 0 && !isIsolatedByChart)
      return { direction, peer: anybody, ports: allPorts };

    return isolating
      .flatMap((spec) => itemsAt(spec, direction))
      .flatMap((rule) => {
        const entries = itemsAt(rule, direction === "ingress" ? "from" : "to");
        const peers =
          entries.length === 0 ? [anybody] : entries.flatMap((entry) => readPeers(entry, view));
        return readPorts(rule, workload).flatMap((ports) =>
          peers.map((peer) => ({ direction, peer, ports })),
        );
      });
  });
  return [...ofFiles, ...ofChart];
}

/** The policy that a store's chart creates is not in the files, but its values are. */
function readChartOpenings({ product, values }: Workload, { place }: View): readonly Opening[] {
  if (product === undefined || values === undefined) return [];

  // The ZooKeeper of Kafka's chart is no workload of its own.
  const charts =
    product === "kafka"
      ? { kafka: values, zookeeper: values.part("zookeeper") }
      : { [product]: values };
  const admissions = Object.entries(charts).flatMap(([store, section]) =>
    listAdmissions(store, {
      read: (key) => section.take(...key.split("."))?.value,
      fullName: partName(currentText(place.release), store),
      namespace: currentText(place.namespace),
    }),
  );
  return admissions.flatMap(({ from, ports }) => {
    const ranges = ports.length === 0 ? [allPorts] : ports.map((port): Ports => [port, port]);
    return ranges.map(
      (range): Opening => ({ direction: "ingress", peer: convertEnd(from), ports: range }),
    );
  });
}

function convertEnd(end: End): Peer {
  if (end.kind === "range") return { ...end, except: [] };
  if (end.kind !== "pods") return anybody;

  const conditions = (labels = {}): readonly string[] =>
    Object.entries(labels).map((pair) => pair.join("="));
  const namespace =
    end.namespace === undefined ? end.namespaceLabels : { [namespaceLabel]: end.namespace };
  return { kind: "pods", namespace: conditions(namespace), labels: conditions(end.labels) };
}

function isolates(spec: YamlNode, direction: Direction): boolean {
  const types = itemsAt(spec, "policyTypes").map((type) => textAt(type)?.toLowerCase());
  if (types.length > 0) return types.includes(direction);
  return direction === "ingress" || itemsAt(spec, "egress").length > 0;
}

function readPorts(rule: YamlNode, workload: Workload): readonly Ports[] {
  const entries = itemsAt(rule, "ports");
  if (entries.length === 0) return [allPorts];

  return entries.flatMap((entry): Ports[] => {
    const [written, last] = [textAt(entry, "port"), textAt(entry, "endPort")];
    if ((textAt(entry, "protocol") ?? "TCP") !== "TCP") return [];
    if (written === undefined) return [allPorts];
    if (dnsPorts.includes(written) && last === undefined) return [];

    const first = portNumber(containerOf(workload), written);
    return [Number.isNaN(first) ? written : [first, Number(last ?? first)]];
  });
}

function readPeers(entry: YamlNode, view: View): readonly Peer[] {
  const cidr = textAt(entry, "ipBlock", "cidr");
  if (cidr !== undefined) {
    const except = itemsAt(entry, "ipBlock", "except").flatMap((range) => textAt(range) ?? []);
    return [{ kind: "range", cidr, except }];
  }

  const pods = readSelector(get(entry, "podSelector"));
  const namespaceSelector = get(entry, "namespaceSelector");
  if (namespaceSelector === undefined && selectsOnlyCluster(pods, view)) return [];

  const namespaces = namespaceSelector
    ? listAlternatives(readSelector(namespaceSelector))
    : [[`${namespaceLabel}=${currentText(view.place.namespace)}`]];
  return namespaces.flatMap((namespace) =>
    listAlternatives(pods).map((labels): Peer => ({ kind: "pods", namespace, labels })),
  );
}

/** Jobs and the helpers of a chart are no workloads of the view, but have the cluster's instance as a label. */
function selectsOnlyCluster(requirements: readonly Requirement[], view: View): boolean {
  const isSelected = (workload: Workload): boolean => selectsPods(requirements, workload, view);
  const isApplication = (workload: Workload): boolean =>
    !workload.isInstalled &&
    textAt(templateOf(workload), "metadata", "labels", "app.kubernetes.io/managed-by") !==
      "milvusc";
  if (requirements.length === 0 || view.neighbours.filter(isApplication).some(isSelected))
    return false;

  // The jobs that set up Pulsar have no such label, but their names start with that of the release.
  const ownJob = `job-name=${resolvedOf(view.place.release)}-`;
  const isOwnJob = (labels: readonly string[]) => labels.some((label) => label.startsWith(ownJob));
  if (listAlternatives(requirements).every(isOwnJob)) return true;

  const instance = requirements.filter(({ key }) => key === instanceLabel || key === "release");
  return view.workloads.some((workload) =>
    selectsPods(instance.length > 0 ? instance : requirements, workload, view),
  );
}
