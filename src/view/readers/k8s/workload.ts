/** Reads a Deployment, StatefulSet, Job or Pod, with the Services that lead to it. */

import { fieldsOf, without } from "../../../base/fields.ts";
import { once } from "../../../base/text/once.ts";
import { withoutGroup } from "../../../catalog/milvus/groups.ts";
import { plainWorkload } from "../../cluster/cluster.ts";
import { identify } from "../../cluster/commands.ts";
import { withoutCheck, withoutCheckSettings } from "../../cluster/data-check.ts";
import { withoutHealing } from "../../cluster/healing.ts";
import type { Manifests } from "../../kubernetes/manifests.ts";
import { claimOf, mountsOf } from "../../kubernetes/mounts.ts";
import {
  changeable,
  countOf,
  exposed,
  knownAt,
  leastReplicas,
  ofKind,
  titleOf,
} from "../../kubernetes/objects.ts";
import { resourcesOf } from "../../kubernetes/resources.ts";
import { isRollingStrategy } from "../../kubernetes/strategy.ts";
import { expanded, variablesOf } from "../../kubernetes/variables.ts";
import { type Entry, entriesAt, flagAt, get, itemsAt, textAt, type YamlNode } from "../../node.ts";
import { known, type Value } from "../../value.ts";
import type { Port, Workload } from "../../view.ts";

export function isOurs(object: YamlNode | undefined): boolean {
  return textAt(object, "metadata", "labels", "app.kubernetes.io/managed-by") === "milvusc";
}

/** One workload for each container that runs Milvus or a known product, or else for the first container. */
export function readWorkloads(object: YamlNode, manifests: Manifests): readonly Workload[] {
  const template = get(object, "spec", "template") ?? object;
  const containers = itemsAt(template, "spec", "containers").slice(
    0,
    isOurs(object) ? 1 : undefined,
  );
  const all = containers.map((container, index) => {
    const name = titleOf(object) + (index === 0 ? "" : `/${textAt(container, "name")}`);
    const workload = {
      ...podOf(object, template, container, manifests),
      ...containerOf(name, object, template, container, manifests),
    };
    // Pulsar's brokers and proxies need no quorum, so two of them can take turns.
    const isPair = workload.count === 2 && textAt(object, "kind") === "StatefulSet";
    const takesTurns = isPair && /^pulsar-(?:broker|proxy)$/.test(workload.component);
    return takesTurns ? { ...workload, isRolling: true } : workload;
  });
  const recognized = all.filter(({ product }) => product !== undefined);
  return recognized.length > 0 ? recognized : all.slice(0, 1);
}

function podOf(
  object: YamlNode,
  template: YamlNode,
  container: YamlNode,
  { objects }: Manifests,
): Omit<Workload, "name" | "component"> {
  const [kind, name = ""] = [textAt(object, "kind"), textAt(object, "metadata", "name")];
  const { count, countAt } = countOf(
    knownAt(object, "spec", "replicas") ?? leastReplicas(objects, name),
  );
  const namespace = textAt(object, "metadata", "namespace");
  const services = entriesAt(template, "metadata", "labels")
    .flatMap((label) => servicesByLabel(objects).get(labelText(label)) ?? [])
    .filter(
      (one) =>
        selects(one, template) &&
        (textAt(one, "metadata", "namespace") ?? namespace) ===
          (namespace ?? textAt(one, "metadata", "namespace")),
    );
  // A Service in another file is assumed to have the name of its workload.
  const names =
    services.length === 0 ? [name] : services.map((one) => textAt(one, "metadata", "name") ?? "");
  const ordinal = textAt(object, "spec", "ordinals", "start") ?? 0;
  const headless = textAt(object, "spec", "serviceName");
  const grace = textAt(template, "spec", "terminationGracePeriodSeconds");
  const hosts = [...names, ...(headless ? [`${name}-${ordinal}.${headless}`] : [])];
  return {
    ...plainWorkload,
    at: get(object, "metadata", "name")?.at ?? object.at,
    node: object,
    count,
    countAt,
    hosts: hosts.flatMap((host) => [host, `${host}.${namespace ?? "<namespace>"}`]),
    ports: services.flatMap((service) => portsOf(service, container)),
    hostsFile: itemsAt(template, "spec", "hostAliases").flatMap((alias) =>
      itemsAt(alias, "hostnames").map(
        (host) => [textAt(host) ?? "", knownAt(alias, "ip") ?? known("")] as const,
      ),
    ),
    firstOrdinal: Number(ordinal) > 0 ? knownAt(object, "spec", "ordinals", "start") : undefined,
    networks: sharedNetwork(template),
    stopSeconds: grace === undefined ? undefined : Number(grace),
    definition: template.value,
    // A StatefulSet replaces pods one at a time, so it needs at least three members to keep a quorum.
    isRolling:
      kind === "StatefulSet"
        ? count > 2
        : kind === "Deployment" && isRollingStrategy(get(object, "spec", "strategy"), count),
    // Jobs have no fixed fields: Kubernetes deletes a finished Job after a few minutes, and the next `kubectl apply`
    // creates a new one.
    ...(kind === "Job"
      ? { isTask: true }
      : { fixed: without(fieldsOf(get(object, "spec")?.value), ...changeable) }),
  };
}

