/** Finds the context, the namespace and the release of deployments whose files anybody may have written. */

import { readStamp } from "../../../../targets/shared/stamp.ts";
import { resolvedOf } from "../../../view/value.ts";
import { kubernetesCommands } from "../commands.ts";
import { contextOptions } from "../context.ts";
import { ambiguity, chooseContext, type FoundDeployment } from "../deployment.ts";
import { parsed } from "../output.ts";
import type { OpenSession, ReadSession } from "../session.ts";
import { hasLoginHelper, kubeconfig } from "./login.ts";
import type { Namespace } from "./namespace.ts";
import { instanceNameOf } from "./pods.ts";

/** What the user has said about the namespace. */
export interface NamespaceQuery {
  readonly context: string | undefined;
  readonly namespace: string | undefined;
  readonly release: string | undefined;
}

/** A namespace in one context, with the files that it's compared with. */
export interface FoundNamespace {
  readonly deployment: FoundDeployment | undefined;
  readonly name: string;
  /** The Helm release, the operator's resource or the cluster. Without it, every Milvus of the namespace counts. */
  readonly release: string | undefined;
  readonly context: string | undefined;
  /** Whether each call must name the context, because it may not be kubectl's current one. */
  readonly isContextNamed: boolean;
  /** Whether kubectl has a login helper that hasn't had the terminal yet. */
  readonly needsLogin: boolean;
}

/** Returns the namespace of the one deployment that fits the query. Throws a `UsageError` if several do. */
export async function findNamespace(
  all: readonly FoundDeployment[],
  query: NamespaceQuery,
  open: OpenSession,
): Promise<FoundNamespace> {
  const placeIn = (deployment: FoundDeployment | undefined, key: "namespace" | "release") =>
    resolvedOf(deployment?.view?.place[key]);
  const fitting = all.filter((deployment) =>
    (["namespace", "release"] as const).every((key) => {
      const written = placeIn(deployment, key);
      return written === undefined || written === (query[key] ?? written);
    }),
  );
  if (fitting.length > 1 && query.namespace === undefined) throw ambiguity(fitting);

  const deployment = fitting.length === 1 ? fitting[0] : undefined;
  const named = chooseContext(query.context, fitting);
  const current = await currentContext(open("kubectl", contextOptions("kubectl", named)));
  return {
    deployment,
    name: query.namespace ?? placeIn(deployment, "namespace") ?? current.namespace ?? "default",
    release: query.release ?? placeIn(deployment, "release") ?? generatedInstanceOf(deployment),
    context: named ?? current.context,
    isContextNamed: named !== undefined,
    needsLogin: current.needsLogin,
  };
}

/** Generated manifests have no release, but a label that tells their pods from those of another Milvus. */
function generatedInstanceOf(deployment: FoundDeployment | undefined): string | undefined {
  const isGenerated = readStamp(deployment?.files.main[0]?.text ?? "") !== undefined;
  return isGenerated && deployment?.view ? instanceNameOf(deployment.view) : undefined;
}

/** Returns what `findNamespace` does, for a namespace that is open already. */
export function describeNamespace(
  { name, instance, context }: Namespace,
  deployment: FoundDeployment | undefined,
): FoundNamespace {
  const isContextNamed = context !== undefined;
  return { deployment, name, release: instance, context, isContextNamed, needsLogin: false };
}

/** Returns a session of kubectl or Helm in the namespace. */
export function openInNamespace(
  open: OpenSession,
  program: "kubectl" | "helm",
  { name, context, isContextNamed }: FoundNamespace,
): ReadSession {
  const named = isContextNamed ? context : undefined;
  return open(program, [...contextOptions(program, named), `--namespace=${name}`]);
}

/** The context and namespace that kubectl uses by itself. This reads only its configuration. */
async function currentContext(
  session: ReadSession,
): Promise<{ context?: string | undefined; namespace?: string | undefined; needsLogin: boolean }> {
  const { output } = await session.run(kubernetesCommands.context);
  const { data: config = {} } = kubeconfig.safeParse(parsed(output));
  const [current] = config.contexts ?? [];
  const needsLogin = hasLoginHelper(config, current?.name);
  return { context: current?.name, namespace: current?.context?.namespace, needsLogin };
}
