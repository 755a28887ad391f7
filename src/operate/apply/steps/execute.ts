/** Runs a step, and returns when it is done. */
import { reportsOnlyAbsence } from "../../cluster/docker/engine.ts";
import { type Command, Failure, type Tools } from "../../cluster/tools.ts";
import {
  awaitDeletion,
  awaitOperator,
  deleteObjects,
  repairUnlessChanged,
  replacePod,
  setField,
  stopWorkloads,
} from "./kubernetes.ts";
import type { CommandStep, Step } from "./step.ts";

const retrySeconds = 5;

/** `signal` ends a start of services that waits for something which cannot heal. */
export async function executeStep(tools: Tools, step: Step, signal?: AbortSignal): Promise<void> {
  // A rollback creates the resource anew, and nothing is left over in that one.
  if (step.afterOperator && (await awaitOperator(tools, step.afterOperator)) === "gone") return;

  switch (step.action) {
    case "run":
      return await runCommand(tools, step);
    case "delete":
      return await deleteObjects(tools, step, step.isFinal);
    case "await-deletion":
      return await awaitDeletion(tools, step.objects, step.isFinal);
    case "stop":
      return await stopWorkloads(tools, step.objects);
    case "set-field":
      return await setField(tools, step.object, step.path, step.value);
    case "replace-pod":
      return await replacePod(tools, step.pod, step.version);
    case "repair":
      return await repairUnlessChanged(tools, step.command, step.version);
    case "run-on-ids":
      return await runOnIds(tools, step.command, step.ids);
    case "start-services":
      return await startServices(tools, step.command, step.cwd, signal);
    case "secret":
      tools.stopIfInterrupted();
      return await step.run();
    default:
      throw new Error(`the step "${step.description}" can only be run by its script`);
  }
}

async function runCommand(tools: Tools, { command, cwd, input }: CommandStep): Promise<void> {
  const text = typeof input === "object" ? await tools.read(input, { cwd }) : input;
  await tools.change(command, { cwd, input: text });
}

async function runOnIds(tools: Tools, command: Command, ids: readonly string[]): Promise<void> {
  try {
    await tools.change([...command, ...ids]);
  } catch (error) {
    const isGone =
      error instanceof Failure &&
      reportsOnlyAbsence(error.details.filter((line) => !ids.includes(line)));
    if (!isGone) throw error;
  }
}

/**
 * Compose gives up as soon as a container restarts or is unhealthy, and does not start those that depend on it. That is
 * normal on a busy machine and after an undo, so the step tries again.
 */
async function startServices(
  tools: Tools,
  command: Command,
  cwd: string,
  signal: AbortSignal | undefined,
): Promise<void> {
  const { machine } = tools.environment;
  const deadline = machine.now() + tools.environment.seconds;

  for (;;) {
    try {
      const seconds = Math.ceil(deadline - machine.now());
      return await tools.change(command, { cwd, signal, seconds });
    } catch (error) {
      const mayHeal =
        error instanceof Failure && error.details.some((line) => line.endsWith(" is unhealthy"));
      if (!mayHeal) throw error;

      await machine.wait(retrySeconds);
      tools.stopIfInterrupted();
      if (signal?.aborted || machine.now() >= deadline) throw error;
    }
  }
}
