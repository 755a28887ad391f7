import { advising, toWrite } from "../../../base/diagnostics/advice.ts";
import { edit, replaced, withBlock, withSettings } from "../../../compiler/passes/fixes.ts";
import {
  clientLogin,
  componentsByName,
  literalOf,
  loginIn,
  statementOf,
} from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import type { Deployment } from "../../../ir/schema.ts";
import { standalone, withoutObjects } from "../examples.ts";
import { clientWithOther } from "./credential-mismatch.ts";

const known: readonly string[] = ["minioadmin", "rustfsadmin-local", "rustfssecret-local"];

export const plaintextCredentials = defineRule({
  code: "plaintext-credentials",
  severity: { development: "off", test: "off", production: "error" },
  summary: "a data store's user and password are written in plain text in production",
  why:
    "Anyone who can read the file, its history or the generated files can read and delete all " +
    "data.",
  ...advising`Use ${toWrite('credentials secret "NAME"')} to read them from a secret. See
    \`milvusc explain passwords\`.`,
  source: "zilliztech/milvus-helm#140, #128",
  messages: {
    literal: message`the user and password for ${"component"} are written in plain text`,
    known: message`${"component"} uses its well-known default user and password`,
  },
  examples: {
    wrong: `${withoutObjects}, minio { cpu 1; memory 4Gi } >`,
    right: `${standalone}; standalone { cpu 2; memory 8Gi } >`,
  },
  check({ deployment, nameOf, origins, place, written, report }) {
    for (const { kind, product, password } of plaintextLogins(deployment)) {
      const at = ["dependencies", kind, "credentials"] as const;
      const secret = `${deployment.name}-${product}`;
      const setting = `credentials secret "${secret}"`;
      const title = `read the credentials from the secret "${secret}"`;
      const missing = {
        statement: statementOf(deployment, product),
        words: written(["components", product]),
        setting,
      };
      const isKnown = known.includes(password);
      report(isKnown ? "known" : "literal", {
        at,
        ...(isKnown && {
          why: `Anyone who can reach ${nameOf(product)} can log in, and then read and delete all data.`,
        }),
        // Without a statement for the store, the user has no block for the setting.
        ...(missing.words === undefined &&
          written(at) === undefined && {
            help: `Add \`${missing.statement} { ${setting} }\`. See \`milvusc explain passwords\`.`,
          }),
        component: product,
        params: { component: nameOf(product) },
        fixes:
          origins.get(at)?.kind === "default"
            ? edit(title, (cluster) => withSettings(cluster, [missing]))(place([]))
            : [edit(title, (words) => replaced(withBlock(words), setting))],
      });
    }
  },
  yaml: { via: "yaml-rules" },
});

/** Finds the dependencies, deployed or external, whose password is visible in the file. */
function plaintextLogins(deployment: Deployment) {
  return deployment.dependencies.flatMap(({ kind, product }) => {
    const sent = literalOf(clientLogin(deployment, kind)?.password.value);
    const store = componentsByName(deployment).get(product);
    const accepted = literalOf(store && loginIn(store, store.login)?.password.value);
    // A password variable that contradicts `credentials` is left to `credential-mismatch`.
    const isOther = store !== undefined && clientWithOther("password", deployment, store);
    const password = isOther && sent === undefined ? undefined : store ? accepted : sent;
    return password ? [{ kind, product, password }] : [];
  });
}
