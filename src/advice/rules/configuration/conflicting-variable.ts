import { findKey, keyOfVariable, normalizeKey } from "../../../catalog/configuration.ts";
import { portKeys, rootCoordPort } from "../../../catalog/milvus/roles.ts";
import { productOf } from "../../../catalog/products.ts";
import { objectPort } from "../../../catalog/stores/object-stores.ts";
import { plainText } from "../../../catalog/variables.ts";
import { atVariable } from "../../../compiler/passes/fixes.ts";
import {
  addressText,
  dependencyOf,
  externalOf,
  literalOf,
  milvusComponents,
} from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { groupVariable } from "../../../ir/groups.ts";
import type { Deployment, Template } from "../../../ir/schema.ts";

/** The value that the cluster's statements imply for each configuration key. */
type ExpectedValues = ReadonlyMap<string, ExpectedValue>;

interface ExpectedValue {
  /** Returns the end of the message, such as "contradicts the message queue, which is kafka". */
  readonly conflict: () => string;
  readonly agrees: (value: Template) => boolean;
  /** Overrides for the rule's default `why` and `help`. */
  readonly why?: string;
  readonly help?: string;
}

/** Looks up the default of a port key. Called lazily, because the table of configuration keys is large. */
function portOf(version: string, key: string): string | undefined {
  // The compiler itself sets `rootcoord.port`.
  if (key === "rootcoord.port") return String(rootCoordPort(version));
  // The lookup finds nothing if the port belongs to a role of another Milvus version.
  const known = findKey(version, key)?.key;
  return known && String(known.default);
}

const generated = {
  why: "The address depends on the target and the number of replicas, so a hard-coded address can break.",
  help: "Remove the variable. milvusc sets it for you.",
};
const authorized = {
  why: "The variable takes precedence in this process, but the rest of the deployment follows `authorization`.",
  help: 'Remove the variable, and use `authorization on { root secret "NAME" }` or `authorization off`.',
};

export const conflictingVariable = defineRule({
  code: "conflicting-variable",
  severity: "error",
  summary: "a Milvus environment variable contradicts a statement in the cluster file",
  why: "The variable takes precedence, so Milvus won't match the rest of the deployment.",
  help: "Remove the variable. milvusc sets this value for you.",
  source: "milvus-io/milvus pkg/config/env_source.go; milvus-io/milvus#43240, #45688",
  messages: {
    other: message`the environment variable ${"variable"} in ${"component"} ${"conflict"}`,
  },
  examples: {
    wrong: 'standalone { variables { ETCD_ENDPOINTS "etcd-0:2379" } }',
    right: 'standalone { variables { GOGC "200" } }',
  },
  check({ deployment, report }) {
    const wiring = expectedValues(deployment);
    // Cached by variable name, because the same variables recur in every role.
    const decisions = new Map<string, ExpectedValue | undefined>();
    for (const { name: component, resourceGroup, variables } of milvusComponents(deployment))
      for (const { name: variable, value } of variables) {
        if (variable === groupVariable && resourceGroup !== undefined && value !== resourceGroup)
          report("other", {
            ...atVariable(component, variable),
            params: { variable, component, conflict: `contradicts \`group ${resourceGroup}\`` },
          });
        if (!decisions.has(variable))
          decisions.set(variable, wiring.get(keyOfVariable(variable, deployment.milvusVersion)));
        const decided = decisions.get(variable);
        if (decided === undefined || decided.agrees(value)) continue;
        const { conflict, agrees: _, ...texts } = decided;
        report("other", {
          ...atVariable(component, variable),
          params: { variable, component, conflict: conflict() },
          ...texts,
        });
      }
  },
  yaml: { via: "never", reason: "YAML files have no statements that a variable could contradict." },
});

function expectedValues(deployment: Deployment): ExpectedValues {
  const { milvusVersion, authorization, dependencies } = deployment;
  const wiring = new Map<string, ExpectedValue>();
  const add = (key: string, decision: ExpectedValue) => wiring.set(normalizeKey(key), decision);
  const is = (key: string, expected: string, ...values: string[]) =>
    add(key, {
      conflict: () => `contradicts ${expected}`,
      agrees: (value) => values.includes(plainText(value)),
    });
  for (const key of portKeys)
    add(key, {
      conflict: () =>
        `contradicts the generated files, which use port ${portOf(milvusVersion, key)}`,
      agrees: (value) => [undefined, plainText(value)].includes(portOf(milvusVersion, key)),
      help: "Remove the variable. To change the host port, use `expose`.",
    });
  const queue = dependencyOf(deployment, "queue").product;
  is("mq.type", `the message queue, which is ${queue}`, queue);
  const objects = dependencyOf(deployment, "objects");
  const isLocal = objects.placement === "inside";
  const types = isLocal ? ["local"] : ["remote", "minio"];
  is("common.storageType", `the object store, which is ${objects.product}`, ...types);
  const [store] = externalOf(deployment, "objects")?.addresses ?? [];
  const port = String(store?.port ?? productOf(objects.product)?.server?.port ?? objectPort);
  // Woodpecker connects to the host in `minio.address` and the port in `minio.port`.
  if (!isLocal) is("minio.port", `the object store, which uses port ${port}`, port);
  add("common.security.authorizationEnabled", {
    conflict: () => `contradicts \`authorization\`, which is ${authorization ? "on" : "off"}`,
    // With `env`, each checkout decides, and the statement says what holds by default.
    agrees: (value) => literalOf(value) === String(authorization),
    ...authorized,
  });
  for (const { kind, product, placement } of dependencies) {
    const key = productOf(product)?.addressKey;
    const external = externalOf(deployment, kind);
    // The address of a deployed dependency varies by target, so any literal address is wrong. The generated value is a
    // template with references, which is an array.
    if (key !== undefined && placement === "deployed")
      add(key, {
        conflict: () => `overrides the generated ${product} address`,
        agrees: (value) => Array.isArray(value),
        ...generated,
      });
    else if (key !== undefined && external !== undefined) {
      const { addresses } = external;
      const texts = addresses.map(addressText);
      add(key, {
        conflict: () => `contradicts \`external ${product}\`, which is at ${texts.join(", ")}`,
        agrees: (value) => addresses.some(({ host }) => plainText(value).includes(host)),
      });
    }
  }
  return wiring;
}
