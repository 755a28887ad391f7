/** `config`: checks keys of milvus.yaml and decides whether Milvus reads them from a file or from variables. */

import { unsafeFix } from "../../../base/diagnostics/define.ts";
import type { Fix } from "../../../base/diagnostics/diagnostic.ts";
import { compareText, uniqueBy } from "../../../base/text/lists.ts";
import type { Span } from "../../../base/text/source.ts";
import type { ClusterContext, PlannedComponent } from "../../../catalog/catalog.ts";
import {
  type ConfigurationKey,
  durationForm,
  type ManagedKey,
  managedKeysOf,
  normalizeKey,
  variableFor,
  variableName,
} from "../../../catalog/configuration.ts";
import { harmOfZeroInterval } from "../../../catalog/keys/intervals.ts";
import { componentNames } from "../../../catalog/products.ts";
import { hasFeature } from "../../../catalog/version.ts";
import { isMilvus } from "../../../ir/queries.ts";
import type { Component, Configuration, Template, Variable } from "../../../ir/schema.ts";
import {
  argumentOf,
  type Body,
  type Bound,
  type BoundValue,
  entriesOf,
  hasWord,
  productName,
  valuesOf,
} from "../../bind/bound.ts";
import { removal } from "../../syntax/remove.ts";
import type { DeployContext } from "../context.ts";
import { settingFile, settingValue } from "../secrets.ts";
import { keysAfterFiles, reportLostFileKeys, type WrittenKey } from "./config-blocks.ts";
import type { ConfigFileKey } from "./config-files.ts";
import { correctedForm, expectationOf, fitsFileValue, readScalar } from "./config-values.ts";
import { knownKey } from "./key-names.ts";
import { keysOfSettings } from "./setting-keys.ts";

export interface Configured {
  readonly configuration: Configuration;
  /** Settings passed as environment variables: `secret` and `env` values, or all settings before Milvus 2.4.1. */
  readonly variables: readonly Variable[];
  readonly files: Component["secretFiles"];
}

type Setting = Configuration["settings"][number];

/** Returns the valid keys of settings such as `copies`, of configuration files, and of blocks. The later ones win. */
export function readKeys(context: DeployContext, fileKeys: readonly ConfigFileKey[]): WrittenKey[] {
  const inFiles: WrittenKey[] = [];
  for (const { key: written, value, span, parentKeys } of fileKeys) {
    const key = knownKey(context, written, span);
    if (key === undefined) continue;
    if (fitsFileValue(key, value))
      inFiles.push({ key, value: value as Setting["value"], span, parentKeys });
    else reportType(context, key, typeof value === "string" ? value : JSON.stringify(value), span);
  }
  const keysOf = (form: "file" | "plain"): WrittenKey[] =>
    entriesOf(context.cluster.body, "config")
      .filter((statement) => hasWord(statement, "file") === (form === "file"))
      .flatMap(({ settings }) => [...settings.values()].flatMap((one) => readKey(context, one)));
  const [afterFiles, inConfig] = [keysOf("file"), keysOf("plain")];
  reportLostFileKeys(context, { inFiles, afterFiles, inConfig });

  const keys = [
    ...inFiles,
    ...keysAfterFiles(context, { inFiles, afterFiles, inConfig }),
    ...inConfig,
  ];
  return [...keysOfSettings(context, keys), ...keys];
}

function readKey(context: DeployContext, bound: Bound): WrittenKey[] {
  const key = knownKey(context, bound.name, bound.nameSpan, bound);
  if (key === undefined) return [];
  const file = hasWord(bound, "file") ? settingFile(context, key.name, bound) : undefined;
  if (file && key.type !== "string") reportType(context, key, file.path, bound.words);
  const value = file?.path ?? readSetting(context, key, bound);
  return value === undefined ? [] : [{ key, value, span: bound.words, bound, file }];
}

/** The values as Milvus sees them, keyed by `normalizeKey(name)`. */
export function textsByKey(keys: readonly WrittenKey[]): ReadonlyMap<string, Template> {
  return new Map(
    keys.map(({ key, value }) => [
      normalizeKey(key.name),
      isReference(value) ? (value as Template) : textOfValue(value),
    ]),
  );
}

export function configure(
  context: DeployContext,
  clusterContext: ClusterContext,
  planned: readonly PlannedComponent[],
  keys: readonly WrittenKey[],
): Configured {
  const { milvusVersion, record } = context;
  const values = new Map<string, Setting["value"] | Template>();
  const hasFile = hasFeature(milvusVersion, "settingsFile");
  const managedByName = managedKeysOf(clusterContext);
  const variables = planned.filter(isMilvus).flatMap((component) => component.variables);
  for (const { key, value, span, bound, defaultSource } of keys) {
    const decided = managedByName.get(normalizeKey(key.name));
    if (bound !== undefined && decided !== undefined) {
      const current = variableFor(key.name, variables)?.value ?? String(key.default ?? "");
      reportManagedKey(context, decided, bound, key.name, textOfValue(value), current);
      continue;
    }
    // `shadowed-config-key` reports a key of a file that a variable overrides.
    if (decided !== undefined && variableFor(key.name, variables) === undefined)
      reportAccessKey(context, decided, { key, value, span });
    if (defaultSource === undefined) record.written(["configuration", key.name], span);
    else record.writtenOr(["configuration", key.name], undefined, defaultSource);
    values.delete(key.name);
    values.set(key.name, value);
  }
  const settings = [...values]
    .flatMap(([key, value]) =>
      isReference(value) ? [] : [{ key, value: value as Setting["value"] }],
    )
    .sort((a, b) => compareText(a.key, b.key));
  const references = [...values].filter(([, value]) => isReference(value));
  const asVariables = hasFile ? [] : settings.map(({ key, value }) => [key, textOfValue(value)]);
  return {
    configuration: { file: hasFile && settings.length > 0 ? settingsFile : undefined, settings },
    files: uniqueBy(
      keys.flatMap(({ file }) => file ?? []),
      ({ path }) => path,
    ),
    variables: [...asVariables, ...references].map(([key, value]) => {
      const name = variableName(milvusVersion, key as string);
      const from = [["configuration", key as string]] as const;
      for (const component of planned.filter(isMilvus))
        record.set(["components", component.name, "variables", name], {
          kind: "derived",
          from,
          because: "a `config` key that is passed as an environment variable",
        });
      return { name, value: value as Template };
    }),
  };
}

