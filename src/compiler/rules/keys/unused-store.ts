import { offSince } from "../../catalog/charts/traps.ts";
import { normalizeKey } from "../../catalog/configuration.ts";
import { productOf } from "../../catalog/products.ts";
import { get } from "../../read/node.ts";
import { storeOf } from "../../read/view.ts";
import { defineFileRule, message } from "../rule.ts";
import { values } from "../yaml-examples.ts";

export const unusedStore = defineFileRule({
  code: "unused-store",
  severity: "warning",
  summary: "the files deploy or name a store that Milvus does not use",
  why: "Its pods and volumes cost memory and disk for nothing.",
  help: "Turn it off, if it never held data of this cluster.",
  source: "zilliztech/milvus-helm charts/milvus/templates/config.tpl",
  messages: {
    address: message`"${"key"}" has no effect: Milvus uses ${"used"}`,
    awaited: message`Milvus waits for ${"name"}, but uses ${"used"}`,
    unused: message`the chart deploys ${"name"}, but Milvus uses ${"used"}`,
    newer: message`charts from ${"since"} on deploy ${"name"} whatever this section says, but Milvus uses ${"used"}`,
  },
  examples: {
    wrong: values("minio: { mode: standalone }", "woodpecker: { enabled: true }"),
    right: values(
      "minio: { mode: standalone }",
      "woodpecker: { enabled: true }",
      "pulsarv3: { enabled: false }",
    ),
  },
  check({ view, servers, roles, hasSettings, report }) {
    if (!hasSettings) return;
    for (const [key, store] of [
      ["etcd.endpoints", storeOf(view, "metadata")],
      ["minio.address", storeOf(view, "objects")],
    ] as const) {
      const { from, at } = view.settings.get(normalizeKey(key)) ?? {};
      if (at && (from === "variable" || from === "file") && store?.placement === "inside")
        report("address", {
          at,
          params: { key, used: store.product },
          why: "Milvus keeps this data on its own disk, and not in that store.",
          help: "Remove the address, and the store if nothing else uses it.",
        });
    }
    for (const key of storeOf(view, "metadata")?.product === "etcd"
      ? ["etcd.data.dir", "etcd.config.path"]
      : []) {
      const { from, at } = view.settings.get(normalizeKey(key)) ?? {};
      if (at && from === "variable")
        report("address", {
          at,
          params: { key, used: "no embedded etcd" },
          why: "Only the etcd inside Milvus has this setting.",
          help: "Remove it. ETCD_USE_EMBED=true starts a new, empty etcd inside Milvus.",
        });
    }
    for (const { workload, at } of roles.flatMap(({ waitsFor = [] }) => waitsFor)) {
      const { product = "" } = view.neighbours.find(({ name }) => name === workload) ?? {};
      const store = view.stores.find(({ kind }) => kind === productOf(product)?.kind);
      if (store?.placement === "inside")
        report("awaited", {
          at,
          params: { name: workload, used: store.product },
          why: "Milvus keeps this data elsewhere, and not in that store.",
          help: "Remove it from `depends_on`, and the store if nothing else uses it.",
        });
    }
    if (!view.chart) return;
    for (const { name, product = "", at, node, isInstalled } of servers) {
      const store = view.stores.find(({ kind }) => kind === productOf(product)?.kind);
      if (!isInstalled || store === undefined || store.workloads.includes(name)) continue;
      // With an unknown release, an address in the values may well be this store's.
      if (store.addresses.some(({ text }) => text.includes(`-${name}`))) continue;
      const used = store.placement === "external" ? `an external ${store.product}` : store.product;
      // Values that turn `pulsar` on or off may be for a chart that has no `pulsarv3` yet.
      const old = node === undefined && name !== product ? get(view.root, product) : undefined;
      report(old ? "newer" : "unused", {
        at: old?.keyAt ?? at,
        component: product,
        params: { name, used, since: offSince[product] ?? "" },
        help: `Write \`${name}.enabled: false\`, if it never held data of this cluster.`,
      });
    }
  },
});
