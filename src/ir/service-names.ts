/** The names of services, containers and hosts on Compose. Volumes are named after components, and never follow. */

import { once } from "../base/text/once.ts";
import type { IrPath } from "./origins.ts";
import { componentsByName } from "./queries.ts";
import type { Component, Deployment } from "./schema.ts";
import {
  type Place,
  settingsNamed,
  textOrVariableOf,
  wordFor,
  wordsOf,
} from "./target-settings.ts";

/** A `service-name` or `container-name` setting of `target compose`. */
export interface NameSetting {
  readonly kind: "service" | "container";
  readonly path: IrPath;
  /** The word before the name. The setting applies only if that is one component. */
  readonly subject: string;
  readonly name: Place;
}

export const nameSettingsOf = once((deployment: Deployment): readonly NameSetting[] =>
  (["service", "container"] as const).flatMap((kind) =>
    settingsNamed(deployment, "compose", `${kind}-name`).flatMap((setting) => {
      const components = wordsOf(setting, "component");
      const name = textOrVariableOf(setting, "name");
      if (name === undefined || components.length === 0) return [];

      const subject = wordFor(deployment, components);
      const path = ["targets", "compose", `${kind}-name:${subject}`] as const;
      return { kind, path, subject, name };
    }),
  ),
);

function findName(kind: NameSetting["kind"], component: string, deployment: Deployment) {
  return nameSettingsOf(deployment).findLast(
    (setting) => setting.kind === kind && setting.subject === component,
  )?.name;
}

/** Whether the component gets one service per member (`etcd-0`, `etcd-1`, …). Replicas share a single service. */
export function isSplit(component: Component): boolean {
  return component.identity === "members" && component.count > 1;
}

/** Returns the name that the service of a member has without `service-name`. */
export function defaultName(component: Component, member: number): string {
  return isSplit(component) ? `${component.name}-${member}` : component.name;
}

export function defaultNames(component: Component): readonly string[] {
  const length = isSplit(component) ? component.count : 1;
  return Array.from({ length }, (_, member) => defaultName(component, member));
}

/** Returns the service of a component such as `standalone`, or of a member such as `etcd-0`. */
export function serviceOf(name: string, deployment: Deployment): string {
  const written = findName("service", name, deployment);
  return typeof written === "string" ? written : name;
}

export function serviceNames(component: Component, deployment: Deployment): readonly string[] {
  return defaultNames(component).map((name) => serviceOf(name, deployment));
}

/** Returns undefined if Compose names the container. */
export function containerNameOf({ name }: Component, deployment: Deployment): Place | undefined {
  return findName("container", name, deployment);
}

/** Their metadata names the hosts that have each part of the log, so a new host name would lose the messages. */
const productsWithFixedHosts: readonly unknown[] = ["pulsar", "woodpecker"];

/** Returns the name under which the cluster connects to a component or member. MinIO rejects a host name with `_`. */
export function hostNameOf(name: string, deployment: Deployment): string {
  if (productsWithFixedHosts.includes(componentsByName(deployment).get(name)?.product)) return name;
  return serviceOf(name, deployment).toLowerCase().replace(/[_.]/g, "-");
}

/** These labels repeat a name that the program gives. After it has left the program, they prove who gave it. */
export const serviceLabel = "milvusc.service";
export const containerLabel = "milvusc.container";

/** The Compose file with the script of the data check, whose services those of compose.yaml extend. */
export const checkServicesName = "data-check.yaml";

/** The Compose file with the alert rules and the other long settings of `monitor`, which compose.yaml includes. */
export const monitorConfigsName = "monitor-configs.yaml";

/** Whether a generated file of this name is a part of compose.yaml, and so deploys nothing alone. */
export function isComposePart(name: string): boolean {
  return name === checkServicesName || name === monitorConfigsName;
}
