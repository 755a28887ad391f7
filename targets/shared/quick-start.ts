/**
 * `quick-start on`: Docker checks a container often while it starts, and seldom afterwards. Milvus still waits for
 * healthy stores. With `service_started`, `restart` would stop it while etcd has no leader, and the next
 * Milvus would wait until the old session expires.
 */

import type { Component, Deployment, Health } from "../../src/ir/schema.ts";
import { hasQuickStart } from "../../src/ir/target-settings.ts";
import { tunedChecks } from "../../src/ir/tuning.ts";

/** As in Milvus' official Compose file. */
export const seldomCheck = { intervalSeconds: 30, retries: 3 } as const;

/** Returns the `start_interval` of all health checks, if they have one. */
export function startIntervalOf(deployment: Deployment): string | undefined {
  return hasQuickStart(deployment) ? "250ms" : undefined;
}

/** Returns the deployment with the times that its containers have on Compose. */
export function withQuickStart(deployment: Deployment): Deployment {
  if (!hasQuickStart(deployment)) return withTunedChecks(deployment);

  const components = deployment.components.map((component) => ({
    ...withQuickElection(component),
    health: withSeldomCheck(component.health),
  }));
  return { ...deployment, components };
}

function withTunedChecks(deployment: Deployment): Deployment {
  if (!deployment.components.some(({ health }) => health.isTuned)) return deployment;

  const components = deployment.components.map((component) =>
    component.health.isTuned
      ? { ...component, health: { ...component.health, ...tunedChecks.docker } }
      : component,
  );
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

/**
 * Returns a single etcd with its own times, 100 and 1000 ms, unless the program sets one. Even one member waits for
 * an election at each start. This is no default: a request may take 5 s plus two election timeouts (etcd-io/etcd
 * server/config/config.go, ReqTimeout), so on a stalled disk it fails after 7 s, although Milvus would wait for 10.
 */
function withQuickElection(component: Component): Component {
  const { product, count, command = [] } = component;
  const flags = command.filter((word) =>
    /^--(?:heartbeat-interval|election-timeout)=/.test(String(word)),
  );

  // A written variable replaces its flag.
  const isTuned = flags.length < 2;
  if (product !== "etcd" || count > 1 || isTuned) return component;

  return { ...component, command: command.filter((word) => !flags.includes(word)) };
}
