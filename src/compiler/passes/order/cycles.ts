/** Finds waits that never end. Programs and Compose files are both reduced to these steps. */
import type { Span } from "../../../base/text/source.ts";

export interface Step {
  readonly waiter: string;
  /** The wait ends with the first of these. */
  readonly awaited: readonly string[];
  /** Whether it is enough that the awaited container has started. */
  readonly needsOnlyStart?: boolean;
  /** With `milvus`, the waiter starts, and does not become ready. With the others, it does not start. */
  readonly origin: "written" | "derived" | "milvus";
  readonly at?: Span | undefined;
}

/** Returns the shortest cycle from each written step that has to go. Earlier steps get the blame first. */
export function findCycles(steps: readonly Step[]): readonly (readonly Step[])[] {
  const cycles: (readonly Step[])[] = [];
  let endless = keepEndless(steps);

  for (const step of endless.filter(({ origin }) => origin === "written")) {
    const cycle = endless.includes(step) ? findWayBack(step, endless) : undefined;
    if (cycle === undefined) continue;
    cycles.push(cycle);
    // One word, such as `roles`, can be several steps.
    endless = keepEndless(endless.filter(({ at }) => at !== step.at));
  }
  return cycles;
}

function keepEndless(steps: readonly Step[]): readonly Step[] {
  for (let open = steps; ;) {
    const unready = new Set(open.map(({ waiter }) => waiter));
    const unstarted = new Set(
      open.flatMap((step) => (step.origin === "milvus" ? [] : step.waiter)),
    );

    const left = open.filter(({ awaited, needsOnlyStart }) =>
      awaited.every((name) => (needsOnlyStart ? unstarted : unready).has(name)),
    );
    if (left.length === open.length) return left;
    open = left;
  }
}

/** Searches breadth first: the loop also visits the paths that it adds. */
function findWayBack(first: Step, steps: readonly Step[]): readonly Step[] | undefined {
  const paths = new Map<Step, readonly Step[]>([[first, [first]]]);

  for (const [{ awaited, needsOnlyStart }, path] of paths) {
    if (awaited.includes(first.waiter)) return path;
    for (const next of steps) {
      const holdsUp =
        awaited.includes(next.waiter) && !(needsOnlyStart && next.origin === "milvus");
      if (holdsUp && !paths.has(next)) paths.set(next, [...path, next]);
    }
  }
  return undefined;
}
