/** Hand-written Services in front of the pods that the chart or the operator makes. */
import { clientPort, metricsPort } from "../../../catalog/milvus/roles.ts";
import { ofKind } from "../../../view/kubernetes/objects.ts";
import { entriesAt, itemsAt, textAt, type YamlNode } from "../../../view/node.ts";
import { resolvedOf } from "../../../view/value.ts";
import type { View, Workload } from "../../../view/view.ts";
import { objectsAround } from "../pods.ts";
import type { LintContext } from "../rule.ts";

export interface AddedPort {
  readonly service: YamlNode;
  /** The item of the Service's `ports`. */
  readonly entry: YamlNode;
  /** The port in the container. */
  readonly target: number;
}

/** The ports of an installed workload to which a Service in the same folder leads. */
export function addedPortsOf(
  context: Pick<LintContext, "view" | "beside">,
  workload: Workload,
): readonly AddedPort[] {
  if (!workload.isInstalled) return [];
  const ports = Object.entries(containerPorts[workload.product ?? ""] ?? {});
  return ofKind(objectsAround(context), "Service")
    .filter((service) => selects(service, workload, context.view))
    .flatMap((service) =>
      itemsAt(service, "spec", "ports").flatMap((entry) => {
        const wanted = textAt(entry, "targetPort") ?? textAt(entry, "port");
        return ports
          .filter(([name, number]) => wanted === name || wanted === String(number))
          .map(([, target]) => ({ service, entry, target }));
      }),
    );
}

/** By product, and by the name that the installers give the port. */
const containerPorts: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  milvus: { milvus: clientPort, metrics: metricsPort },
  attu: { attu: 3000 },
  etcd: { client: 2379 },
  minio: { http: 9000 },
  kafka: { "kafka-client": 9092 },
  pulsar: { pulsar: 6650, http: 8080 },
};

const releaseLabels = ["app.kubernetes.io/instance", "release"];

function selects(service: YamlNode, workload: Workload, view: View): boolean {
  const [namespace, release] = [view.place.namespace, view.place.release].map(
    (value) => value && resolvedOf(value),
  );
  if (namespace && (textAt(service, "metadata", "namespace") ?? namespace) !== namespace)
    return false;
  // The operator installs each store as a release of its own.
  const isOwnRelease = !view.chart && workload.product !== "milvus";
  const instance = isOwnRelease ? `${release}-${workload.product}` : release;
  const labels = [
    ...installerLabels(workload, view),
    ...writtenLabels(workload, view),
    ...releaseLabels.map((key) => `${key}=${instance}`),
  ];
  // Helm values do not always tell the name of the release. Then the other labels decide.
  const selector = entriesAt(service, "spec", "selector").filter(
    ([key]) => release !== undefined || !releaseLabels.includes(key),
  );
  return (
    selector.length > 0 &&
    selector.every(([key, value]) => labels.includes(`${key}=${textAt(value)}`))
  );
}

/** As in the rendered chart 5.0.19, and in zilliztech/milvus-operator pkg/controllers/utils.go @1.3.8. */
function installerLabels(
  { name, product, component, hosts }: Workload,
  view: View,
): readonly string[] {
  const standard = (...pairs: readonly string[]) =>
    pairs.map((pair) => `app.kubernetes.io/${pair}`);
  if (product === "minio") return ["app=minio"];
  if (product === "pulsar")
    return [`app=${view.chart ? name : product}`, "component=broker", "component=proxy"];
  if (product === "etcd" || product === "kafka")
    return standard(`name=${product}`, `component=${product}`, "managed-by=Helm");
  if (view.chart)
    return [
      ...standard(`name=${view.values?.value("nameOverride")?.text || "milvus"}`),
      `component=${component}`,
    ];
  return [
    ...standard("name=milvus", `component=${component}`, "managed-by=milvus-operator"),
    ...(hosts.length > 0 ? ["milvus.io/service=true"] : []),
  ];
}

function writtenLabels({ node, product }: Workload, { values }: View): readonly string[] {
  const ofAllRoles = [
    ...entriesAt(values?.node, "labels"),
    ...entriesAt(values?.node, "components", "podLabels"),
  ];
  return [...entriesAt(node, "podLabels"), ...(product === "milvus" ? ofAllRoles : [])].map(
    ([key, value]) => `${key}=${textAt(value)}`,
  );
}
