import { message } from "../../../compiler/passes/rule.ts";
import { currentText } from "../../../view/value.ts";
import { defineFileRule } from "../rule.ts";
import { lackOf } from "../view-queries.ts";

export const missingRestartPolicy = defineFileRule({
  code: "missing-restart-policy",
  severity: "warning",
  summary: "a container won't be restarted after a crash or a reboot",
  why: "Milvus exits whenever it briefly loses its connection to etcd, and without a restart policy it stays down.",
  help: "Add `restart: unless-stopped`.",
  source: "docs.docker.com/reference/compose-file/services, restart",
  messages: { missing: message`${"subject"} no restart policy` },
  examples: {
    wrong: { standalone: "restart:" },
    right: {},
  },
  check({ servers, report }) {
    const lack = lackOf(
      servers.filter(({ restart, product }) => currentText(restart) === "no" && product !== "attu"),
    );
    if (lack)
      report("missing", { ...lack, help: `Add \`restart: unless-stopped\` to ${lack.owners}.` });
  },
});
