/** The size of a release or a resource, with the pods that the charts add, and the ResourceQuota that it needs. */

import { once } from "../../../src/base/text/once.ts";
import { plain } from "../../../src/compiler/artifact.ts";
import { omissionsOf } from "../../../src/ir/own-values.ts";
import { parseBytes, parseCpu } from "../../../src/ir/quantity.ts";
import { sizeLine, sizeOf } from "../../../src/ir/size.ts";
import { type KeyPath, keyText, valueAt, valueEntries } from "../../../src/ir/value-keys.ts";
import { quotaLines, type Scaled } from "../quota.ts";
import type { Installation } from "./installation.ts";
import { type Pods, planPods } from "./pods.ts";
import { helperLimit, pulsarValues } from "./pulsar.ts";
import { isPulsar, pulsarJobs, pulsarLabels } from "./slots.ts";

export function installationSize(layout: Installation): string {
  const reason = whyUnsummed(layout);
  if (reason !== undefined) return `unknown, because it depends on ${reason}`;

  return sizeLine(sizeOf({ components: lastingPods(layout) }));
}

export function installationQuota(layout: Installation): readonly string[] {
  if (whyUnsummed(layout) !== undefined) return [];

  const mostPods = planPods(layout).pods.map((pods) => {
    const { count, maxCount = count, requirements } = sized(pods, layout);
    return { name: pods.component?.name ?? pods.name, count: maxCount, requirements };
  });
  return quotaLines(layout.deployment, mostPods, lastingPods(layout));
}

/** Keys below which no value starts a pod, or changes the size of one. */
const sizelessKeys = new Set([
  ...["extraConfigFiles", "config", "env", "extraEnv", "extraEnvVars", "level", "format"],
  ...["labels", "annotations", "podLabels", "podAnnotations", "serviceAccount", "image"],
  ...["nodeSelector", "tolerations", "affinity", "topologySpreadConstraints"],
  ...["service", "ingress", "metrics", "securityContext", "profiling"],
]);

const mostKeys = 4;

/** The IR has the sizes of the statements and of milvusc's defaults. Their sum is not true of other values. */
function whyUnsummed({ deployment, target, hasChartDefaults }: Installation): string | undefined {
  const paths = [
    ...valueEntries(deployment.ownValues?.[target]?.values).map(([path]) => path),
    ...omissionsOf(deployment, target).map(({ path }) => path),
  ].filter((path) => !path.some((key) => sizelessKeys.has(key)));

  const keys = [...new Set(paths.map(subjectOf))];
  const more = keys.length > mostKeys ? ` and ${keys.length - mostKeys} more` : "";
  const reasons = [
    ...(hasChartDefaults ? ["the charts' defaults"] : []),
    ...(keys.length > 0 ? [keys.slice(0, mostKeys).join(", ") + more] : []),
  ];
  return reasons.length === 0 ? undefined : reasons.join(", and on ");
}

/** `etcd.resources` for `etcd.resources.limits.memory`. */
function subjectOf(path: KeyPath): string {
  return keyText(path.slice(0, path[0] === "spec" ? 4 : 2));
}

/** Without the Jobs of the first installation. */
function lastingPods(layout: Installation): readonly Scaled[] {
  const all = planPods(layout)
    .pods.filter(({ name }) => !pulsarJobs.some((job) => name === `${layout.pulsar}-${job}`))
    .map((pods) => sized(pods, layout));

  // The small requests of the chart's helpers alone would read as the CPU of the whole cluster.
  if (sizeOf(layout.deployment).cpuMillicores.limit > 0) return all;
  return all.map((pods) => ({ ...pods, requirements: { ...pods.requirements, cpu: {} } }));
}

function sized(pods: Pods, layout: Installation): Scaled {
  const { component, count } = pods;
  const volumes = chartVolumes(pods, layout) ?? component?.volumes ?? [];
  if (component !== undefined) return { ...component, count: count ?? component.count, volumes };

  const [cpu, memory] = [usualRange("cpu", pods, layout), usualRange("memory", pods, layout)];
  const limit = helperLimit(pods.section?.at(-1), layout) ?? memory.limit;
  return { count: count ?? 1, requirements: { cpu, memory: { ...memory, limit } }, volumes };
}

const parsers = { cpu: parseCpu, memory: parseBytes };

function usualRange(
  resource: keyof typeof parsers,
  { owner, section }: Pods,
  { chart, pulsar }: Installation,
) {
  const usual = (path: readonly string[] | undefined, kind: string): number | undefined =>
    path && parsers[resource](String(chart.defaultOf(...path, "resources", kind, resource)));
  // A pod counts with its init container, if that asks for more.
  const init = isPulsar(owner) ? usual([pulsar, "initContainer"], "requests") : undefined;
  return {
    request: Math.max(usual(section, "requests") ?? 0, init ?? 0),
    limit: usual(section, "limits"),
  };
}

const plainPulsarValues = once((layout: Installation): unknown => plain(pulsarValues(layout)));

/** The claims of pods whose disks are not those of one component: Pulsar's processes and Kafka's ZooKeeper. */
function chartVolumes(
  { name, owner, component, section = [] }: Pods,
  layout: Installation,
): Scaled["volumes"] | undefined {
  const { chart, claims, pulsar } = layout;
  if (!isPulsar(owner)) {
    if (component !== undefined) return undefined;
    const usual = parseBytes(String(chart.defaultOf(...section, "persistence", "size")));
    return [{ sizeBytes: claims.zookeeper ?? usual ?? 0 }];
  }

  const [process = ""] =
    Object.entries(pulsarLabels).find(([, label]) => name === `${pulsar}-${label}`) ?? [];
  const volumes = valueAt(plainPulsarValues(layout), [pulsar, process, "volumes"]);
  if (valueAt(volumes, ["persistence"]) !== true) return [];
  return valueEntries(volumes)
    .filter(([path]) => path.at(-1) === "size")
    .map(([, size]) => ({ sizeBytes: parseBytes(String(size)) ?? 0 }));
}