/** Overrides milvus.yaml in Milvus 2.4.1 and later. Earlier releases need environment variables instead. */
export const settingsFile = "/milvus/configs/user.yaml";

function textOfValue(value: Setting["value"] | Template): string {
  return Array.isArray(value) ? value.map(String).join(",") : String(value);
}

function isReference(value: Setting["value"] | Template): boolean {
  return (
    Array.isArray(value) &&
    value.some((part) => typeof part === "object" && part !== null && "kind" in part)
  );
}

/** Reports a `config` key that a statement already sets, unless both values are the same. */
function reportManagedKey(
  { report, cluster }: DeployContext,
  { statement, help }: ManagedKey,
  { words }: Bound,
  key: string,
  written: string,
  current: Template,
): void {
  if (current === written) return;
  const owner = ownerOf(statement, cluster.body);
  report("invalid-config", "decided", {
    at: words,
    params: {
      key,
      decided:
        typeof current === "string" && current !== ""
          ? `sets it to "${current}"`
          : "sets it itself",
      written: `"${written}"`,
    },
    ...(owner && { see: [{ span: owner.words, message: "set here" }] }),
    help,
    fixes: [unsafeFix("remove the key", ...removal(words, componentNames))],
  });
}

/** The managed keys that decide how clients connect, with the values that hold without a statement. */
const accessDefaults: ReadonlyMap<string, string> = new Map([
  ["common.security.authorizationEnabled", "false"],
  ["common.security.tlsMode", "0"],
  ["proxy.port", "19530"],
]);

/** Warns of such a key in a file. Milvus reads it there, and clusters that run rely on that. */
function reportAccessKey(
  { report }: DeployContext,
  { help }: ManagedKey,
  { key, value, span }: WrittenKey,
): void {
  const [written, assumed] = [textOfValue(value), accessDefaults.get(key.name)];
  if (assumed === undefined || value === null || written.toLowerCase() === assumed) return;

  report("invalid-config", "decided", {
    at: span,
    severity: "warning",
    params: { key: key.name, written: `"${written}"`, decided: `assumes "${assumed}"` },
    why:
      "Milvus will use the value from the file, but the generated clients, milvusc's checks " +
      "and printed addresses won't.",
    help,
  });
}

/** Finds the statement that sets a managed key, given a description such as `tls` or `storage rocksmq`. */
function ownerOf(statement: string, body: Body): Bound | undefined {
  const [keyword = "", product] = statement.split(" ");
  if (keyword !== "storage" && keyword !== "external") return body.get(keyword);
  return entriesOf(body, keyword).find((one) => productName(one) === product);
}

/** Reads the value of a `config` key. If the value is invalid, reports an error and returns undefined. */
function readSetting(
  context: DeployContext,
  key: ConfigurationKey,
  bound: Bound,
): Setting["value"] | Template | undefined {
  const fallback = argumentOf(bound, "default");
  if (fallback && key.type !== "string-list" && readScalar(key, fallback.text) === undefined)
    reportType(context, key, fallback.text, fallback.span);
  if (hasWord(bound, "env") || hasWord(bound, "secret"))
    return settingValue(context, `the configuration key ${key.name}`, bound);
  const values = valuesOf(bound, "value");
  if (key.type === "map") {
    context.report("invalid-config", "map", {
      at: bound.words,
      params: { key: key.name },
      help:
        `Set its keys one by one with \`${key.name}.KEY VALUE\`, or load them from a YAML file ` +
        'with `config file "FILE"`.',
    });
    return undefined;
  }
  if (key.type === "string-list") {
    if (values.length > 1) return values.map(({ text }) => text);
    return values[0]?.text ?? "";
  }
  const [value, second] = values as [BoundValue, BoundValue | undefined];
  const scalar = second === undefined ? readScalar(key, value.text) : undefined;
  if (scalar !== undefined) return scalar;
  const found = values.map(({ text }) => text).join(", ");
  const at = (second ?? value).span;
  reportType(context, key, found, at, second === undefined ? correctedForm(key, found, at) : []);
  return undefined;
}

function reportType(
  { report }: DeployContext,
  key: ConfigurationKey,
  found: string,
  at: Span,
  fixes: readonly Fix[] = [],
): void {
  const params = { key: key.name, expected: expectationOf(key), found };
  const isRequestLimit = /grpc\.\w+Max(?:Recv|Send)Size$/.test(key.name);
  const help = isRequestLimit ? "For large requests, see `milvusc explain connecting`." : undefined;
  const harmOfZero =
    found === "" || durationForm(key) === "with unit" ? undefined : harmOfZeroInterval(key.name);
  report("invalid-config", "type", {
    at,
    params,
    fixes,
    help,
    ...(harmOfZero && { why: `Milvus reads this value as 0. ${harmOfZero}`, harm: "start" }),
  });
}
