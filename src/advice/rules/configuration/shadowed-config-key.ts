import { keyOfVariable, normalizeKey } from "../../../catalog/configuration.ts";
import { plainText } from "../../../catalog/variables.ts";
import { remove } from "../../../compiler/passes/fixes.ts";
import { literalOf, milvusComponents, readSettings } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import type { IrPath, Origins } from "../../../ir/origins.ts";
import type { Deployment, Template } from "../../../ir/schema.ts";

export const shadowedConfigKey = defineRule({
  code: "shadowed-config-key",
  severity: "error",
  summary: "an environment variable overrides a value in `config`",
  why: "The environment variable takes precedence, so the value in `config` is ignored.",
  help: "Set the value in one place only.",
  source: "milvus-io/milvus pkg/config/source.go, pkg/config/env_source.go",
  messages: {
    other: message`"${"key"}" is "${"value"}" in \`config\`, but the variable ${"variable"} sets it to "${"found"}"
      in ${"component"}`,
    decided: message`"${"key"}" has no effect, because another statement already sets this value`,
    hidden: message`"${"key"}" has no effect, because ${"variable"} in ${"component"} overrides it`,
    replaced: message`"${"key"}" has no effect, because the Milvus Operator overwrites it`,
  },
  examples: {
    wrong: "config { log.level warn }; standalone { variables { LOG_LEVEL debug } }",
    right: 'config { log.level warn }; standalone { variables { GOGC "200" } }',
  },
  check({ deployment, origins, written, report }) {
    const settings = settingsOf(deployment, origins);
    if (settings.size === 0) return;
    const seen = new Set<string>();
    for (const { name: component, variables } of milvusComponents(deployment))
      for (const { name, value: text } of variables) {
        const setting = settings.get(keyOfVariable(name, deployment.milvusVersion));
        if (setting === undefined || seen.has(setting.key) || isSame(setting, text)) continue;
        seen.add(setting.key);
        const { key, value } = setting;
        const variableAt = ["components", component, "variables", name] as const;
        const keyAt = ["configuration", key] as const;
        const isWritten = written(variableAt) !== undefined;
        if (!isWritten) {
          report("decided", {
            at: keyAt,
            component,
            params: { key },
            see: statementsFor(key).flatMap((at) =>
              written(at) === undefined ? [] : [{ at, message: "set here" }],
            ),
            why:
              `milvusc passes that statement's value in the environment variable ${name}, and environment ` +
              "variables override `config`.",
            help: "Remove the key from `config`, and set the value only in the other statement.",
            fixes: [remove("the key")],
          });
          continue;
        }
        const place = { at: variableAt, component, fixes: [remove(`\`${name}\``)] };
        const params = { key, variable: name, component };
        const found = literalOf(text);
        if (found === undefined || value === undefined) report("hidden", { ...place, params });
        else report("other", { ...place, params: { ...params, value: shown(value), found } });
      }
  },
  yaml: { via: "yaml-rules" },
});

/** The path of the statement that determines a key, such as `external etcd` for `etcd.rootPath`. */
function statementsFor(key: string): readonly IrPath[] {
  const kind = key.startsWith("etcd.")
    ? "metadata"
    : key.startsWith("minio.")
      ? "objects"
      : "queue";
  return [["dependencies", kind]];
}

interface Setting {
  readonly key: string;
  /** Undefined if the value comes from a secret or from the environment. */
  readonly value?: unknown;
}

/** The settings in `config`, by normalized key: Milvus ignores case, dots and underscores. */
function settingsOf(deployment: Deployment, origins: Origins): ReadonlyMap<string, Setting> {
  const settings = new Map<string, Setting>();
  const start = "configuration/";
  const inFile = new Set(deployment.configuration.settings.map(({ key }) => key));
  for (const [path] of origins.entries()) {
    const key = path.slice(start.length);
    if (path.startsWith(start) && !inFile.has(key)) settings.set(normalizeKey(key), { key });
  }
  for (const one of readSettings(deployment)) settings.set(normalizeKey(one.key), one);
  return settings;
}

/**
 * Whether a variable agrees with the setting in `config`. For a `secret` or `env` setting, milvusc generates the
 * variable itself, so any non-literal value is assumed to agree.
 */
function isSame({ value }: Setting, text: Template): boolean {
  return value === undefined ? typeof text !== "string" : String(value) === plainText(text);
}

/** Formats a value for a message. Nested keys from a configuration file are shown as JSON. */
function shown(value: unknown): string {
  return typeof value === "object" && !Array.isArray(value) ? JSON.stringify(value) : String(value);
}

/** Whether a variable of some process overrides the key with another value. */
export function isShadowed(deployment: Deployment, key: string, value: string): boolean {
  const reduced = normalizeKey(key);
  const isKey = (name: string) => keyOfVariable(name, deployment.milvusVersion) === reduced;
  return milvusComponents(deployment).some(({ variables }) =>
    variables.some((one) => isKey(one.name) && plainText(one.value) !== value),
  );
}
