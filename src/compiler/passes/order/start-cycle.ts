import type { LintContext } from "../../../advice/yaml-rules/rule.ts";
import type { Span } from "../../../base/text/source.ts";
import { findAwaitedProcesses } from "../../../catalog/milvus/waits.ts";
import { lineOf, lines } from "../../../catalog/version.ts";
import { waitPath } from "../../../ir/origins.ts";
import { get, textAt } from "../../../view/node.ts";
import type { Wait, Workload } from "../../../view/view.ts";
import { milvusComponents } from "../queries.ts";
import { defineRule, message } from "../rule.ts";
import { findCycles, type Step } from "./cycles.ts";

export const startCycle = defineRule({
  code: "start-cycle",
  severity: "error",
  summary: "components wait for each other in a cycle at startup",
  why:
    "None of them will ever become ready. Milvus also has built-in dependencies: for " +
    "example, a proxy isn't ready until its coordinators are.",
  help: "Remove one of the startup dependencies that you added.",
  source: "milvus-io/milvus internal/distributed/*/service.go (WaitForComponentHealthy)",
  messages: {
    cycle: message`these components wait for each other in a cycle at startup: ${"path"}`,
  },
  examples: {
    wrong: "distributed < mixcoord { after proxy } >",
    right: "distributed < proxy { after mixcoord } >",
  },
  check({ deployment, written, report }) {
    const { startDependencies, milvusVersion } = deployment;
    if (!startDependencies.some(({ isWritten }) => isWritten)) return;

    const steps = startDependencies.map(
      (wait): Step => ({
        waiter: wait.component,
        awaited: [wait.for],
        origin: wait.isWritten ? "written" : "derived",
        at: wait.isWritten && written(waitPath(wait)),
      }),
    );
    const inside = listWaitsInMilvus(milvusComponents(deployment), milvusVersion);

    for (const cycle of findCycles(sortByBlame([...steps, ...inside])))
      report("cycle", describeCycle(cycle, "after"));
  },
  yaml: {
    via: "view",
    harm: "start",
    examples: { wrong: { etcd: "depends_on: [standalone]" }, right: {} },
    check(context) {
      for (const cycle of findCycles(sortByBlame(listWaitsInFiles(context))))
        context.report("cycle", describeCycle(cycle, "depends_on"));
    },
  },
});

/** Without a version, only the waits count that all series with these roles have. */
function listWaitsInMilvus(
  processes: readonly { readonly name: string; readonly role: string }[],
  version: string | undefined,
): readonly Step[] {
  const hasAllRoles = (roles: readonly string[]) =>
    processes.every(({ role }) => roles.includes(role));
  // Each series has at most the waits of the one before it.
  const line = version
    ? lineOf(version)
    : lines.findLast(({ roles }) => hasAllRoles(roles.distributed));
  if (line === undefined) return [];

  return processes.flatMap(({ name, role }) =>
    findAwaitedProcesses(role, processes, line).map(
      (awaited): Step => ({ waiter: name, awaited, origin: "milvus" }),
    ),
  );
}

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

/** Moves to the end the written steps that repeat a wait which exists anyway: removing them ends no cycle. */
function sortByBlame(steps: readonly Step[]): readonly Step[] {
  const fixed = steps.filter(({ origin }) => origin !== "written");
  const isRepeated = ({ waiter, awaited, origin }: Step): boolean =>
    origin === "written" &&
    fixed.some((other) => other.waiter === waiter && other.awaited.includes(awaited[0] as string));
  return [...steps.filter((step) => !isRepeated(step)), ...steps.filter(isRepeated)];
}

function describeCycle(cycle: readonly Step[], keyword: string) {
  const [first] = cycle as [Step];
  const names = [...cycle, first].map(({ waiter }) => waiter);

  const reasons = cycle.map(({ waiter, origin }, index) => {
    const next = names[index + 1];
    if (origin === "written") return `${waiter} starts after ${next} (your \`${keyword}\`)`;
    return origin === "derived"
      ? `${waiter} starts after ${next} (added by milvusc, because it needs ${next})`
      : `${waiter} isn't ready until ${next} is (built into Milvus)`;
  });
  const see = cycle.flatMap(({ waiter, at }, index) =>
    at && at !== first.at
      ? { at, span: at, message: `${waiter} waits for ${names[index + 1]}` }
      : [],
  );

  return {
    at: first.at as Span,
    see,
    component: first.waiter,
    params: { path: names.join(" → ") },
    why: `None of them will ever become ready: ${reasons.join("; ")}.`,
    help:
      see.length > 0
        ? `Remove one of these \`${keyword}\` entries.`
        : `Remove this \`${keyword}\` entry.`,
  };
}
