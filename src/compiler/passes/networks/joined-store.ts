import { textOfSpan } from "../../../base/text/source.ts";
import { isMilvus, storeComponents } from "../../../ir/queries.ts";
import { exposuresOf, listenerNames } from "../../../ir/reach.ts";
import type { Deployment } from "../../../ir/schema.ts";
import { dockerEgressOf, dockerNetworksOf } from "../../../ir/target-settings.ts";
import { edit, fixAt, remove, replaced } from "../fixes.ts";
import { listed } from "../queries.ts";
import { defineRule, message } from "../rule.ts";
import { isJoinedStore, joinsOf } from "./joins.ts";

export const onlyClientsHelp =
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
  yaml: { via: "yaml-rules" },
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

/** Rewrites a `members` setting to exclude the names in `left`: `all` becomes `all except …`. */
function without(text: string, left: readonly string[], others: readonly string[]): string {
  if (!/^members\s+all\b/.test(text)) return `members ${others.join(", ")}`;
  return `${text}${/\sexcept\s/.test(text) ? "," : " except"} ${left.join(", ")}`;
}
