import { listed } from "../../../base/text/lists.ts";
import { message } from "../../../compiler/passes/rule.ts";
import { defineFileRule } from "../rule.ts";
import { namesOf, serversOf } from "../view-queries.ts";

export const unorderedStart = defineFileRule({
  code: "unordered-start",
  severity: "warning",
  summary: "Milvus doesn't wait for its data stores to be ready",
  why: "If a data store is slow to start, Milvus will give up and exit.",
  help: "In Milvus's `depends_on`, set `condition: service_healthy` for each data store.",
  source: "docs.docker.com/compose/how-tos/startup-order",
  messages: { early: message`service "${"role"}" doesn't wait until ${"stores"} ready` },
  examples: {
    wrong: { standalone: "depends_on: [etcd, minio]" },
    right: {},
  },
  check(context) {
    const { view, roles } = context;
    const byName = new Map([...view.workloads, ...view.neighbours].map((one) => [one.name, one]));
    // Roles use different stores, so it is enough that any role waits, also through other services.
    const waits = new Set(roles.flatMap(({ waitsFor = [] }) => waitsFor));
    const ready = new Set<string>();
    for (const { workload, until } of waits) {
      if (until !== "started") ready.add(workload);
      for (const next of byName.get(workload)?.waitsFor ?? []) {
        waits.add(next);
        // A task that needs a store and has completed shows that the store is ready.
        if (until === "completed") ready.add(next.workload);
      }
    }
    const late = context.stores
      .map((store) => serversOf(context, store))
      .flatMap((members) => (members.some(({ name }) => ready.has(name)) ? [] : members.slice(-1)));
    const [role] = roles;
    if (role?.waitsFor === undefined || late.length === 0) return;
    const conditions = late.map(({ name }) => `\`${name}: { condition: service_healthy }\``);
    const unchecked = late.filter(({ hasHealthCheck }) => !hasHealthCheck);
    const more =
      unchecked.length > 0
        ? ` For that to work, add a \`healthcheck\` to ${namesOf(unchecked)}.`
        : "";

    context.report("early", {
      at:
        role.waitsFor.find(({ workload }) => late.some(({ name }) => name === workload))?.at ??
        role.at,
      component: role.component,
      params: { role: role.name, stores: `${namesOf(late)} ${late.length > 1 ? "are" : "is"}` },
      help: `In \`depends_on\`, use ${listed(conditions)}.${more}`,
    });
  },
});
