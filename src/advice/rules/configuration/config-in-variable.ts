import { using } from "../../../base/diagnostics/define.ts";
import type { Edit } from "../../../base/diagnostics/diagnostic.ts";
import type { Span } from "../../../base/text/source.ts";
import { keyOfVariable, keysOf } from "../../../catalog/configuration.ts";
import { productNames } from "../../../catalog/products.ts";
import { plainText } from "../../../catalog/variables.ts";
import { lineName } from "../../../catalog/version.ts";
import {
  edit,
  isWithin,
  prefixed,
  removed,
  withStatements,
} from "../../../compiler/passes/fixes.ts";
import { milvusComponents } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { clusterAt } from "../../../compiler/syntax/find.ts";

/** Keys that milvusc itself sets through variables. They are left to rules such as `conflicting-variable`. */
const managedKeys: readonly RegExp[] = [
  new RegExp(`^(?:${productNames.join("|")}|tls|mq|msgChannel)\\.`),
  /\.(?:port|enableActiveStandby)$/,
  /^common\.(?:security|storageType|chanNamePrefix)/,
  /^(?:query|index)Node\.enableDisk$/,
];

export const configInVariable = defineRule({
  code: "config-in-variable",
  severity: "warning",
  summary: "a Milvus setting is set with an environment variable instead of `config`",
  why:
    "milvusc can't validate an environment variable. It also only applies to one role, and " +
    "silently overrides `config`.",
  help: "Move the setting into `config { … }`.",
  source: "milvus-io/milvus pkg/config/env_source.go @2.4.0",
  messages: {
    variable: message`the environment variable ${"variable"} sets the Milvus setting "${"key"}"`,
  },
  examples: {
    wrong: "standalone { variables { LOG_LEVEL debug } }",
    right: 'standalone { variables { HTTP_PROXY "http://proxy:3128"; NO_PROXY "minio" } }',
  },
  check({ deployment, origins, written, report }) {
    const { milvusVersion, configuration } = deployment;
    const keyPlaces = configuration.settings.flatMap(
      ({ key }) => written(["configuration", key]) ?? [],
    );
    for (const { name: component, variables } of milvusComponents(deployment))
      for (const { name: variable, value } of variables) {
        const at = ["components", component, "variables", variable] as const;
        // Check this before loading the large table of configuration keys: most programs set no variables.
        if (written(at) === undefined) continue;
        const keys = keysOf(lineName(milvusVersion));
        const key = keys?.get(keyOfVariable(variable, milvusVersion))?.name;
        if (key === undefined || managedKeys.some((one) => one.test(key))) continue;
        // A key that is also set in `config` is left to `shadowed-config-key`.
        if (origins.get(["configuration", key]) !== undefined) continue;
        if (typeof value !== "string") continue;
        const setting = `${key} ${wordOrText(plainText(value))}`;
        report("variable", {
          at,
          params: { variable, key },
          fixes: [
            edit(using(`config { ${setting} }`), (span) => moveToConfig(span, setting, keyPlaces)),
          ],
        });
      }
  },
  yaml: {
    via: "never",
    reason: "Environment variables are the usual way to configure Milvus in YAML files.",
  },
});

/** The key goes into the cluster or template that has the variable, so that no child loses the setting. */
function moveToConfig(
  variable: Span,
  setting: string,
  keyPlaces: readonly Span[],
): readonly Edit[] {
  const cluster = clusterAt(variable)?.name?.span;
  if (cluster === undefined) return [];

  const otherKey = keyPlaces.find((span) => isWithin(span, cluster));
  const [added] = otherKey
    ? prefixed(otherKey, `${setting}; `)
    : withStatements(cluster, `config { ${setting} }`);
  const [removal, ...further] = removed(variable);
  if (added === undefined || removal === undefined) return [];

  // The new statement may go exactly where the old one is removed, and two edits must not overlap.
  const { start, end } = removal.span;
  const isSamePlace = start <= added.span.start && added.span.start < end;
  const edits = isSamePlace ? [{ ...added, span: { ...added.span, end } }] : [added, removal];
  return [...edits, ...further];
}

function wordOrText(value: string): string {
  return /^[\w.-]+$/.test(value) ? value : `"${value.replace(/["\\]/g, "\\$&")}"`;
}
