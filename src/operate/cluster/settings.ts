/** The settings with which each container of Milvus runs. */

import { normalizeKey } from "../../catalog/configuration.ts";
import { currentText } from "../../view/value.ts";
import type { View, Workload } from "../../view/view.ts";
import type { Container } from "./observations/observations.ts";
import { identityOf, isCoordinator, servesClients } from "./system.ts";

function workloadOf(container: Container, view: View | undefined): Workload | undefined {
  const { component } = identityOf(container);
  return view?.workloads.find((workload) =>
    container.pod ? workload.component === component : workload.name === container.service,
  );
}

/** What the files set for the container's role. */
export function settingsOf(
  container: Container,
  view: View | undefined,
): View["settings"] | undefined {
  return view?.roleSettings?.get(workloadOf(container, view)?.name ?? "") ?? view?.settings;
}

/** The value of a key in the container's variables, or else in its part of the files. */
export function settingIn(
  container: Container,
  view: View | undefined,
  key: string,
): string | undefined {
  const name = normalizeKey(key);
  const [, variable] =
    Object.entries(container.variables).find(([other]) => normalizeKey(other) === name) ?? [];
  return variable || currentText(settingsOf(container, view)?.get(name)?.value) || undefined;
}

/** The keys that say where the data is, with their defaults. A proxy does not use the object store. */
const dataKeys = [
  { key: "etcd.rootPath", otherwise: "by-dev", users: /./ },
  { key: "minio.bucketName", otherwise: "a-bucket", users: /node$|^(?:mix|data)coord$/ },
  { key: "minio.rootPath", otherwise: "files", users: /node$|^(?:mix|data)coord$/ },
] as const;

/** Roles of one cluster that look for its data in different places. */
export interface Divergence {
  readonly key: (typeof dataKeys)[number]["key"];
  /** The value that most roles have. */
  readonly usual: string;
  readonly value: string;
  readonly odd: readonly Container[];
}

export function divergenceOf(
  containers: readonly Container[],
  view: View | undefined,
): Divergence | undefined {
  const roles = containers.filter((container) => {
    const { role, component } = identityOf(container);
    return role === "milvus" && component !== "standalone";
  });
  // Where the configuration cannot be read, a key that seems unset may have any value.
  const isComplete = view !== undefined && !view.unread.some(({ hides }) => hides !== "clusters");
  for (const { key, otherwise, users } of dataKeys) {
    const valueIn = (container: Container): string | undefined =>
      settingIn(container, view, key) ?? (isComplete ? otherwise : undefined);
    const known = roles.filter((role) => users.test(identityOf(role).component) && valueIn(role));
    const [most, other] = [...Map.groupBy(known, valueIn)]
      .map(([value = "", all]) => ({ value, all, identities: all.map(identityOf) }))
      .sort((one, another) => weightOf(another.all) - weightOf(one.all));
    if (most === undefined || other === undefined) continue;
    // These are two clusters, each with a coordinator and a proxy of its own.
    const isCluster = ({ identities }: typeof most): boolean =>
      identities.some(isCoordinator) && identities.some(servesClients);
    if (isCluster(most) && isCluster(other)) return undefined;
    return { key, usual: most.value, value: other.value, odd: other.all };
  }
  return undefined;
}

/** Roles count, not their replicas. In a tie, the coordinator decides. */
function weightOf(containers: readonly Container[]): number {
  const identities = containers.map(identityOf);
  const roles = new Set(identities.map(({ component }) => component));
  return roles.size + (identities.some(isCoordinator) ? 0.5 : 0);
}
