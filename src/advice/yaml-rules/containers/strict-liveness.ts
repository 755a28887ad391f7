import { message } from "../../../compiler/passes/rule.ts";
import { manifests } from "../../rules/yaml-examples.ts";
import { defineFileRule } from "../rule.ts";
import { lackOf } from "../view-queries.ts";
import { probesOf } from "./probes.ts";

export const strictLiveness = defineFileRule({
  code: "strict-liveness",
  severity: { development: "off", test: "off", production: "warning" },
  summary: "in production, a liveness probe restarts Milvus whenever a data store is slow",
  why:
    "/healthz fails while etcd or the object store is slow. Kubernetes will " +
    "then restart Milvus, which makes the outage longer.",
  help: "Use `tcpSocket: { port: 9091 }` for the liveness probe, and keep /healthz for the readiness probe.",
  source: "zilliztech/milvus-helm chart 4.2.38",
  messages: {
    strict: message`${"subject"} a livenessProbe that checks /healthz`,
  },
  examples: {
    wrong: manifests("readinessProbe", "livenessProbe"),
    right: manifests(),
  },
  check({ roles, report }) {
    const lack = lackOf(
      roles.filter((role) =>
        probesOf(role).some(({ field, path }) => field === "livenessProbe" && path === "/healthz"),
      ),
    );
    if (lack) report("strict", lack);
  },
});
