/** `quick-start on`: Docker checks a container often while it starts, and seldom afterwards. */
import { withQuickElection } from "../../src/compiler/catalog/components/etcd.ts";
import type { Deployment, Health } from "../../src/compiler/model/schema.ts";
import { hasQuickStart } from "../../src/compiler/model/target-settings.ts";

/** As in Milvus' official Compose file. */
export const seldomCheck = { intervalSeconds: 30, retries: 3 } as const;

/** Returns the `start_interval` of all health checks, if they have one. */
export function startIntervalOf(deployment: Deployment): string | undefined {
  return hasQuickStart(deployment) ? "250ms" : undefined;
}

/** Returns the deployment with the times that its containers have on Compose. */
export function withQuickStart(deployment: Deployment): Deployment {
  if (!hasQuickStart(deployment)) return deployment;

  const components = deployment.components.map((component) => ({
    ...withQuickElection(component),
    health: withSeldomCheck(component.health),
  }));
  return { ...deployment, components };
}

/** Written values stay, and no container counts as unhealthy sooner. */
function withSeldomCheck(health: Health): Health {
  if (health.isIntervalSet) return health;

  const { intervalSeconds, retries } = seldomCheck;
  const equalRetries = Math.ceil((health.intervalSeconds * health.retries) / intervalSeconds);
  return {
    ...health,
    intervalSeconds,
    retries: health.areRetriesSet ? health.retries : Math.max(retries, equalRetries),
  };
}
