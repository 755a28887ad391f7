/** Makes the one slow call of `status` and `logs` on Kubernetes. It imports little, so that the call starts early. */

import { contextOptions } from "../context.ts";
import { type Environment, Tools } from "../tools.ts";
import { loginSeconds } from "./login.ts";
import type { KubeObject } from "./objects.ts";
import { parseObjects } from "./reader.ts";

/** Returns the workloads, pods and Services of a namespace. kubectl gets the terminal, in case the user must log in. */
export async function listNamespace(
  environment: Environment,
  name: string,
): Promise<readonly KubeObject[]> {
  const { context } = environment;
  const tools = new Tools(environment, { kubectl: contextOptions("kubectl", context) });
  // `Namespace.list` would also fetch the managed fields, which double the size of the answer.
  const resources = "deployments,statefulsets,pods,services";
  const command = ["kubectl", "--namespace", name, "get", resources, "--output=json"];
  return parseObjects(command, await tools.readInteractively(command, loginSeconds));
}
