/** Gives a job what it needs of `apply`: the progress display, the questions, the row counts and the installation. */

import type { JobRun } from "../../procedures/job.ts";
import type { Runner } from "../../procedures/runner.ts";
import type { ProcedureSession } from "./cluster.ts";
import type { Tasks } from "./tasks.ts";

const pollSeconds = 3;

export function createJobRun(
  session: ProcedureSession,
  tasks: Tasks,
  runner: Runner,
  command: string,
): JobRun {
  return {
    session,
    script: undefined,
    command,
    print: (line) => session.output.print(`${line}\n`),
    showAmount: (amount) => runner.showAmount(amount),
    pause: (seconds = 1) => runner.pause(seconds),
    ask: (task) => tasks.run(`ask ${task}`),
    confirmPlan: () => tasks.run("check"),
    confirmStop: () => tasks.run("stop"),
    invalidateFiles() {},
    writeFiles: () => tasks.run("write"),
    install: () => tasks.run("install"),

    async watchStart(start) {
      let isOver = false;
      const starting = start();
      const end = Promise.allSettled([starting]).then(() => {
        isOver = true;
      });
      while (!isOver) {
        await Promise.race([end, session.environment.machine.wait(pollSeconds)]);
        if (!isOver) await tasks.showStart();
      }
      await starting;
    },
  };
}
