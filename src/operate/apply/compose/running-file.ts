/**
 * Writes the Compose file that the containers of a project would have come from. Where a container agrees with the new
 * files, it gets their spelling, so that only real differences remain. `runningView` finds those, as it does for the
 * doctor. This file adds what a plan needs besides, such as the declarations of networks and volumes.
 */

import { checksumLabel, configName, variableName } from "../../../../targets/compose/names.ts";
import { type Fields, fieldsOf, isSame, listOf, without } from "../../../base/fields.ts";
import { currentText, resolvedOf } from "../../../view/value.ts";
import type { View, Workload } from "../../../view/view.ts";
import { hasLostContainer } from "../../cluster/docker/lost-containers.ts";
import { type Network, projectLabel } from "../../cluster/docker/objects.ts";
import {
  type EngineContainer,
  type Inventory,
  listServices,
  type Project,
  readServices,
} from "../../cluster/docker/project.ts";
import { findOtherAliases, runningView } from "../../cluster/docker/running-view.ts";
import { givenOf } from "../../cluster/files.ts";
import { identityOf } from "../../cluster/system.ts";
import { Failure } from "../../cluster/tools.ts";
import { declareVolumes } from "./volumes.ts";

const settingsPath = "/milvus/configs/user.yaml";
const settingsName = configName(settingsPath);
const settingsVariable = variableName(settingsName);

/** Returns the Compose document of these containers. `view` has the new files. */
export function writeRunningFile(
  project: Project,
  view: View,
  containers: readonly EngineContainer[],
  inventory: Inventory,
): Fields {
  const { files, name } = project;
  const running = runningView({ containers: [...containers], files }, view, givenOf(files, name));
  if (running === undefined)
    throw new Failure(`couldn't read the configuration of the containers in project "${name}"`);

  const document = fieldsOf(running.root.value);
  const services = { ...readServices(document) };
  const configs = { ...fieldsOf(document.configs) };
  const { keys, networks } = declareNetworks(view, containers, inventory.networks);
  for (const container of containers) {
    const workload = listServices(view).find((service) => service.name === container.service);
    const service = withUngenerated(fieldsOf(services[container.service]), container, workload);
    services[container.service] = {
      ...service,
      ...readNetworks(container, workload, keys),
      ...readSettingsFile(container, workload, configs),
    };
  }

  const absent = listServices(view).filter((service) => !Object.hasOwn(services, service.name));
  for (const service of absent)
    if (!project.emitted.includes(service.name) || hasLostContainer(service, view, containers))
      services[service.name] = fieldsOf(service.node?.value);
  return {
    ...document,
    services,
    configs,
    networks,
    volumes: declareVolumes(project, running, inventory),
  };
}

/** Returns the top-level `networks`, with those that only the containers have, and the key of each by its name. */
function declareNetworks(
  view: View,
  containers: readonly EngineContainer[],
  existing: readonly Network[],
): { readonly keys: ReadonlyMap<string, string>; readonly networks: Fields } {
  const project = currentText(view.place.project);
  const written = listServices(view).flatMap((service) => service.networks);
  const keys = new Map(written.map(({ name, key }) => [currentText(name), key]));
  const networks = { ...fieldsOf(fieldsOf(view.root.value).networks) };

  for (const { name } of containers.flatMap((container) => container.networks)) {
    if (keys.has(name) || name === "none") continue;
    const network = existing.find((other) => other.name === name);
    const ownKey = name.replace(`${project}_`, "");
    const key = [...keys.values()].includes(ownKey) ? `running-${name}` : ownKey;

    keys.set(name, key);
    networks[key] =
      network?.labels?.[projectLabel] === project
        ? {
            ...(name !== `${project}_${key}` && { name }),
            ...(network.internal && { internal: true }),
          }
        : { name, external: true };
  }
  return { keys, networks };
}

/** Returns the `networks` of a container under the keys of `declareNetworks`, also if the container has stopped. */
function readNetworks(
  container: EngineContainer,
  workload: Workload | undefined,
  keys: ReadonlyMap<string, string>,
): Fields {
  const { networks } = container;
  const written = fieldsOf(workload?.node?.value);
  const hasNoNetwork = networks.every(({ name }) => name === "none");
  if (hasNoNetwork || written.network_mode !== undefined) return {};

  const entries = networks.map((network) => {
    const key = keys.get(network.name) ?? network.name;
    const options = fieldsOf(written.networks)[key] ?? null;
    const aliases = findOtherAliases(container, network, written, key);
    return [key, aliases ? { ...fieldsOf(options), aliases } : options] as const;
  });

  const order = Object.keys(fieldsOf(written.networks));
  entries.sort(([first], [second]) => order.indexOf(first) - order.indexOf(second));
  const actual = Object.fromEntries(entries);
  return isSame(actual, written.networks ?? { default: null }) ? {} : { networks: actual };
}

/**
 * The engine does not show a file that Compose has copied into a container. But Milvus' settings, with its bucket and
 * its prefixes, are also in a variable. Adds to `configs`.
 */
function readSettingsFile(
  container: EngineContainer,
  workload: Workload | undefined,
  configs: Record<string, unknown>,
): Fields {
  const written = fieldsOf(workload?.node?.value);
  const content = container.variables[settingsVariable]?.replaceAll("$", "$$$$");
  const isAsWritten = content === fieldsOf(written.environment)[settingsVariable];
  if (identityOf(container).role !== "milvus" || isAsWritten) return {};

  const others = listOf(written.configs).filter((item) => fieldsOf(item).target !== settingsPath);
  if (content === undefined)
    return { configs: others, labels: without(fieldsOf(written.labels), checksumLabel) };

  configs[settingsName] = { content };
  return { configs: [...others, { source: settingsName, target: settingsPath }] };
}

/** `runningView` takes a variable without a value for unchanged. A secret that is not generated yet is one. */
function withUngenerated(
  service: Fields,
  { variables }: EngineContainer,
  workload: Workload | undefined,
): Fields {
  const environment = fieldsOf(service.environment);
  const actual = Object.entries(variables)
    .filter(([name]) => /^\$\{\w+:\?/.test(String(environment[name])))
    .filter(([name]) => resolvedOf(workload?.variables.get(name)?.value) === undefined)
    .map(([name, value]) => [name, value.replaceAll("$", "$$$$")]);
  return actual.length === 0
    ? service
    : { ...service, environment: { ...environment, ...Object.fromEntries(actual) } };
}