/** Pods have no networks, except that `localhost` can be the node or another container of the pod. */
function sharedNetwork(template: YamlNode): Workload["networks"] {
  const hasSidecar = itemsAt(template, "spec", "containers").length > 1;
  const keys = flagAt(template, "spec", "hostNetwork") ? ["host"] : hasSidecar ? ["pod:"] : [];
  return keys.map((key) => ({ key, name: known(key), isExternal: true, isInternal: false }));
}

/** By the last label of the selector, so that no pod is compared with all Services. */
const servicesByLabel = once((objects: readonly YamlNode[]) =>
  Map.groupBy(ofKind(objects, "Service"), (one) =>
    entriesAt(one, "spec", "selector").map(labelText).at(-1),
  ),
);

function labelText([key, node]: Entry): string {
  return `${key}=${textAt(node)}`;
}

function selects(service: YamlNode, template: YamlNode): boolean {
  const selector = entriesAt(service, "spec", "selector");
  return selector.every(
    ([key, node]) => textAt(template, "metadata", "labels", key) === textAt(node),
  );
}

function portsOf(service: YamlNode, container: YamlNode): readonly Port[] {
  return itemsAt(service, "spec", "ports").flatMap((port) => {
    const written = textAt(port, "targetPort") ?? textAt(port, "port");
    const named = itemsAt(container, "ports").find((one) => textAt(one, "name") === written);
    const target = Number(textAt(named, "containerPort") ?? written);
    return exposed(
      knownAt(service, "spec", "type"),
      target,
      knownAt(port, "port"),
      knownAt(port, "nodePort"),
    )
      .filter(() => Number.isInteger(target))
      .map((one) => ({ ...one, at: get(port, "port")?.at ?? one.at }));
  });
}

function containerOf(
  name: string,
  object: YamlNode,
  template: YamlNode,
  container: YamlNode,
  manifests: Manifests,
): Partial<Workload> & Pick<Workload, "name" | "component"> {
  const objectName = textAt(object, "metadata", "name") ?? "";
  const variables = variablesOf(
    name,
    { env: itemsAt(container, "env"), envFrom: itemsAt(container, "envFrom") },
    manifests,
  );
  const words = ["command", "args"]
    .flatMap((key) => itemsAt(container, key))
    .map((word) => expanded(word, variables));
  const command = withoutCheck(withoutHealing(words));
  const image = knownAt(container, "image");
  const label = isOurs(object)
    ? textAt(object, "metadata", "labels", "app.kubernetes.io/component")
    : undefined;
  const isTask = textAt(object, "kind") === "Job";
  const { product, component } = identify(label ?? textAt(container, "name") ?? objectName, {
    image,
    command,
    isTask,
  });
  const claims = itemsAt(object, "spec", "volumeClaimTemplates").map((claim) => {
    const own = knownAt(claim, "metadata", "name");
    return [
      own?.text,
      claimOf(known(`${own?.text}-${objectName}`, own?.at), get(claim, "spec")),
    ] as const;
  });
  return {
    name,
    product,
    component: (label && withoutGroup(label)) ?? (product === undefined ? objectName : component),
    image,
    command,
    ...withoutCheckSettings({
      variables,
      mounts: mountsOf(
        itemsAt(container, "volumeMounts"),
        itemsAt(template, "spec", "volumes"),
        manifests,
        new Map(claims),
      ),
    }),
    ...resourcesOf(get(container, "resources")),
    startSeconds: startSeconds(get(container, "startupProbe") ?? get(container, "livenessProbe")),
    hasHealthCheck:
      (get(container, "readinessProbe") ?? get(container, "startupProbe")) !== undefined,
  };
}

function startSeconds(probe: YamlNode | undefined): Value | undefined {
  const number = (key: string, standard: number) => Number(textAt(probe, key) ?? standard);
  const total =
    number("initialDelaySeconds", 0) + number("periodSeconds", 10) * number("failureThreshold", 3);
  return probe && total > 0 ? known(String(total), probe.keyAt) : undefined;
}
