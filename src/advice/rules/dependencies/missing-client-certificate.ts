import { defineRule, message } from "../../../compiler/passes/rule.ts";

const mutual =
  "tls mutual { certificate secret server; ca secret authority }; expose standalone.rest off; " +
  "expose attu 127.0.0.1:3000";

export const missingClientCertificate = defineRule({
  code: "missing-client-certificate",
  severity: "warning",
  summary: "Attu has no certificate for `tls mutual`",
  why: "Milvus will reject every connection that has no client certificate.",
  help: 'Add `attu { certificate secret "NAME" }`, with a certificate signed by the `ca` of your `tls` statement.',
  source: "zilliztech/attu README.md; zilliztech/attu#182, #337",
  messages: { attu: message`Attu has no client certificate, which \`tls mutual\` requires` },
  examples: {
    wrong: `${mutual}; attu`,
    right: `${mutual}; attu { certificate secret console }`,
  },
  check({ deployment, report }) {
    if (deployment.tls !== "mutual") return;
    for (const { name, product, variables } of deployment.components)
      if (product === "attu" && !variables.some((one) => one.name.endsWith("PRIVATE_KEY_PATH")))
        report("attu", { at: ["components", name] });
  },
  yaml: {
    via: "never",
    reason: "YAML files don't show whether Attu's users upload a certificate when they log in.",
  },
});
