import { keysOf, normalizeKey } from "../../catalog/configuration.ts";
import { hasFeature, lineName, lineOf, lines } from "../../catalog/version.ts";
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
});

function reasonFor(variable: string, version: string): string | undefined {
  const isKey = (name: string) => keysOf(lineName(version))?.has(normalizeKey(name)) === true;
  if (minioServerVariables.includes(variable))
    return "Milvus gets its MinIO login from `credentials`";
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

const prefixed = /^MILVUS_(CONF_)?(.+)/;

/** Read by the MinIO server and the Woodpecker service, but not by Milvus. */
export const minioServerVariables = ["MINIO_ACCESS_KEY", "MINIO_SECRET_KEY"];

const addressesOfCoordinators = ["ROOT", "DATA", "QUERY", "INDEX"].map(
  (name) => `${name}COORDADDRESS`,
);
