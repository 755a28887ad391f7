/** The shell and TypeScript agree on whether the holder of a lock still runs. The processes are real. */
import { spawnSync } from "node:child_process";
import { expect, test, vi } from "vitest";
import { createUser } from "../../../../src/base/host/user.ts";
import {
  isRunOver,
  labelProcess,
  readNamespaceRun,
  readProjectRun,
} from "../../../../src/operate/apply/locks.ts";

// A user would otherwise catch the signals of the test runner.
const once = vi.spyOn(process, "once").mockReturnValue(process);
const environment = { user: { ...createUser(), name: "ada" }, machine: { name: "laptop" } };
once.mockRestore();

const [living, dead] = [process.pid, spawnSync("true").pid];
const ofThisRun = labelProcess(environment);

const askShell = `. targets/shared/scripts/docker/lock.sh
container_label() { printenv "label_$2" || true; }
lock_holder=ada@laptop
has_ended lock`;

test.each([
  ["a living run", { process: ofThisRun }, false],
  ["a killed run", { process: `${dead} 1` }, true],
  ["a run from before a reboot", { process: `${living} 1` }, true],
  ["a living run without a time", { process: `${living} ` }, false],
  ["an unknown process", {}, false],
  ["another computer", { holder: "ada@desk", process: `${dead} 1` }, false],
  ["another user", { holder: "bob@laptop", process: `${dead} 1` }, false],
])("whether the lock of %s may be taken", (_, labels, expected) => {
  const withPrefix = (prefix) =>
    Object.fromEntries(
      Object.entries({ holder: "ada@laptop", ...labels }).map(([key, value]) => [
        prefix + key,
        value,
      ]),
    );
  const run = readProjectRun({ Id: "0badf00d", Config: { Labels: withPrefix("milvusc.") } });
  const { status } = spawnSync("sh", ["-c", askShell], {
    env: { PATH: process.env.PATH, ...withPrefix("label_") },
  });

  expect([isRunOver(run, environment), status]).toEqual([expected, expected ? 0 : 1]);
});

test.each([
  ["a living apply", "milvusc apply", living, false],
  ["a killed apply", "milvusc apply --move", dead, true],
  ["a restore, whose Job outlives its process", "sh restore.sh nightly", dead, false],
])("on Kubernetes, whether the lock of %s may be taken", (_, finish, processId, expected) => {
  const run = readNamespaceRun({
    run: "0badf00d",
    finish,
    holder: `ada@laptop, process ${processId}`,
  });
  expect(isRunOver(run, environment)).toBe(expected);
});
