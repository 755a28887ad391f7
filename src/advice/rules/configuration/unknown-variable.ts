import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { findDataCheckObstacle } from "../../../catalog/charts/start-script.ts";
import { keyNames, keyOfVariable, keysOf, normalizeKey } from "../../../catalog/configuration.ts";
import { choosesDataPlace } from "../../../catalog/data-names.ts";
import { isPublicSetting } from "../../../catalog/public-values.ts";
import {
  hasFeature,
  isNewerSeries,
  lineOf,
  lines,
  mayHaveNewKeys,
} from "../../../catalog/version.ts";
import { atVariable } from "../../../compiler/passes/fixes.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { intervalVariable } from "../../../ir/data-check.ts";
import type { Deployment, Template } from "../../../ir/schema.ts";
import { type IgnoredVariable, unreadByMilvus, unreadByOther } from "./unread-variables.ts";

export const unknownVariable = defineRule({
  code: "unknown-variable",
  severity: "warning",
  summary: "an environment variable for Milvus, a data store or Attu has no effect",
  why: "The process will start without this setting.",
  help: "Remove the variable.",
  source:
    "milvus-io/milvus pkg/config/env_source.go; milvus-io/milvus-docs#2251; milvus-io/milvus#22177",
  messages: {
    unread: message`${"variable"} has no effect, because ${"because"}`,
    newer: message`${"variable"} has no effect, unless it sets a new key that milvusc doesn't know yet`,
  },
  examples: {
    wrong: 'standalone { variables { MINIO_ACCESS_KEY "me" } }',
    right: 'standalone { variables { GOGC "200" } }',
  },
  check({ deployment, targets, written, report }) {
    const { components, milvusVersion } = deployment;
    // The chart and the operator run Bitnami's Kafka.
    const chartCount = targets.filter((name) => name === "helm" || name === "operator").length;
    const hasOnlyCharts = chartCount > 0 && chartCount === targets.length;
    for (const { name: component, product, image, variables } of components)
      for (const { name: variable, value } of variables) {
        if (written(["components", component, "variables", variable]) === undefined) continue;
        const found =
          product === "milvus"
            ? (unreadInterval(variable, deployment, targets) ??
              unreadInProgram(variable, value, milvusVersion))
            : unreadByOther(variable, image);
        if (found === undefined || (product === "kafka" && hasOnlyCharts)) continue;
        report(found.mayBeNew ? "newer" : "unread", {
          // Any other variable may be a setting with a wrong name, which its removal would hide.
          ...atVariable(
            component,
            variable,
            isCoordinatorAddress(variable) && !found.mayBeNew ? "safe" : "unsafe",
          ),
          ...(product === "kafka" && chartCount > 0 && { fixes: [] }),
          params: { variable, because: found.because },
          help: found.help,
          dataWarning: found.dataWarning,
        });
      }
  },
  yaml: { via: "yaml-rules" },
});

function unreadInterval(
  variable: string,
  deployment: Deployment,
  targets: readonly string[],
): IgnoredVariable | undefined {
  if (variable !== intervalVariable) return undefined;
  if (deployment.dataCheck === "off") return { because: "the cluster has `data-check off`" };

  const obstacles = targets.map((target) => findDataCheckObstacle(deployment, target));
  const runsNowhere = obstacles.length > 0 && !obstacles.includes(undefined);
  return runsNowhere ? { because: `the data check won't run: ${obstacles[0]}` } : undefined;
}

function unreadInProgram(
  variable: string,
  value: Template,
  version: string,
): IgnoredVariable | undefined {
  const because =
    reasonFor(variable, version) ??
    (unreadByMilvus(variable, version) && `Milvus ${version} doesn't read it`);
  if (because === undefined) return undefined;
  if (isNewerSeries(version)) return { because, ...possiblyNew };

  const key = keysOf(lineOf(version).name)?.get(normalizeKey(variable.replace(prefixed, "$2")));
  if (key === undefined) return { because, ...ifMayBeNew(variable, version) };

  const isPlain =
    typeof value === "string" && /^[\w.-]+$/.test(value) && isPublicSetting(key.name, value);
  return {
    because,
    help: `Replace it with \`config { ${key.name} ${isPlain ? value : "VALUE"} }\`.`,
    dataWarning: choosesDataPlace(key.name) ? dataWarnings.takesEffect : undefined,
  };
}

/** Only a name that starts with a section of milvus.yaml can be the variable of a new key. */
export function ifMayBeNew(
  variable: string,
  version: string,
): Partial<IgnoredVariable> | undefined {
  if (!mayHaveNewKeys(version) || reasonFor(variable, version) !== undefined) return undefined;
  if (unreadByMilvus(variable, version)?.meant !== undefined) return undefined;
  const name = keyOfVariable(variable, version);
  const sections = keyNames(lineOf(version).name).map((key) =>
    key.replace(/\..*/, "").toLowerCase(),
  );
  return sections.some((section) => name.startsWith(section)) ? possiblyNew : undefined;
}

export const possiblyNew = {
  mayBeNew: true,
  help: "Remove the variable, unless its key appears in the milvus.yaml of your Milvus version.",
} as const;

/** The reasons that say more than "Milvus does not read it". */
function reasonFor(variable: string, version: string): string | undefined {
  const isKey = (name: string) => keysOf(lineOf(version).name)?.has(normalizeKey(name)) === true;
  if (minioServerVariables.includes(variable))
    return "Milvus gets its MinIO access keys from `credentials`";
  // `isKey` exempts Milvus 2.2, which still has configuration keys for the coordinator addresses.
  if (isCoordinatorAddress(variable) && !isKey(variable))
    return "Milvus roles find each other through etcd in 2.2 and later";
  const reader = lines.find(({ ownVariables }) => ownVariables.includes(variable));
  if (reader !== undefined && reader !== lineOf(version))
    return `only Milvus ${reader.name} reads it`;
  const [, hasConfPrefix, name] = prefixed.exec(variable) ?? [];
  if (name === undefined || !isKey(name)) return undefined;
  if (hasConfPrefix === undefined) return `Milvus reads ${name}, without the "MILVUS_" prefix`;
  return hasFeature(version, "prefixedVariables")
    ? undefined
    : `Milvus versions before 2.6 read ${name}, without the "MILVUS_CONF_" prefix`;
}

const prefixed = /^MILVUS_(CONF_)?(.+)/;

/** Read by the MinIO server and the Woodpecker service, but not by Milvus. */
export const minioServerVariables = ["MINIO_ACCESS_KEY", "MINIO_SECRET_KEY"];

function isCoordinatorAddress(variable: string): boolean {
  return /^(?:ROOT|DATA|QUERY|INDEX)COORDADDRESS$/.test(variable.replaceAll("_", ""));
}
