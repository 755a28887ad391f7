import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { textOfSpan } from "../../../base/text/source.ts";
import { productOf } from "../../../catalog/products.ts";
import {
  findUnsafeLogStore,
  hasLogInObjects,
  replicatedQueueFor,
} from "../../../catalog/stores/woodpecker-log.ts";
import { hasFeature } from "../../../catalog/version.ts";
import { dependencyOf } from "../../../compiler/passes/queries.ts";
import { defineRule, type Environment, message } from "../../../compiler/passes/rule.ts";
import type { Dependency, Deployment } from "../../../ir/schema.ts";
import { fixStores, leaveWoodpecker } from "./store-patch.ts";

export const maintenance =
  "Until you switch, stop Milvus before you drain nodes (see `milvusc explain drain`).";

export const unsafeWoodpeckerStore = defineRule({
  code: "unsafe-woodpecker-store",
  severity: "warning",
  summary: "Woodpecker stores its write-ahead log on an object store with several replicas",
  why:
    "While a replica is down, the object store can report an existing object as missing. Woodpecker, " +
    "Milvus's message queue, mistakes that for the end of its log, and drops acknowledged rows " +
    "without an error. A routine node upgrade is enough to cause this. Cloud object stores aren't affected.",
  help: `Use Kafka or Pulsar as the message queue instead of Woodpecker. ${maintenance}`,
  dataWarning: dataWarnings.otherQueue,
  source:
    "zilliztech/woodpecker server/storage/objectstorage, recoverFromFullListing @0.1.35; measured with Milvus 2.6.11",
  messages: {
    members: message`Woodpecker will lose rows if the ${"members"} ${"product"} replicas restart one at a time`,
  },
  examples: {
    wrong: "distributed < storage woodpecker, minio(4) { sync on; heal on } >",
    right: "distributed < storage kafka(3), minio(4) >",
  },
  check({ deployment, environment, targets, origins, written, place, report }) {
    const store = findStartableLogStore(deployment);
    if (store === undefined) return;

    // `missing-store-choice` has stopped the build, and explains the same risk.
    const isAllowed = deployment.allowances.some(({ code }) => code === "missing-store-choice");
    if (origins.get(["dependencies", "queue"])?.kind === "default" && !isAllowed) return;

    // If an `external` queue has an error, Woodpecker only stands in for it.
    const queueWords = written(["dependencies", "queue"]);
    if (queueWords && textOfSpan(queueWords).startsWith("external")) return;

    const { product, members } = store;
    const queue = replicatedQueueFor(targets);
    const edit = queueWords
      ? `In \`storage\`, replace \`woodpecker\` with \`${queue}\``
      : `Add \`storage ${queue}\``;
    report("members", {
      at: queueWords ?? ["dependencies", "objects"],
      component: product,
      harm: "data",
      params: { product, members },
      help: `${edit} to use a different message queue. ${maintenance}`,
      fixes:
        environment === "production"
          ? fixStores(place([]), deployment, [leaveWoodpecker(targets)])
          : [],
    });
  },
  yaml: { via: "yaml-rules" },
});

/**
 * Returns the replicated object store that holds Woodpecker's log, unless the cluster can't start at all.
 * `invalid-erasure-set` and `unsupported-queue` report that.
 */
export function findStartableLogStore(deployment: Deployment): Dependency | undefined {
  const { dependencies, milvusVersion: version, mode } = deployment;
  const store = findUnsafeLogStore(dependencies);
  if (store === undefined || !hasFeature(version, "woodpecker")) return undefined;

  const canStart = productOf(store.product)?.supports({ version, mode, count: store.members });
  return canStart ? store : undefined;
}

/**
 * Returns whether this rule, `single-member` or `unmet-survival` tells the user to replace Woodpecker. No other rule
 * may then advise to write it.
 */
export function shouldLeaveWoodpecker(deployment: Deployment, environment: Environment): boolean {
  const { dependencies, allowances, mode, survival } = deployment;
  const { product, members } = dependencyOf(deployment, "objects");
  const isAllowed = (code: string) =>
    allowances.some(
      ({ code: allowed, component = product }) => allowed === code && component === product,
    );

  if (!hasLogInObjects(dependencies) || members === 0) return false;
  if (members > 1) return !isAllowed("unsafe-woodpecker-store");
  if (mode === "standalone") return false;
  return survival !== undefined || (environment === "production" && !isAllowed("single-member"));
}
