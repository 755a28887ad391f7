import { namesOf } from "../../evidence/evidence.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { eventOf } from "./queries.ts";

export const absentSecret = defineSystemRule({
  code: "absent-secret",
  severity: "error",
  effect: "replaces",
  summary: "a pod refers to a Secret, ConfigMap or key that doesn't exist",
  symptoms: ["`CreateContainerConfigError`", '`secret "NAME" not found`', "`couldn't find key`"],
  why: "Kubernetes won't start a container until every Secret and ConfigMap that it refers to exists in its namespace.",
  help:
    "Create it in this namespace, and the pods will start automatically. If milvusc generated your " +
    "manifests or Helm values, install-milvus.txt in their folder has the command.",
  source: "kubernetes.io/docs/concepts/configuration/secret",
  messages: { absent: message`${"what"} doesn't exist` },
  check(system, report) {
    const absent = system.members.flatMap((member) => {
      if (member.state !== "created") return [];
      const text =
        member.error ?? eventOf(system, `Pod/${member.name}`, /FailedMount/)?.message ?? "";
      const [, kind, name] = /(secret|configmap) "([^"]+)" not found/.exec(text) ?? [];
      const [, key, owner] = /couldn't find key (\S+) in (\w+ \S+)/.exec(text) ?? [];
      const what = kind
        ? `${kind === "secret" ? "Secret" : "ConfigMap"} "${name}"`
        : key && `key "${key}" in ${owner}`;
      return what ? { member, text, what, name: name ?? `/${key}` } : [];
    });
    for (const [what, all] of Map.groupBy(absent, (one) => one.what)) {
      const [first] = all;
      const user = [...(first?.member.workload?.variables.values() ?? [])].find(
        ({ value }) => value.text.startsWith("<secret") && value.text.includes(first?.name ?? ""),
      );
      const seen = [`${namesOf(all.map(({ member }) => member))}: ${first?.text}`];
      report("absent", { at: user?.at ?? serviceSpanOf(first?.member), seen, params: { what } });
    }
  },
});
