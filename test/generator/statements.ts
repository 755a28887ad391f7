/** Statements other than roles and dependencies, such as `tls`, `host`, `config` and `allow`. */
import * as fc from "fast-check";
import { rules } from "../../src/advice/rules/index.ts";
import type { ClusterContext } from "../../src/catalog/catalog.ts";
import {
  type ConfigurationKey,
  durationForm,
  isReadBy,
  keysOf,
  managedKeysOf,
  normalizeKey,
} from "../../src/catalog/configuration.ts";
import { choices, relations } from "../../src/catalog/keys/checks.ts";
import { products } from "../../src/catalog/products.ts";
import { indexKinds } from "../../src/catalog/sizing/indexes.ts";
import { isAtLeast, lineNamed, managementSwitchOf } from "../../src/catalog/version.ts";
import { type Choice, die, type Head, pick, variableOf } from "./facts.ts";
import { plainText } from "./texts.ts";
import { type Entry, entry, listed, quoted, withBlock } from "./tree.ts";

export const authorization: Choice<Head> = fc
  .constantFrom("root", "env", "on", "off")
  .map((form) => (head: Head) => {
    const { environment, milvusVersion, name, onKubernetes } = head;
    if (form === "off" && environment !== "production") return [entry("authorization", "off")];
    const root =
      form === "env" && !onKubernetes
        ? entry("root", "env", `ROOT_${variableOf(name)}`)
        : entry("root", "secret", quoted(`${name}-root`));
    const canClose = managementSwitchOf(milvusVersion) !== undefined;
    const isOpen = !canClose || (form === "on" && environment === "development");
    const choice = isOpen ? "open" : form === "root" && "closed";
    const management = choice ? [entry("management", choice)] : [];
    return [withBlock("authorization", ["on"], [root, ...management])];
  });

/** Returns a user for a cluster whose other statements allow one. */
export function usersFor(entries: readonly Entry[], { name, milvusVersion }: Head): Entry[] {
  const text = JSON.stringify(entries);
  const hasRoot = text.includes(`${name}-root`) && isAtLeast(milvusVersion, "2.5.1");
  if (!hasRoot || /"(?:mutual|gitops|parent)"/.test(text)) return [];

  const password = entry("password", "secret", quoted(`${name}-shop`));
  return [withBlock("user", ["shop"], [password, entry("write", "shop"), entry("read", "ads")])];
}

export const tls: Choice<Head> = fc
  .constantFrom("server", "mutual", "off")
  .map((form) => ({ name }: Head) => {
    if (form === "off") return [entry("tls", "off")];
    const certificate = entry("certificate", "secret", quoted(`${name}-tls`));
    const ca = entry("ca", "secret", quoted(`${name}-ca`));
    return [withBlock("tls", [form], form === "mutual" ? [certificate, ca] : [certificate])];
  });

/** `monitor` always gets a label: on Kubernetes, the rule `unread-monitor` reports a missing one. */
export const monitor: Choice<Head> = fc
  .record({ alert: fc.boolean(), from: fc.boolean() })
  .map(({ alert, from }) => () => [
    withBlock(
      "monitor",
      [],
      [
        ...(alert ? [entry("alert", quoted("https://alerts.example.com/hook"))] : []),
        ...(from ? [entry("from", "observability")] : []),
        ...(alert && !from ? [withBlock("grafana", [], [entry("memory", "1Gi")])] : []),
        entry("label", quoted("release"), quoted("kps")),
      ],
    ),
  ]);

export const logFiles: Choice<Head> = fc
  .boolean()
  .map((isOwn) => () => [
    withBlock(
      "log-files",
      [],
      [entry(isOwn ? "claim" : "storage-class", "shared"), entry("keep", "3")],
    ),
  ]);

