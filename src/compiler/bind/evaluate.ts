/** Parses and validates argument values, with one reader per argument type. */
import type { ArgumentType } from "../../../grammar/arguments.ts";
import { componentNames } from "../../catalog/products.ts";
import { parseAmount, parseBytes, parseCpu, parseDuration } from "../../ir/quantity.ts";
import { longestPause } from "../../ir/schedule.ts";
import { keyPath } from "../../ir/value-keys.ts";
import type * as ast from "../syntax/ast.ts";
import type { Value } from "./bound.ts";

interface Reader {
  /** Returns undefined if the text is invalid. */
  readonly read: (text: string, value: ast.Value) => Value | undefined;
  /** Suggests a correction, such as `4Gi` for the size `4GB`. */
  readonly meant?: (text: string) => string | undefined;
  /** Whether the text has another meaning than `meant` gives it. The correction is then only offered. */
  readonly isAmbiguous?: (text: string) => boolean;
}

const matching = (pattern: RegExp): Reader => ({
  read: (text) => (pattern.test(text) ? text : undefined),
});

const anyText: Reader = {
  read: (text) => (text === "" || hasControl(text) ? undefined : text),
};

const integer = (least: number, most: number): Reader => ({
  read: (text) => {
    const number = /^\d+$/.test(text) ? Number(text) : Number.NaN;
    return number >= least && number <= most ? number : undefined;
  },
});

/** A database or a role can't have a hyphen. Clients would have to use the corrected name, so it's only offered. */
const milvusName = (pattern: RegExp): Reader => ({
  ...matching(pattern),
  meant: (text) => text.replace(/[-.]/g, "_"),
  isAmbiguous: () => true,
});

