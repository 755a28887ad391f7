import { templateParts } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { partsOf } from "../../../ir/queries.ts";
import type { Deployment } from "../../../ir/schema.ts";

export const unusedSecret = defineRule({
  code: "unused-secret",
  severity: "warning",
  summary: "no container uses a secret",
  why: "It looks as if the password or certificate is set, but it has no effect.",
  help: "Remove the setting that refers to this secret.",
  source: "`milvusc explain authentication`",
  messages: {
    idle: message`no container reads the secret "${"secret"}" (${"purpose"})`,
  },
  examples: {
    wrong: 'attu { certificate secret "attu-tls" }; expose attu 127.0.0.1:3000',
    right: "attu; expose attu 127.0.0.1:3000",
  },
  check({ deployment, report }) {
    const used = usedNames(deployment);
    for (const { name, purpose } of deployment.secrets) {
      if (used.has(name)) continue;
      report("idle", { at: ["secrets", name], params: { secret: name, purpose } });
    }
  },
  yaml: { via: "never", reason: "A Secret in your YAML may be used by objects in other files." },
});

function usedNames({ components, jobs, users = [] }: Deployment): ReadonlySet<string> {
  const parts = [...components, ...jobs]
    .flatMap(templateParts)
    .concat(users.flatMap(({ password }) => partsOf(password)));
  const files = components.flatMap(({ secretFiles }) => secretFiles);
  return new Set([...parts, ...files].flatMap((one) => ("secret" in one ? one.secret : [])));
}
