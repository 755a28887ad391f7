import { isLikeMinio } from "../../../catalog/products.ts";
import { duplicateHostName } from "../../../compiler/passes/networks/duplicate-host-name.ts";
import { programOf } from "../../../view/cluster/commands.ts";
import { hostOf } from "../../../view/cluster/stores.ts";
import { get } from "../../../view/node.ts";
import { dialsOf } from "../../../view/shared-names.ts";
import { currentText, resolvedOf } from "../../../view/value.ts";
import type { View, Workload } from "../../../view/view.ts";
import { namesPeers } from "../containers/unjoined-replicas.ts";
import { defineYamlCheck } from "../rule.ts";
import { areConnected, isEmitted } from "../view-queries.ts";

export const duplicateHostNameInYaml = defineYamlCheck(duplicateHostName, {
  via: "view",
  help: "Rename one of them.",
  examples: {
    wrong: { cache: ["image: redis:7.4", "container_name: etcd"] },
    right: { cache: "image: redis:7.4" },
  },
  check({ view, servers, report }) {
    const others = view.neighbours.filter(({ count }) => count > 0);
    for (const [index, server] of servers.entries()) {
      // The members of a component share its name on purpose. Kubernetes gives a name to one Service only.
      const later = servers
        .slice(index + 1)
        .filter((other) => view.target === "compose" && !mayBeMembers(server, other));
      const rivals = [...others, ...later].filter(
        (other) => !standsIn(other, server) && !standsIn(server, other),
      );
      for (const other of rivals) {
        const host = usedNamesOf(server, view).find((name) => other.hosts.includes(name));
        const resolvesBoth = (peer: Workload) =>
          areConnected(peer, server) && areConnected(peer, other);
        if (host === undefined || !servers.some(resolvesBoth)) continue;
        report("inFile", {
          at: other.at,
          params: { one: server.name, other: other.name, host },
          severity: "warning",
        });
      }
      if (server.product !== "milvus" || view.target !== "compose") continue;
      for (const { product, addresses } of view.stores) {
        const dialled = addresses.find((address) =>
          server.hosts.includes(hostOf(currentText(address))),
        );
        if (dialled === undefined) continue;
        report("inFile", {
          at: dialled.at ?? server.at,
          params: {
            one: server.name,
            other: `the external ${product}`,
            host: hostOf(currentText(dialled)),
          },
          severity: "warning",
        });
      }
    }
  },
});

/** Two single servers of a store are no members of one cluster, although Milvus reaches both by one name. */
function mayBeMembers(server: Workload, other: Workload): boolean {
  if (server.component !== other.component) return false;
  const areAlternatives = [server, other].every(({ node }) => get(node, "profiles"));
  return areAlternatives || ![server, other].some(isSingleStore);
}

/** A script, an unread file or the entry point of an image may tell a server of its peers. */
function isSingleStore(server: Workload): boolean {
  const { product, command, node } = server;
  const { words, script } = programOf(command);
  const hasPlainCommand = command.length > 0 && !script && !currentText(words[0]).endsWith(".sh");
  const isKnown =
    hasPlainCommand &&
    !get(node, "env_file") &&
    command.every((word) => resolvedOf(word) !== undefined);
  return (isLikeMinio(product) || product === "etcd") && isKnown && !namesPeers(server);
}

/** The emitted balancer has the names of a component on purpose, on networks that the component cannot join. */
function standsIn(balancer: Workload, server: Workload): boolean {
  const isServed = balancer.waitsFor?.some(({ workload }) => workload === server.name) ?? false;
  return balancer.name.startsWith("balancer") && isEmitted(balancer.at) && isServed;
}

/** If the cluster connects to a store only through its emitted aliases, others may have the plain name. */
function usedNamesOf(server: Workload, view: View): readonly string[] {
  const dialled = dialsOf(view).flatMap((dial) => (dial.server === server ? dial.host : []));
  const hasOwnAliases =
    server.product !== "milvus" && dialled.some((host) => host.includes("-of-"));
  return hasOwnAliases ? dialled : server.hosts;
}