/** RFC 1123 label, which Kubernetes requires for most names. */
const label = /^[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?$/;
/** RFC 1123 subdomain. */
const subdomain =
  /^(?=.{1,253}$)[a-z0-9](?:[a-z0-9-]*[a-z0-9])?(?:\.[a-z0-9](?:[a-z0-9-]*[a-z0-9])?)*$/;

export function isHostName(text: string): boolean {
  return subdomain.test(text);
}

/** The object kinds that the Kubernetes targets generate, in lower case as in `kubectl get`. */
const objectKinds = new Set(
  (
    "configmap cronjob deployment grpcroute httproute ingress job namespace networkpolicy pod poddisruptionbudget " +
    "backendtlspolicy horizontalpodautoscaler podmonitor prometheusrule service serviceaccount statefulset object"
  ).split(" "),
);

export const types: Readonly<Record<ArgumentType, Reader>> = {
  // Docker also resolves names with `_` and upper-case letters.
  alias: {
    read: (text) => (isHostName(text.toLowerCase().replace(/(?<=.)_/g, "a")) ? text : undefined),
  },
  amount: {
    read: (text) => parseAmount(text),
    meant: (text) => text.replaceAll("_", "").toUpperCase().replace(/K$/, "k").replace(/BN?$/, "G"),
  },
  bucket: matching(/^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$/),
  "byte-size": {
    read: (text) => (/^\d+B$/.test(text) ? Number(text.slice(0, -1)) : parseBytes(text)),
    meant: binaryUnit,
  },
  cidr: {
    read: (text) => (isCidr(text) ? text : undefined),
    meant: (text) => `${text}/${text.includes(":") ? 128 : 32}`,
    // The address may be the start of a larger network.
    isAmbiguous: (text) => isCidr(`${text}/${text.includes(":") ? 126 : 30}`),
  },
  "chart-version": anyText,
  code: matching(/^[a-z][a-z0-9]*(?:-[a-z0-9]+)*$/),
  "config-value": {
    read: (text) => (hasControl(text) ? undefined : text),
  },
  "container-path": {
    ...matching(/^(?:\/(?!\.\.?(?:\/|$))[^/:\p{Cc}]+)+$/u),
    meant: (text) => text.replace(/\/+$/, ""),
  },
  context: matching(/^[\p{L}\w](?: ?[\p{L}\w.:/@#+=,()|~-])*$/u),
  copies: integer(1, 99),
  "cpu-range": {
    read: (text) => readRange(text, parseCpu),
    meant: (text) => dashedRange(text) ?? /^(\d+(?:\.\d+)?)(?:c|cpus?|cores?)$/i.exec(text)?.[1],
    // `500-800m`
    isAmbiguous: (text) => /^\d{3,}-.*m$/.test(text),
  },
  database: milvusName(/^[A-Za-z_]\w{0,254}$/),
  duration: {
    read: (text) => positive(parseDuration(text)),
    meant: (text) => (/^\d+$/.test(text) ? `${text}s` : undefined),
    // Seconds, minutes or hours.
    isAmbiguous: () => true,
  },
  endpoint: {
    read: readAddress,
    meant: (text) => /^https?:\/\/([^/]+:\d+)\/?$/.exec(text)?.[1],
    // Without the scheme, `tls` or the port decides whether the connection is encrypted.
    isAmbiguous: (text) => /^https|:443\/?$/.test(text),
  },
  "endpoint-name": {
    read: (text) => {
      const [, component, endpoint] =
        /^([a-z][a-z0-9-]*)(?:\.([a-z][a-z0-9-]*))?$/.exec(text) ?? [];
      return component === undefined ? undefined : { kind: "endpoint-name", component, endpoint };
    },
    meant: knownInLowerCase,
  },
  "external-kind": { ...matching(/^[a-z0-9-]+$/), meant: knownInLowerCase },
  folder: matching(/^(?:\.{0,2}|~)\/[^\p{Cc}\u2028\u2029]+$/u),
  "host-name": {
    ...matching(subdomain),
    meant: (text) => /^https?:\/\/([^/:]+)\/?$/.exec(text)?.[1],
    // The scheme may stand for a `tls` setting that is still missing.
    isAmbiguous: () => true,
  },
  "host-port": {
    read: readHostPort,
    meant: (text) => /^(.+):\d+$/.exec(text)?.[1],
  },
  image: matching(/^[a-z0-9][\w./:-]*(?:@sha256:[0-9a-f]{64})?$/),
  index: matching(/^[A-Za-z][\w-]*$/),
  "label-key": matching(
    /^(?:[a-z0-9](?:[a-z0-9.-]*[a-z0-9])?\/)?[A-Za-z0-9](?:[\w.-]{0,61}[A-Za-z0-9])?$/,
  ),
  "label-name": matching(label),
  "label-value": matching(/^[A-Za-z0-9](?:[\w.-]{0,61}[A-Za-z0-9])?$/),
  "log-size": {
    ...matching(/^[1-9]\d*[bkmg]?$/i),
    meant: (text) => /^\d+[kmg](?=i?b?$)/.exec(text.toLowerCase())?.[0],
  },
  member: { ...matching(/^[a-z][a-z0-9-]*$/), meant: knownInLowerCase },
  "memory-range": {
    read: (text) => (isBareNumber(text) ? undefined : readRange(text, parseBytes)),
    meant: (text) =>
      /^\d+m$/.test(text) ? `${text.slice(0, -1)}Mi` : (dashedRange(text) ?? binaryUnit(text)),
    // `4-8Gi`
    isAmbiguous: (text) => /^[\d.]+-|-[\d.]+$/.test(text),
  },
  "minor-version": matching(/^1\.\d{1,2}$/),
  mtu: integer(576, 65535),
  name: {
    ...matching(/^(?=.{1,40}$)[a-z](?:[a-z0-9-]*[a-z0-9])?$/),
    meant: (text) => text.replaceAll("_", "-"),
    // The name may be that of something that exists.
    isAmbiguous: () => true,
  },
  "node-port": integer(30000, 32767),
  "object-kind": {
    read: (text) => (objectKinds.has(text) ? text : undefined),
    meant: (text) => [...objectKinds].find((kind) => kind === text.toLowerCase().replace(/s$/, "")),
  },
  "object-name": matching(subdomain),
  path: anyText,
  port: integer(1, 65535),
  positive: integer(1, Number.MAX_SAFE_INTEGER),
  product: { read: readProduct, meant: knownInLowerCase },
  project: matching(/^[a-z0-9][a-z0-9_-]*$/),
  quantity: {
    read: (text) => (isBareNumber(text) ? undefined : parseBytes(text)),
    meant: binaryUnit,
  },
  registry: {
    ...matching(/^[a-z0-9][\w.:-]*(?:\/[\w.-]+)*$/i),
    meant: (text) => text.replace(/^https?:\/\/|\/$/g, ""),
  },
  release: matching(/^\w[\w.-]{0,126}$/),
  replicas: {
    read: readReplicas,
    meant: (text) => {
      const range = /^x?(\d+)(?:-|\.{2,3})x?(\d+)$/i.exec(text);
      if (range !== null)
        return readReplicas(`x${range[1]}..${range[2]}`) ? `x${range[1]}..${range[2]}` : undefined;
      const count = /^[(X]?([1-9]\d{0,3})x?\)?$/.exec(text)?.[1];
      return count === undefined ? undefined : `x${count}`;
    },
    // A longer number without `x` is more likely a port.
    isAmbiguous: (text) => /^\d{3,}$/.test(text),
  },
  schedule: { read: (text) => (longestPause(text) === undefined ? undefined : text) },
  "secret-key": matching(/^(?!\.$|\.\.)[\w.-]{1,253}$/),
  target: matching(label),
  "optional-text": { read: (text) => (hasControl(text) ? undefined : text) },
  text: anyText,
  "user-name": milvusName(/^[A-Za-z]\w{0,31}$/),
  "value-key": { read: (text) => keyPath(text) && text },
  url: {
    read: (text) => (/^https?:\/\/[^\s"\\]+$/.test(text) && URL.canParse(text) ? text : undefined),
    meant: (text) => (isHostName(text.replace(/[:/].*/, "")) ? `https://${text}` : undefined),
    // Or http://.
    isAmbiguous: () => true,
  },
  variable: matching(/^[A-Za-z_][A-Za-z0-9_]*$/),
  version: anyText,
};

/** Whether a cluster can have this name. */
export function isName(text: string): boolean {
  return types.name.read(text, {} as ast.Value) !== undefined;
}

/** Detects a forgotten unit: a size such as `512` would mean 512 bytes. */
function isBareNumber(text: string): boolean {
  return /^\d{1,6}$/.test(text);
}

function positive(number: number | undefined): number | undefined {
  return number !== undefined && number > 0 ? number : undefined;
}

/** Reads `request..limit`, `request..`, `..limit`, or one value for both. */
function readRange(text: string, parse: (part: string) => number | undefined): Value | undefined {
  const parts = text.split("..");
  if (parts.length > 2 || parts.every((part) => part === "")) return undefined;
  const amounts = parts.map(parse);
  if (parts.some((part, index) => part !== "" && amounts[index] === undefined)) return undefined;
  const [request, limit] = amounts;
  return { kind: "range", request, limit: parts.length === 1 ? request : limit };
}

/** Reads `x2`, or `x2..8` with the smaller number first. */
function readReplicas(text: string): Value | undefined {
  const match = /^x([1-9]\d{0,3})(?:\.\.([1-9]\d{0,3}))?$/.exec(text);
  if (match === null) return undefined;
  const [least, most] = [Number(match[1]), Number(match[2] ?? match[1])];
  if (least > most) return undefined;
  return least === most ? least : { kind: "replicas", least, most };
}

function readAddress(text: string): Value | undefined {
  const [, scheme, host, digits] =
    /^(?:([a-z][a-z+.-]*):\/\/)?(\[[0-9A-Fa-f:.]+\]|[A-Za-z0-9](?:[A-Za-z0-9._-]*[A-Za-z0-9])?):(\d+)$/.exec(
      text,
    ) ?? [];
  const port = readPort(digits);
  if (host === undefined || port === undefined) return undefined;
  return { kind: "address", scheme, host, port };
}

function readHostPort(text: string): Value | undefined {
  const [, address, digits] =
    /^(?:(\d{1,3}(?:\.\d{1,3}){3}|\[[0-9A-Fa-f:.]+\]):)?(\d+)$/.exec(text) ?? [];
  const port = digits === "0" ? 0 : readPort(digits);
  if (port === undefined || (address !== undefined && !isAddress(address))) return undefined;
  return { kind: "host-port", address, port };
}

function readPort(digits: string | undefined): number | undefined {
  const port = Number(digits);
  return port >= 1 && port <= 65535 ? port : undefined;
}

/** An IPv4 address, or an IPv6 address in brackets. */
function isAddress(text: string): boolean {
  if (text.startsWith("[")) return URL.canParse(`http://${text}/`);
  return text.split(".").every((part) => Number(part) <= 255);
}

/** Kubernetes refuses leading zeros, and bits that are set after the prefix, as in `10.0.0.1/8`. */
function isCidr(text: string): boolean {
  const [, address = "", length] = /^([\da-f.:]+)\/(0|[1-9]\d*)$/i.exec(text) ?? [];
  const bits = bitsOf(address);
  return bits !== undefined && Number(length) <= bits.length && !bits.includes("1", Number(length));
}

function bitsOf(address: string): string | undefined {
  const binary = (parts: readonly string[], radix: number, width: number) =>
    parts.map((part) => Number.parseInt(part, radix).toString(2).padStart(width, "0")).join("");
  if (/^(?:(?:0|[1-9]\d*)\.){4}$/.test(`${address}.`))
    return isAddress(address) ? binary(address.split("."), 10, 8) : undefined;
  if (address.includes(".") || !isAddress(`[${address}]`)) return undefined;
  const [head = "", tail = ""] = address
    .split("::")
    .map((half) => binary(half.match(/\w+/g) ?? [], 16, 16));
  return head + tail.padStart(128 - head.length, "0");
}

function readProduct(text: string, value: ast.Value): Value | undefined {
  if (!/^[a-z][a-z0-9-]*$/.test(text)) return undefined;
  if (value.members === undefined) return { kind: "product", product: text };
  const members = /^[1-9]\d{0,2}$/.test(value.members.text) ? Number(value.members.text) : 0;
  return members === 0 ? undefined : { kind: "product", product: text, members };
}

/** Corrects `ETCD` to `etcd`, and `MinIO.console` to `minio.console`. */
function knownInLowerCase(text: string): string | undefined {
  const lower = text.toLowerCase();
  const isKnown = [...componentNames, "all", "client"].includes(lower.split(".")[0] ?? "");
  return isKnown && lower !== text ? lower : undefined;
}

/** Corrects `1-2` to `1..2`. */
function dashedRange(text: string): string | undefined {
  const match = /^(\d[^-]*)-(\d[^-]*)$/.exec(text);
  return match === null ? undefined : `${match[1]}..${match[2]}`;
}

/** Corrects `4g`, `4GB` and `4gib` to `4Gi`. */
function binaryUnit(text: string): string | undefined {
  const match = /^(\d+(?:\.\d+)?)([kmgt])i?b?$/i.exec(text);
  if (match === null) return undefined;
  const [, count, unit] = match as unknown as [string, string, string];
  return `${count}${unit.toUpperCase()}i`;
}

/** Detects control characters other than tab. They would not reach a container unchanged. */
function hasControl(text: string): boolean {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: this function searches for them
  return /[\u0000-\u0008\u000A-\u001F\u007F]/.test(text);
}
