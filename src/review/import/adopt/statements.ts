/** The statements that Helm values and the operator's resource both lead to: claims, Services and identities. */

import { uniqueBy } from "../../../base/text/lists.ts";
import { textOfSpan } from "../../../base/text/source.ts";
import { withoutGroup } from "../../../catalog/milvus/groups.ts";
import { formatBytes, formatDuration, parseBytes } from "../../../ir/quantity.ts";
import type { Component } from "../../../ir/schema.ts";
import { leadsToDataCheck } from "../../../ir/start-script.ts";
import {
  entriesAt,
  flagAt,
  get,
  itemsAt,
  leavesOf,
  textAt,
  type YamlNode,
} from "../../../view/node.ts";
import { known, resolvedOf } from "../../../view/value.ts";
import type { Mount, View, Workload } from "../../../view/view.ts";
import type { Draft, Obstacle } from "../draft.ts";
import { block, type Maybe, optional, present, quoted, statement, word } from "../statement.ts";
import { knowsDefaults } from "../statements/components.ts";
import { logMounts } from "../statements/log-files.ts";
import { isConfidential } from "../statements/passwords.ts";
import { fixedSetting } from "../statements/values.ts";

/** `keyword VALUE`, if the node has a text. */
export function settingAt(keyword: string, node: YamlNode | undefined): Maybe {
  const text = textAt(node);
  return !!text && statement(`${keyword} ${word(text)}`, node?.at);
}

/** One statement for each entry of a map of labels or annotations. */
export function pairs(words: string, node: YamlNode | undefined): Maybe[] {
  return entriesAt(node).map(([key, one]) => {
    const text = textAt(one);
    if (typeof one.value !== "string" || text === undefined || isConfidential(key, known(text)))
      return undefined;
    return optional(statement(`${words} ${quoted(key)} ${quoted(text)}`, one.at));
  });
}

/** The time to stop of a store's subchart. Pulsar's processes share one, which is that of the bookies. */
export function stopTimeout({ isCheck }: Draft, { node }: Workload, plain: Component): Maybe[] {
  if (isCheck || !["etcd", "kafka", "pulsar"].includes(plain.product)) return [];
  const pulsar = get(node, "bookkeeper", "gracePeriod");
  const written = pulsar ?? get(node, "terminationGracePeriodSeconds");
  const seconds = Math.ceil(Number(textAt(written)));
  return [
    seconds > 0 && optional(statement(`stop-timeout ${formatDuration(seconds)}`, written?.at)),
  ];
}

/** Without the stores that a chart deploys although Milvus does not dial them. */
export function used({ workloads, stores }: View): readonly Workload[] {
  const names = stores.flatMap((store) => store.workloads);
  return workloads.filter(
    ({ name, product }) => product === "milvus" || product === "attu" || names.includes(name),
  );
}

/** The name under which a `target` block knows a workload. */
export function memberOf({ product, component }: Workload): string | undefined {
  return product === "milvus" ? component : product;
}

/** Keeps the data check of files that milvusc has generated. `defaults chart` alone would leave its ConfigMap out. */
export function dataCheck({ workloads }: View): Maybe {
  const paths = workloads.flatMap(({ variables, node }) => [
    variables.get("PATH")?.value.text,
    ...itemsAt(node, "commands").map((word) => textAt(word)),
  ]);
  return paths.some(leadsToDataCheck) && statement("data-check on");
}

/** Keeps the order of updates: the chart starts the new pod first, unless the values say otherwise. */
export function spareGpu({ workloads }: View): Maybe {
  const startsFirst = workloads.some(
    ({ component = "", node }) =>
      withoutGroup(component).endsWith("node") &&
      get(node, "resources", "limits", "nvidia.com/gpu") !== undefined &&
      textAt(node, "strategy", "type") !== "Recreate" &&
      textAt(node, "strategy", "rollingUpdate", "maxSurge") !== "0",
  );
  return startsFirst && statement("spare-gpu on");
}

/** Classes and sizes of claims, which Kubernetes does not let change. The other sizes are `disk` settings. */
export function claims(draft: Draft): Maybe[] {
  const { view } = draft;
  const logs = logMounts(view);
  const all = used(view).flatMap((workload) =>
    workload.mounts
      .filter((mount) => mount.kind === "claim" && !logs.includes(mount))
      .map((mount) => ({ ...mount, workload })),
  );

  // The operator gives Kafka's ZooKeeper a class only if `storage-class` names Kafka.
  const isApart = ({ path }: Mount): boolean => path === "/bitnami/zookeeper";
  const isUniform =
    new Set(all.filter((one) => !isApart(one)).map(({ storageClass }) => storageClass?.text))
      .size === 1;
  const classSettings = all.map((one) =>
    fixedSetting(
      draft,
      isUniform && !isApart(one) ? "storage-class" : `storage-class ${memberOf(one.workload)}`,
      one.storageClass,
    ),
  );
  const queue = all.find(({ path }) => path.includes("/zookeeper"))?.workload;
  const keepers = get(queue?.node, "zookeeper", "replicaCount");
  const settings = all.map(({ workload, source, size, path, isExternal }) => {
    if (isExternal)
      return statement(`existing ${memberOf(workload)} ${word(source.text)}`, source.at);
    const name = /zookeeper|journal|ledgers/.exec(path)?.[0];
    const bytes = parseBytes(resolvedOf(size) ?? "");
    const isKnown = size?.at !== undefined || knowsDefaults(view);
    return !!name && !!bytes && isKnown && statement(`${name} ${formatBytes(bytes)}`, size?.at);
  });
  return [
    ...uniqueBy(present(classSettings), ({ words }) => words).map((one) => optional(one)),
    block("claims", settings),
    // The charts run three.
    queue &&
      (keepers !== undefined || queue.count !== 3) &&
      statement(`zookeepers ${word(textAt(keepers) ?? "3")}`, keepers?.at),
  ];
}

const identities = {
  aws: "eks.amazonaws.com/role-arn",
  gcp: "iam.gke.io/gcp-service-account",
  azure: "azure.workload.identity/client-id",
};

export function identity(annotations: YamlNode | undefined): Maybe[] {
  return Object.entries(identities).map(([cloud, key]) =>
    optional(settingAt(`identity ${cloud}`, get(annotations, key))),
  );
}

/** Helm's templates take `""` for false and `"false"` for true, and its conditions for subcharts ignore both. */
export function mistyped({ root }: View): Obstacle[] {
  return leavesOf(root).flatMap(([path, node]) => {
    const [key, last] = [path.join("."), path.at(-1) ?? ""];
    const isSwitch = flagAt(node) !== undefined && !/^["']/.test(textOfSpan(node.at));
    if (last === "enabled" && !isSwitch && !/^spec\.config\.|configData/.test(key))
      return {
        what: `${key} is neither true nor false`,
        span: node.at,
        help: "Set it to the value that's in effect, without quotes.",
      };
    if (/^(?:replicas|replicaCount)$/.test(last) && !/^-?\d+$/.test(String(node.value)))
      return {
        what: `${key} is not a number`,
        span: node.at,
        help: "Set it to the number of replicas that are running.",
      };
    const isMinioMode = /^(?:minio|spec\.dependencies\.storage\.inCluster\.values)\.mode$/.test(
      key,
    );
    if (isMinioMode && node.value !== "standalone" && node.value !== "distributed")
      return {
        what: `${key} is neither standalone nor distributed, so the chart runs no MinIO`,
        span: node.at,
        help: "Set it to the mode that's running.",
      };
    return [];
  });
}
