/** Finds new settings and images with which a store, such as etcd or MinIO, cannot use the data on its own disks. */

import { uniqueBy } from "../../../base/text/lists.ts";
import { isSameFamily } from "../../../catalog/products.ts";
import { etcdOption } from "../../../view/cluster/commands.ts";
import { currentText, isSameResolved, known, resolvedOf, type Value } from "../../../view/value.ts";
import type { Workload } from "../../../view/view.ts";
import { defineChange, type FoundChange } from "../kind.ts";
import type { Comparison, StoreChange } from "../pair.ts";
import { findRenames } from "../renames.ts";
import { quoteObject } from "../sentences.ts";
import { contentsOf } from "../stores.ts";
import { topic } from "../subject.ts";

interface StoreSetting {
  readonly product: string;
  /** The names of the environment variable, which differ between the images of a product. */
  readonly names: readonly string[];
  /** Whether the change from `old` to `now` harms a store with this many members. By default, each change does. */
  readonly harms?: (old: Value | undefined, now: Value | undefined, members: number) => boolean;
  readonly why: string;
}

/** Whether a value matches, or may match because it is known only when the container starts. */
function mayMatch(pattern: RegExp, value: Value | undefined): boolean {
  const text = resolvedOf(value);
  return value !== undefined && (text === undefined || pattern.test(text));
}

export const forceNewCluster = "ETCD_FORCE_NEW_CLUSTER";

const storeSettings: readonly StoreSetting[] = [
  {
    product: "etcd",
    names: [forceNewCluster],
    harms: (_, now, members) => members > 1 && mayMatch(/^(?:1|t|true)$/i, now),
    why:
      "Each etcd member will forget the others and form its own cluster, so Milvus will write to diverging " +
      "copies of its metadata. Reverting the change won't rejoin them.",
  },
  {
    product: "minio",
    names: ["MINIO_ERASURE_SET_DRIVE_COUNT"],
    harms: (_old, _now, members) => members > 1,
    why: "MinIO has saved the size of its erasure sets on its disks, and won't start with a different size.",
  },
  {
    product: "minio",
    names: ["MINIO_KMS_SECRET_KEY_FILE", "MINIO_KMS_KES_ENDPOINT"],
    harms: (old) => old !== undefined,
    why: "Objects that were encrypted with the old key can't be read without it.",
  },
  {
    product: "kafka",
    names: ["KAFKA_NODE_ID", "KAFKA_BROKER_ID", "KAFKA_CFG_NODE_ID", "KAFKA_CFG_BROKER_ID"],
    harms: (old, now) => old?.kind === "known" && now?.kind === "known",
    why: "Each Kafka broker has saved its ID on its disk, and won't start with a different one.",
  },
  {
    product: "pulsar",
    names: ["zkLedgersRootPath", "bookieId"].flatMap((name) => [name, `PULSAR_PREFIX_${name}`]),
    why: "Pulsar's bookies have saved this value with their ledgers, and won't start with a different one.",
  },
];

export const storeVariables = storeSettings.flatMap(({ names }) => names);

/** The value of a setting in a container. etcd also takes `--force-new-cluster` as a flag without a value. */
export function valueIn(workload: Workload, name: string): Value | undefined {
  if (name !== forceNewCluster) return workload.variables.get(name)?.value;
  const flag = workload.command.find(({ text }) => /--?force-new-cluster(?:\s|$)/.test(text));
  return flag ? known("true", flag.at) : etcdOption(workload, "force-new-cluster");
}

