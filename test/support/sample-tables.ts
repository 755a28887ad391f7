/** Shortens a slow test file in CI. */
import { beforeEach } from "vitest";

const pathTo = (task) => (task.suite ? [...pathTo(task.suite), task] : [task]);
const positionOf = (task) => (task.suite ?? task.file).tasks.indexOf(task);

/**
 * With `SAMPLE=ci`, the file runs one of each `step` rows of its `test.each`, and the rows of a `describe.each` take
 * turns at their tests. All other tests run. A table with fewer rows than `step` may get no turn.
 */
export function sampleTables(step = 2): void {
  if (process.env.SAMPLE !== "ci") return;

  beforeEach(({ task, skip }) => {
    const path = pathTo(task);
    const turn = path.map(positionOf).reduce((sum, position) => sum + position);
    skip(path.some(({ each }) => each) && turn % step !== 0, "outside the sample");
  });
}
