/** The evidence of a finding about an application, and the command that gives it a new start. */

import { composeCommand } from "../../../base/text/compose.ts";
import { shellWord } from "../../../base/text/shell.ts";
import { get } from "../../../view/node.ts";
import type { System } from "../../cluster/system.ts";
import { ago } from "../evidence/evidence.ts";
import { apply, type RemedyStep, tool, toolStep } from "../remedies.ts";
import { hasCrashed } from "./failure.ts";
import type { Client } from "./judge.ts";
import { describeError } from "./log.ts";

export function describeEvidence({ container, dials, failure }: Client, system: System): string[] {
  const { name, variables, exitCode, endedAt } = container;
  const addresses = dials.flatMap(({ variable, portVariable }) => [variable, portVariable]);
  const settings = Object.entries(variables)
    .filter(([variable]) => addresses.includes(variable))
    .map(([variable, value]) => `${variable}=${value}`);

  return [
    ...(settings.length > 0 ? [`${name} runs with ${settings.join(" and ")}`] : []),
    ...(failure
      ? [
          `${name} logged ${ago(failure.entry.last, system)}:`,
          describeError(failure.phrase, failure.dial),
        ]
      : []),
    ...(hasCrashed(container)
      ? [`${name} exited ${ago(endedAt, system)} with code ${exitCode}`]
      : []),
  ];
}

/**
 * Returns the step that replaces the application's container, and no other. `milvusc apply` leaves an application
 * alone, and without `--no-deps`, Compose would also replace a Milvus whose file has changed. Without
 * `--force-recreate`, it would do nothing after a change to a mounted file.
 */
export function replaceApplication(client: Client, system: System): readonly RemedyStep[] {
  const { container, workload } = client;
  const { project, service, application, pod } = container;
  if (pod) return restartApplication(client, system);

  const [step] = apply(system, "--no-deps", "--force-recreate", service);
  if (step && workload) return [step];
  if (project === undefined || !application?.composeFiles?.length) return [];

  const { composeFiles: files, envFiles = [] } = application;
  const compose = composeCommand({ tool: tool(system), project, files, envFiles });
  const command = `${compose} up -d --no-deps --force-recreate ${shellWord(service)}`;
  return [{ command, effect: project === system.place ? "replaces" : "none" }];
}

/** Returns the step that gives the application a new start, with the variables of its file if it has one. */
export function startApplicationAgain(client: Client, system: System): readonly RemedyStep[] {
  const steps = replaceApplication(client, system);
  return steps.length > 0 ? steps : restartApplication(client, system);
}

export function restartApplication({ container }: Client, system: System): readonly RemedyStep[] {
  const { name, pod, service, application } = container;
  if (pod === undefined) return [toolStep(system, `restart ${shellWord(name)}`)];
  if (!["Deployment", "StatefulSet", "DaemonSet"].includes(pod.owner)) return [];

  const owner = shellWord(`${pod.owner.toLowerCase()}/${service}`);
  return [toolStep({ ...system, place: application?.namespace }, `rollout restart ${owner}`)];
}

/** Returns the sentence that follows an edit. */
export function describeReplacement({ container, workload }: Client, { files }: System): string {
  if (container.pod) return "Then apply the change and restart the application's pods.";
  if (container.project === undefined) return "Then recreate the application's container.";

  const remark = files?.applyArguments ? " (`milvusc apply` doesn't do this for you)" : "";
  const build = get(workload?.node, "build")
    ? " If you changed the application's code, add `--build`."
    : "";
  return `Then recreate the application's container${remark}.${build}`;
}
