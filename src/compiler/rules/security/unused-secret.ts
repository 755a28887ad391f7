import type { Deployment } from "../../model/schema.ts";
import { remove } from "../fixes.ts";
import { rootSecret, templateParts } from "../queries.ts";
import { defineRule, message } from "../rule.ts";

export const unusedSecret = defineRule({
  code: "unused-secret",
  severity: "warning",
  summary: "no process uses a secret",
  why: "The password or certificate seems to be set, but this Milvus version never reads it.",
  help: "Remove it, or use a Milvus version that reads it.",
  source: "milvus-io/milvus configs/milvus.yaml @2.4.7: defaultRootPassword is not read before",
  messages: {
    idle: message`Milvus ${"version"} does not read the secret "${"secret"}" (${"purpose"})`,
  },
  examples: {
    wrong:
      'milvus 2.4.6; authorization on { root secret "r" }; allow known-vulnerability "an ' +
      'old release"',
    right: 'milvus 2.5.27; authorization on { root secret "r" }',
  },
  check({ deployment, report }) {
    const used = usedNames(deployment);
    for (const { name, purpose } of deployment.secrets) {
      if (used.has(name)) continue;
      const params = { secret: name, purpose, version: deployment.milvusVersion };
      if (name === rootSecret(deployment))
        report("idle", {
          at: ["authorization", "root"],
          params,
          why: 'The user root keeps the default password "Milvus", so anyone can log in.',
          help: "Use Milvus 2.4.7 or newer, or change the root password after the first start.",
          fixes: [remove("the setting")],
        });
      else report("idle", { at: ["secrets", name], params });
    }
  },
  yaml: { via: "never", reason: "Other objects may use a Secret of the files." },
});

function usedNames({ components, jobs }: Deployment): ReadonlySet<string> {
  const parts = [...components, ...jobs].flatMap(templateParts);
  const files = components.flatMap(({ secretFiles }) => secretFiles);
  return new Set([...parts, ...files].flatMap((one) => ("secret" in one ? one.secret : [])));
}
