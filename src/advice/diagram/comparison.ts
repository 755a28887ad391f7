/** Two clusters side by side: sizes, failures, ports, versions and configuration. */

import { compareText } from "../../base/text/lists.ts";
import { releaseOf } from "../../catalog/images.ts";
import { hideSetting } from "../../catalog/public-values.ts";
import { type SpareBuilders, spareBuildersOf } from "../../catalog/sizing/builders.ts";
import { defaultShape, type Shape, vectorsThatFit } from "../../catalog/sizing/capacity.ts";
import { indexKindOf } from "../../catalog/sizing/indexes.ts";
import { workloadsOf } from "../../ir/queries.ts";
import type { Dependency, Deployment, Publication } from "../../ir/schema.ts";
import { type ClusterSize, sizeOf } from "../../ir/size.ts";
import { listStoresWithoutDisk, listUnsyncedStores } from "../survival/power-cut.ts";
import { type Loss, lossOf, type Unit } from "./losses.ts";

export interface Summary {
  /** The cluster name. If both names are the same, the CLI argument is used instead, such as `old.mvs#prod`. */
  readonly name: string;
  readonly mode: Deployment["mode"];
  readonly milvusVersion: string;
  readonly size: ClusterSize;
  readonly hasOwnValues?: true;
  /** How many vectors fit. Null if the cluster has no memory limit. */
  readonly vectors: number | null;
  /** The data that `vectors` counts: the cluster's own workloads, or else those of the other cluster. */
  readonly shapes: readonly Shape[];
  /** The nodes that only build indexes sooner. */
  readonly builders?: SpareBuilders | undefined;
  /** Docker Compose runs everything on one machine. */
  readonly machines: "one" | "several";
  readonly losses: Readonly<Record<Unit, Loss>>;
  /** The stores that can lose an acknowledged write in a power cut. External ones are not judged. */
  readonly unsynced: readonly { readonly product: string; readonly loss: string | undefined }[];
  /** The stores with `disk off`. */
  readonly withoutDisk: readonly string[];
  readonly ports: readonly Publication[];
  readonly dependencies: readonly (Dependency & { readonly version?: string })[];
}

export interface Comparison {
  /** The first of the `shapes` of the first cluster. */
  readonly shape: Shape;
  readonly clusters: readonly [Summary, Summary];
  /** The configuration keys that differ. A value is undefined if that cluster does not set the key. */
  readonly configuration: readonly {
    readonly key: string;
    readonly values: readonly [string | undefined, string | undefined];
  }[];
}

export interface Side {
  readonly name: string;
  readonly deployment: Deployment;
  readonly machines: Summary["machines"];
  /** With several machines, the target whose placement counts. The default is `k8s`. */
  readonly target?: string | undefined;
}

export function compareSides(one: Side, other: Side): Comparison {
  const clusters = [
    summaryOf(one, dataOf(one, other)),
    summaryOf(other, dataOf(other, one)),
  ] as const;
  return {
    shape: clusters[0].shapes[0] ?? defaultShape,
    clusters,
    configuration: differentKeys(one.deployment, other.deployment),
  };
}

/** Returns the workloads of the first side that has any. */
function dataOf(...sides: readonly Side[]): readonly Shape[] {
  const written = sides.map(({ deployment }) =>
    workloadsOf(deployment).filter(({ index }) => indexKindOf(index.name)),
  );
  return written.find((workloads) => workloads.length > 0) ?? [defaultShape];
}

function shapeOf({ dimensions, index, scalarBytes, type, sparse, bm25 }: Shape): Shape {
  return { dimensions, index, scalarBytes, type, sparse, bm25 };
}

function summaryOf(side: Side, data: readonly Shape[]): Summary {
  const { name, deployment, machines } = side;
  const target = machines === "one" ? "compose" : (side.target ?? "k8s");
  const { mode, milvusVersion, publications, dependencies } = deployment;
  return {
    name,
    mode,
    milvusVersion,
    size: sizeOf(deployment),
    ...(deployment.ownValues && { hasOwnValues: true }),
    vectors: vectorsThatFit(deployment, data) ?? null,
    shapes: data.map(shapeOf),
    builders: spareBuildersOf(deployment),
    machines,
    losses: {
      process: lossOf(deployment, target, "process"),
      machine: lossOf(deployment, target, "machine"),
      zone: lossOf(deployment, target, "zone"),
    },
    unsynced: listUnsyncedStores(deployment, target).map(({ store, durability }) => ({
      product: store.product,
      loss: durability.loss,
    })),
    withoutDisk: listStoresWithoutDisk(deployment),
    ports: publications,
    dependencies: dependencies.map((dependency) => {
      const deployed = deployment.components.find(({ product }) => product === dependency.product);
      return deployed === undefined
        ? dependency
        : { ...dependency, version: releaseOf(deployed.image) };
    }),
  };
}

function textOfValue(value: unknown): string | undefined {
  return typeof value === "string" || value === undefined ? value : JSON.stringify(value);
}

function differentKeys(one: Deployment, other: Deployment): Comparison["configuration"] {
  const [first, second] = [one, other].map(
    ({ configuration }) => new Map(configuration.settings.map(({ key, value }) => [key, value])),
  );
  const keys = [...new Set([...(first?.keys() ?? []), ...(second?.keys() ?? [])])];
  return keys.sort(compareText).flatMap((key) => {
    const [left, right] = [first?.get(key), second?.get(key)];
    if (textOfValue(left) === textOfValue(right)) return [];
    const shown = (value: unknown) =>
      value === undefined ? value : textOfValue(hideSetting(key, value));
    return [{ key, values: [shown(left), shown(right)] as const }];
  });
}
