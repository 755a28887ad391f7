/** Makes the one slow call of `status` and `logs` on Kubernetes. It imports little, so that the call starts early. */

import type { ClusterView } from "../../../review/changes/pair.ts";
import { contextOptions } from "../context.ts";
import { type Environment, Tools } from "../tools.ts";
import { loginSeconds, readKubeContext } from "./login.ts";
import type { Namespace } from "./namespace.ts";
import type { KubeObject } from "./objects.ts";
import { parseObjects } from "./reader.ts";

/** A namespace whose objects are already being listed. */
export interface ListedNamespace {
  readonly namespace: Namespace;
  readonly view: ClusterView;
  readonly listing: Promise<readonly KubeObject[]>;
}

/** Opens the namespace `name` for reading. `readView` is slow too, so it runs while kubectl does. */
export async function openListed(
  environment: Environment,
  name: string,
  readView: () => Promise<ClusterView>,
): Promise<ListedNamespace> {
  const listing = listNamespace(environment, name);
  // Whoever reads the components gets the failure.
  listing.catch(() => undefined);

  const [{ context, needsLogin }, view, { Namespace }] = await Promise.all([
    readKubeContext(environment),
    readView(),
    import("./namespace.ts"),
  ]);
  // A second call would start a second login.
  if (needsLogin) await listing;
  return { namespace: new Namespace(view, environment, context), view, listing };
}

/** Returns the workloads, pods and Services of a namespace. kubectl gets the terminal, in case the user must log in. */
async function listNamespace(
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