export const registry: Choice<Head> = fc
  .subarray(
    [
      [quoted("registry.example.com/mirror")],
      [quoted("docker.io"), quoted("localhost:5000")],
      [quoted("quay.io"), quoted("registry.example.com/quay")],
    ],
    { minLength: 1 },
  )
  .map((all) => () => all.map((values) => entry("registry", ...values)));

export const backup: Choice<Head> = fc
  .record({
    schedule: fc.constantFrom("0 2 * * *", "*/30 0-6 1 jan,jul *", "15 3 * * sun"),
    keep: fc.constantFrom(undefined, "1", "7"),
    to: fc.constantFrom(
      ["s3", "s3.example.com:443"],
      ["s3", "dumps:9000"],
      ["s3", "oss-cn-hangzhou.aliyuncs.com:443"],
      ["gcs", "storage.googleapis.com:443"],
      ["azure", "account.blob.core.windows.net:443"],
    ),
    hasLogin: fc.boolean(),
  })
  .map(({ schedule, keep, to: [kind = "", address = ""], hasLogin }) => ({ name }: Head) => {
    const credentials = entry("credentials", "secret", quoted(`${name}-dumps`));
    const settings = [
      entry("bucket", "dumps"),
      hasLogin ? credentials : entry("credentials", "identity"),
    ];
    return [
      withBlock(
        "backup",
        [quoted(schedule)],
        [
          ...(keep === undefined ? [] : [entry("keep", keep)]),
          ...(keep === "1" ? [entry("deadline", "6h")] : []),
          withBlock("to", [kind, quoted(address)], settings),
        ],
      ),
    ];
  });

/** Each cluster of a program has another host, so that ports do not conflict. */
export const host: Choice<Head> = fc
  .constantFrom("host", "host.example.com")
  .map((text) => ({ name }: Head) => [entry("host", quoted(`${name}-${text}`))]);

/** Small workloads, so that written sizes are sufficient. */
export const workload: Choice<Head> = fc
  .record({
    vectors: fc.constantFrom("10k", "100000", "1M"),
    dim: fc.constantFrom("128", "8", "768"),
    index: die,
    parameter: fc.boolean(),
    scalars: fc.constantFrom(undefined, "256B", "1Ki"),
    qps: fc.constantFrom(undefined, "2000", "1k"),
    name: fc.constantFrom([], ["docs"]),
    collections: fc.constantFrom(undefined, "3"),
    isRich: fc.boolean(),
  })
  .map((choice) => (head: Head) => {
    const { vectors, dim, index, parameter, scalars, qps, collections } = choice;
    const has = (since = "2.2.0") => isAtLeast(head.milvusVersion, since);
    const kinds = indexKinds.filter(({ name, since }) => name !== "gpu_cagra" && has(since));
    const { name, parameters } = pick(kinds, index);
    const values: Record<string, string> = {
      m: "30",
      nlist: "128",
      refine: "8",
      "raw-data": "on",
      "max-degree": "56",
      "pq-m": "8",
      bits: "8",
    };
    const settings = Object.keys(parameters)
      .filter((one) => parameter || one === "pq-m")
      .map((one) => entry(one, values[one] as string));
    const isRich = choice.isRich && has("2.5.0");
    return [
      withBlock("workload", choice.name, [
        entry("vectors", vectors),
        entry("dim", dim),
        withBlock("index", [name], settings),
        ...(scalars === undefined ? [] : [entry("scalars", scalars)]),
        ...(qps === undefined ? [] : [entry("qps", qps)]),
        ...(collections === undefined ? [] : [entry("collections", collections)]),
        ...(isRich ? [entry("type", "float16"), entry("sparse", "30")] : []),
        ...(isRich && scalars !== undefined ? [entry("bm25", "on")] : []),
      ]),
    ];
  });

