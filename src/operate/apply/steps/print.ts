/** Writes a step as the command that the user would type. Nothing reads that text back. */

import { printCommand } from "../../cluster/advice.ts";
import type { Command } from "../../cluster/tools.ts";
import type { ObjectId, Step } from "./step.ts";

/** Returns one line. A command to paste gets the `context`, if the user has named one. */
export function printStep(step: Step, context?: string): string {
  const print = (command: Command): string => printCommand(command, context);
  const printOn = (objects: readonly ObjectId[], verb: string, ...options: Command): string =>
    commandsOn(objects, verb, ...options)
      .map(print)
      .join(" && ");

  switch (step.action) {
    case "run": {
      const source = typeof step.input === "object" ? `${print(step.input)} | ` : "";
      return `${source}${print(step.shown ?? step.command)}${step.comment ? `  # ${step.comment}` : ""}`;
    }
    case "delete":
      return printOn(step.objects, "delete", ...(step.orphansPods ? ["--cascade=orphan"] : []));
    case "await-deletion":
      return printOn(step.objects, "wait", "--for=delete");
    case "stop":
      return printOn(step.objects, "scale", "--replicas=0");
    case "set-field": {
      const patch = [{ op: "replace", path: step.path, value: step.value }];
      return printOn([step.object], "patch", "--type=json", "-p", JSON.stringify(patch));
    }
    case "replace-pod":
      return print(["kubectl", "--namespace", step.pod.namespace, "delete", "pod", step.pod.name]);
    case "run-on-ids":
      return print([...step.command, ...step.names]);
    case "repair":
    case "start-services":
      return print(step.command);
    case "secret":
    case "script":
      return step.description;
  }
}

/** Returns a command of kubectl for each namespace of the objects. */
export function commandsOn(
  objects: readonly ObjectId[],
  verb: string,
  ...options: Command
): readonly Command[] {
  return [...new Set(objects.map(({ namespace }) => namespace))].map((namespace) => {
    const names = objects
      .filter((object) => object.namespace === namespace)
      .map(({ kind, name }) => `${kind.toLowerCase()}/${name}`);
    return ["kubectl", "--namespace", namespace, verb, ...names, ...options];
  });
}
