import { listedWithOr } from "../../../base/text/lists.ts";
import { isTrue } from "../../../catalog/keys/values.ts";
import { productOf, queuesOf } from "../../../catalog/products.ts";
import { hasFeature } from "../../../catalog/version.ts";
import { catalogVersion } from "../../../view/cluster/cluster.ts";
import { resolvedOf } from "../../../view/value.ts";
import { settingOf, storeOf } from "../../../view/view.ts";
import { type messages, unsupportedQueue } from "../../rules/versions/unsupported-queue.ts";
import { defineYamlCheck, type ViewContext } from "../rule.ts";

type Context = ViewContext<typeof messages>;

export const unsupportedQueueInYaml = defineYamlCheck(unsupportedQueue, {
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
