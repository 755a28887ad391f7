import { advising, toWrite } from "../../../base/diagnostics/advice.ts";
import { using } from "../../../base/diagnostics/define.ts";
import type { Durability } from "../../../catalog/stores/durability.ts";
import {
  atVariable,
  edit,
  fixAt,
  storeHead,
  withSettings,
  write,
} from "../../../compiler/passes/fixes.ts";
import {
  type DeploymentContext,
  defineRule,
  message,
  type RulePlace,
} from "../../../compiler/passes/rule.ts";
import { listUnsyncedStores, type UnsyncedStore } from "../../survival/power-cut.ts";
import { withoutObjects } from "../examples.ts";
import { isUnchosen } from "../survival/missing-store-choice.ts";

const messages = {
  unsynced: message`${"product"} acknowledges writes before they're on disk, so a power cut can lose ${"loss"}`,
};

type Context = DeploymentContext<typeof messages>;

const minioSettings = 'cpu 1; memory 4Gi; credentials secret "minio"';
export const manual = "See `milvusc explain power-cuts`.";

export const unsyncedStore = defineRule({
  code: "unsynced-store",
  severity: { development: "off", test: "off", production: "warning" },
  // A written `sync on` that cannot work is reported in each environment.
  hasOwnSeverities: true,
  summary: "a data store acknowledges writes before they're on disk",
  why: "Clients won't get an error for the lost rows. Replicas don't help if their hosts lose power at the same time.",
  ...advising`Set ${toWrite("sync on")} in the data store's block. ${manual}`,
  source: "measured with power cuts on ext4 and XFS; src/catalog/stores/durability.ts",
  messages,
  examples: {
    wrong: `${withoutObjects}, minio { ${minioSettings}; sync off } >`,
    right: `${withoutObjects}, minio { ${minioSettings} } >`,
  },
  check(context) {
    const { deployment, targets, written, report } = context;
    const unsynced = (targets.length > 0 ? targets : ["compose"]).flatMap((target) =>
      listUnsyncedStores(deployment, target),
    );

    for (const store of deployment.dependencies) {
      const finding = unsynced.find((candidate) => candidate.store === store);
      if (finding?.durability.loss === undefined) continue;
      if (store.kind === "objects" && isUnchosen("sync", context, targets)) continue;

      const isAskedFor = store.syncs && written(["dependencies", store.kind, "syncs"]);
      report("unsynced", {
        ...adviseOnProgram(finding, context),
        ...(isAskedFor && { severity: "warning" }),
        component: finding.server.group,
        harm: "data",
        params: { product: store.product, loss: finding.durability.loss },
      });
    }
  },
  yaml: { via: "yaml-rules" },
});

function adviseOnProgram(
  finding: UnsyncedStore,
  { deployment, written, place }: Context,
): RulePlace {
  const { store, server, durability, wrongSwitch, obstacle } = finding;
  const { kind, product } = store;
  const setting = written(["dependencies", kind, "syncs"]);
  const at = setting ?? place(["dependencies", kind]);

  if (wrongSwitch?.writtenName !== undefined)
    return {
      ...atVariable(server.name, wrongSwitch.writtenName),
      fixes: [write(`${wrongSwitch.writtenName} "${wrongSwitch.value}"`)],
      help: `Set the variable to "${wrongSwitch.value}". ${manual}`,
    };

  if (obstacle !== undefined)
    return {
      at,
      help:
        `\`sync on\` won't work here, because ${obstacle}. ${adviseMountOption(durability)} Then add ` +
        `\`allow unsynced-store for ${server.group} "its disk syncs"\`. ${manual}`,
    };

  const words = written(["dependencies", kind]);
  const statement = storeHead(deployment, product, words, place([]));
  const addition = { statement, words, setting: "sync on" };
  const add = edit(using("sync on"), (cluster) => withSettings(cluster, [addition]));
  const advice = setting
    ? "Replace this setting with `sync on`."
    : `Add \`${statement} { sync on }\`.`;
  return {
    at,
    help: [advice, durability.caveat, manual].filter(Boolean).join(" "),
    fixes: setting ? [write("sync on")] : fixAt(place([]), add),
  };
}

export function adviseMountOption({ mountOption }: Durability): string {
  return `Add \`mountOptions: [${mountOption}]\` to the StorageClass, and to any existing PersistentVolume.`;
}
