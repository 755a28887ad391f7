/** Chooses the image that takes the place of a withdrawn one, and says what the change risks. */

import { membersOf } from "../../../advice/yaml-rules/view-queries.ts";
import { firstSiloOperator } from "../../../catalog/charts/silo.ts";
import { originOf } from "../../../catalog/image-traits.ts";
import { releaseOf } from "../../../catalog/images.ts";
import {
  describeDataRisk,
  hasOldFormat,
  isClientImage,
  isSameRelease,
  siloImage,
} from "../../../catalog/stores/withdrawn-images.ts";
import { isLasting } from "../../../view/cluster/disks.ts";
import { findSuccessor, type WithdrawnImage } from "../../../view/images.ts";
import type { View } from "../../../view/view.ts";
import { noCaution, Unfixable } from "../editor.ts";

const nameTheChart = "pass your version (shown by `helm list`) with `--chart VERSION`";

export function chooseSuccessor(
  view: View,
  marked: WithdrawnImage,
  users: readonly WithdrawnImage[],
): string {
  const { image, workload, possibleTags } = marked;
  const successor = findSuccessor(view, marked, membersOf(view, workload));
  if (successor && (originOf(image) !== "minio" || isSameRelease(image, successor)))
    return successor;

  // The guards then ask whether the data in the container is disposable.
  const keepsNothing = users.every((user) => !user.workload.mounts.some(isLasting));
  if (keepsNothing && successor === undefined) return siloImage;

  if (successor === undefined)
    throw new Unfixable(
      `no public image is known to read the data written by ${image}, so you ` +
        "need to copy the objects into a new object store",
      noCaution,
    );
  if (!keepsNothing && hasOldFormat(releaseOf(image)))
    throw new Unfixable(`${image} is too old to upgrade without testing first`);

  // Only the first charts for Milvus 2.2 have such a MinIO. Without a sign of that Milvus, the warning suffices.
  if (possibleTags?.some(hasOldFormat) && view.milvus.kind !== "unknown")
    throw new Unfixable(`the right image depends on the chart version, so ${nameTheChart}`);
  return view.target === "operator" ? siloImage : successor;
}

export function describeOperators(successor: string): string {
  return successor === siloImage
    ? ` (works with Milvus Operator versions both before and after ${firstSiloOperator})`
    : ` (works with Milvus Operator versions before ${firstSiloOperator} and the object stores that ` +
        `they installed, but a new object store from a later operator needs ${siloImage})`;
}

/** Returns undefined for a copy of the same release. */
export function describeRisk(
  view: View,
  marked: WithdrawnImage,
  successor: string,
): string | undefined {
  const { image, workload, possibleTags } = marked;
  // A chart that is newer than the catalog may have a newer image.
  const isOfUnknownChart = possibleTags && view.nearestChart !== undefined;
  if (isSameRelease(image, successor) && isOfUnknownChart)
    return (
      `milvusc doesn't know which images Helm chart ${view.chart?.text} uses, so ` +
      "check that you aren't already running a newer release."
    );
  if (isSameRelease(image, successor)) return undefined;
  if (isClientImage(image))
    return "Test your scripts, because this client is newer and no longer has `mc config` or `mc policy`.";

  const isMinio = originOf(image) === "minio";
  return [
    describeDataRisk(image, successor, possibleTags),
    membersOf(view, workload) > 1 &&
      isMinio &&
      "When you switch, restart all MinIO replicas together.",
    possibleTags &&
      view.isChartAssumed &&
      `milvusc had to assume a chart version, so ${nameTheChart}.`,
  ]
    .filter(Boolean)
    .join(" ");
}
