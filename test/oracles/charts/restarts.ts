/** Asks the rendered chart and `diff` the same question about two files of values: what restarts, and how bad is it? */
import { isDeepStrictEqual } from "node:util";
import { diff } from "../../../src/index.ts";
import { parseBytes } from "../../../src/ir/quantity.ts";
import { isAtLeastRank, type Rank, ranks } from "../../../src/review/changes/kind.ts";
import type { Tree } from "../../targets/k8s/manifests.ts";
import { type Helm, renderRelease } from "./render.ts";

export interface Answer {
  /** Such as `querynode`, `etcd` or `pulsar-broker`, in alphabetical order. */
  readonly restarted: readonly string[];
  readonly rank: Rank;
}

const renders = new Map<string, Tree[] | undefined>();

function render(text: string, helm: Helm): Tree[] | undefined {
  try {
    if (!renders.has(text)) renders.set(text, renderRelease([text], helm));
    return renders.get(text);
  } catch {
    return undefined;
  }
}

/** Returns undefined if the chart cannot be rendered with these values. */
export function askChart(texts: readonly string[], helm: Helm): Answer | undefined {
  const [old, now] = texts.map((text) => render(text, helm));
  if (old === undefined || now === undefined) return undefined;

  const pairs = now.flatMap((object) => {
    const earlier = old.find(
      ({ kind, metadata }) => kind === object.kind && metadata.name === object.metadata.name,
    );
    return earlier ? [[earlier, object]] : [];
  });
  const replaced = pairs
    .filter(([, { kind }]) => kind === "Deployment" || kind === "StatefulSet")
    .filter(([before, after]) => !isDeepStrictEqual(before.spec.template, after.spec.template))
    .map(([, object]) => object);

  const restarted = [...new Set(replaced.map(({ metadata }) => commonName(metadata.name)))].sort();
  if (pairs.some(([before, after]) => isRefused(before, after)))
    return { restarted, rank: "refused" };
  if (replaced.some(interrupts)) return { restarted, rank: "outage" };
  return { restarted, rank: isDeepStrictEqual(old, now) ? "nothing" : "restart" };
}

const restartCodes = [
  "replaced-together",
  "rolling-restart",
  "short-handover",
  "stalled-searches",
  "unsafe-store-restart",
];

export async function askDiff(texts: readonly string[]): Promise<Answer> {
  const [before, after] = texts.map((text) => [{ name: "values.yaml", text }]);
  const [{ changes }] = (await diff(before, after)).differences;

  // New credentials restart all of MinIO at once, which is reported with them.
  const restarts = changes.filter(
    ({ code, object }) =>
      restartCodes.includes(code) || (code === "changed-store-login" && object === "minio"),
  );
  const names = restarts.flatMap(({ object }) => object.split(", ")).map(commonName);
  const rank = ranks.findLast((least) => changes.some(({ rank }) => isAtLeastRank(rank, least)));
  return { restarted: [...new Set(names)].sort(), rank: rank ?? "nothing" };
}

/** Gives `shop-pulsarv3-bookie` and `pulsarv3.bookkeeper` one name. */
function commonName(name: string): string {
  return name
    .toLowerCase()
    .replace(/^shop-(?:milvus-)?| .*|v3/g, "")
    .replace(".", "-")
    .replace("coordinator", "coord")
    .replace("bookkeeper", "bookie")
    .replace("autorecovery", "recovery")
    .replace("kafka-zookeeper", "zookeeper")
    .replace("kafka-metrics", "exporter")
    .replace(/(?<=node)-.*/, "");
}

/**
 * A StatefulSet replaces one pod at a time. Brokers and proxies of Pulsar need no quorum, and its other tools no
 * pod.
 */
export function interrupts({ kind, metadata, spec }: Tree): boolean {
  if (/-(?:recovery|toolset|attu|cdc|exporter|manager)$/.test(metadata.name)) return false;

  // A single MinIO has the strategy RollingUpdate, but its new pod needs the claim of the old one.
  const hasClaim = spec.template.spec.volumes?.some(
    (volume: Tree) => volume.persistentVolumeClaim && volume.name !== "milvus-logs-disk",
  );
  if (kind === "Deployment") return spec.strategy?.type === "Recreate" || hasClaim === true;
  return spec.replicas < (/-(?:broker|proxy)$/.test(metadata.name) ? 2 : 3);
}

/** Returns whether Kubernetes rejects the update of this object. */
export function isRefused(old: Tree, now: Tree): boolean {
  if (now.kind === "StatefulSet" || now.kind === "Deployment")
    return ["volumeClaimTemplates", "selector", "serviceName", "podManagementPolicy"].some(
      (field) => !isDeepStrictEqual(old.spec[field], now.spec[field]),
    );
  if (now.kind !== "PersistentVolumeClaim") return false;

  const [from, to] = [old, now].map(({ spec }) => parseBytes(spec.resources.requests.storage));
  return (
    to < from ||
    ["storageClassName", "accessModes"].some(
      (field) => !isDeepStrictEqual(old.spec[field], now.spec[field]),
    )
  );
}
