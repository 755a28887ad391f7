import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { listedWithOr } from "../../../base/text/lists.ts";
import { isTrue } from "../../../catalog/keys/values.ts";
import { productOf, queuesOf } from "../../../catalog/products.ts";
import { hasFeature, lineOf } from "../../../catalog/version.ts";
import { rename } from "../../../compiler/passes/fixes.ts";
import { dependencyOf, listed } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { catalogVersion } from "../../../view/cluster/cluster.ts";
import { resolvedOf } from "../../../view/value.ts";
import { settingOf, storeOf } from "../../../view/view.ts";
import type { ViewContext } from "../../yaml-rules/rule.ts";

const messages = {
  unsupported: message`Milvus ${"line"} in ${"mode"} mode doesn't support ${"queue"} as its message queue, only
    ${"supported"}`,
  noSuchQueue: message`Milvus doesn't support a message queue called "${"queue"}"`,
  local: message`a distributed cluster needs Woodpecker's storage type to be "minio", not "local"`,
};

type Context = ViewContext<typeof messages>;

export const unsupportedQueue = defineRule({
  code: "unsupported-queue",
  severity: "error",
  summary: "the message queue doesn't work with this Milvus version or mode",
  why: "Milvus will panic at startup.",
  help: "Switch to one of those message queues.",
  dataWarning: dataWarnings.otherQueue,
  source:
    "milvus-io/milvus internal/util/dependency/factory.go @2.4.0, " +
    "internal/util/streamingutil/util/wal_selector.go @2.6.0",
  messages,
  examples: {
    wrong: "distributed < milvus 2.5.27; storage rocksmq >",
    right: "storage rocksmq",
  },
  check({ deployment, report }) {
    const { milvusVersion, mode } = deployment;
    const queue = dependencyOf(deployment, "queue");
    const supported = queuesOf(milvusVersion, mode);
    // Only the product matters here: `unsupported-woodpecker-service` checks the member count.
    if (supported.includes(queue.product)) return;

    // See `unsafe-woodpecker-store`.
    const hasMembers = dependencyOf(deployment, "objects").members > 1;
    const advisable = supported.filter((name) => name !== "woodpecker" || !hasMembers);
    report("unsupported", {
      at: ["dependencies", "queue"],
      params: {
        queue: queue.product,
        line: lineOf(milvusVersion).name,
        mode,
        supported: listed(supported),
      },
      help: `Replace ${queue.product} with ${listedWithOr(advisable)}.`,
      fixes: advisable.flatMap((name) => rename(name)),
    });
  },
  yaml: {
    via: "program",
    harm: "start",
    needs: ["version", "settings"],
    help: "Switch to one of those message queues.",
    examples: {
      wrong: { standalone: "MQ_TYPE: natsmq" },
      right: { standalone: "MQ_TYPE: woodpecker" },
    },
    check(context) {
      checkName(context);
      checkLocalWoodpecker(context);
    },
  },
});

function checkName({ view, report }: Context): void {
  const type = settingOf(view, "mq.type");
  const queue = resolvedOf(type) || "default";
  if (type?.at === undefined || queue === "default" || productOf(queue)?.kind === "queue") return;
  const queues = queuesOf(catalogVersion(view.milvus), view.mode ?? "standalone");
  report("noSuchQueue", { at: type.at, params: { queue }, help: `Use ${listedWithOr(queues)}.` });
}

/** No program can say this, because milvusc sets the storage type itself. */
function checkLocalWoodpecker({ view, version, hasSettings, report }: Context): void {
  if (view.mode !== "distributed" || storeOf(view, "queue")?.product !== "woodpecker") return;
  const type = settingOf(view, "woodpecker.storage.type");
  if (type?.at === undefined || resolvedOf(type) !== "local") return;
  // `unsupported-object-store` reports that there is no object store to write to.
  if (storeOf(view, "objects")?.product === "local") return;
  const isForced = isTrue(resolvedOf(settingOf(view, "woodpecker.storage.forceLocalStorage")));
  const panics =
    !isForced && version !== undefined && hasFeature(version, "refusesLocalWoodpecker");
  // A Milvus that starts can work with one folder that all processes share.
  const folders = storeOf(view, "queue")?.disks ?? [];
  if (!panics && folders.every(({ kind }) => kind !== "none")) return;
  report("local", {
    at: type.at,
    help: "Set `woodpecker.storage.type` to `minio`, so that Woodpecker writes to the object store.",
    severity: panics && hasSettings ? "error" : "warning",
    ...(!panics && {
      harm: "data",
      why: "Each process will write to its own folder, which is lost when its container is removed.",
    }),
  });
}
