import { message } from "../../../compiler/passes/rule.ts";
import { ofKind, titleOf } from "../../../view/kubernetes/objects.ts";
import { entriesAt, get, itemsAt, spanOfNode, textAt, type YamlNode } from "../../../view/node.ts";
import { storeKinds, type View, type Workload } from "../../../view/view.ts";
import { manifests } from "../../rules/yaml-examples.ts";
import { listeningOf, servesClients } from "../listening.ts";
import {
  containerOf,
  hasLabels,
  objectNamed,
  objectsOf,
  otherNamespace,
  portNumber,
  templateOf,
} from "../pods.ts";
import type { LintContext } from "../rule.ts";
import { defineFileRule } from "../rule.ts";
import { serversOf } from "../view-queries.ts";
import { dialsOf } from "./clients.ts";

const policy = (ports: string): string =>
  manifests(
    "",
    "",
    "apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: { name: milvus }\n" +
      `spec: { podSelector: {}, egress: [{ ports: [${ports}] }] }\n`,
  );

export const blockingPolicy = defineFileRule({
  code: "blocking-policy",
  severity: "warning",
  harm: "start",
  summary: "a NetworkPolicy blocks a connection that Milvus or its clients need",
  why:
    "If your cluster enforces network policies, the connection will time " +
    "out, unless a policy in another file allows it.",
  help: "Add a rule that allows the connection.",
  source: "kubernetes.io/docs/concepts/services-networking/network-policies",
  messages: {
    blocked: message`${"policy"} blocks connections from "${"from"}" to ${"to"} on port ${"port"}`,
  },
  examples: {
    wrong: policy("{ port: 2379 }, { port: 9000 }"),
    right: policy("{ port: 2379 }, { port: 9000 }, { port: 53, protocol: UDP }"),
  },
  check(context) {
    const { view, report } = context;
    if (ofKind(objectsOf(view), "NetworkPolicy").length === 0) return;
    const seen = new Set<YamlNode>();
    for (const connection of connectionsOf(context)) {
      const { from, to, port } = connection;
      const direction = (["egress", "ingress"] as const).find((one) =>
        blocker(view, connection, one),
      );
      const found = direction && blocker(view, connection, direction);
      if (found === undefined || seen.has(found)) continue;
      seen.add(found);
      report("blocked", {
        at: spanOfNode(get(found, "spec", direction ?? "") ?? get(found, "spec") ?? found),
        component: from.component,
        params: { policy: titleOf(found), from: from.name, to: to ? `"${to.name}"` : "DNS", port },
        help: `Add an \`${direction}\` rule that allows the connection.`,
      });
    }
  },
});

interface Connection {
  readonly from: Workload;
  /** Missing for the DNS server. */
  readonly to?: Workload;
  readonly port: number;
}

function connectionsOf(context: LintContext): readonly Connection[] {
  const role = context.roles.find(servesClients);
  if (role === undefined || templateOf(role) === undefined) return [];
  // In a cluster, every role needs etcd, but not every role needs the objects or the queue.
  const searcher = context.roles.find(({ component }) => component === "querynode");
  const users = role.component === "standalone" ? [role, role, role] : [role, searcher];
  const pairs = [
    ...context.stores.flatMap((store) => {
      const [from, [to]] = [users[storeKinds.indexOf(store.kind)], serversOf(context, store)];
      return from && to ? { from, to } : [];
    }),
    ...dialsOf(context.view).map(({ client }) => ({ from: client, to: role })),
  ];
  return [
    ...pairs.flatMap(({ from, to }) => {
      const [port] = listeningOf(context, to)?.client ?? [];
      return port === undefined || from.node === to.node ? [] : { from, to, port };
    }),
    { from: role, port: 53 },
  ];
}

/** The first policy that isolates the pod, if none allows the connection. What is not understood allows it. */
function blocker(
  view: View,
  connection: Connection,
  direction: "ingress" | "egress",
): YamlNode | undefined {
  const { from, to } = connection;
  const [own, peer] = direction === "egress" ? [from, to] : [to, from];
  const selecting = ofKind(own ? objectsOf(view) : [], "NetworkPolicy").filter(
    (one) => !otherNamespace(own?.node, one) && maySelect(get(one, "spec", "podSelector"), own),
  );
  const allows = (rule: YamlNode): boolean => {
    const peers = itemsAt(rule, direction === "egress" ? "to" : "from");
    const ports = itemsAt(rule, "ports");
    return (
      (peers.length === 0 || peers.some((one) => mayBe(view, one, own, peer))) &&
      (ports.length === 0 || ports.some((one) => covers(one, connection)))
    );
  };
  if (selecting.some((one) => itemsAt(one, "spec", direction).some(allows))) return undefined;
  return selecting.find((one) => {
    const types = itemsAt(one, "spec", "policyTypes").map((type) => textAt(type)?.toLowerCase());
    const isImplied = direction === "ingress" || itemsAt(one, "spec", "egress").length > 0;
    const isCertain = !get(one, "spec", "podSelector", "matchExpressions");
    return isCertain && (types.length === 0 ? isImplied : types.includes(direction));
  });
}

function maySelect(selector: YamlNode | undefined, pod: Workload | undefined): boolean {
  return hasLabels(pod && templateOf(pod), get(selector, "matchLabels"));
}

/** The DNS server is in another namespace. */
function mayBe(view: View, entry: YamlNode, own?: Workload, peer?: Workload): boolean {
  if (get(entry, "ipBlock")) return true;
  const selector = get(entry, "namespaceSelector");
  if (peer === undefined) return selector !== undefined;
  return (
    maySelect(get(entry, "podSelector"), peer) &&
    (selector ? mayBeIn(view, selector, peer) : !otherNamespace(own?.node, peer.node))
  );
}

/** Kubernetes labels each namespace with its name. Its other labels are known only if the files have the object. */
function mayBeIn(view: View, selector: YamlNode, { node }: Workload): boolean {
  const name = textAt(node, "metadata", "namespace");
  if (name === undefined) return true;
  const namespace = objectNamed(view, "Namespace", name);
  return entriesAt(selector, "matchLabels").every(([key, label]) =>
    key === "kubernetes.io/metadata.name"
      ? textAt(label) === name
      : !namespace || textAt(namespace, "metadata", "labels", key) === textAt(label),
  );
}

function covers(entry: YamlNode, { to, port }: Connection): boolean {
  const written = textAt(entry, "port");
  const first = portNumber(to && containerOf(to), written);
  if ((textAt(entry, "protocol") ?? "TCP") !== (to ? "TCP" : "UDP")) return false;
  return (
    Number.isNaN(first) || (first <= port && port <= Number(textAt(entry, "endPort") ?? first))
  );
}
