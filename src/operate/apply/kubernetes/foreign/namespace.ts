/** Keeps the files' Namespace away from one that somebody else has set up. `kubectl apply` would remove its labels. */
import { listed } from "../../../../base/text/lists.ts";
import type { Namespace } from "../../../cluster/kubernetes/namespace.ts";
import {
  type KubeObject,
  lastAppliedKey,
  lastAppliedOf,
  titleOf,
} from "../../../cluster/kubernetes/objects.ts";
import { instanceLabel, managerLabel } from "../../../cluster/kubernetes/ownership.ts";

/** `kubectl create namespace` and Helm set these. A namespace with nothing else has nothing to lose. */
const automaticKeys = ["kubernetes.io/metadata.name", "name", lastAppliedKey];

/** Returns the objects to apply, and a line for the Namespace if it is left out. */
export async function withoutForeignNamespace(
  namespace: Namespace,
  objects: readonly KubeObject[],
): Promise<{ wanted: readonly KubeObject[]; kept: readonly string[] }> {
  const written = objects.find(({ kind }) => kind === "Namespace");
  const [live] = (await namespace.tryFind(written ? [written] : [])).objects;
  if (!written || !live || !isForeign(live, written)) return { wanted: objects, kept: [] };

  const lacking = Object.entries(written.metadata.labels ?? {})
    .filter(
      ([key, value]) =>
        !key.startsWith("app.kubernetes.io/") && live.metadata.labels?.[key] !== value,
    )
    .map((entry) => entry.join("="));
  const omission = lacking.length > 0 ? ` and ${listed(lacking)} won't be added` : "";
  return {
    wanted: objects.filter((object) => object !== written),
    kept: [`${titleOf(live)}: someone else created it, so its labels won't be changed${omission}`],
  };
}

function isForeign(live: KubeObject, written: KubeObject): boolean {
  const { labels, annotations } = live.metadata;
  const isOurs = [managerLabel, instanceLabel].every(
    (key) => labels?.[key] === written.metadata.labels?.[key],
  );
  const hasAppliedName = lastAppliedOf(live)?.metadata.labels?.name !== undefined;
  return (
    !isOurs &&
    (hasAppliedName ||
      Object.keys({ ...labels, ...annotations }).some((key) => !automaticKeys.includes(key)))
  );
}
