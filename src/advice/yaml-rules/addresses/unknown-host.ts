import type { Span } from "../../../base/text/source.ts";
import { familyOf, isSameFamily, productOf } from "../../../catalog/products.ts";
import { message } from "../../../compiler/passes/rule.ts";
import { isOwnHost } from "../../../ir/hosts.ts";
import { splitAddresses } from "../../../view/cluster/dialled.ts";
import { hostOf } from "../../../view/cluster/stores.ts";
import { ofKind } from "../../../view/kubernetes/objects.ts";
import { get, textAt } from "../../../view/node.ts";
import { currentText, resolvedOf } from "../../../view/value.ts";
import type { Store, View, Workload } from "../../../view/view.ts";
import { hostMachine } from "../applications/settings.ts";
import { dialledHosts, writtenAddress } from "../dialled.ts";
import { nameOf, objectNamed, objectsOf, otherNamespace, podOf, servicesOf } from "../pods.ts";
import type { ViewContext } from "../rule.ts";
import { defineFileRule } from "../rule.ts";
import { didYouMean, hasOnlyServices, serversOf, sharesLoopback } from "../view-queries.ts";
import { isOpenOnHost } from "./clients.ts";
import { missedNamespace } from "./services.ts";

const messages = {
  dialled: message`Milvus connects to "${"host"}", but no service has that name`,
  off: message`${"what"} is turned off in the Helm values, and no external replacement is enabled`,
  awaited: message`"${"name"}" depends on "${"workload"}", but no service has that name`,
  empty: message`${"what"} is set to external, but has no address`,
  stopped: message`Milvus connects to "${"name"}", which won't be running`,
  unpublished: message`Milvus connects to ${"address"}, but "${"name"}" doesn't publish that port where Milvus can
    reach it`,
  elsewhere: message`Milvus connects to "${"host"}", but that Service is in another namespace, "${"namespace"}"`,
};

/** The fields for the address of an external data store, in the chart's values or in the operator's resource. */
function addressFields(product: string, isChart: boolean): string {
  if (product === "etcd") return '`endpoints: ["HOST:2379"]`';
  if (product === "kafka")
    return isChart ? '`brokerList: "HOST:9092"`' : '`brokerList: ["HOST:9092"]`';
  return isChart ? "`host` and `port`" : '`endpoint: "HOST:PORT"`';
}

export const unknownHost = defineFileRule({
  code: "unknown-host",
  severity: "warning",
  harm: "start",
  summary: "Milvus connects to a host name that doesn't match any service in the files",
  why: "Unless another file adds this service, Milvus won't start.",
  help: "Add the missing data store, or correct the address.",
  source: "docs.docker.com/compose/how-tos/networking",
  messages,
  examples: {
    wrong: { standalone: "ETCD_ENDPOINTS: milvus-etcd:2379" },
    right: {},
  },
  check(context) {
    const { view, servers, unread, report } = context;
    const all = [...view.workloads, ...view.neighbours];
    const hosts = new Set(all.flatMap((one) => one.hosts.map((host) => host.toLowerCase())));
    for (const { role, store, address, host, what } of dialledHosts(context)) {
      const place = { at: address?.at ?? role.at, component: store.product };
      const isShort =
        /^[\w-]+$/.test(host) || (host !== "" && /\.svc\b/.test(currentText(address)));
      const near = view.neighbours.find(
        ({ product = "" }) =>
          isSameFamily(product, store.product) ||
          (store.kind === "objects" && productOf(product)?.kind === "objects"),
      );
      const help = near && `Did you mean \`${near.hosts[0]}\`?`;
      // `loopback-external` reports this.
      if (isOwnHost(host) || store.placement !== "external") continue;
      const namespace =
        podOf(role) && missedNamespace(view, role, currentText(address).replace(/:\d+$/, ""));
      if (namespace)
        report("elsewhere", {
          ...place,
          params: { host, namespace },
          help: `Change the host to ${host.split(".")[0]}.${namespace}.`,
        });
      else if (
        host === hostMachine &&
        near &&
        !isOpenOnHost(view, Number(currentText(address).split(":")[1]))
      )
        report("unpublished", {
          ...place,
          params: { address: currentText(address), name: near.name },
          help,
        });
      else if (role.isInstalled && host === "")
        report("empty", {
          ...place,
          params: { what },
          why: "Milvus can't start without it.",
          help: `Add ${addressFields(store.product, view.chart !== undefined)} to its section.`,
        });
      else if (view.chart !== undefined && address?.at === undefined)
        report("off", {
          ...place,
          params: { what },
          why: "Milvus can't start without it.",
          ...adviseOnSection(view, store),
        });
      else if (hosts.has(host) || !isShort || unread.some(({ hides }) => hides === "all")) continue;
      // In manifests, a name is wrong only if the files have the store under another one, or the whole namespace.
      else if (
        podOf(role)
          ? (near ? servicesOf(view, near).length > 0 : isNewNamespace(view, role, host)) &&
            !objectNamed(view, "Service", host.split(".")[0] ?? "")
          : hasOnlyServices(role) && unread.length === 0
      )
        report("dialled", { ...place, params: { host }, help });
    }
    for (const store of context.roles.length > 0 ? context.stores : [])
      checkMembers(context, store, hosts);
    // Files that have no Service at all keep them elsewhere.
    for (const store of ofKind(objectsOf(view), "Service").length > 0 ? context.stores : []) {
      const [address, [server]] = [writtenAddress(view, store), serversOf(context, store)];
      if (
        !address ||
        !server ||
        !podOf(server) ||
        !/^[a-z]/.test(address.host) ||
        isOwnHost(address.host)
      )
        continue;
      const { host, at } = address;
      const services = ofKind(objectsOf(view), "Service").filter((one) =>
        host.split(".").slice(0, 2).includes(nameOf(one)),
      );
      const namespace = otherNamespace(context.roles[0]?.node, server.node);
      if (services.length === 0)
        report("dialled", {
          at,
          component: store.product,
          params: { host },
          help: `Add a Service for "${server.name}".`,
        });
      else if (namespace && !host.includes("."))
        report("elsewhere", {
          at,
          component: store.product,
          params: { host, namespace },
          help: `Change the host to ${host}.${namespace}.`,
        });
    }
    const names = new Set(all.map(({ name }) => name));
    // A store that is dialled too is reported there.
    if (unread.length === 0 && context.roles.every(hasOnlyServices))
      for (const { addresses } of view.stores) names.add(hostOf(currentText(addresses[0])));
    for (const { name, waitsFor = [] } of unread.some(({ hides }) => hides !== "settings")
      ? []
      : [...servers, ...view.neighbours.filter(({ count }) => count > 0)])
      for (const { workload, at } of waitsFor)
        if (!names.has(workload))
          report("awaited", {
            at,
            params: { name, workload },
            why: "Unless another file adds this service, Compose will refuse to start the project.",
            help: didYouMean(workload, [...names]) ?? "Add the service, or correct the name.",
          });
  },
});

