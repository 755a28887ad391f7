import {
  environmentName,
  findKey,
  keyOfVariable,
  keysOf,
  normalizeKey,
} from "../../catalog/configuration.ts";
import { hasFeature, isAtLeast, lineName, lineOf, lines } from "../../catalog/version.ts";
import type { View } from "../../read/view.ts";
import { uniqueBy } from "../../text/lists.ts";
import { atVariable } from "../fixes.ts";
import { milvusComponents } from "../queries.ts";
import { defineRule, message } from "../rule.ts";

export const unknownVariable = defineRule({
  code: "unknown-variable",
  severity: "warning",
  summary: "a variable of Milvus has no effect",
  why: "Milvus ignores the variable without a warning.",
  help: "Remove the variable.",
  source:
    "milvus-io/milvus pkg/config/env_source.go; milvus-io/milvus-docs#2251; milvus-io/milvus#22177",
  messages: { unread: message`${"variable"} has no effect: ${"because"}` },
  examples: {
    wrong: 'standalone { variables { MINIO_ACCESS_KEY "me" } }',
    right: 'standalone { variables { GOGC "200" } }',
  },
  check({ deployment, report }) {
    // Cached by variable name, because the same variables recur in every role.
    const reasons = new Map<string, string | undefined>();
    for (const { name: component, variables } of milvusComponents(deployment))
      for (const { name: variable } of variables) {
        if (!reasons.has(variable))
          reasons.set(variable, reasonFor(variable, deployment.milvusVersion));
        const because = reasons.get(variable);
        if (because === undefined) continue;
        const unprefixed = normalizeKey(variable.replace(prefixed, "$2"));
        const key = keysOf(lineName(deployment.milvusVersion))?.get(unprefixed);
        report("unread", {
          ...atVariable(component, variable, "safe"),
          params: { variable, because },
          help: key && `Replace it with \`config { ${key.name} VALUE }\`.`,
        });
      }
  },
  yaml: {
    via: "view",
    examples: {
      wrong: { standalone: "MINIO_BUCKET: vectors" },
      right: { standalone: "MINIO_BUCKET_NAME: vectors" },
    },
    check({ view, roles, version, unread, report }) {
      // A script or a built image can read anything.
      const plain = roles.filter(
        ({ name }) =>
          !unread.some(
            ({ workload, cause }) =>
              workload === name && (cause?.kind === "script" || cause?.kind === "field"),
          ),
      );
      const all = plain.flatMap(({ variables, component }) =>
        [...variables].map(([name, one]) => ({ name, component, ...one })),
      );
      for (const { name, at, isShared, component } of uniqueBy(all, ({ name }) => name)) {
        const found =
          isShared && isForOthers(view, name) ? undefined : unreadVariable(name, version);
        if (found === undefined || at.source.text.includes(`$(${name})`)) continue;
        const moves = /bucket|path|mq\.type|storageType/i.test(found.meant ?? "")
          ? " That hides the data that Milvus has stored so far."
          : "";
        report("unread", {
          at,
          component,
          params: {
            variable: name,
            because: `Milvus${version ? ` ${version}` : ""} does not read it`,
          },
          help:
            found.meant && `Remove it, or rename it to ${environmentName(found.meant)}.${moves}`,
        });
      }
    },
  },
});

function reasonFor(variable: string, version: string): string | undefined {
  const isKey = (name: string) => keysOf(lineName(version))?.has(normalizeKey(name)) === true;
  if (minioServerVariables.includes(variable))
    return "Milvus gets its MinIO login from `credentials`";
  // The patterns come first, so that the table of keys is loaded only for a suspect name.
  const isSuspect =
    meantKeys.some(([pattern]) => pattern.test(variable)) || etcdServerVariable.test(variable);
  if (isSuspect && !prefixed.test(variable) && !isKey(variable))
    return `Milvus ${version} does not read it`;
  // `isKey` exempts Milvus 2.2, which still has configuration keys for the coordinator addresses.
  if (addressesOfCoordinators.includes(variable.replaceAll("_", "")) && !isKey(variable))
    return "roles find each other through etcd since 2.2";
  const reader = lines.find(({ ownVariables }) => ownVariables.includes(variable));
  if (reader !== undefined && reader !== lineOf(version))
    return `only Milvus ${reader.name} reads it`;
  const [, hasConfPrefix, name] = prefixed.exec(variable) ?? [];
  if (name === undefined || !isKey(name)) return undefined;
  if (hasConfPrefix === undefined) return `Milvus reads ${name}, without "MILVUS_"`;
  return hasFeature(version, "prefixedVariables")
    ? undefined
    : `before 2.6, Milvus reads ${name}, without "MILVUS_CONF_"`;
}

