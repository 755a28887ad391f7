/** Checks the default in `config { KEY env NAME "VALUE" }` by the rules for `config { KEY VALUE }`. */
import { findKey, type KeyType } from "../../catalog/configuration.ts";
import type { Resolved } from "../../ir/origins.ts";
import { isMilvus } from "../../ir/queries.ts";
import type { Configuration, Deployment, Scalar } from "../../ir/schema.ts";
import { literalOf } from "./queries.ts";
import type { Finding } from "./rule.ts";

interface KeyDefault {
  /** The variable through which Milvus gets the key. */
  readonly variable: string;
  readonly setting: Configuration["settings"][number];
}

/** Returns the findings of `check`, and those that it has for the defaults. */
export function checkWithDefaults(
  cluster: Resolved,
  check: (cluster: Resolved) => readonly Finding[],
): readonly Finding[] {
  const findings = check(cluster);
  const defaults = listDefaults(cluster);
  if (defaults.length === 0) return findings;

  const unreported = defaults
    .map(({ setting }) => cluster.origins.spanOf(["configuration", setting.key]))
    .filter((span) => !findings.some(({ diagnostic }) => diagnostic.primary === span));
  const added = check({ ...cluster, deployment: withDefaults(cluster.deployment, defaults) })
    .map(({ diagnostic }) => diagnostic)
    .filter(({ primary }) => unreported.includes(primary))
    .map(
      (diagnostic): Finding => ({
        about: cluster,
        diagnostic: {
          ...diagnostic,
          // The variable may always be set. A fix would remove it.
          severity: diagnostic.severity === "error" ? "warning" : diagnostic.severity,
          primaryLabel: "if the variable isn't set",
          fixes: [],
        },
      }),
    );
  return [...findings, ...added];
}

function listDefaults({ deployment, origins }: Resolved): readonly KeyDefault[] {
  const role = deployment.components.find(isMilvus);
  if (role === undefined) return [];

  return role.variables.flatMap(({ name, value }) => {
    const text = typeof value === "string" ? undefined : literalOf(value);
    if (text === undefined) return [];

    const origin = origins.get(["components", role.name, "variables", name]);
    const [section, key] = (origin?.kind === "derived" && origin.from[0]) || [];
    if (section !== "configuration" || key === undefined) return [];

    const type = findKey(deployment.milvusVersion, key)?.key.type;
    return { variable: name, setting: { key, value: toScalar(text, type) } };
  });
}

/** `invalid-config` has already checked that the text has this type. */
function toScalar(text: string, type: KeyType | undefined): Scalar {
  if (type === "bool") return text === "true";

  const mayBeNumber = type === "int" || type === "float" || type === "duration";
  return mayBeNumber && Number.isFinite(Number(text)) ? Number(text) : text;
}

function withDefaults(deployment: Deployment, defaults: readonly KeyDefault[]): Deployment {
  const { configuration, components } = deployment;
  const settings = [...configuration.settings, ...defaults.map(({ setting }) => setting)];
  const replaced = new Set(defaults.map(({ variable }) => variable));

  return {
    ...deployment,
    configuration: { ...configuration, settings },
    components: components.map((component) => ({
      ...component,
      variables: component.variables.filter(({ name }) => !replaced.has(name)),
    })),
  };
}
