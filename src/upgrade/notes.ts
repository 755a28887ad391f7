/** Writes the notes in an upgrade plan: prerequisites, manual steps and side effects. */
import { findKey } from "../catalog/configuration.ts";
import { releaseOf } from "../catalog/images.ts";
import { lineName, lineOf, lines } from "../catalog/version.ts";
import type { Resolved } from "../model/origins.ts";
import { externalOf, isKubernetes } from "../model/queries.ts";
import type { Deployment } from "../model/schema.ts";
import { dependencyOf, listed, milvusComponents } from "../rules/queries.ts";
import { platforms } from "./platforms/index.ts";
import type { Stop } from "./stops.ts";

/** Lists the external services, such as `s3 at s3.example.com`. The upgrade does not copy their data. */
export function externalStores({ deployment }: Resolved) {
  const stores = deployment.dependencies.flatMap(({ kind }) => externalOf(deployment, kind) ?? []);
  return stores.map(({ name, addresses }) => ({
    where: `${name} at ${addresses[0]?.host}`,
    isQueue: dependencyOf(deployment, "queue").product === name,
  }));
}

/** What to do about external stores, which the steps do not copy. */
export function externalNotes(resolved: Resolved): readonly string[] {
  return externalStores(resolved).map(({ where, isQueue }) => {
    return isQueue
      ? `${where} is not copied. An older Milvus may not read what a newer one writes there: then there is no way ` +
          "back."
      : `Also copy what Milvus has in ${where} while it is stopped. Without that, there is no way back.`;
  });
}

export function changeNotes(
  { resolved: before }: Stop,
  { resolved, view, reasons }: Stop,
): readonly string[] {
  const { deployment } = resolved;
  const { target } = view.emitted;
  return [
    ...documentationNote(before.deployment, deployment, target),
    ...roleNotes(before.deployment, deployment),
    ...imageNotes(before.deployment, deployment),
    ...ownerNotes(before.deployment, deployment, target),
    ...keyNotes(before.deployment, deployment),
    ...reasons,
  ];
}

/** Warns if the Milvus documentation does not cover this upgrade, and names the required operator version. */
function documentationNote(
  before: Deployment,
  after: Deployment,
  target: string,
): readonly string[] {
  const line = lineName(after.milvusVersion);
  const upgrade = lineOf(line).upgrade;
  if (upgrade === undefined || line === lineName(before.milvusVersion)) return [];
  const coversCompose = after.mode === "standalone" || upgrade.coversComposeClusters;
  const isDocumented =
    ["helm", "operator"].includes(target) || (target === "compose" && coversCompose);
  const where = `a ${after.mode} cluster with ${platforms[target]?.name}`;
  return [
    ...(isDocumented
      ? []
      : [
          `The documentation of Milvus does not cover this upgrade for ${where}. Try it on a copy of the cluster ` +
            "first.",
        ]),
    ...(target === "operator"
      ? [`The operator must have version ${upgrade.operator} or later. Upgrade it first.`]
      : []),
  ];
}

/** Describes which roles are new, and which replace others (for example, mixcoord replaces rootcoord). */
function roleNotes(before: Deployment, after: Deployment): readonly string[] {
  const [old, now] = [before, after].map((one) => milvusComponents(one).map(({ role }) => role));
  // Search all versions, because mixcoord replaces rootcoord while still on 2.5, in preparation for 2.6.
  const successors = lines.flatMap((line) => Object.entries(line.successors));
  const gone = (old ?? []).filter((role) => !now?.includes(role));
  return (now ?? []).flatMap((role) => {
    const replaced = gone.filter((one) =>
      successors.some(([from, to]) => from === one && to === role),
    );
    if (replaced.length === 0) return old?.includes(role) ? [] : [`${role} is new.`];
    return [
      `${role} now also does the work of ${listed(replaced)}: check that its CPU and memory are enough.`,
    ];
  });
}

/** Lists the images that change, apart from Milvus itself. */
function imageNotes(before: Deployment, after: Deployment): readonly string[] {
  const moved = after.components.flatMap(({ name, group, product, image }) => {
    const old = before.components.find((one) => one.name === name);
    const isMoved = old !== undefined && old.image !== image && product !== "milvus";
    return isMoved ? [`${group} ${releaseOf(image)}`] : [];
  });
  return moved.length === 0 ? [] : [`Other images change, too: ${listed([...new Set(moved)])}.`];
}

function ownerNotes(before: Deployment, after: Deployment, target: string): readonly string[] {
  const owners = milvusComponents(after).filter(({ volumes }) => volumes.length > 0);
  const user = owners[0]?.user;
  const isNew = milvusComponents(before).every((one) => one.user === undefined);
  if (user?.followsRoot !== true || !isNew) return [];
  const by = isKubernetes(target) ? "Kubernetes gives" : "A container that runs once gives";
  return [`Milvus no longer runs as root. ${by} its data to the user ${user.uid}.`];
}

/** Lists the `config` keys that the upgrade removes. Skips renamed keys, which keep their value. */
function keyNotes(before: Deployment, after: Deployment): readonly string[] {
  const left = after.configuration.settings.map(({ key }) => key);
  const isRenamed = (key: string) =>
    [before, after].some((one) => findKey(one.milvusVersion, key)?.key.replacedBy !== undefined);
  const gone = before.configuration.settings
    .map(({ key }) => key)
    .filter((key) => !left.includes(key) && !isRenamed(key));
  return gone.length === 0 ? [] : [`Milvus ${after.milvusVersion} no longer has ${listed(gone)}.`];
}
