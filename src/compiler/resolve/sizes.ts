/** Sizes of roles and dependencies: written, derived from `workload`, or defaults. */

import type { Keyword } from "../../../grammar/vocabulary.ts";
import type { DefaultSizes, Footprint, Product, Sized, Sizes } from "../../catalog/catalog.ts";
import { findRepository, imageOfRelease } from "../../catalog/images.ts";
import type { KeyValues } from "../../catalog/keys/values.ts";
import { loadedCopies, loadGroupsIn } from "../../catalog/sizing/copies.ts";
import {
  type Demand,
  demandOf,
  leastDiskForFiles,
  type WrittenSize,
} from "../../catalog/sizing/derive.ts";
import { estimateStore, leastDiskOf, withLeastDisk } from "../../catalog/sizing/disks.ts";
import { storeFootprintOf } from "../../catalog/sizing/footprint.ts";
import { standaloneDiskBytes } from "../../catalog/sizing/roles.ts";
import type { ComponentValue } from "../../ir/origins.ts";
import type { Requirements } from "../../ir/schema.ts";
import {
  argumentOf,
  type Body,
  type Bound,
  entriesOf,
  hasWord,
  kindOf,
  numberOf,
  textArgument,
  valuesOf,
} from "../bind/bound.ts";
import type { DeployContext } from "./context.ts";
import { readWorkloads } from "./workloads.ts";

export interface SizedWorkload extends Demand {
  readonly storeFootprint: Footprint;
  /** The demand is that of one copy. */
  readonly copies: number;
  /** The groups that `config` loads collections into. */
  readonly loadGroups: readonly string[];
}

/** A larger number is a typo. It must not derive thousands of nodes, so `unloadable-replicas` reports it. */
const mostCopies = 32;

export function planWorkload(context: DeployContext, config: KeyValues): SizedWorkload | undefined {
  const workloads = readWorkloads(context);
  if (workloads.length === 0) return undefined;

  return {
    ...demandOf(workloads, context.milvusVersion, context.mode, config),
    storeFootprint: storeFootprintOf(workloads, context.milvusVersion),
    copies: Math.min(loadedCopies(config), mostCopies),
    loadGroups: loadGroupsIn(config),
  };
}

export function writtenNodeSize(settings: Body): WrittenSize {
  const memory = kindOf("range", argumentOf(settings.get("memory"), "amount"));
  return {
    memoryBytes: memory && (memory.limit ?? memory.request),
    hasDiskSetting: settings.has("disk"),
  };
}

/** What the workload decides of a component's size. For some stores, that is only the disk. */
type DerivedSize = ReturnType<typeof withLeastDisk>;

/** Returns the size of a dependency's processes, derived from the workload. */
export function sizedProduct(
  context: DeployContext,
  planned: SizedWorkload | undefined,
  product: Product,
  count: number,
): DerivedSize {
  if (planned === undefined) return undefined;
  return withLeastDisk(
    estimateStore(product, planned.storeFootprint, context.mode),
    leavesDisksToChart(context) ? undefined : product.defaultSizes(count).diskBytes,
    leastDiskOf(planned.workloads, product, count),
  );
}

/** Returns the size of a role. A standalone's disk holds its local files, and with `storage local`, the objects. */
export function withStandaloneDisk(
  context: DeployContext,
  size: Sized | undefined,
  planned: SizedWorkload | undefined,
  objects: Product,
): DerivedSize {
  if (planned === undefined || size === undefined || context.mode !== "standalone") return size;
  const { workloads } = planned;
  const usualBytes = leavesDisksToChart(context) ? undefined : standaloneDiskBytes;
  const diskBytes = size.diskBytes ?? usualBytes;
  const forFiles = diskBytes === undefined ? 0 : leastDiskForFiles(workloads, diskBytes);
  const sized = forFiles > 0 ? { ...size, diskBytes: forFiles } : size;
  if (objects.name !== "local") return sized;
  return withLeastDisk(sized, usualBytes, leastDiskOf(workloads, objects, 1));
}

/** With `defaults chart`, a disk that the sizing tool doesn't cover has the chart's size, not that of milvusc. */
function leavesDisksToChart({ cluster }: DeployContext): boolean {
  return entriesOf(cluster.body, "target").some(({ settings }) =>
    hasWord(settings.get("defaults"), "chart"),
  );
}

/** Explicit sizes override those derived from `workload`, which override the defaults. */
export function mergeSizes(
  context: DeployContext,
  component: string,
  settings: Body | undefined,
  sized: DerivedSize,
  defaults: DefaultSizes,
): Sizes {
  const { record } = context;
  const setting = (name: Keyword) => settings?.get(name);
  const choose = <T>(
    name: Keyword,
    value: ComponentValue,
    written: T,
    derived: T | undefined,
    usual: T,
  ): T => {
    const path = ["components", component, ...value] as const;
    const words = setting(name)?.words;
    const span = words ?? settings?.invalid?.get(name);
    if (span === undefined && derived !== undefined && sized !== undefined) {
      record.set(path, {
        kind: "derived",
        because: sized.because,
        from: [["workload"]],
      });
      return derived;
    }
    record.writtenOr(path, span, defaults.source);
    return words === undefined ? usual : written;
  };
  const range = (
    name: "cpu" | "memory",
    argument: string,
    field: "cpuMillicores" | "memoryBytes",
  ) => {
    const wanted = sized?.[field];
    const { request, limit } = kindOf("range", argumentOf(setting(name), argument)) ?? {};
    const exactly = wanted === undefined ? undefined : { request: wanted, limit: wanted };
    const usual = defaults.requirements[name];
    return choose(name, ["requirements", name], { request, limit }, exactly, usual);
  };
  const [disk, gpu] = [setting("disk"), setting("gpu")];
  record.written(["components", component, "requirements", "gpu"], gpu?.words);
  return {
    requirements: {
      cpu: range("cpu", "cores", "cpuMillicores"),
      memory: range("memory", "amount", "memoryBytes"),
      gpu: gpuOf(gpu),
    },
    diskBytes: choose(
      "disk",
      ["volumes"],
      numberOf(disk, "amount"),
      sized?.diskBytes,
      defaults.diskBytes,
    ),
    folderBytes: sized?.folderBytes,
    isDiskOff: hasWord(disk, "off"),
    image: readImage(context, component, setting("image")),
  };
}

/** Returns the image that `image` names, or that a store's `version` selects. */
function readImage(
  { report }: DeployContext,
  product: string,
  setting: Bound | undefined,
): string | undefined {
  const release = argumentOf(setting, "release");
  if (release === undefined) return textArgument(setting, "image");

  const image = imageOfRelease(product, release.text);
  if (image === undefined)
    report("invalid-value", "wrong", {
      at: release.span,
      params: {
        found: release.text,
        expected: `a version of ${product} such as ${findRepository(product)?.release}`,
      },
      help: "Specify an exact version. To use any other tag, set the full `image` instead.",
    });
  return image;
}

function gpuOf(written: Bound | undefined): Requirements["gpu"] {
  const devices = valuesOf(written, "devices").map(({ text }) => text);
  const count = numberOf(written, "count");
  return devices.length > 0 ? { devices } : count === undefined ? undefined : { count };
}
