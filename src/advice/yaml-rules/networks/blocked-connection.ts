import { isLikeMinio } from "../../../catalog/products.ts";
import { blockedConnection } from "../../../compiler/passes/networks/blocked-connection.ts";
import { isLoopback } from "../../../ir/queries.ts";
import { etcdOption, flagOf } from "../../../view/cluster/commands.ts";
import { splitAddresses } from "../../../view/cluster/dialled.ts";
import { seaweedPorts } from "../../../view/cluster/seaweedfs.ts";
import { hostOf } from "../../../view/cluster/stores.ts";
import { get } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import type { Store, Workload } from "../../../view/view.ts";
import { writtenAddress } from "../dialled.ts";
import { podOf } from "../pods.ts";
import { defineYamlCheck, type LintContext } from "../rule.ts";
import { areConnected, serversOf, sharesLoopback } from "../view-queries.ts";

export const blockedConnectionInYaml = defineYamlCheck(blockedConnection, {
  via: "view",
  harm: "start",
  examples: {
    wrong: { etcd: "command: etcd --data-dir /etcd" },
    right: {},
  },
  check(context) {
    const { roles, report } = context;
    const [role] = roles;
    if (role === undefined) return;
    for (const store of context.stores) {
      const members =
        store.placement === "external" ? neighboursAt(context, store) : serversOf(context, store);
      const [server] = members;
      if (server === undefined) continue;
      const apart = roles.filter((one) => !members.some((member) => areConnected(one, member)));
      // Every role connects to etcd, but not every role to the other stores.
      const [blocked] = store.kind === "metadata" || apart.length === roles.length ? apart : [];
      if (blocked && [blocked, server].every(hasOwnNetworks))
        report("apart", {
          at: blocked.at,
          params: { role: blocked.name, server: server.name },
          // A service without `networks` is on `default`, but only as long as it lists none.
          help: get(blocked.node, "networks")
            ? `Add \`${server.networks[0]?.key}\` to the \`networks\` of "${blocked.name}".`
            : `Add \`networks: [default, ${server.networks[0]?.key}]\` to "${blocked.name}".`,
        });
      const { host = "", at = role.at } = writtenAddress(context.view, store) ?? {};
      const outsider = [role, server].find(({ networks }) =>
        networks.some(({ key }) => key === "host" || key === "bridge"),
      );
      if (
        outsider &&
        !podOf(role) &&
        server.hosts.includes(host) &&
        !/^\d/.test(host) &&
        !get(role.node, "extra_hosts") &&
        !get(role.node, "links")
      )
        report("unnamed", {
          at,
          params: { role: role.name, host, outsider: outsider.name },
          why: "Service names only resolve on a Compose project's own networks.",
          help: "Remove `network_mode`, or connect through a port on the host.",
        });
      if (sharesLoopback(role)) continue;
      const bound = isLikeMinio(server.product) ? flagOf(server, "address") : undefined;
      if (bound?.at && /^(?:localhost|127\.0\.0\.1):/.test(bound.text))
        report("deaf", {
          at: bound.at,
          params: { role: role.name, server: server.name, host: hostOf(bound.text) },
          help: "Remove the host from `--address`, and keep only the port.",
        });
      const s3 = server.product === "seaweedfs" ? seaweedPorts(server) : [];
      const { loopback } = s3.find(({ part }) => part === "s3") ?? {};
      if (loopback?.at)
        report("deaf", {
          at: loopback.at,
          params: { role: role.name, server: server.name, host: currentText(loopback) },
          help: "Start SeaweedFS with `-s3.ip.bind=0.0.0.0`, or with `-ip.bind=0.0.0.0` if you run `weed s3`.",
        });
      if (store.product !== "etcd" || store.placement === "external") continue;
      for (const member of members) {
        const urls = etcdOption(member, "listen-client-urls");
        const hosts = splitAddresses(currentText(urls) || "localhost").map(hostOf);
        if (!isPlainEtcd(member) || hosts.some((host) => host !== "localhost" && !isLoopback(host)))
          continue;
        const own = `http://${member.hosts[0]}:2379`;
        report("deaf", {
          at: urls?.at ?? member.at,
          params: { role: role.name, server: member.name, host: hosts[0] ?? "" },
          why: "Milvus will exit if it can't connect to etcd.",
          help: `Start etcd with \`--listen-client-urls http://0.0.0.0:2379 --advertise-client-urls ${own}\`.`,
        });
      }
    }
  },
});

/** The services of the same files at the address of a store whose product is not known, such as Garage. */
function neighboursAt({ view }: LintContext, { addresses }: Store): readonly Workload[] {
  const dialled = addresses.map((address) => hostOf(currentText(address)));
  return view.neighbours.filter(
    ({ count, hosts }) => count > 0 && hosts.some((host) => dialled.includes(host)),
  );
}

function hasOwnNetworks({ networks }: Workload): boolean {
  return networks.length > 0 && !networks.some(({ key }) => /:|^(?:host|bridge)$/.test(key));
}

/** Without `--listen-client-urls`, etcd listens on localhost. Bitnami's start script sets it. */
function isPlainEtcd(server: Workload): boolean {
  return (
    /coreos\/etcd/.test(currentText(server.image)) &&
    !server.isInstalled &&
    !etcdOption(server, "config-file")
  );
}
