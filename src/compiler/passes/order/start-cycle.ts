import type { Span } from "../../../base/text/source.ts";
import { findAwaitedProcesses } from "../../../catalog/milvus/waits.ts";
import { lineOf, lines } from "../../../catalog/version.ts";
import { waitPath } from "../../../ir/origins.ts";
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
  yaml: { via: "yaml-rules" },
});

/** Without a version, only the waits count that all series with these roles have. */
export function listWaitsInMilvus(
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

/** Moves to the end the written steps that repeat a wait which exists anyway: removing them ends no cycle. */
export function sortByBlame(steps: readonly Step[]): readonly Step[] {
  const fixed = steps.filter(({ origin }) => origin !== "written");
  const isRepeated = ({ waiter, awaited, origin }: Step): boolean =>
    origin === "written" &&
    fixed.some((other) => other.waiter === waiter && other.awaited.includes(awaited[0] as string));
  return [...steps.filter((step) => !isRepeated(step)), ...steps.filter(isRepeated)];
}

export function describeCycle(cycle: readonly Step[], keyword: string) {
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
