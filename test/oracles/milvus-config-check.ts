/** Compares the values that Milvus reads in emitted files with the intended ones. */
import {
  type ConfigurationKey,
  durationForm,
  findKey,
  isReadBy,
  keyNames,
  keyOfVariable,
  normalizeKey,
} from "../../src/catalog/configuration.ts";
import { lineName } from "../../src/catalog/version.ts";
import type { Resolved } from "../../src/ir/origins.ts";
import { flattened } from "../targets/equivalence/graph.ts";
import {
  type Answer,
  type Container,
  type Question,
  release,
  type Way,
} from "./milvus-config-tool.ts";

export interface Wanted extends Question {
  /** The cluster of the container. */
  readonly cluster: string;
  /** Values by key, as Milvus reads them. */
  readonly wanted: Readonly<Record<string, unknown>>;
}

const names = new Map(keyNames(lineName(release)).map((name) => [normalizeKey(name), name]));

/** All keys that the cluster sets, in `config` and by variables. */
export function wantedOf({ deployment }: Resolved, container: Container): Wanted {
  const { configuration, milvusVersion, name: cluster } = deployment;
  const set = new Map(configuration.settings.flatMap((one) => [...flattened(one.value, one.key)]));
  for (const [variable, value] of Object.entries(container.variables)) {
    const key = names.get(keyOfVariable(variable, milvusVersion));
    if (key !== undefined) set.set(key, value);
  }
  const reads: Record<string, Way> = {};
  const wanted: Record<string, unknown> = {};
  for (const [name, text] of set) {
    const found = findKey(release, name);
    if (found === undefined || !isReadBy(release, found.key)) continue;
    const way = found.isWithin ? "text" : wayOf(found.key);
    reads[name] = way;
    wanted[name] = asRead(way, text);
  }
  return { ...container, cluster, reads, wanted };
}

function wayOf(key: ConfigurationKey): Way {
  const { type, unit } = key;
  if (type === "string" || type === "map") return "text";
  if (type === "string-list") return "list";
  if (type !== "duration") return type;
  return durationForm(key) === "with unit" ? "written" : (unit ?? "s");
}

const seconds = { ms: 0.001, s: 1, m: 60, h: 3600 };

function asRead(way: Way, text: string): unknown {
  switch (way) {
    case "text":
      return text;
    case "bool":
      return text === "true";
    case "int":
    case "float":
      return Number(text);
    case "list":
      return text === "" ? [] : text.split(",").map((one) => one.trim());
    case "json":
      return Object.keys(JSON.parse(text)).sort();
    case "size": {
      const [, count, unit = ""] = /^(\d+)([kmg]?)b?$/i.exec(text) ?? [];
      return Number(count) * 1024 ** " kmg".indexOf(unit.toLowerCase() || " ");
    }
    case "written": {
      const parts = [...text.matchAll(/(\d+)(ms|s|m|h)/g)];
      return parts.reduce((sum, [, n, unit]) => sum + Number(n) * seconds[unit as "s"], 0);
    }
    default:
      return Number(text) * seconds[way];
  }
}

/** `CLUSTER: KEY should be VALUE, but is VALUE`, and errors that would end Milvus. */
export function differences(all: readonly Wanted[], answers: readonly Answer[]): readonly string[] {
  return all.flatMap(({ cluster, wanted }, index) => {
    const { panic, values } = answers[index] as Answer;
    if (panic !== undefined) return [`${cluster}: ${panic}`];
    return Object.entries(wanted).flatMap(([key, value]) => {
      const [one, other] = [JSON.stringify(value), JSON.stringify(values?.[key])];
      return one === other ? [] : [`${cluster}: ${key} should be ${one}, but is ${other}`];
    });
  });
}

/** A valid value other than the default. */
export function otherValue({ type, default: value, ...key }: ConfigurationKey): string {
  switch (type) {
    case "bool":
      return String(value !== true);
    case "int":
      return String(Number(value ?? 64) + 1);
    case "float":
      return String(Number(value ?? 0) / 2 || 0.5);
    case "duration":
      return durationForm({ type, ...key, ...(value === undefined ? {} : { default: value }) }) ===
        "with unit"
        ? "7s"
        : "7";
    case "size":
      return "7m";
    case "json":
      return '{"a":{}}';
    default:
      return "abc";
  }
}
