import { atRisk } from "../../../base/diagnostics/data-warnings.ts";
import { absolutePath } from "../../../catalog/keys/needs.ts";
import { productOf } from "../../../catalog/products.ts";
import { atVariable } from "../../../compiler/passes/fixes.ts";
import { keyPath, literalOf } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import type { Component } from "../../../ir/schema.ts";
import { keyValuesOf } from "./conflicting-config-keys.ts";

/** The key with the folder of each store that runs inside a standalone. */
const folderKeys: Readonly<Record<string, string>> = {
  "embedded-etcd": "etcd.data.dir",
  local: "localStorage.path",
  rocksmq: "rocksmq.path",
  natsmq: "natsmq.server.storeDir",
};

/** The first of the folders that is outside the component's volumes, if it has persistent ones. */
function outside(
  { volumes, product }: Component,
  folders = "",
): { folder: string; volume: string } | undefined {
  const kept = volumes.filter(({ persistent }) => persistent).map(({ path }) => path);
  // Milvus and Pulsar, whose folders are often relative, run in /milvus and /pulsar.
  const isKept = (one: string) =>
    kept.some((path) => `${absolutePath(one.trim(), `/${product}`)}/`.startsWith(`${path}/`));
  const folder = folders.split(",").find((one) => !isKept(one));
  return folder && kept[0] ? { folder, volume: kept[0] } : undefined;
}

export const misplacedData = defineRule({
  code: "misplaced-data",
  severity: "error",
  summary: "an environment variable moves a data store's files outside its volume",
  why:
    "Files in that folder are lost when the container is replaced, " +
    "and any data that is already in the volume is ignored.",
  help: "Remove this setting, so that the data is stored in the volume.",
  dataWarning: atRisk(
    "first copy the files from that folder into the volume, because they won't be moved automatically.",
  ),
  source:
    "etcd.io/docs/v3.5/op-guide/configuration (wal-dir); kafka.apache.org/documentation (log.dirs)",
  messages: {
    outside: message`${"name"} stores data in "${"folder"}", which is outside the volume mounted at ${"volume"}`,
  },
  examples: {
    wrong: 'storage etcd { variables { ETCD_WAL_DIR "/wal" } }',
    right: 'storage etcd { variables { ETCD_MAX_WALS "8" } }',
  },
  check(context) {
    const { deployment, report } = context;
    for (const component of deployment.components) {
      const names = productOf(component.product)?.variables?.folders ?? [];
      for (const { name, value } of component.variables) {
        const found = names.includes(name) && outside(component, literalOf(value));
        if (found)
          report("outside", { ...atVariable(component.name, name), params: { name, ...found } });
      }
    }
    const standalone = deployment.components.find(({ name }) => name === "standalone");
    for (const { product } of deployment.dependencies) {
      const name = folderKeys[product];
      if (name === undefined || standalone === undefined) continue;
      const at = keyPath(context, name);
      const found = context.written(at) && outside(standalone, keyValuesOf(deployment).get(name));
      // Only a warning: mounting such a folder with an override file is usual for a standalone.
      if (found) report("outside", { at, params: { name, ...found }, severity: "warning" });
    }
  },
  yaml: { via: "never", reason: "`unmounted-data` reports this mistake in YAML files." },
});
