/** Says when Milvus deletes the objects that its etcd does not name. */

import { counted } from "../../../base/text/lists.ts";
import { findKey, isReadBy } from "../../../catalog/configuration.ts";
import { catalogVersion } from "../../../view/cluster/cluster.ts";
import { resolvedOf } from "../../../view/value.ts";
import { settingOf, type View } from "../../../view/view.ts";
import { milvusOf, type System } from "../../cluster/system.ts";

const hour = 3600;

/** The seconds between two scans of the bucket. Older releases scan at each run of the garbage collector. */
function scanSecondsOf(view: View): number {
  const version = catalogVersion(view.milvus);
  const scan = findKey(version, "dataCoord.gc.scanInterval")?.key;
  const key =
    scan && isReadBy(version, scan) ? scan : findKey(version, "dataCoord.gc.interval")?.key;
  const amount = Number(resolvedOf(settingOf(view, key?.name ?? "")) ?? key?.default);
  return amount * (key?.unit === "h" ? hour : 1);
}

function lengthOf(seconds: number): string {
  return seconds >= 2 * hour
    ? counted(Math.floor(seconds / hour), "hour")
    : counted(Math.floor(seconds / 60), "minute");
}

/** A line for a finding. The first scan comes one interval after the start of the data coordinator. */
export function lifeOfOrphans(system: System): readonly string[] {
  const view = system.running ?? system.file;
  if (view === undefined) return [];
  if (resolvedOf(settingOf(view, "dataCoord.enableGarbageCollection")) === "false")
    return [
      "Milvus won't delete these files as long as dataCoord.enableGarbageCollection stays false",
    ];

  const seconds = scanSecondsOf(view);
  if (!(seconds > 0)) return [];
  const starts = milvusOf(system)
    .filter(
      ({ component, state }) =>
        /^(?:standalone|mixcoord|datacoord)$/.test(component) && state === "running",
    )
    .map(({ startedAt = system.at }) => startedAt);
  const rule = `Milvus will start deleting these files ${lengthOf(seconds)} after it starts`;
  if (starts.length === 0) return [rule];

  const left = Math.min(...starts) + seconds - system.at;
  return [
    left > 0
      ? `${rule}, which is ${lengthOf(left)} from now`
      : `${rule}, so it may already have begun`,
  ];
}