/** Keys that a statement or milvusc itself may set. Generated programs do not set them in `config`. */
const decided: ReadonlySet<string> = new Set(
  [
    ...products.flatMap(({ managedKeys }) => managedKeys),
    ...[...choices, ...relations].flatMap(({ keys }) => keys),
    "common.storage.useLoonFFI",
    ...managedKeysOf({
      metadata: { product: products[0] },
      objects: { product: products[0] },
      queue: { product: products[0] },
      rootPassword: "some",
      tls: "server",
    } as unknown as ClusterContext).keys(),
  ].map(normalizeKey),
);

const byVersion = new Map<string, readonly ConfigurationKey[]>();

/**
 * Sections of milvus.yaml that generated programs do not set: rules compare some with the rest of the cluster, and
 * Milvus accepts only certain values for others.
 */
const compared =
  /^(?:etcd|minio|kafka|pulsar|mq|tls|internaltls|metastore|tikv|log|woodpecker|common\.simdType|msgChannel\.chanNamePrefix|common\.chanNamePrefix\.cluster)\b/;

/** Keys that a program may set at this version. */
export function freeKeys({ line, milvusVersion }: Head): readonly ConfigurationKey[] {
  const known = byVersion.get(milvusVersion);
  if (known !== undefined) return known;
  const keys = [...(keysOf(lineNamed(line.name)?.name ?? "")?.entries() ?? [])]
    .filter(([name]) => !decided.has(name))
    .map(([, key]) => key)
    .filter((key) => !compared.test(key.name) && key.type !== "map" && key.replacedBy === undefined)
    .filter((key) => isReadBy(milvusVersion, key) && /^[A-Za-z][\w.-]*$/.test(key.name));
  byVersion.set(milvusVersion, keys);
  return keys;
}

/** A value of the key's type, as text, or as a reference if no Kubernetes format is built. */
function valuesOf(key: ConfigurationKey, form: number, text: string, head: Head): Entry {
  const isSecret = /passw|secret|token|credential|key/i.test(key.name);
  const isKept = isSecret && (form % 3 === 1 || head.environment === "production");
  if (key.type === "string" && isKept)
    return entry(key.name, "secret", quoted(`${head.name}-config`), quoted("value"));
  if (key.type === "string" && !head.onKubernetes && form % 5 === 1)
    return entry(key.name, "env", `CONFIG_${form % 7}`);
  switch (key.type) {
    case "bool":
      return entry(key.name, pick(["true", "false"], form));
    case "int":
      return entry(key.name, String(Number(key.default ?? 64) + (form % 2)));
    case "float":
      return entry(key.name, String(Number(key.default ?? 1)));
    case "duration":
      return entry(key.name, durationForm(key) === "with unit" ? "10s" : "10");
    case "string-list":
      return form % 2 === 0
        ? listed(key.name, [quoted(text), quoted("b")])
        : entry(key.name, quoted(text));
    case "size":
      return entry(key.name, pick(["64m", "2g", "1048576"], form));
    case "json":
      return entry(key.name, quoted('{"a": {}}'));
    default:
      return entry(key.name, quoted(text));
  }
}

/** The keys of a `config` block. */
export const config: Choice<Head> = fc
  .array(fc.record({ key: fc.nat({ max: 9999 }), form: die, text: plainText }), {
    minLength: 1,
    maxLength: 4,
  })
  .map((desired) => (head: Head) => {
    const keys = freeKeys(head);
    const settings = new Map(
      desired.map(({ key, form, text }) => {
        const chosen = pick(keys, key);
        return [chosen.name, valuesOf(chosen, form, text, head)] as const;
      }),
    );
    return [...settings.values()];
  });

/** Allows any rule for any component: an `allow` that suppresses nothing is only a warning. */
export const allow: Choice<Head & { readonly groups: readonly string[] }> = fc
  .record({ code: die, component: fc.option(die, { nil: undefined }), reason: plainText })
  .map(({ code, component, reason }) => ({ groups }) => {
    const rule = pick(rules, code).code;
    const words = component === undefined ? [] : ["for", pick(groups, component)];
    return [entry("allow", rule, ...words, quoted(reason))];
  });
