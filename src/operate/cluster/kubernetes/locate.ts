/** Finds the context and the namespace of a cluster. */

import { kubernetesCommands } from "../commands.ts";
import { parsed } from "../output.ts";
import type { Session } from "../session.ts";
import { hasLoginHelper, kubeconfig } from "./login.ts";

/** The context and namespace that kubectl uses by itself. This reads only its configuration. */
export async function currentContext(
  session: Session,
): Promise<{ context?: string | undefined; namespace?: string | undefined; needsLogin: boolean }> {
  const { output } = await session.run(kubernetesCommands.context);
  const { data: config = {} } = kubeconfig.safeParse(parsed(output));
  const [current] = config.contexts ?? [];
  const needsLogin = hasLoginHelper(config, current?.name);
  return { context: current?.name, namespace: current?.context?.namespace, needsLogin };
}
