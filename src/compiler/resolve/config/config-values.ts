/** Parses configuration values by the type of their key, and suggests fixes for invalid ones. */

import { writeFix } from "../../../base/diagnostics/define.ts";
import type { Fix } from "../../../base/diagnostics/diagnostic.ts";
import type { Span } from "../../../base/text/source.ts";
import {
  type ConfigurationKey,
  durationForm,
  type KeyType,
} from "../../../catalog/configuration.ts";
import { sizeUnitOf } from "../../../catalog/keys/sizes.ts";
import { parseDuration } from "../../../ir/quantity.ts";
import type { Scalar } from "../../../ir/schema.ts";

/** Parses `text` as the key's type. Returns undefined if Milvus could not parse it. */
export function readScalar(key: ConfigurationKey, text: string): Scalar | undefined {
  switch (key.type) {
    case "bool":
      return text === "true" ? true : text === "false" ? false : undefined;
    case "int":
      return /^-?\d+$/.test(text) && Number.isSafeInteger(Number(text)) ? Number(text) : undefined;
    case "float":
      return /^-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?$/.test(text) ? Number(text) : undefined;
    case "duration":
      return readDuration(key, text);
    case "size":
      return /^(?:-?\d+|\d+[kmg]b?)$/i.test(text) ? text : undefined;
    case "json":
      return isJsonObject(text) || (text === "" && !key.default) ? text : undefined;
    default:
      return text;
  }
}

/** Rejects `10` if the key needs `10s`, and vice versa: Milvus would read the value as 0 or use the default. */
function readDuration(key: ConfigurationKey, text: string): Scalar | undefined {
  const form = durationForm(key);
  if (/^-?\d+(?:\.\d+)?$/.test(text))
    return form !== "with unit" || Number(text) === 0 ? Number(text) : undefined;
  const hasUnit = /^-?(?:\d+(?:\.\d+)?(?:h|ms|m|s|us|ns))+$/.test(text);
  return hasUnit && form !== "number" ? text : undefined;
}

/** Values of type `json` must be objects. Anything else is ignored by Milvus or makes it exit at startup. */
function isJsonObject(text: string): boolean {
  try {
    return isMap(JSON.parse(text));
  } catch {
    return false;
  }
}

function isMap(value: unknown): boolean {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

export function fitsFileValue(key: ConfigurationKey, value: unknown): boolean {
  if (key.type === "map") return typeof value === "object" && value !== null;
  if (key.type === "string-list") return !isMap(value);
  if (value === null) return key.type === "string" || (key.type === "size" && !key.default);
  return typeof value !== "object" && readScalar(key, String(value)) !== undefined;
}

const expectations: Readonly<Record<string, string>> = {
  bool: "true or false",
  int: "a whole number",
  float: "a number",
  string: "a string",
  "string-list": "a comma-separated list",
  map: "a map",
  size: "a whole number with a unit, such as 64m or 2g",
  json: "a JSON object",
};

const unitNames = { ms: "milliseconds", s: "seconds", m: "minutes", h: "hours" } as const;
const unitSeconds = { ms: 0.001, s: 1, m: 60, h: 3600 } as const;

export function expectationOf(key: ConfigurationKey): string {
  const size = key.type === "int" || key.type === "float" ? sizeUnitOf(key.name) : undefined;
  if (size) return `${expectations[key.type]} of ${size.name}`;
  if (key.type !== "duration") return expectations[key.type] ?? key.type;
  if (durationForm(key) === "with unit") return "a duration with a unit, such as 10s";
  const { unit } = key;
  return unit === undefined || unit === "written"
    ? "a number without a unit"
    : `a number of ${unitNames[unit]}`;
}

/** Suggests a fix for a value in the wrong format, such as `yes` → `true`. A fix that guesses a unit is unsafe. */
export function correctedForm(key: ConfigurationKey, found: string, at: Span): Fix[] {
  const text = formOf[key.type]?.(found, key);
  if (text !== undefined) return [writeFix(at, text)];
  if (!/^\d+$/.test(found) || key.type !== "duration" || durationForm(key) !== "with unit")
    return [];
  const guess = found + (/[a-z]+$/.exec(String(key.default))?.[0] ?? "s");
  return [writeFix(at, guess, false)];
}

type Form = (found: string, key: ConfigurationKey) => string | undefined;

/** NaN for a text that is no size with a unit. As in Milvus, every unit is a power of 1024. */
function bytesOf(text: string): number {
  const [, count, unit = ""] = /^(\d+(?:\.\d+)?) ?([kmgt])i?b?$/i.exec(text) ?? [];
  return Number(count) * 1024 ** (1 + "kmgt".indexOf(unit.toLowerCase()));
}

/** Converts `512Mi` to `536870912` for a key that takes a number of bytes. */
function asBareSize(found: string, key: ConfigurationKey): string | undefined {
  const amount = bytesOf(found) / (sizeUnitOf(key.name)?.bytes ?? Number.NaN);
  return Number.isSafeInteger(amount) ? String(amount) : undefined;
}

const formOf: Readonly<Partial<Record<KeyType, Form>>> = {
  bool: (found) => {
    if (!/^(?:on|off|yes|no)$/i.test(found)) return undefined;
    return /^(?:on|yes)$/i.test(found) ? "true" : "false";
  },
  int: asBareSize,
  float: asBareSize,
  duration: (found, { unit }) => {
    const seconds = parseDuration(found);
    if (seconds === undefined || unit === undefined || unit === "written") return undefined;
    return String(Math.round((seconds / unitSeconds[unit]) * 1000) / 1000);
  },
  // Converts `64Mi` to `64m` and `1.5g` to `1536m`. Milvus would read both originals as 0.
  size: (found) => {
    const bytes = bytesOf(found);
    const power = [3, 2, 1].find((each) => Number.isInteger(bytes / 1024 ** each));
    return power === undefined ? undefined : `${bytes / 1024 ** power}${" kmg"[power]}`;
  },
  json: (found) => {
    const text = found.replaceAll("'", '"');
    return isJsonObject(text) ? JSON.stringify(text) : undefined;
  },
};
