/** Builds command arguments and environment variables, with host name placeholders that targets fill in. */
import type { Template, TemplatePart, Variable } from "../ir/schema.ts";
import type { ClusterContext } from "./catalog.ts";
import { normalizeKey } from "./configuration.ts";
import { hasFeature } from "./version.ts";

type Piece = Exclude<Template, string>[number];
type EachPiece = Extract<TemplatePart, { kind: "each" }>["text"][number];

/** The host name of this member, as its peers reach it. */
export const ownHost = { kind: "self", what: "host", offset: 0 } as const satisfies TemplatePart;
/** The short name of this member, without a domain. */
export const ownName = { kind: "self", what: "name", offset: 0 } as const satisfies TemplatePart;
/** The number of this member, counted from 1. */
export const ownNumber = {
  kind: "self",
  what: "number",
  offset: 1,
} as const satisfies TemplatePart;

export function text(...pieces: readonly (Piece | Template)[]): Template {
  return pieces.flatMap((piece) => (Array.isArray(piece) ? piece : [piece as Piece]));
}

/** The host name of a whole component, shared by all its members. */
export function host(component: string): TemplatePart {
  return { kind: "host", component };
}

/** `pieces` repeated for each member, separated by commas. */
export function each(component: string, ...pieces: readonly EachPiece[]): TemplatePart {
  return { kind: "each", component, text: [...pieces], separator: "," };
}

/** The addresses of all members, such as `a:2379,b:2379,c:2379`. For a single member, the component's host name. */
export function addresses(component: string, count: number, port: number): Template {
  return count > 1 ? [each(component, ownHost, `:${port}`)] : [host(component), `:${port}`];
}

export function variable(name: string, value: Template): Variable {
  return { name, value };
}

/** A variable, or none if there is no value. */
export function optional(name: string, value: Template | undefined): Variable[] {
  return value === undefined ? [] : [variable(name, value)];
}

/** A variable with a derived value, or none if `config` sets its key: the variable would override it. */
export function unlessConfigured(
  { config }: ClusterContext,
  name: string,
  value: string | undefined,
): Variable[] {
  return config.has(normalizeKey(name)) ? [] : optional(name, value);
}

/** Where Milvus has a private CA that one of its settings names. */
export function authorityPath(service: string): string {
  return `/milvus/authorities/${service}.crt`;
}

/** Renders a template as a string, with `…` for each placeholder. */
export function plainText(text: Template): string {
  if (typeof text === "string") return text;
  return text.map((part) => (typeof part === "string" ? part : "…")).join("");
}

/** The environment variables from which Milvus reads the credentials for each dependency. */
export const clientLogins = {
  metadata: { user: "ETCD_AUTH_USER_NAME", password: "ETCD_AUTH_PASSWORD" },
  objects: { user: "MINIO_ACCESS_KEY_ID", password: "MINIO_SECRET_ACCESS_KEY" },
  queue: { user: "KAFKA_SASL_USERNAME", password: "KAFKA_SASL_PASSWORD" },
} as const;

/**
 * Selects the message queue. Sets `mq.type` explicitly, because the meaning of `default` varies between releases
 * (milvus-io/milvus internal/util/streamingutil/util/wal_selector.go).
 * Milvus 2.2 lacks that key and picks the first of RocksMQ, Pulsar and Kafka that has an address. So for 2.2, this
 * clears the default addresses of the queues that would win (internal/util/dependency/factory.go @2.2.16).
 */
export function queueVariables({ milvusVersion, mode }: ClusterContext, queue: string): Variable[] {
  if (hasFeature(milvusVersion, "queueType")) return [variable("MQ_TYPE", queue)];
  const hasRocksmq = mode === "standalone" && queue !== "rocksmq";
  return [
    ...(hasRocksmq ? [variable("ROCKSMQ_PATH", "")] : []),
    ...(queue === "kafka" ? [variable("PULSAR_ADDRESS", "")] : []),
  ];
}
