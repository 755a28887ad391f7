/** Finds the embedding and rerank providers, such as OpenAI, that Milvus needs to connect to. */
import type { Component, Connection, External } from "../../ir/schema.ts";
import { normalizeKey } from "../configuration.ts";
import { type Configured, valuesByKey } from "../data-names.ts";
import { plainText } from "../variables.ts";
import { hasFeature } from "../version.ts";
import { isTrue } from "./values.ts";

/**
 * The default host of each provider. `*` stands for a region or project (milvus-io/milvus internal/util/function
 * @2.6.15). `tei` and `vllm` are omitted, because their address is set in the collection schema.
 */
const hosts: Readonly<Record<string, string>> = {
  azure_openai: "*.openai.azure.com",
  bedrock: "*.amazonaws.com",
  cohere: "api.cohere.com",
  dashscope: "dashscope.aliyuncs.com",
  gemini: "*.googleapis.com",
  huggingface: "*.huggingface.co",
  openai: "api.openai.com",
  siliconflow: "api.siliconflow.cn",
  vertexai: "*.googleapis.com",
  voyageai: "api.voyageai.com",
  yc: "llm.api.cloud.yandex.net",
};

const sections = ["function.textEmbedding.providers", "function.rerank.model.providers"];

/** The roles that call embedding and rerank providers during inserts, searches and imports. */
const callers = ["standalone", "proxy", "datanode"];

export interface Provider {
  readonly external: External;
  readonly connections: readonly Connection[];
  /** The configuration key or variable that sets up the provider. */
  readonly because: string;
}

/** Releases before 3.0 also read each variable with the prefix `MILVUSAI_`. */
function variablesOf(provider: string): readonly string[] {
  const endings = ["API_KEY", "ACCESS_KEY_ID", "RESOURCE_NAME"];
  const names =
    provider === "vertexai"
      ? ["GOOGLE_APPLICATION_CREDENTIALS"]
      : endings.map((ending) => `${provider.toUpperCase()}_${ending}`);
  return names.flatMap((name) => [`MILVUS_${name}`, `MILVUSAI_${name}`]);
}

function keysOf(provider: string, key: string): readonly string[] {
  return sections.map((section) => `${section}.${provider}.${key}`);
}

export function functionCallers({ components }: Configured): readonly Component[] {
  return components.filter(({ product, role }) => product === "milvus" && callers.includes(role));
}

/** Providers for which the cluster sets an address or credentials. */
export function functionProviders(cluster: Configured): readonly Provider[] {
  if (!hasFeature(cluster.milvusVersion, "functions")) return [];
  const values = valuesByKey(cluster);
  // Fast path: most clusters have no `function.*` key or `MILVUS_*` variable.
  if (![...values.keys()].some((key) => /^(?:function|milvus)/.test(key))) return [];
  const roles = functionCallers(cluster);
  return Object.entries(hosts).flatMap(([name, host]): Provider[] => {
    const urls = keysOf(name, "url");
    const signs = [
      ...urls,
      ...keysOf(name, "credential"),
      ...keysOf(name, "resource_name"),
      ...variablesOf(name),
    ];
    const because = signs.find((sign) => values.has(normalizeKey(sign)));
    if (because === undefined) return [];
    const written = urls.flatMap((key) => {
      const url = plainText(values.get(normalizeKey(key)) ?? "");
      return URL.canParse(url) ? [new URL(url)] : [];
    });
    const known = written.length === 0 ? [new URL(`https://${host}`)] : written;
    const addresses = known.map(({ hostname, port, protocol }) => ({
      host: hostname,
      port: Number(port) || (protocol === "http:" ? 80 : 443),
    }));
    const distinct = new Map(addresses.map((one) => [`${one.host}:${one.port}`, one]));
    const tls = known.every(({ protocol }) => protocol === "https:");
    return [
      {
        external: { name, addresses: [...distinct.values()], tls },
        connections: roles.map((role) => ({
          from: role.name,
          to: name,
          why: "functions turn texts into vectors, or rank results, there",
        })),
        because,
      },
    ];
  });
}

/** A provider that only the schema of a collection names. */
export interface SchemaProvider {
  /** `tei` or `vllm` for a server of the user's. Undefined for a hosted provider. */
  readonly server: string | undefined;
  /** The key or variable that prepares Milvus for it, normalized. */
  readonly because: string;
}

const servers = ["tei", "vllm"];

/** A copy of Milvus' own milvus.yaml enables every provider, which says nothing about their use. */
const mostEnabled = 3;

/**
 * A collection can name any entry of `credential`, whether or not a provider's key does
 * (`ParseAKAndURL` in milvus-io/milvus internal/util/function/models/common.go).
 */
export function schemaProviders(cluster: Configured): readonly SchemaProvider[] {
  const values = valuesByKey(cluster);
  const keys = [...values.keys()].filter(
    (key) => /^(?:function|credential)/.test(key) && values.get(key) !== "",
  );
  if (keys.length === 0 || !hasFeature(cluster.milvusVersion, "functions")) return [];

  const textOf = (key: string) => plainText(values.get(key) ?? "");
  const setKeys = (provider: string, key: string) =>
    keysOf(provider, key)
      .map(normalizeKey)
      .filter((name) => keys.includes(name));
  const providers = [...servers, ...Object.keys(hosts)];
  const enabledBy = (provider: string) =>
    setKeys(provider, "enable").find((key) => isTrue(textOf(key)));
  const isCopy = providers.filter(enabledBy).length > mostEnabled;

  const configured = functionProviders(cluster).map(({ external }) => external.name);
  const prepared = providers.flatMap((provider): SchemaProvider[] => {
    const because =
      setKeys(provider, "credential")[0] ?? (isCopy ? undefined : enabledBy(provider));
    if (because === undefined || configured.includes(provider)) return [];
    return [{ server: servers.includes(provider) ? provider : undefined, because }];
  });

  const used = providers.flatMap((provider) => setKeys(provider, "credential")).map(textOf);
  const spare = keys.find((key) => {
    const [, name] = /^credential(.+)(?:apikey|accesskeyid|credentialjson)$/.exec(key) ?? [];
    return name !== undefined && !used.map(normalizeKey).includes(name);
  });
  return spare === undefined ? prepared : [...prepared, { server: undefined, because: spare }];
}
