/** Sizes of roles and dependencies: written, derived from `workload`, or defaults. */

import type { Keyword } from "../../../grammar/vocabulary.ts";
import { nearestFix } from "../../base/diagnostics/define.ts";
import { suggest } from "../../base/diagnostics/suggest.ts";
import {
  argumentOf,
  type Body,
  type Bound,
  hasWord,
  kindOf,
  numberOf,
  textArgument,
  valuesOf,
  wordOf,
} from "../bind/bound.ts";
import type { DefaultSizes, Product, Sized, Sizes } from "../catalog/catalog.ts";
import { findRepository, imageOfRelease } from "../catalog/images.ts";
import type { KeyValues } from "../catalog/keys/values.ts";
import type { Mode } from "../catalog/lines.ts";
import { localFolderBytes } from "../catalog/milvus/milvus.ts";
import { gibibyte } from "../catalog/processes.ts";
import { loadGroupsIn } from "../catalog/sizing/copies.ts";
import { formatGib } from "../catalog/sizing/footprint.ts";
import { indexKindOf, indexKinds } from "../catalog/sizing/indexes.ts";
import { loadedCopies, mappedOf, usableDisk } from "../catalog/sizing/mapped.ts";
import { type Sizing, sizeWorkload } from "../catalog/sizing/roles.ts";
import type { ComponentValue } from "../model/origins.ts";
import type { Requirements, Workload } from "../model/schema.ts";
import { type DeployContext, requireSetting } from "./context.ts";

export interface SizedWorkload {
  readonly workload: Workload;
  readonly sizing: Sizing;
  readonly mappedBytes: number;
  /** `sizing` and `mappedBytes` are those of one copy. */
  readonly copies: number;
  /** The groups that `config` loads collections into. */
  readonly loadGroups: readonly string[];
}

/** A larger number is a typo. It must not derive thousands of nodes, so `unloadable-replicas` reports it. */
const mostCopies = 32;

export function planWorkload(context: DeployContext, config: KeyValues): SizedWorkload | undefined {
  const bound = context.cluster.body.get("workload");
  if (bound === undefined) return undefined;
  context.record.written(["workload"], bound.words);
  const [vectors, dimensions] = (["vectors", "dim"] as const).map((setting) => {
    requireSetting(context, bound, setting);
    return numberOf(bound.settings.get(setting), "count");
  });
  const index = readIndex(context, bound);
  if (vectors === undefined || dimensions === undefined || index === undefined) return undefined;
  const workload: Workload = {
    vectors,
    dimensions,
    index,
    scalarBytes: numberOf(bound.settings.get("scalars"), "size") ?? 0,
    queriesPerSecond: numberOf(bound.settings.get("qps"), "count"),
  };
  for (const [name, setting] of bound.settings)
    context.record.written(["workload", name], setting.words);
  const sizing = sizeWorkload(workload, context.milvusVersion, context.mode);
  return (
    sizing && {
      workload,
      sizing,
      mappedBytes: mappedOf(workload, config).diskBytes,
      copies: Math.min(loadedCopies(config), mostCopies),
      loadGroups: loadGroupsIn(config),
    }
  );
}

function readIndex(context: DeployContext, bound: Bound): Workload["index"] | undefined {
  const index = bound.settings.get("index");
  if (index === undefined) return { name: "hnsw", parameters: {} };
  const written = argumentOf(index, "index");
  const kind = indexKindOf(written?.text ?? "");
  if (kind === undefined || written === undefined) {
    const names = indexKinds.map(({ name }) => name);
    const near = suggest(written?.text ?? "", names);
    context.report("invalid-value", "wrong", {
      at: written?.span ?? index.words,
      params: { found: written?.text ?? "", expected: "an index type with sizing rules" },
      fixes: nearestFix(written?.span ?? index.words, near),
      help: `Use one of: ${names.join(", ")}.`,
    });
    return undefined;
  }
  const parameters: Record<string, number | boolean> = {};
  for (const [name, setting] of index.settings) {
    const known = kind.parameters.find((parameter) => parameter.name === name);
    if (known === undefined) {
      context.report("unknown-statement", "setting", {
        at: setting.nameSpan,
        params: { owner: `index ${kind.name}`, name },
        help:
          kind.parameters.length === 0
            ? "Remove it. This index has no parameters."
            : `Use one of: ${kind.parameters.map((one) => one.name).join(", ")}.`,
      });
      continue;
    }
    const word = wordOf(setting);
    parameters[name] =
      numberOf(setting, "count") ??
      (/^\d+$/.test(word ?? "") ? Number(word) : hasWord(setting, "on"));
  }
  return { name: kind.name, parameters };
}

