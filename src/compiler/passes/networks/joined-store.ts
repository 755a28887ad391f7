import { yamlOf } from "../../../advice/rules/yaml-examples.ts";
import { isEmitted, namesOf } from "../../../advice/yaml-rules/view-queries.ts";
import { uniqueBy } from "../../../base/text/lists.ts";
import { textOfSpan } from "../../../base/text/source.ts";
import { isMilvus, storeComponents } from "../../../ir/queries.ts";
import { exposuresOf, listenerNames } from "../../../ir/reach.ts";
import type { Deployment } from "../../../ir/schema.ts";
import { dockerEgressOf, dockerNetworksOf } from "../../../ir/target-settings.ts";
import { get } from "../../../view/node.ts";
import { isOn } from "../../../view/shared-names.ts";
import { currentText } from "../../../view/value.ts";
import type { Network, View, Workload } from "../../../view/view.ts";
import { edit, fixAt, remove, replaced } from "../fixes.ts";
import { listed } from "../queries.ts";
import { defineRule, message } from "../rule.ts";
import { isJoinedStore, joinsOf } from "./joins.ts";

const onlyClientsHelp =
  "List only `proxy` or `standalone` in this network's `members`, plus `minio` if other projects use it.";

export const joinedStore = defineRule({
  code: "joined-store",
  severity: "warning",
  summary:
    "a data store is on another project's network, or on a non-internal network that it doesn't need",
  why: "The data store has no authentication, so those containers can read, change and delete Milvus's data.",
  help: onlyClientsHelp,
  source: "docs.docker.com/engine/network/drivers/bridge: containers on one bridge reach all ports",
  messages: {
    joins: message`every container on network "${"network"}" can reach ${"components"}`,
    open: message`network "${"network"}" isn't internal, so it connects ${"components"} to the outside`,
    strangers: message`network "${"network"}" is meant to be private to the cluster, but it lets ${"services"} reach
      ${"components"}`,
  },
  examples: {
    wrong: 'target compose { join "web" { members all } }',
    right: 'target compose { join "web" { members standalone } }',
  },
  check({ deployment, tables, nameOf, written, report }) {
    for (const join of joinsOf(deployment)) {
      const { path, membersPath, label, members } = join;
      const exposures = tables().flatMap(exposuresOf);
      const groups = listenerNames(exposures.filter((exposure) => isJoinedStore(exposure, join)));
      if (groups.length === 0) continue;
      const others = members.map(({ group }) => group).filter((group) => !groups.includes(group));
      report("joins", {
        at: membersPath,
        params: { components: listed(groups.map(nameOf)), network: label },
        fixes:
          others.length === 0
            ? fixAt(written(path), remove("the statement"))
            : [
                edit(`remove ${listed(groups)}`, (words) =>
                  replaced(words, without(textOfSpan(words), groups, [...new Set(others)])),
                ),
              ],
      });
    }

    const closableStores = storeComponents(deployment).filter(
      (store) => !isMilvus(store) && needsOnlyInternal(store.name, deployment),
    );
    for (const { name: network, members, internal } of deployment.networks) {
      const at = written(["networks", network, "members"]);
      if (internal || at === undefined) continue;
      const stores = closableStores.filter((store) => members.includes(store.name));
      if (stores.length === 0 || dockerNetworksOf(deployment).some(({ key }) => key === network))
        continue;

      const components = listed([...new Set(stores.map(({ group }) => group))]);
      report("open", {
        at,
        params: { network, components },
        why: "An internal network only protects containers that aren't also on another network.",
        help: `Remove ${components} from this network. Milvus connects over the internal network instead.`,
      });
    }
  },
  yaml: {
    via: "view",
    help:
      "Give the application's network a different name. If the application needs " +
      "Milvus, add `network KEY { members … }` to `target compose`.",
    examples: {
      wrong: exampleWith("backend"),
      right: exampleWith("default"),
    },
    // Only emitted networks count: hand-written files often put all services on one network on purpose.
    check({ view, servers, report }) {
      const networks = servers.flatMap((server) => server.networks);

      for (const network of uniqueBy(networks, ({ key }) => key)) {
        const joiners = network.isExternal ? openStoresOn(network, view) : [];
        if (joiners[0] !== undefined)
          report("joins", {
            at: get(joiners[0].node, "networks")?.fields?.get(network.key)?.keyAt ?? joiners[0].at,
            params: { network: network.key, components: namesOf(joiners) },
            help: onlyClientsHelp,
          });

        const strangers = strangersOn(network, view);
        const [first] = strangers;
        if (first === undefined || !isForStores(network, view)) continue;

        const reached = servers.filter((server) => isOn(server, network));
        const isCutOff =
          network.isInternal && strangers.some((service) => service.networks.length === 1);
        report("strangers", {
          at: first.node?.fields?.get("networks")?.fields?.get(network.key)?.keyAt ?? first.at,
          params: {
            network: network.key,
            services: namesOf(strangers),
            components: namesOf(reached),
          },
          why:
            "etcd and the message queue have no authentication, so these " +
            "services can read, change and delete Milvus's data." +
            (isCutOff
              ? " The network is also internal, so a service that has no other network will lose internet access."
              : ""),
        });
      }
    },
  },
});

