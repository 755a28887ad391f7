/** The names by which the clusters of a pair know each other. */
import type { Site } from "../../ir/schema.ts";
import { normalizeKey } from "../configuration.ts";
import { type Configured, dataNamesOf, valuesByKey } from "../data-names.ts";
import { isTrue } from "../keys/values.ts";

/** The cluster's ID and channels, as Milvus wants them in `UpdateReplicateConfiguration`. */
export function identityOf(cluster: Configured): Pick<Site, "id" | "channels"> {
  const values = valuesByKey(cluster);
  const get = (key: string) => values.get(normalizeKey(key));
  const id = dataNamesOf(cluster).channelPrefix;
  if (typeof id !== "string" || id === "") return {};
  const key = "chanNamePrefix.rootCoordDml";
  const middle = get(`msgChannel.${key}`) ?? get(`common.${key}`) ?? "rootcoord-dml";
  const count = Number(get("rootCoord.dmlChannelNum") ?? 16);
  const listed = get("common.preCreatedTopic.enabled") ?? "false";
  const isKnown =
    typeof middle === "string" &&
    Number.isInteger(count) &&
    typeof listed === "string" &&
    !isTrue(listed);
  return isKnown ? { id, channels: { prefix: `${id}-${middle}_`, count } } : { id };
}
