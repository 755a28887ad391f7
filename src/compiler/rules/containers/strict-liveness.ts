import { defineFileRule, message } from "../rule.ts";
import { lackOf } from "../view-queries.ts";
import { manifests } from "../yaml-examples.ts";
import { probesOf } from "./probes.ts";

export const strictLiveness = defineFileRule({
  code: "strict-liveness",
  severity: { development: "off", test: "off", production: "warning" },
  summary: "in production Milvus is restarted whenever a store is slow",
  why: "/healthz fails while etcd or the object store is slow, and a restart of Milvus then makes the outage longer.",
  help: "Use `tcpSocket: { port: 9091 }` for liveness, and /healthz for readiness.",
  source: "zilliztech/milvus-helm chart 4.2.38",
  messages: {
    strict: message`${"subject"} a livenessProbe that asks /healthz`,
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
