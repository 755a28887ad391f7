import { offSince } from "../../../catalog/charts/traps.ts";
import { normalizeKey } from "../../../catalog/configuration.ts";
import { productOf } from "../../../catalog/products.ts";
import { findUnsafeLogStore } from "../../../catalog/stores/woodpecker-log.ts";
import { message } from "../../../compiler/passes/rule.ts";
import { get } from "../../../view/node.ts";
import { storeOf } from "../../../view/view.ts";
import { values } from "../../rules/yaml-examples.ts";
import { defineFileRule } from "../rule.ts";

export const unusedStore = defineFileRule({
  code: "unused-store",
  severity: "warning",
  summary: "the files deploy or refer to a data store that Milvus doesn't use",
  why: "Its pods and volumes waste memory and disk space.",
  help: "Turn it off, as long as it has never stored data for this cluster.",
  source: "zilliztech/milvus-helm charts/milvus/templates/config.tpl",
  messages: {
    address: message`"${"key"}" has no effect, because Milvus uses ${"used"}`,
    awaited: message`Milvus waits for ${"name"} to start, but uses ${"used"} instead`,
    unused: message`the Helm chart deploys ${"name"} unless it's turned off, but Milvus uses ${"used"} instead`,
    newer: message`this section doesn't turn off ${"name"}, which Helm chart ${"since"} and later deploy although Milvus
      uses ${"used"}`,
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
          why: "Milvus keeps this data on its own disk, not in the store at that address.",
          help: "Remove the address. If nothing else uses that store, remove it too.",
        });
    }
    for (const key of storeOf(view, "metadata")?.product === "etcd"
      ? ["etcd.data.dir", "etcd.config.path"]
      : []) {
      const { from, at } = view.settings.get(normalizeKey(key)) ?? {};
      if (at && from === "variable")
        report("address", {
          at,
          params: { key, used: "a separate etcd, not the embedded one" },
          why: "This setting only applies to the etcd that is embedded in Milvus.",
          help:
            "Remove the variable. Don't set ETCD_USE_EMBED=true on an existing cluster, because it starts a new, " +
            "empty etcd inside Milvus.",
        });
    }
    for (const { workload, at } of roles.flatMap(({ waitsFor = [] }) => waitsFor)) {
      const { product = "" } = view.neighbours.find(({ name }) => name === workload) ?? {};
      const store = view.stores.find(({ kind }) => kind === productOf(product)?.kind);
      if (store?.placement === "inside")
        report("awaited", {
          at,
          params: { name: workload, used: store.product },
          why: "Milvus waits for a data store that it doesn't use, which only delays startup.",
          help: "Remove it from `depends_on`. If nothing else uses that store, remove it too.",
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
      // If the values never mention this store, point at the section that chose the other one.
      const choice = node === undefined ? get(view.root, store.product) : undefined;
      const turnOff = `\`${name}.enabled: false\`, unless ${name} already has data of this cluster.`;
      // `unsafe-woodpecker-store` advises to use this very queue.
      const isSaferQueue =
        store.kind === "queue" && view.mode === "distributed" && findUnsafeLogStore(view.stores);
      report(old ? "newer" : "unused", {
        at: old?.keyAt ?? choice?.keyAt ?? at,
        component: product,
        params: { name, used, since: offSince[product] ?? "" },
        help: isSaferQueue
          ? `If you switch to Pulsar, as \`unsafe-woodpecker-store\` advises, keep it. Otherwise, set ${turnOff}`
          : `Set ${turnOff}`,
      });
    }
  },
});