/** An etcd server reads these. The etcd inside Milvus takes its settings only from a file. */
const etcdServerVariable = /^ETCD_(?:QUOTA|AUTO_COMPACTION|SNAPSHOT)_/;

const prefixed = /^MILVUS_(CONF_)?(.+)/;

/** Read by the MinIO server and the Woodpecker service, but not by Milvus. */
export const minioServerVariables = ["MINIO_ACCESS_KEY", "MINIO_SECRET_KEY"];

const addressesOfCoordinators = ["ROOT", "DATA", "QUERY", "INDEX"].map(
  (name) => `${name}COORDADDRESS`,
);

/** An env_file also feeds Compose and the application. A ConfigMap is for the workloads that take it. */
function isForOthers({ target, workloads, neighbours }: View, name: string): boolean {
  const takes = [...workloads, ...neighbours].some(
    ({ product, variables }) => product !== "milvus" && variables.has(name),
  );
  return target === "compose" || takes || /^MILVUS_/.test(name);
}

/** Names that are meant for Milvus. Any other variable may be read by a library or the runtime. */
const meantForMilvus = [
  /^(?:ETCD|MINIO|PULSAR|KAFKA|ROCKSMQ|MQ|COMMON|LOG|QUOTA_?AND_?LIMITS)[_.]/i,
  /^(?:ROOT|DATA|QUERY|INDEX)_?(?:COORD|NODE)[_.]/i,
  /^MILVUS_(?!SERVER_LABEL_|STREAMING_SERVICE_|OPERATOR_|ENABLE_PPROF|CONF_|NAME$)/,
  /^(?:PROXY|NATSMQ|WOODPECKER|LOCAL_?STORAGE(?!_SIZE)|S3|STORAGE|SECURITY|AUTH(?:ORIZATION)?)[_.]/i,
];

/** Keys that people mean by names which other programs use. */
const meantKeys: readonly (readonly [RegExp, string])[] = [
  [/^MINIO_(?:ACCESS_KEY|ROOT_USER)$/, "minio.accessKeyID"],
  [/^MINIO_(?:SECRET_KEY|ROOT_PASSWORD)$/, "minio.secretAccessKey"],
  [/^MINIO_BUCKET$/, "minio.bucketName"],
  [/^MINIO_(?:ENDPOINT|HOST)$/, "minio.address"],
  [/^ETCD_(?:ENDPOINT|ADDRESS|HOST)$/, "etcd.endpoints"],
  [
    /(?<!ETCD_)AUTH(?:ORIZATION|ENTICATION)?_?ENABLED?$|ENABLE_AUTH/i,
    "common.security.authorizationEnabled",
  ],
  [/^(?:MILVUS_)?STORAGE_TYPE$/, "common.storageType"],
  [/^MINIO_(?:SECURE|SSL)$/, "minio.useSSL"],
  [/^KAFKA_(?:ADDRESS|BROKERS|BOOTSTRAP_SERVERS)$/, "kafka.brokerList"],
  [/^MILVUS_(?:ROOT_)?PASSWORD$/, "common.security.defaultRootPassword"],
];

/** Undefined if Milvus reads the variable, or if it may be for something else. `meant` is the key that was meant. */
function unreadVariable(
  name: string,
  version: string | undefined,
): { meant: string | undefined } | undefined {
  const isMeant = meantForMilvus.some((pattern) => pattern.test(name));
  if (!(isMeant || name.startsWith("MILVUS_")) || keyOf(name, version)) return undefined;
  const meant =
    keyOf(name.replace(/^MILVUS_(?:CONF_)?/, ""), version) ??
    meantKeys.find(([pattern]) => pattern.test(name))?.[1];
  return meant === undefined && !isMeant ? undefined : { meant: meant && keyOf(meant, version) };
}

function keyOf(name: string, version: string | undefined): string | undefined {
  const isListed = version !== undefined && isAtLeast(lineOf(version).keysKnownUpTo, version);
  // A patch that is newer than the table of its line may have keys of later lines.
  const later = lines.map(({ newest }) => newest).filter((one) => isAtLeast(one, version ?? one));
  for (const one of [...(version ? [version] : []), ...(isListed ? [] : later)]) {
    const found = findKey(one, keyOfVariable(name, one)) ?? findKey(one, name);
    if (found !== undefined && !found.key.unread) return found.key.name;
  }
  return undefined;
}
