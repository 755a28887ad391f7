import { advising, toWrite } from "../../../base/diagnostics/advice.ts";
import { atRisk } from "../../../base/diagnostics/data-warnings.ts";
import { textOfSpan } from "../../../base/text/source.ts";
import { findHealObstacle } from "../../../catalog/stores/heal-obstacles.ts";
import { findUnsafeLogStore, replicatedQueueFor } from "../../../catalog/stores/woodpecker-log.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import type { IrPath, Resolved } from "../../../ir/origins.ts";
import { hasChartDefaults } from "../../../ir/own-values.ts";
import type { Dependency } from "../../../ir/schema.ts";
import { fixStores, leaveWoodpecker } from "./store-patch.ts";
import { findStartableLogStore } from "./unsafe-woodpecker-store.ts";
import { judgedTargets } from "./wording.ts";

export const missingStoreChoice = defineRule({
  code: "missing-store-choice",
  severity: "error",
  summary: "a replicated object store has no safe default for the message queue, `sync` or `heal`",
  why:
    "Woodpecker, the default queue in Milvus 2.6 and later, loses rows when the object store's replicas restart " +
    "one at a time.",
  help: "For a new cluster, use Kafka or Pulsar. For a running cluster, add the settings that it runs with.",
  source: "milvusc explain unsafe-woodpecker-store",
  messages: {
    queue: message`${"store"} has several replicas, so you must choose a message queue`,
    settings: message`${"store"} stores Woodpecker's write-ahead log, so you must set ${"settings"} explicitly`,
  },
  examples: {
    wrong: "distributed < storage minio(4) >",
    right: "distributed < storage kafka(3), minio(4) >",
  },
  check(context) {
    const { deployment, origins, targets, written, place, report } = context;
    const logStore = findStartableLogStore(deployment);
    if (logStore === undefined) return;

    // If an `external` queue has an error, Woodpecker only stands in for it.
    const queueWords = written(["dependencies", "queue"]);
    if (queueWords && textOfSpan(queueWords).startsWith("external")) return;

    const store = `${logStore.product}(${logStore.members})`;
    const missing = listUnchosenSettings(context, logStore, judgedTargets(targets));
    const blockWith = (value: string): string =>
      `{ ${missing.map((setting) => `${setting} ${value}`).join("; ")} }`;
    const at = ["dependencies", "objects"] as const;

    if (origins.get(["dependencies", "queue"])?.kind === "default") {
      report("queue", {
        at,
        params: { store },
        ...advising`Add ${toWrite(`storage ${replicatedQueueFor(targets)}`)}.`,
        // So few replicas can't spare one, so the count itself is the likely mistake.
        ...(logStore.members < 4 && {
          help:
            `For a new cluster, use \`${logStore.product}\` with one replica, or four or more. For several, ` +
            `also add \`storage ${replicatedQueueFor(targets)}\`.`,
        }),
        dataWarning: atRisk(
          "keep Woodpecker instead, because another queue wouldn't have its newest rows. To do that, run " +
            "`milvusc build --fix` over the existing output.",
        ),
        fixes: fixStores(place([]), deployment, [leaveWoodpecker(targets)]),
      });
    } else if (missing.length > 0) {
      report("settings", {
        at,
        params: { store, settings: missing.map((setting) => `\`${setting}\``).join(" and ") },
        why:
          "`sync` protects against power cuts, and `heal` lets a replica catch up after downtime. Turning them on " +
          "restarts the replicas, and Woodpecker loses rows if they restart one at a time.",
        help:
          `For a new cluster, replace Woodpecker with Kafka or Pulsar, or give ${store} ` +
          `\`${blockWith("on")}\`. If the cluster is already running, ` +
          `use \`${blockWith("off")}\`, which restarts nothing. See \`milvusc explain drain\`.`,
      });
    }
  },
  yaml: { via: "never", reason: "It checks for statements that are missing from a cluster file." },
});

/** Returns the settings that another store would get by default, and that the cluster file leaves out for this one. */
export function listUnchosenSettings(
  { deployment, origins }: Resolved,
  { product }: Dependency,
  targets: readonly string[],
): readonly ("sync" | "heal")[] {
  if (targets.every((target) => hasChartDefaults(deployment, target))) return [];

  const isDefault = (path: IrPath): boolean => origins.get(path)?.kind === "default";
  const server = deployment.components.find((component) => component.product === product);
  const canHeal = server && findHealObstacle(server, deployment, targets) === undefined;
  return [
    ...(isDefault(["dependencies", "objects", "syncs"]) ? (["sync"] as const) : []),
    ...(canHeal && isDefault(["components", product, "heals"]) ? (["heal"] as const) : []),
  ];
}

/** Returns whether the object store's setting is left to this rule, so that no other rule needs to ask for it. */
export function isUnchosen(
  setting: "sync" | "heal",
  cluster: Resolved,
  targets: readonly string[],
): boolean {
  const { dependencies, allowances } = cluster.deployment;
  const store = findUnsafeLogStore(dependencies);
  if (store === undefined || allowances.some(({ code }) => code === missingStoreChoice.code))
    return false;
  return listUnchosenSettings(cluster, store, judgedTargets(targets)).includes(setting);
}
