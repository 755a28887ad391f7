/** Decides whether an upgrade can replace the roles one by one while Milvus runs, and which of them pause. */

import { listed } from "../../../base/text/lists.ts";
import { upgradeOrder } from "../../../catalog/milvus/roles.ts";
import { isAtLeast, lineName, lineOf } from "../../../catalog/version.ts";
import { milvusComponents } from "../../../compiler/passes/queries.ts";
import type { Deployment } from "../../../ir/schema.ts";
import { compareComponents } from "../../../review/changes/components.ts";
import { isInterrupted } from "../../../review/changes/kinds/outage.ts";
import { comparisonOf } from "../../../review/changes/pair.ts";
import type {
  Platform,
  ProcedureObstacle,
  RoleComponents,
} from "../../../review/changes/platform.ts";
import type { ClusterVersion } from "./versions.ts";

/** Coordinators hand over to a standby from this release on: milvus-io/milvus deployments/upgrade/README.md. */
const firstRolling = "2.2.3";

/** Returns why the platform, the mode or the two versions rule out a rolling upgrade, if they do. */
export function findBasicObstacle(
  { mode, milvusVersion: from }: Deployment,
  to: string,
  platform: Platform,
): ProcedureObstacle | undefined {
  if (platform.rolling === undefined)
    return { reason: `${platform.name} stops each container before it starts the replacement` };
  if (mode === "standalone")
    return {
      reason:
        "a standalone instance is a single process, which has to stop before the new one starts",
    };
  if (!isAtLeast(from, firstRolling))
    return {
      reason: `Milvus only supports it in ${firstRolling} and later, and the cluster runs ${from}`,
    };
  if (lineName(from) === lineName(to) || lineOf(to).upgrade?.isRolling) return undefined;
  const { name, newest } = lineOf(from);
  const added = lineOf(to).defaultRoles.distributed.filter(
    (role) => !lineOf(from).defaultRoles.distributed.includes(role),
  );
  return {
    reason:
      added.length > 0
        ? `Milvus ${lineName(to)} has different roles from ${name}, and milvusc can't add ` +
          `${listed(added)} while Milvus is running`
        : `Milvus doesn't document one from ${name} to ${lineName(to)}`,
    ...(!isAtLeast(from, newest) && {
      help: `You can do a rolling upgrade within ${name}, for example with \`--to ${newest}\`.`,
    }),
  };
}

/** Returns what else changes with the image and rules out a rolling upgrade, such as roles, stores or policies. */
export function findObstacle(
  before: ClusterVersion,
  after: ClusterVersion,
  platform: Platform,
): ProcedureObstacle | undefined {
  return (
    findChangedRoles(before, after) ??
    platform.rolling?.obstacle?.(before.view, after.view) ??
    findRestartedStore(before, after) ??
    findBlockedConnection(before, after)
  );
}

function findChangedRoles(
  before: ClusterVersion,
  after: ClusterVersion,
): ProcedureObstacle | undefined {
  const [old = [], now = []] = [before, after].map((one) => rolesOf(one).map(({ role }) => role));
  const changed = [...old, ...now].filter((role) => old.includes(role) !== now.includes(role));
  if (changed.length === 0) return undefined;
  return { reason: `the new version adds or removes roles: ${listed(changed)}` };
}

function findRestartedStore(
  before: ClusterVersion,
  after: ClusterVersion,
): ProcedureObstacle | undefined {
  const stores = before.view.stores.filter(({ placement }) => placement === "deployed");
  const replaced = compareComponents(before.view, after.view).flatMap((one) => one.replaced);
  const store = stores.find(({ workloads }) =>
    replaced.some(({ name, partOf = name }) => workloads.includes(partOf)),
  );
  if (store === undefined) return undefined;
  const { components } = before.resolved.deployment;
  const image = components.find(({ product }) => product === store.product)?.image;
  const chart = before.view.chart?.text;
  return {
    reason: `the new version would also restart ${store.product}`,
    help:
      chart === after.view.chart?.text
        ? `To keep its current image, add \`image "${image}"\` to the ${store.product} block.`
        : `To keep the current Helm chart, add \`chart ${chart}\` to \`target helm\`.`,
  };
}

/**
 * Finds a connection that only one version makes. The generated NetworkPolicies of the other version would block it.
 * For example, mixcoord has another port from 2.6.8 on.
 */
function findBlockedConnection(
  before: ClusterVersion,
  after: ClusterVersion,
): ProcedureObstacle | undefined {
  const hasPolicies = Object.keys(before.view.others).some((name) => /^NetworkPolicy /.test(name));
  const [old, now] = [before, after].map(({ resolved }) => connectionsOf(resolved.deployment));
  const changed = [...(old ?? []), ...(now ?? [])].find(
    (call) => old?.includes(call) !== now?.includes(call),
  );
  if (!hasPolicies || changed === undefined) return undefined;
  return {
    reason: `the network policies for one version would block a connection that the other version needs (${changed})`,
    help: "Set `network-policies off` and delete the policies until the upgrade is finished.",
  };
}

function connectionsOf(deployment: Deployment): readonly string[] {
  const roles = milvusComponents(deployment);
  return deployment.connections.flatMap(({ from, to, endpoint }) => {
    const port = roles
      .find(({ name }) => name === to)
      ?.endpoints.find(({ name }) => name === endpoint)?.port;
    return port === undefined ? [] : `${from} to ${to}:${port}`;
  });
}

/** The roles of the cluster in the order in which they are replaced. */
export function rolesOf({ resolved }: Pick<ClusterVersion, "resolved">): readonly RoleComponents[] {
  const all = milvusComponents(resolved.deployment);
  return upgradeOrder.flatMap((role) => {
    const components = all.filter((one) => one.role === role).map(({ name }) => name);
    return components.length === 0 ? [] : { role, components };
  });
}

/** The roles whose old pods are gone before a new one is ready. */
export function pausingRoles(before: ClusterVersion, after: ClusterVersion): readonly string[] {
  const side = { cluster: "", folder: "" };
  const comparison = comparisonOf({ ...before.view, ...side }, { ...after.view, ...side });
  const names = comparison.components
    .filter((change) => isInterrupted(change, comparison))
    .map(({ name }) => name);
  return rolesOf(before)
    .filter(({ role, components }) => [role, ...components].some((name) => names.includes(name)))
    .map(({ role }) => role);
}