/**
 * Sizes of one role, derived from the workload. Query nodes get a disk for mapped data that their folder cannot hold.
 * They keep their memory, which is the page cache for that data. The disk of a standalone is a claim, which must not
 * change by itself: `workload-exceeds-memory` asks for a larger one.
 */
export function sizedRole(
  planned: SizedWorkload | undefined,
  role: string,
  nodesOfCopy: number,
): Sized | undefined {
  const sized = planned?.sizing.roles.find((one) => one.role === role);
  if (!sized || role !== "querynode" || !planned?.mappedBytes) return sized;
  // More replicas than derived do not shrink the disk, because that would restart the others.
  const share = planned.mappedBytes / Math.min(nodesOfCopy, sized.count) / usableDisk;
  if (sized.diskBytes === undefined && share <= localFolderBytes) return sized;
  return {
    ...sized,
    diskBytes: (sized.diskBytes ?? 0) + Math.ceil(share / gibibyte) * gibibyte,
    because: `${sized.because}; ${formatGib(planned.mappedBytes)} are mapped from disk`,
  };
}

/**
 * The size of a dependency's processes, derived from the workload. Undefined for the queue of a standalone, which the
 * sizing tool does not cover.
 */
export function sizedProduct(
  planned: SizedWorkload | undefined,
  { kind, sizeFor }: Product,
  mode: Mode,
): Sized | undefined {
  if (planned === undefined || (mode === "standalone" && kind === "queue")) return undefined;
  return sizeFor?.(planned.sizing.footprint, mode);
}

/** Explicit sizes override those derived from `workload`, which override the defaults. */
export function mergeSizes(
  context: DeployContext,
  component: string,
  settings: Body | undefined,
  sized: Sized | undefined,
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
      record.set(path, { kind: "derived", because: sized.because, from: [["workload"]] });
      return derived;
    }
    record.writtenOr(path, span, defaults.source);
    return words === undefined ? usual : written;
  };
  const range = (name: "cpu" | "memory", argument: string, wanted: number | undefined) => {
    const { request, limit } = kindOf("range", argumentOf(setting(name), argument)) ?? {};
    const exactly = wanted === undefined ? undefined : { request: wanted, limit: wanted };
    const usual = defaults.requirements[name];
    return choose(name, ["requirements", name], { request, limit }, exactly, usual);
  };
  const [disk, gpu] = [setting("disk"), setting("gpu")];
  record.written(["components", component, "requirements", "gpu"], gpu?.words);
  return {
    requirements: {
      cpu: range("cpu", "cores", sized?.cpuMillicores),
      memory: range("memory", "amount", sized?.memoryBytes),
      gpu: gpuOf(gpu),
    },
    diskBytes: choose(
      "disk",
      ["volumes"],
      numberOf(disk, "amount"),
      sized?.diskBytes,
      defaults.diskBytes,
    ),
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
        expected: `a release of ${product} such as ${findRepository(product)?.release}`,
      },
      help: "Name an exact release. For any other tag, write the whole `image`.",
    });
  return image;
}

function gpuOf(written: Bound | undefined): Requirements["gpu"] {
  const devices = valuesOf(written, "devices").map(({ text }) => text);
  const count = numberOf(written, "count");
  return devices.length > 0 ? { devices } : count === undefined ? undefined : { count };
}