const chartSections = {
  metadata: ["etcd", "externalEtcd"],
  objects: ["minio", "externalS3"],
} as const;

/** Returns the switch in the Helm values that turns the store off, and how to give Milvus one. */
function adviseOnSection(view: View, { kind, product }: Store): { at?: Span; help: string } {
  const ofQueue = product === "kafka" ? ["kafka", "externalKafka"] : ["pulsarv3", "externalPulsar"];
  const [bundled = "", external] = kind === "queue" ? ofQueue : chartSections[kind];
  const at = get(view.root, bundled, "enabled")?.keyAt;
  return {
    ...(at && { at }),
    help:
      `Set \`${bundled}.enabled: true\`. To use one that already runs, set \`${external}.enabled: true\` ` +
      "instead, and give its address there.",
  };
}

/** Whether the files create the namespace in which Milvus looks for this host. */
function isNewNamespace(view: View, { node }: Workload, host: string): boolean {
  const own = textAt(node, "metadata", "namespace") ?? "";
  return objectNamed(view, "Namespace", host.split(".")[1] ?? own) !== undefined;
}

/** A store that the files deploy may be switched off, or have fewer members than Milvus' list. */
function checkMembers(
  { view, roles: [role], unread, report }: ViewContext<typeof messages>,
  store: Store,
  hosts: ReadonlySet<string>,
): void {
  const members = view.workloads.filter(({ name }) => store.workloads.includes(name));
  const [address, [first]] = [writtenAddress(view, store), members];
  const idle = view.neighbours.find(
    ({ product }) => familyOf(product) === (store.kind === "objects" ? "minio" : store.product),
  );
  const isOnHost = role?.networks[0]?.key === "host" && view.target === "compose";
  if (
    address &&
    idle &&
    isOnHost &&
    isOwnHost(address.host) &&
    idle.ports.length === 0 &&
    !sharesLoopback(idle)
  )
    report("unpublished", {
      at: address.at,
      params: { address: address.text, name: idle.name },
      help: `Publish port ${address.port} of "${idle.name}" on 127.0.0.1.`,
    });
  if (!address || !first || first.isInstalled || store.placement !== "deployed") return;
  const place = { at: address.at, component: store.product };
  if (role && role.count > 0 && members.every(({ count }) => count === 0)) {
    const isAwaited = role.waitsFor?.some(({ workload }) => workload === first.name);
    if (!isAwaited)
      report("stopped", {
        ...place,
        params: { name: first.name },
        help: "Give it at least one replica. On Compose, it also needs the same `profiles` as Milvus.",
      });
  }
  if (!role || !hasOnlyServices(role) || unread.length > 0) return;
  const listed = splitAddresses(resolvedOf(address.value) ?? "").map(hostOf);
  const host = listed.find((one) => /^[\w-]+$/.test(one) && !isOwnHost(one) && !hosts.has(one));
  if (host)
    report("dialled", {
      ...place,
      params: { host },
      harm: "none",
      help: "Remove the host from the list of addresses, or add the missing replica.",
    });
}
