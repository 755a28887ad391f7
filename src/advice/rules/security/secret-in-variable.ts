import { surelyNamesSecret } from "../../../base/diagnostics/secrets/names.ts";
import { findKey } from "../../../catalog/configuration.ts";
import { externalOf, literalOf } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import type { Deployment } from "../../../ir/schema.ts";
import { minioServerVariables } from "../configuration/unknown-variable.ts";
import { standalone } from "../examples.ts";

/** An address with a login: `http://user:password@proxy`. */
const loginInAddress = /^[a-z][a-z0-9+.-]*:\/\/[^/@:\s]+:[^/@\s]+@/i;

/** Captures the embedding provider from a variable name: `OPENAI` in `MILVUS_OPENAI_API_KEY`. */
const keyOfProvider = /^(?:MILVUS(?:AI)?_)?([A-Z_]+)_API_KEY$/;

/** Returns specific help for object store credentials and for API keys of embedding providers. */
function helpFor(name: string, deployment: Deployment): { readonly help?: string } {
  if (/^(?:AWS|MINIO)_/.test(name)) {
    const role =
      externalOf(deployment, "objects") === undefined
        ? ""
        : " In a cloud, you can use the pod's or host's identity, such as an IAM role, instead of a password.";
    const help = 'Replace the variable with `credentials secret "NAME"` on the object store.';
    return { help: `${help}${role}` };
  }
  const provider = keyOfProvider.exec(name)?.[1]?.toLowerCase() ?? "";
  const key = `function.textEmbedding.providers.${provider}.credential`;
  if (provider === "" || findKey(deployment.milvusVersion, key)?.isWithin !== false) return {};
  return {
    help:
      `Remove the variable, and add \`config { credential.${provider}.apikey ` +
      `secret "NAME" "KEY"; ${key} ${provider} }\`.`,
  };
}

export const secretInVariable = defineRule({
  code: "secret-in-variable",
  severity: { development: "off", test: "off", production: "warning" },
  summary: "`variables` contains a password in plain text in production",
  why: "Anyone who can read the file or its history, or inspect the container, can see the value.",
  help:
    'Use `secret "NAME" "KEY"` instead of the value, to read it from a Kubernetes Secret or, ' +
    "on Compose, from .env.",
  source: "12factor.net/config; kubernetes.io/docs concepts/configuration/secret",
  messages: {
    literal: message`the variable ${"name"} contains a secret in plain text`,
    address: message`the variable ${"name"} contains a URL with a password in it`,
  },
  examples: {
    wrong: `${standalone}; standalone { cpu 2; memory 8Gi; variables { AWS_SECRET_ACCESS_KEY "something" } } >`,
    right:
      `${standalone}; standalone { cpu 2; memory 8Gi; variables { HTTPS_PROXY "http://proxy:3128"; ` +
      'NO_PROXY "172.16.0.0/12,etcd" } } >',
  },
  check({ deployment, written, report }) {
    const { components, dependencies } = deployment;
    // Skip login variables, which are left to `plaintext-credentials` and `unknown-variable`.
    const logins = [...components, ...dependencies].flatMap(({ login }) => login ?? []);
    const known = new Set([
      ...minioServerVariables,
      ...logins.flatMap((login) => Object.values(login)),
    ]);
    for (const component of components)
      for (const { name, value } of component.variables) {
        const at = ["components", component.name, "variables", name] as const;
        const text = literalOf(value) ?? "";
        if (known.has(name) || written(at) === undefined) continue;
        if (surelyNamesSecret(name) && text !== "")
          report("literal", { at, params: { name }, ...helpFor(name, deployment) });
        else if (loginInAddress.test(text)) report("address", { at, params: { name } });
      }
  },
  yaml: {
    via: "program",
    help: ({ secret }) => `Read the value from ${secret} instead.`,
    examples: {
      wrong: { standalone: "OPENAI_API_KEY: long-enough" },
      right: { standalone: "OPENAI_API_KEY: $OPENAI_API_KEY" },
    },
  },
});
