/**
 * Compares the networks of the engine with the files. Compose does so only from 2.31 on, and only for networks that
 * such a release has created.
 */

import { type Fields, fieldsOf, isSame, without } from "../../../base/fields.ts";
import { uniqueBy } from "../../../base/text/lists.ts";
import { get } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import type { View, Workload } from "../../../view/view.ts";
import { type Network, projectLabel } from "../../cluster/docker/objects.ts";
import type { EngineContainer, Inventory } from "../../cluster/docker/project.ts";

/** A network that must be created anew, because an engine cannot change one. */
export interface NetworkChange {
  readonly network: Network;
  /** Its key in the files. */
  readonly key: string;
  readonly before: Fields;
  readonly after: Fields;
}

const keyLabel = "com.docker.compose.network";
const mtuOption = "com.docker.network.driver.mtu";

/** Returns the project's networks that differ from the files, or that Compose would remove. */
export function findNetworkChanges(
  view: View,
  services: readonly Workload[],
  networks: readonly Network[],
  removedByCompose: readonly string[],
): readonly NetworkChange[] {
  const project = currentText(view.place.project);
  const own = networks.filter(({ labels }) => labels?.[projectLabel] === project);
  const wanted = uniqueBy(
    services.flatMap((service) => service.networks),
    ({ key }) => key,
  );
  // An engine may give each new network the MTU of its default one.
  const usualMtu = networks.find(({ name }) => name === "bridge")?.options?.[mtuOption];

  return wanted.flatMap(({ key, name, isExternal, isInternal }) => {
    const network = own.find((other) => other.name === currentText(name));
    if (network === undefined || isExternal) return [];

    const after = fieldsOf(get(view.root, "networks", key)?.value);
    const before: Record<string, unknown> = { ...after };
    if ((network.internal === true) !== isInternal) before.internal = !isInternal;
    if (differs(after.driver ?? "bridge", network.driver || "bridge"))
      before.driver = network.driver;

    const options = fieldsOf(after.driver_opts);
    const mtu = network.options?.[mtuOption] ?? network.options?.mtu;
    const hasUsualMtu = options[mtuOption] === undefined && mtu === usualMtu;
    if (!hasUsualMtu && differs(options[mtuOption], mtu))
      before.driver_opts = { ...without(options, mtuOption), ...(mtu && { [mtuOption]: mtu }) };

    const isChanged = !isSame(before, after) || removedByCompose.includes(network.name);
    return isChanged ? { network, key, before, after } : [];
  });
}

/** A value with a variable is left to Compose. */
function differs(written: unknown, actual: string | undefined): boolean {
  return !String(written).includes("$") && String(written) !== String(actual);
}

/** Returns whether a container is on a network, or joins it when it starts. */
export function isAttached({ networks }: EngineContainer, network: Network): boolean {
  return networks.some(({ name }) => name === network.name);
}

/** Returns the containers on a network that are not among `known`. */
export function findOtherUsers(
  network: Network,
  { containers, outsiders }: Inventory,
  known: readonly EngineContainer[],
): readonly EngineContainer[] {
  return [...containers, ...outsiders].filter(
    (container) => isAttached(container, network) && !known.includes(container),
  );
}

/**
 * Returns the networks that Compose has created for our containers, and that none of the `remaining` services needs.
 * One that another container is on stays.
 */
export function sortLeftoverNetworks(
  project: string,
  inventory: Inventory,
  ours: readonly EngineContainer[],
  remaining: readonly Workload[],
  prunes: boolean,
): { readonly removed: readonly Network[]; readonly kept: readonly string[] } {
  const needed = remaining.flatMap(({ networks }) => networks).map(({ name }) => currentText(name));
  const hasEmittedName = ({ name, labels }: Network): boolean =>
    ["backend", "frontend"].some(
      (key) => name === `${project}_${key}` && (labels?.[keyLabel] ?? key) === key,
    );
  const isMadeByCompose = ({ name, labels }: Network): boolean =>
    name === `${project}_${labels?.[keyLabel]}`;

  const explainStay = (network: Network): string | undefined => {
    const [user] = findOtherUsers(network, inventory, ours);
    if (user !== undefined) return `container "${user.name}" is connected to it`;
    if (!isOurs(network)) return "milvusc can't confirm that it created this network";
    return prunes ? undefined : "you passed --no-prune";
  };
  const isOurs = (network: Network): boolean =>
    hasEmittedName(network) || ours.some((container) => isAttached(container, network));

  const leftovers = inventory.networks
    .filter(({ name, labels }) => labels?.[projectLabel] === project && !needed.includes(name))
    .filter((network) => isOurs(network) || isMadeByCompose(network));
  return {
    removed: leftovers.filter((network) => explainStay(network) === undefined),
    kept: leftovers
      .filter(explainStay)
      .map((network) => `Network ${network.name}: ${explainStay(network)}`),
  };
}
