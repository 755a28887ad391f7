/** Decides whether a container was made from a file of milvusc. Its name and settings are the proof. */

import { withoutGroup } from "../../../catalog/milvus/groups.ts";
import { componentNames } from "../../../catalog/products.ts";
import { containerLabel, serviceLabel } from "../../../ir/service-names.ts";
import { identityOf } from "../system.ts";
import type { EngineContainer } from "./project.ts";
import { finalName } from "./running-view.ts";

const helperNames = ["balancer", "backup", "data-check", "prometheus", "grafana", "alertmanager"];

/** Returns whether milvusc gives this name to a service of some program. */
export function isEmittedName(service: string): boolean {
  const component = withoutGroup(service)
    .replace(/(?:-owner|-init)?(?:-\d+)?$/, "")
    .replace(/^pulsar-(?:bookie|broker|zookeeper)$/, "pulsar");
  return componentNames.includes(component) || helperNames.includes(component);
}

/** Returns whether a container has the name that follows from its labels. A copy of the labels does not. */
export function hasComposeName({ name, project, service, raw }: EngineContainer): boolean {
  if (raw.Config?.Labels?.[containerLabel] === finalName(name)) return true;

  const stem = finalName(name).replace(/\d+$/, "");
  return stem === `${project}-${service}-` || stem === `${project}_${service}_`;
}

/** Returns whether a container of the project was provably made from a file of milvusc. */
export function isProvablyOurs(container: EngineContainer): boolean {
  const { service, variables, command, hasUnlimitedLog, networks } = container;
  if (!hasComposeName(container)) return false;
  if (container.raw.Config?.Labels?.[serviceLabel] === service) return true;
  if (!isEmittedName(service)) return false;

  const { NO_PROXY: direct, no_proxy: lowerCase } = variables;
  const isHardened = forbidsNewPrivileges(container) && !hasUnlimitedLog;
  const hasOurHosts = direct?.includes(",10.0.0.0/8,172.16.0.0/12,192.168.0.0/16,") === true;
  const hasOurExceptions =
    direct === lowerCase && (hasOurHosts || (direct === "*" && !hasUnlimitedLog));
  const isRole = identityOf(container).role === "milvus";
  const isOwnerTask = command[0] === "chown" && networks.every(({ name }) => name === "none");
  const isBalancer = variables.HAPROXY_CFG !== undefined;
  return hasOurExceptions || (isHardened && (isRole || isOwnerTask || isBalancer));
}

/** Returns whether a container was created with `no-new-privileges`. */
export function forbidsNewPrivileges({ raw }: EngineContainer): boolean {
  return raw.HostConfig?.SecurityOpt?.some(isNoNewPrivileges) === true;
}

/** Returns whether an entry of `security_opt` turns `no-new-privileges` on. */
export function isNoNewPrivileges(option: unknown): boolean {
  return /^no-new-privileges(?:[:=]true)?$/.test(String(option));
}
