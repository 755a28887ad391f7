/** Refuses an older Milvus than the one that runs in a namespace. */
import { isAtLeast } from "../../catalog/version.ts";
import { versionOf as versionOfView } from "../../changes/kinds/versions.ts";
import { versionOf } from "../../read/cluster/cluster.ts";
import { fieldsOf, listOf } from "../../read/fields.ts";
import { known, resolvedOf } from "../../read/value.ts";
import type { Built, Refusal } from "../installer.ts";
import { downgradeRefusal } from "../plan.ts";
import { milvusIn } from "./namespace.ts";
import type { KubeObject } from "./objects.ts";

function versionIn(object: KubeObject): string | undefined {
  const version = resolvedOf(versionOf(known(milvusIn(object)?.image ?? ""), {}));
  return /^\d+\.\d+\.\d+/.exec(version ?? "")?.[0];
}

function hasStarted({ status }: KubeObject): boolean {
  return listOf(status?.containerStatuses)
    .map(fieldsOf)
    .some(({ state, restartCount }) => Number(restartCount) > 0 || !fieldsOf(state).waiting);
}

export interface Downgrade {
  readonly refusals: readonly Refusal[];
  /** A newer Milvus was installed, but none of its pods has started, as with a tag that does not exist. */
  readonly isHarmless: boolean;
}

/** Goes by the pods, because `kubectl set image` and a rolling upgrade change them before the installer knows. */
export function downgradeOf(
  { view }: Built,
  workloads: readonly KubeObject[],
  objects: readonly KubeObject[],
): Downgrade {
  const wanted = versionOfView(view);
  const images = view.workloads.map(({ image }) => image?.text);
  const isNewer = (object: KubeObject): boolean => {
    const version = images.includes(milvusIn(object)?.image) ? undefined : versionIn(object);
    return wanted !== undefined && version !== undefined && !isAtLeast(wanted, version);
  };
  const isOfWorkload = ({ kind, metadata }: KubeObject): boolean =>
    kind === "Pod" &&
    workloads.some((owner) => metadata.name.startsWith(`${owner.metadata.name}-`));

  const pods = objects.filter(isOfWorkload).filter(isNewer);
  const isHarmless = pods.length > 0 && !pods.some(hasStarted);
  const [newer] = isHarmless ? [] : [...workloads.filter(isNewer), ...pods];
  const refusals = newer ? [downgradeRefusal(`${versionIn(newer)} becomes ${wanted}`)] : [];
  return { refusals, isHarmless };
}
