import { nameKeys } from "../../../catalog/data-names.ts";
import { hasFeature, lineName, lineNamed } from "../../../catalog/version.ts";
import type { Value } from "../../../view/value.ts";
import { storeOf, type View } from "../../../view/view.ts";
import { mixed, sharedWoodpeckerEtcd } from "../../rules/storage/shared-woodpecker-etcd.ts";
import { defineYamlCheck } from "../rule.ts";
import { hasSameNames, sharersOf, twoStandalones } from "./shared-place.ts";

const olderInYaml = { standalone: ["image: milvusdb/milvus:v2.6.15", "MQ_TYPE: woodpecker"] };

export const sharedWoodpeckerEtcdInYaml = defineYamlCheck(sharedWoodpeckerEtcd, {
  via: "view",
  help:
    "Before the newer cluster stores any data, give it its own " +
    "`msgChannel.chanNamePrefix.cluster` or its own etcd.",
  examples: {
    wrong: twoStandalones(["MQ_TYPE: woodpecker"], "ETCD_ROOT_PATH: second"),
    right: {
      ...twoStandalones(
        ["MQ_TYPE: woodpecker"],
        "ETCD_ROOT_PATH: second",
        "MINIO_ROOT_PATH: second",
        "MSG_CHANNEL_CHAN_NAME_PREFIX_CLUSTER: second",
      ),
      ...olderInYaml,
    },
  },
  check(context) {
    const { view, version } = context;
    const channels = woodpeckerChannels(view);
    if (version === undefined || channels === undefined) return;
    const isOld = !hasFeature(version, "woodpeckerRootPath");
    const rootPath = ownRootPathOf(view);
    const isAlone = (view.clusters ?? 1) === 1 && channels === nameKeys.channelPrefix.standard;
    if (isOld && isAlone && rootPath?.at)
      context.report("alone", {
        at: rootPath.at,
        severity: "warning",
        params: { path: rootPath.text },
        help:
          "If this cluster has no data yet, give it its own `msgChannel.chanNamePrefix.cluster`. If it " +
          "already has data, make sure that every other cluster in this etcd has its own prefix.",
      });
    for (const shared of sharersOf(context, "metadata")) {
      const otherChannels = woodpeckerChannels(shared.other);
      // `shared-root-path` reports the same names.
      if (hasSameNames(shared) || otherChannels === undefined) continue;
      const otherVersion = versionOf(shared.other);
      const isMixed =
        otherVersion !== undefined && hasFeature(otherVersion, "woodpeckerRootPath") === isOld;
      if (otherChannels === channels && (isOld || isMixed)) context.report("same", shared);
      else if (isMixed) context.report("mixed", { ...shared, ...mixed });
    }
  },
});

/** A root path in an external etcd, which says that the etcd is shared. */
function ownRootPathOf(view: View): Value | undefined {
  const { placement, names } = storeOf(view, "metadata") ?? {};
  if (placement !== "external" || names?.prefix?.kind !== "known") return undefined;
  return names.prefix.text === nameKeys.metadataPrefix.standard ? undefined : names.prefix;
}

function versionOf({ milvus }: View): string | undefined {
  return lineNamed(lineName(milvus.text)) && milvus.text;
}

/** Undefined for another queue, and for a prefix that cannot be read. */
function woodpeckerChannels({ stores }: View): string | undefined {
  const queue = stores.find(({ product }) => product === "woodpecker");
  const prefix = queue?.names.channels;
  return prefix?.kind === "unknown" ? undefined : prefix?.text;
}