function findHarmfulSettings(
  { before, after }: Comparison,
  store: StoreChange,
): readonly FoundChange[] {
  const { product, members, workloads } = store.after;
  const renames = findRenames(before, after);
  const pairs = after.workloads.flatMap((now) => {
    const old =
      before.workloads.find(({ name }) => name === now.name) ??
      renames.find((rename) => rename.now === now)?.old;
    return old && workloads.includes(now.name) ? [[old, now] as const] : [];
  });
  return storeSettings
    .filter((setting) => isSameFamily(setting.product, product))
    .flatMap(({ names, harms, why }) =>
      names.flatMap((name) =>
        pairs.flatMap(([oldWorkload, workload]): readonly FoundChange[] => {
          const [old, now] = [valueIn(oldWorkload, name), valueIn(workload, name)];
          if (isSameResolved(old, now) || harms?.(old, now, members) === false) return [];
          const fate = old === undefined ? "be set" : now === undefined ? "be removed" : "change";
          return [
            {
              subjects: topic(contentsOf(store.after)),
              message: `the ${product} setting ${name} will ${fate}`,
              why,
              causes: [
                ["components", workload.component, "variables", name],
                ["dependencies", store.kind],
              ],
              at: now?.at ?? store.after.at,
              store: product,
            },
          ];
        }),
      ),
    );
}

export const changedStoreSetting = defineChange({
  code: "changed-store-setting",
  rank: "data",
  summary: "a data store is given a setting that doesn't match the data on its disks",
  why: "The data store will either fail to start with its existing data, or damage it.",
  help:
    "Revert the change. If you're trying to repair the data store, " +
    "make a backup and follow that product's own manual.",
  source:
    "etcd.io/docs/v3.5/op-guide/configuration; minio/minio cmd/format-erasure.go; " +
    "kafka.apache.org/documentation (node.id); bookkeeper.apache.org/docs/reference/config",
  example: {
    target: "compose",
    before: "standalone < milvus 2.6.27; storage etcd(3) >",
    after:
      'standalone < milvus 2.6.27; storage etcd(3) { variables { ETCD_FORCE_NEW_CLUSTER "true" } } >',
  },
  find: (comparison) =>
    uniqueBy(
      comparison.kept.flatMap((store) => findHarmfulSettings(comparison, store)),
      ({ message }) => message,
    ),
});

/** The last part of an image's name, such as `minio`. */
function imageNameOf({ image }: Workload): string {
  return (currentText(image).split("@")[0] ?? "").replace(/^.*\/|:.*$/g, "");
}

/** Whether the image's name contains the product's, as a mirror's does, or is that of a fork. */
function runsProduct(workload: Workload, product: string): boolean {
  const name = imageNameOf(workload);
  return name.includes(product) || isSameFamily(name, product);
}

/** This kind compares images, because a chart keeps calling its store MinIO or etcd whatever image it runs. */
export const replacedStore = defineChange({
  code: "replaced-store",
  rank: "data",
  summary: "a data store in a Helm chart switches to the image of a different product",
  why: "A different product may be unable to read the data on the existing disks, and may damage it.",
  help: "Keep the old image, and copy the data into a new data store.",
  acceptance: "If both images contain the same product, you can instead",
  source: "milvusc explain moving-data",
  example: {
    target: "helm",
    before: "{ cluster: { enabled: false }, minio: { mode: standalone } }",
    after:
      "{ cluster: { enabled: false }, minio: { mode: standalone, image: { repository: rustfs/rustfs } } }",
  },
  find: ({ before, after, kept }) =>
    kept.flatMap(({ kind, after: store }) =>
      after.workloads
        .filter(({ name, isInstalled }) => isInstalled && store.workloads.includes(name))
        .flatMap((now) => {
          const old = before.workloads.find(({ name }) => name === now.name);
          if (!old?.image || !now.image || store.placement !== "deployed") return [];
          const isSameProgram =
            imageNameOf(old) === imageNameOf(now) ||
            [old, now].every((one) => runsProduct(one, store.product));
          if (isSameProgram) return [];
          return {
            subjects: topic(contentsOf(store)),
            message:
              `${quoteObject(now.name)} will run the image "${imageNameOf(now)}" instead of ` +
              `"${imageNameOf(old)}", on the same disks`,
            causes: [
              ["components", now.component, "image"],
              ["dependencies", kind],
            ] as const,
            at: now.image.at ?? now.at,
            store: store.product,
          };
        }),
    ),
});
