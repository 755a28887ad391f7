/**
 * Finds the host names with which the services of a cluster on Compose reach each other, and who else answers to them.
 * Docker looks a name up in all networks of the caller, the internal ones last.
 */

import { uniqueBy } from "../base/text/lists.ts";
import { once } from "../base/text/once.ts";
import type { Span } from "../base/text/source.ts";
import { productOf } from "../catalog/products.ts";
import { entriesAt, itemsAt, textAt } from "./node.ts";
import { projectOfFolder } from "./paths.ts";
import { currentText, resolvedOf, type Value } from "./value.ts";
import type { Network, Store, View, Workload } from "./view.ts";

/** One service of the cluster names another in its settings. */
export interface Dial {
  readonly caller: Workload;
  readonly host: string;
  readonly server: Workload;
  /** Set if Milvus connects to one of its stores. */
  readonly store: Store | undefined;
  readonly at: Span;
}

/** A service that is no part of the cluster, and has the name that `Dial.caller` asks for. */
export interface Rival {
  readonly workload: Workload;
  /** The project that it is in. */
  readonly view: View;
  /** As the caller's project has it. */
  readonly network: Network;
}

export const dialsOf = once((view: View): readonly Dial[] => {
  if (view.target !== "compose") return [];
  const running = view.workloads.filter(({ isTask }) => !isTask);

  return running.flatMap((caller) => {
    const dials = addressesOf(caller, view).flatMap((address) =>
      hostsIn(address).flatMap((host) => {
        const server = running.find(({ hosts }) => hosts.some((name) => isSame(name, host)));
        if (server === undefined || server === caller) return [];

        const stores = caller.product === "milvus" ? view.stores : [];
        const store = stores.find(
          ({ placement, workloads }) => placement === "deployed" && workloads.includes(server.name),
        );
        return { caller, host, server, store, at: address.at ?? caller.at };
      }),
    );
    return uniqueBy(dials, ({ host }) => host);
  });
});

const addressKey = /(?:address|endpoints?|brokerlist|url|pools)$/i;

function addressesOf({ name, product, variables, command }: Workload, view: View): Value[] {
  if (product !== "milvus")
    return [...command, ...[...variables.values()].map(({ value }) => value)].filter((value) =>
      /\w:\d|\/\//.test(currentText(value)),
    );

  const settings = view.roleSettings?.get(name) ?? view.settings;
  return [...settings].flatMap(([key, { value }]) => (addressKey.test(key) ? value : []));
}

function hostsIn(address: Value): readonly string[] {
  const text = currentText(address).toLowerCase();
  return text.match(/^[\w.-]+$|(?<=\/\/)[\w.-]+|(?<![\w.-])[\w.-]+(?=:\d)/g) ?? [];
}

function isSame(one: string, other: string): boolean {
  return one.toLowerCase() === other.toLowerCase();
}

/** The names of a service on one of its networks. An alias holds only for the network that it is written under. */
export function namesOn({ name, node, hosts }: Workload, { key }: Network): readonly string[] {
  const aliasesOn = (network: string) =>
    itemsAt(node, "networks", network, "aliases").map((alias) => textAt(alias));

  const here = [name, textAt(node, "container_name"), textAt(node, "hostname"), ...aliasesOn(key)];
  const anywhere = entriesAt(node, "networks").flatMap(([network]) => aliasesOn(network));
  return hosts.filter((host) => here.includes(host) || !anywhere.includes(host));
}

/** Whether many projects have a service of this name, such as `minio` or `etcd-0`. */
export function isUsualName(host: string): boolean {
  return productOf(host.replace(/(?:-broker)?(?:-\d+)?$/, "")) !== undefined;
}

export function isOn({ networks }: Workload, { key }: Network): boolean {
  return networks.some((network) => network.key === key);
}

/** The networks of the caller that are there for other projects. `frontend` only serves published ports. */
export function sharedNetworksOf({ caller, server }: Dial): readonly Network[] {
  return caller.networks.filter((network) => {
    const isNetworkMode = textAt(caller.node, "network_mode") !== undefined;
    if (network.isExternal) return !isNetworkMode;
    return !network.isInternal && network.key !== "frontend" && !isOn(server, network);
  });
}

/** The first service in `projects` that the caller may get in place of its server. `own` has the caller. */
export function rivalOf(
  dial: Pick<Dial, "caller" | "host">,
  own: View,
  projects: readonly View[],
): Rival | undefined {
  const rivals = projects.flatMap((view) =>
    othersIn(view, own).flatMap((workload) =>
      dial.caller.networks.flatMap((network) => {
        const theirs = workload.networks.find((other) => isSameNetwork(network, other));
        const hasName = theirs && namesOn(workload, theirs).some((name) => isSame(name, dial.host));
        return hasName ? { workload, view, network } : [];
      }),
    ),
  );
  return rivals[0];
}

/** A service of the cluster and one of another project answer to the same name on one network. */
export interface NameClash {
  readonly workload: Workload;
  readonly host: string;
  readonly rival: Rival;
}

/** Returns the clashes with the services of `projects`. Within one project, `duplicate-host-name` finds them. */
export function findNameClashes(view: View, projects: readonly View[]): readonly NameClash[] {
  const isOwnProject = (other: View): boolean =>
    isSameProject(view, other) || other.files[0]?.source.text === view.files[0]?.source.text;
  const others = projects.filter((other) => !isOwnProject(other));

  const clashes = view.workloads
    .filter(({ isTask, count }) => !isTask && count > 0)
    .flatMap((workload) =>
      workload.networks.flatMap((network) =>
        namesOn(workload, network).flatMap((host) => {
          const caller = { ...workload, networks: [network] };
          const rival = rivalOf({ caller, host }, view, others);
          return rival === undefined ? [] : { workload, host, rival };
        }),
      ),
    );

  // Two files that create the same network, and both have a Milvus, are copies of which only one runs.
  const isCopy = ({ view: other, workload, network }: Rival): boolean =>
    other.mode !== undefined &&
    ![network, ...workload.networks].some(({ isExternal }) => isExternal);
  return uniqueBy(
    clashes.filter(({ rival }) => !isCopy(rival)),
    ({ workload }) => workload,
  );
}

function isSameProject(one: View, other: View): boolean {
  const name = projectNameOf(one);
  return name !== undefined && name === projectNameOf(other);
}

/** A file without a name belongs to the project of its folder. Undefined if its path does not show the folder. */
function projectNameOf({ place: { project }, files }: View): string | undefined {
  if (project?.at !== undefined) return resolvedOf(project);
  return resolvedOf(project) ?? projectOfFolder(files[0]?.source.name.split(/[\\/]/).at(-2));
}

/** An application that includes the cluster has its services too. */
function othersIn(view: View, own: View): readonly Workload[] {
  const project = resolvedOf(view.place.project);
  const isOwnProject = isSameProject(view, own) || project === resolvedOf(own.place.project);
  const isOwn = ({ name }: Workload) => own.workloads.some((workload) => workload.name === name);
  return [...view.workloads, ...view.neighbours].filter((one) => !(isOwnProject && isOwn(one)));
}

export function isSameNetwork(own: Network, theirs: Network): boolean {
  if (own.key === "host") return false;
  const name = resolvedOf(theirs.name);
  if (name !== undefined) return name === resolvedOf(own.name);

  // The other project is named after a folder whose name is not known here.
  return own.isExternal && !theirs.isExternal && currentText(own.name).endsWith(`_${theirs.key}`);
}
