/** What a target cannot express of a cluster. An editor asks again after each keystroke, so the answer is kept. */

import type { Diagnostic } from "../base/diagnostics/diagnostic.ts";
import { createCache } from "../base/text/once.ts";
import type { Resolved } from "../ir/origins.ts";
import type { ReachTable } from "../ir/reach.ts";
import type { Target } from "./target.ts";

const limits = createCache<readonly Diagnostic[]>();

export function limitsOf(
  target: Pick<Target, "supports">,
  cluster: Resolved,
): readonly Diagnostic[] {
  return limits([target, cluster], () => target.supports(cluster));
}

const tables = createCache<ReachTable>();

/** Returns who reaches what on a target, which several rules ask for. */
export function reachOn(target: Target, cluster: Resolved): ReachTable {
  return tables([target, cluster], () => target.reach(cluster));
}

const forKubernetes =
  "If you deploy to Kubernetes instead, add `target k8s { }`, so that milvusc stops checking for Compose.";

/** Returns a limit of Compose for a program without a `target` block, which may be meant for Kubernetes alone. */
export function asAssumedLimit(limit: Diagnostic): Diagnostic {
  const { severity, message, help = "", advises, namesTarget } = limit;
  return {
    ...limit,
    ...(severity === "error" && {
      severity: "warning",
      why: "`milvusc build --target compose` will fail for this cluster.",
    }),
    message: namesTarget ? message : `on Compose, ${message}`,
    // A note asks for no edit, so it needs no way out.
    help:
      severity === "note" || advises?.includes("target k8s { }")
        ? limit.help
        : `${help} ${forKubernetes}`.trimStart(),
  };
}
