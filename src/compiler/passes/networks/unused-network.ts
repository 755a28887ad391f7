import type { Deployment } from "../../../ir/schema.ts";
import { remove } from "../fixes.ts";
import { blockedConnections } from "../queries.ts";
import { defineRule, message } from "../rule.ts";

export const unusedNetwork = defineRule({
  code: "unused-network",
  severity: "warning",
  summary: "a network isn't needed for any connection",
  why: "The network doesn't isolate anything, because its members can reach each other without it.",
  help: "Remove the network.",
  source: "`milvusc explain network`",
  messages: {
    idle: message`network "${"network"}" isn't needed, because other networks provide the same connections`,
  },
  examples: {
    wrong: "network one { members all }; network two { members etcd, minio }",
    right: "distributed < network front { members proxy }; network back internal { members all } >",
  },
  check({ deployment, origins, report }) {
    // Until `blocked-connection` errors are fixed, we cannot tell which networks are needed.
    if (blockedConnections(deployment).length > 0) return;
    const useful = usefulNames(deployment);
    for (const { name } of deployment.networks) {
      const at = ["networks", name] as const;
      // Default networks are kept for components that are added later.
      if (useful.has(name) || origins.get(at)?.kind === "default") continue;
      report("idle", { at, params: { network: name }, fixes: [remove(`network "${name}"`)] });
    }
  },
  yaml: { via: "never", reason: "Other services in the file may need the network." },
});

/** The names of the needed networks: for each connection or published port, the largest network that carries it. */
function usefulNames(deployment: Deployment): ReadonlySet<string | undefined> {
  const { networks, connections, publications } = deployment;
  const bySize = [...networks].sort((a, b) => b.members.length - a.members.length);
  const holding = (name: string) => bySize.filter(({ members }) => members.includes(name));
  // The networks that connect a component to the outside. If it only has internal networks, all are candidates, because
  // the user may fix `unreachable-port` by opening any of them.
  const outboundNetworks = (name: string) => {
    const open = holding(name).filter(({ internal }) => !internal);
    return open.length > 0 ? open : holding(name);
  };
  // Any network with outbound access can reach an external service.
  const externals = new Set(deployment.externals.map(({ name }) => name));
  const candidates = [
    ...connections.map(({ from, to }) =>
      externals.has(to)
        ? outboundNetworks(from)
        : holding(from).filter(({ members }) => members.includes(to)),
    ),
    ...publications.map(({ component }) => outboundNetworks(component)),
  ];
  return new Set(candidates.map(([largest]) => largest?.name));
}
