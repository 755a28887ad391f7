import { productOf } from "../../catalog/products.ts";
import { isOwnHost } from "../../model/hosts.ts";
import { hostOf } from "../../read/cluster/stores.ts";
import { ofKind } from "../../read/kubernetes/objects.ts";
import { currentText } from "../../read/value.ts";
import { dialledHosts, writtenAddress } from "../dialled.ts";
import { nameOf, objectNamed, objectsOf, otherNamespace, podOf, servicesOf } from "../pods.ts";
import { defineFileRule, message } from "../rule.ts";
import { didYouMean, hasOnlyServices, serversOf } from "../view-queries.ts";

export const unknownHost = defineFileRule({
  code: "unknown-host",
  severity: "warning",
  harm: "start",
  summary: "Milvus dials a name that nothing in the files has",
  why: "Unless another file adds this service, Milvus cannot start.",
  help: "Add the store, or correct the address.",
  source: "docs.docker.com/compose/how-tos/networking",
  messages: {
    dialled: message`Milvus dials "${"host"}", but no service has this name`,
    off: message`${"what"} is turned off, and no external one is enabled`,
    awaited: message`${"name"} waits for "${"workload"}", but no service has this name`,
    empty: message`${"what"} is external, but has no address`,
    elsewhere: message`Milvus dials "${"host"}", but that Service is in the namespace "${"namespace"}"`,
  },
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
          product === store.product ||
          (store.kind === "objects" && productOf(product)?.kind === "objects"),
      );
      const help = near && `Did you mean \`${near.hosts[0]}\`?`;
      // `loopback-external` reports this.
      if (isOwnHost(host) || store.placement !== "external") continue;
      if (role.isInstalled && host === "")
        report("empty", { ...place, params: { what }, help: "Write the address of the store." });
      else if (view.chart !== undefined && address?.at === undefined)
        report("off", {
          ...place,
          params: { what },
          help: "Enable the store or its `external…` section.",
        });
      else if (hosts.has(host) || !isShort || unread.some(({ hides }) => hides === "all")) continue;
      // In manifests, a name is wrong only if the files have the store under another one.
      else if (
        podOf(role)
          ? near &&
            servicesOf(view, near).length > 0 &&
            !objectNamed(view, "Service", host.split(".")[0] ?? "")
          : hasOnlyServices(role) && unread.length === 0
      )
        report("dialled", { ...place, params: { host }, help });
    }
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
          help: `Add a Service for ${server.name}.`,
        });
      else if (namespace && !host.includes("."))
        report("elsewhere", {
          at,
          component: store.product,
          params: { host, namespace },
          help: `Dial ${host}.${namespace}.`,
        });
    }
    const names = new Set(all.map(({ name }) => name));
    // A store that is dialled too is reported there.
    for (const { addresses } of view.stores) names.add(hostOf(currentText(addresses[0])));
    for (const { name, waitsFor = [] } of unread.some(({ hides }) => hides !== "settings")
      ? []
      : [...servers, ...view.neighbours.filter(({ count }) => count > 0)])
      for (const { workload, at } of waitsFor)
        if (!names.has(workload))
          report("awaited", {
            at,
            params: { name, workload },
            help: didYouMean(workload, [...names]) ?? "Add the service, or correct the name.",
          });
  },
});
