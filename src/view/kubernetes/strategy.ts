/** How Kubernetes replaces the pods of a Deployment (kubernetes.io/docs/concepts/workloads/controllers/deployment). */
import { textAt, type YamlNode } from "../node.ts";

/** Whether at least one of `count` pods serves at any time. A percentage of pods is rounded down. */
export function isRollingStrategy(strategy: YamlNode | undefined, count: number): boolean {
  if (textAt(strategy, "type") === "Recreate") return false;
  const [surge = "25%", limit = "25%"] = ["maxSurge", "maxUnavailable"].map((key) =>
    textAt(strategy, "rollingUpdate", key),
  );
  const amount = Number.parseInt(limit, 10);
  const unavailable = limit.endsWith("%") ? Math.floor((amount * count) / 100) : amount;
  // If no pod may be added either, Kubernetes stops one.
  return Math.max(unavailable, Number.parseInt(surge, 10) === 0 ? 1 : 0) < count;
}
