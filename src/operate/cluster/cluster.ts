/** Defines `Cluster`, from which `apply`, `stop`, `destroy`, `status` and `logs` start. */

import type { Built } from "./built.ts";
import type { ComposeRequest, Project } from "./docker/project.ts";
import type { Namespace } from "./kubernetes/namespace.ts";
import type { Environment } from "./tools.ts";

/** The place where one cluster runs or would run, with the tools that reach it. `kind` tells the two apart. */
export type Cluster = Project | Namespace;

/** Returns the cluster of these files, and changes nothing. Only the `compose` target has a `compose` request. */
export async function openCluster(
  built: Built,
  environment: Environment,
  compose: ComposeRequest | undefined,
): Promise<Cluster> {
  if (compose !== undefined)
    return await (await import("./docker/project.ts")).openProject(built, environment, compose);
  return await (await import("./kubernetes/namespace.ts")).openNamespace(built.view, environment);
}
