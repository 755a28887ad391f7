/** Says how far the Milvus operator has got with a resource. */

import { Failure } from "../../running/tools.ts";
import type { Progress } from "../installer.ts";
import type { Namespace } from "./namespace.ts";
import { conditionOf, isWorkload, type KubeObject } from "./objects.ts";
import { isObserved, progressOf, runningKinds } from "./rollout.ts";

export async function findResource(
  namespace: Namespace,
  resource: KubeObject,
): Promise<KubeObject | undefined> {
  try {
    return (await namespace.find([resource]))[0];
  } catch (error) {
    const isKindUnknown =
      error instanceof Failure && error.details.some((line) => /no matches for kind/.test(line));
    if (!isKindUnknown) throw error;
    throw new Failure("the Milvus operator is not installed in this context", [
      "Install it first: see `milvusc explain operator`.",
    ]);
  }
}

/** The operator installs the stores as the releases NAME-etcd and so on. */
export async function progressOfResource(
  namespace: Namespace,
  resource: KubeObject,
): Promise<Progress> {
  const [live, running] = await Promise.all([
    findResource(namespace, resource),
    namespace.list(runningKinds),
  ]);
  const releases = ["etcd", "minio", "pulsar", "kafka"].map(
    (store) => `${namespace.instance}-${store}`,
  );
  const stores = running.filter(
    (object) =>
      isWorkload(object) &&
      releases.includes(object.metadata.annotations?.["meta.helm.sh/release-name"] ?? ""),
  );
  const { ready, waiting } = progressOf(namespace, stores, running);

  const isReady =
    live !== undefined &&
    isObserved(live) &&
    ["MilvusReady", "MilvusUpdated"].every((type) => conditionOf(live, type)?.status === "True");
  const name = `milvus/${namespace.instance}`;
  return isReady
    ? { ready: [...ready, name], waiting, steps: [] }
    : { ready, waiting: [...waiting, name], steps: [] };
}
