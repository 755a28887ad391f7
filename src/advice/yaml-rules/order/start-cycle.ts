import { findCycles, type Step } from "../../../compiler/passes/order/cycles.ts";
import {
  describeCycle,
  listWaitsInMilvus,
  sortByBlame,
  startCycle,
} from "../../../compiler/passes/order/start-cycle.ts";
import { get, textAt } from "../../../view/node.ts";
import type { Wait, Workload } from "../../../view/view.ts";
import { defineYamlCheck, type LintContext } from "../rule.ts";

export const startCycleInYaml = defineYamlCheck(startCycle, {
  via: "view",
  harm: "start",
  examples: { wrong: { etcd: "depends_on: [standalone]" }, right: {} },
  check(context) {
    for (const cycle of findCycles(sortByBlame(listWaitsInFiles(context))))
      context.report("cycle", describeCycle(cycle, "depends_on"));
  },
});

function listWaitsInFiles({ view, version }: LintContext): readonly Step[] {
  const services = [...view.workloads, ...view.neighbours].filter(({ count }) => count > 0);
  const roles = view.workloads.filter(({ product, count }) => product === "milvus" && count > 0);

  const steps = services.flatMap((service) =>
    (service.waitsFor ?? []).map(
      (wait): Step => ({
        waiter: service.name,
        awaited: [wait.workload],
        needsOnlyStart: !needsReadyRole(service, wait, roles),
        origin: "written",
        at: wait.at,
      }),
    ),
  );
  // Milvus needs its stores, so the wait of a store for a role is the mistake. The roles come last.
  const isOfRole = ({ waiter }: Step) => Number(roles.some(({ name }) => name === waiter));
  steps.sort((a, b) => isOfRole(a) - isOfRole(b));

  const processes = roles.map(({ name, component }) => ({ name, role: component }));
  return [...steps, ...listWaitsInMilvus(processes, version)];
}

/** A check of an open port, or of /livez, passes while the role still waits. Compose gives up an optional wait. */
function needsReadyRole(waiter: Workload, wait: Wait, roles: readonly Workload[]): boolean {
  const isOptional = textAt(waiter.node, "depends_on", wait.workload, "required") === "false";
  const role = roles.find(({ name }) => name === wait.workload);
  if (wait.until !== "healthy" || isOptional || !role?.hasHealthCheck) return false;

  return /\/health/.test(String(get(role.node, "healthcheck", "test")?.value));
}
