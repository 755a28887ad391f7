import { namesOf } from "../../evidence/evidence.ts";
import { healsItself } from "../../evidence/healing.ts";
import { servesRequests } from "../../evidence/requests.ts";
import { apply } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

export const brokenHealthCheck = defineSystemRule({
  code: "broken-health-check",
  severity: "error",
  effect: "replaces",
  mayBeEffect: true,
  summary: "a health check or probe is misconfigured",
  symptoms: [
    "`dependency failed to start: container is unhealthy`",
    "`curl: not found`",
    "`Liveness probe failed`",
  ],
  why: "Services that depend on this container won't start. On Kubernetes, the container is also restarted.",
  help:
    "Fix the health check's command or port, or give it more time. Some MinIO images don't include curl, so " +
    "use `mc ready local` for those.",
  source: "docs.docker.com/reference/dockerfile/#healthcheck",
  messages: {
    failing: message`the health check for ${"who"} fails, although the server itself is running`,
  },
  check(system, report) {
    // The probe of a pod with `heal on` fails on purpose while it heals.
    const judged = system.members.filter((member) => !(member.pod && healsItself(member)));
    const all = judged.filter(({ health, answer, healthOutput, etcd, pod, startedAt = 0 }) => {
      const works = answer?.isGood || (etcd?.hasLeader && etcd.alarms?.length === 0 && !answer);
      const isMissing = /not found|no such file/i.test(healthOutput ?? "");
      // Without output, the last check has passed.
      const isOverdue =
        health === "unhealthy" && (pod ? system.at - startedAt > 60 : healthOutput !== undefined);
      return isMissing ? health !== "healthy" : isOverdue && works;
    });
    const [first] = all;
    if (first === undefined) return;
    const seen = [`the last health check printed: ${first.healthOutput || "nothing"}`];
    report("failing", {
      at: serviceSpanOf(first, "healthcheck"),
      seen,
      // Docker restarts no container for that, and Milvus has just served a client.
      severity: !first.pod && servesRequests(system) && system.write ? "warning" : "error",
      commands: apply(system),
      params: { who: namesOf(all) },
    });
  },
});
