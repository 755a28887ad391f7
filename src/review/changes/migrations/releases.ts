/** Tells from the header of a generated file whether it may need pins. Every build asks this, so it loads little. */

import { isFormat1, type Stamp } from "../../../../targets/shared/stamp.ts";
import { isAtLeast } from "../../../catalog/version.ts";
import type { Resolved } from "../../../ir/origins.ts";

/** The newest release that has a row in `changedMeanings`. */
export const lastChangeOfMeaning = "0.21.0";

/** Returns the release of milvusc that wrote a file. */
export function releaseOfStamp(stamp: Stamp): string {
  if (isFormat1(stamp)) return "0.1.0";

  // Release 0.2 has the second format of the header, but still called itself 0.1.0.
  return stamp.toolVersion === "0.1.0" ? "0.2.0" : stamp.toolVersion;
}

/** Returns whether a default has changed its meaning since the file was written. */
export function hasOlderDefaults(stamp: Stamp): boolean {
  return !isAtLeast(releaseOfStamp(stamp), lastChangeOfMeaning);
}

/** Returns whether the cluster file may now mean something else than when it generated this file. */
export function mayNeedPins(stamp: Stamp, { deployment, origins }: Resolved): boolean {
  const { milvusVersion = deployment.milvusVersion } = stamp;
  const changesVersion =
    milvusVersion !== deployment.milvusVersion && origins.spanOf(["milvusVersion"]) === undefined;
  return stamp.cluster === deployment.name && (hasOlderDefaults(stamp) || changesVersion);
}
