/** What host names mean inside Kubernetes, and which of them init containers wait for. */

import type { Span } from "../../../base/text/source.ts";
import { ofKind } from "../../../view/kubernetes/objects.ts";
import { get, itemsAt, spanOfNode, textAt, type YamlNode } from "../../../view/node.ts";
import type { View, Workload } from "../../../view/view.ts";
import { nameOf, objectsOf, podOf } from "../pods.ts";

/** The namespace of the Service that a host name is meant for, if the name leads to another namespace. */
export function missedNamespace(view: View, caller: Workload, host: string): string | undefined {
  const parts = host.replace(/\.svc(?:\..*)?$/, "").split(".");
  const namespaceOf = (object: YamlNode | undefined): string | undefined =>
    textAt(object, "metadata", "namespace");
  const services = ofKind(objectsOf(view), "Service");
  // Without `.svc`, the last part may as well be a domain, or the Service of a member.
  const isDomain =
    /\.(?:\w{1,3}|local|internal|home|corp|cloud)$/.test(host) ||
    services.some(
      (one) => nameOf(one) === parts.at(-1) && textAt(one, "spec", "clusterIP") === "None",
    );
  const isQualified =
    parts.length > 1 && (/\.svc\b/.test(host) || (parts.length === 2 && !isDomain));
  const wanted = isQualified
    ? parts.pop()
    : parts.length === 1
      ? namespaceOf(caller.node)
      : undefined;
  const actual = services.filter((one) => nameOf(one) === parts.at(-1)).map(namespaceOf);
  // A kustomization replaces the namespaces that the objects name.
  const isKept =
    [namespaceOf(caller.node), "<namespace>"].includes(view.place.namespace?.text) || !isQualified;
  return wanted && isKept && !/[$<]/.test(host) && !actual.includes(wanted) && actual.every(Boolean)
    ? actual[0]
    : undefined;
}

export interface Awaited {
  readonly host: string;
  readonly port: number;
  readonly at: Span;
}

const addresses = /(?:\bnc(?: +-\w+(?: +\d+)?)* +|:\/\/|\/dev\/tcp\/)([a-z][\w.-]*)[ :/]+(\d+)/g;

/** The addresses in the loops of a pod's init containers. */
export function awaitedBy(workload: Workload): readonly Awaited[] {
  return itemsAt(podOf(workload), "initContainers").flatMap((container) =>
    ["command", "args"].flatMap((key) =>
      itemsAt(container, key)
        .filter((word) => /\b(?:until|while)\b/.test(textAt(word) ?? ""))
        .flatMap((word) => [...(textAt(word) ?? "").matchAll(addresses)])
        .map(([, host = "", port]) => ({
          host,
          port: Number(port),
          at: spanOfNode(get(container, key) ?? container),
        })),
    ),
  );
}