/** Whether internal networks carry all connections of a store. */
function needsOnlyInternal(store: string, deployment: Deployment): boolean {
  const { networks, connections, publications } = deployment;
  const isPublished = publications.some(({ component }) => component === store);
  if (isPublished || dockerEgressOf(deployment).includes(store)) return false;

  const peers = networks.flatMap(({ internal, members }) =>
    internal && members.includes(store) ? members : [],
  );
  return connections
    .filter(({ from, to }) => from === store || to === store)
    .every(({ from, to }) => peers.includes(from) && peers.includes(to));
}

function exampleWith(network: string): string {
  const backend = "networks: [backend]";
  const services = yamlOf({
    etcd: backend,
    minio: backend,
    standalone: "networks: [backend, default]",
    worker: ["image: example/worker", `networks: [${network}]`],
  });
  const stamp = "# Generated by milvusc 0.8.0, with a service added";
  return `${stamp}\n${services.trimEnd()}\nnetworks: { backend: { internal: true } }\n`;
}

/** The emitted servers of the metadata store and the queue that are on a network. */
function openStoresOn(network: Network, { stores, workloads }: View): readonly Workload[] {
  const names = stores
    .filter(({ kind, placement }) => kind !== "objects" && placement === "deployed")
    .flatMap((store) => store.workloads);
  return workloads.filter(
    (one) => names.includes(one.name) && isEmitted(one.at) && isOn(one, network),
  );
}

/** Whether milvusc has made the network for the stores. `backend` is not internal if something must connect out. */
function isForStores(network: Network, view: View): boolean {
  const { key, isInternal } = network;
  const declaration = get(view.root, "networks", key);
  const storeNames = view.stores.flatMap((store) => store.workloads);
  const hasStore = view.workloads.some(
    (one) => storeNames.includes(one.name) && isOn(one, network),
  );
  return (
    hasStore &&
    (isInternal || key === "backend") &&
    declaration !== undefined &&
    isEmitted(declaration.at)
  );
}

/** The user's services on a network, except those that Milvus connects to, such as an `external` store. */
function strangersOn(network: Network, { neighbours, settings }: View): readonly Workload[] {
  const words = [...settings.values()].flatMap(({ value }) => currentText(value).split(/[^\w.-]+/));
  return neighbours.filter(
    (service) =>
      service.count > 0 &&
      isOn(service, network) &&
      !service.hosts.some((host) => words.includes(host)),
  );
}

/** Rewrites a `members` setting to exclude the names in `left`: `all` becomes `all except …`. */
function without(text: string, left: readonly string[], others: readonly string[]): string {
  if (!/^members\s+all\b/.test(text)) return `members ${others.join(", ")}`;
  return `${text}${/\sexcept\s/.test(text) ? "," : " except"} ${left.join(", ")}`;
}
