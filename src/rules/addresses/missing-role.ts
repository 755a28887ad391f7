import { lineOf } from "../../catalog/version.ts";
import { defineFileRule, message } from "../rule.ts";
import { values } from "../yaml-examples.ts";

export const missingRole = defineFileRule({
  code: "missing-role",
  severity: "warning",
  harm: "start",
  summary: "a distributed cluster lacks a role that its version needs",
  why: "Unless the role runs elsewhere, requests that need it wait or fail.",
  help: "Add the role.",
  source: "milvus-io/milvus cmd/milvus/util.go",
  messages: {
    missing: message`Milvus ${"version"} needs the role ${"role"}, which is not deployed`,
  },
  examples: {
    wrong: values("queryNode: { enabled: false }"),
    right: values("queryNode: { replicas: 2 }"),
  },
  check({ view, roles, version, report }) {
    const has = (name: string) => view.workloads.some(({ component }) => component === name);
    const coordinator = roles.find(({ component }) => component.endsWith("coord"));
    // A file without proxy or coordinator is one machine's part of a cluster.
    if (version === undefined || coordinator === undefined || !has("proxy")) return;
    for (const role of lineOf(version).defaultRoles.distributed)
      if (role.endsWith("node") && !has(role))
        report("missing", { at: coordinator.at, params: { version, role } });
  },
});
