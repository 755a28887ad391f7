import { writtenAddress } from "../../../advice/yaml-rules/dialled.ts";
import { podOf } from "../../../advice/yaml-rules/pods.ts";
import type { LintContext } from "../../../advice/yaml-rules/rule.ts";
import {
  areConnected,
  serversOf,
  sharesLoopback,
} from "../../../advice/yaml-rules/view-queries.ts";
import { unsafeFix } from "../../../base/diagnostics/define.ts";
import type { Fix } from "../../../base/diagnostics/diagnostic.ts";
import { type Span, textOfSpan } from "../../../base/text/source.ts";
import { isLikeMinio } from "../../../catalog/products.ts";
import type { IrPath } from "../../../ir/origins.ts";
import { isLoopback } from "../../../ir/queries.ts";
import type { Connection, Deployment } from "../../../ir/schema.ts";
import { etcdOption, flagOf } from "../../../view/cluster/commands.ts";
import { splitAddresses } from "../../../view/cluster/dialled.ts";
import { seaweedPorts } from "../../../view/cluster/seaweedfs.ts";
import { hostOf } from "../../../view/cluster/stores.ts";
import { get } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import type { Store, Workload } from "../../../view/view.ts";
import { append } from "../fixes.ts";
import { blockedConnections, counted, listed, networksOf, portsOf } from "../queries.ts";
import { type DeploymentContext, defineRule, message } from "../rule.ts";

const messages = {
  cut: message`${"from"} can't reach ${"to"} on port ${"port"}, because ${"fromNetworks"} and ${"toNetworks"}`,
  several: message`${"component"} needs to communicate with ${"others"}, but shares no network with them`,
};

export const blockedConnection = defineRule({
  code: "blocked-connection",
  severity: "error",
  summary: "two components need to connect, but share no network",
  why: "A component that can't connect will keep retrying or restarting.",
  help: "Put both on the same network, for example with `members all`.",
  source: "milvus-io/milvus internal/distributed/*/service.go: which role connects to which",
  messages: {
    ...messages,
    unnamed: message`service "${"role"}" can't resolve "${"host"}", because "${"outsider"}" uses \`network_mode\``,
    apart: message`service "${"role"}" can't reach "${"server"}", because they share no network`,
    deaf: message`"${"role"}" can't reach "${"server"}", which only listens on ${"host"}`,
  },
  examples: {
    wrong:
      "distributed < network front { members proxy }; network back internal { members all " +
      "except proxy } >",
    right: "distributed < network one { members all } >",
  },
  check(context) {
    let cut = blockedConnections(context.deployment);
    // One misplaced component breaks many connections: report it once.
    while (cut.length > 0) {
      const center = mostBlocked(cut, context);
      const own = cut.filter(({ from, to }) => from === center || to === center);
      reportBlocked(context, center, own);
      cut = cut.filter((connection) => !own.includes(connection));
    }
  },
  yaml: {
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
          if (
            !isPlainEtcd(member) ||
            hosts.some((host) => host !== "localhost" && !isLoopback(host))
          )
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
  },
});

/**
 * Returns the component with the most blocked connections. Ties go to the component with the fewest neighbours, then to
 * the one whose network is declared last.
 */
function mostBlocked(
  cut: readonly Connection[],
  { deployment, written }: DeploymentContext<typeof messages>,
): string {
  const counts = new Map<string, number>();
  for (const { from, to } of cut)
    for (const name of new Set([from, to])) counts.set(name, (counts.get(name) ?? 0) + 1);
  const networks = (name: string) =>
    deployment.networks.filter(({ members }) => members.includes(name));
  const neighbourCount = (name: string) =>
    networks(name).reduce((sum, { members }) => sum + members.length, 0);
  const start = (name: string) => written(["networks", networks(name)[0]?.name ?? ""])?.start ?? 0;
  const ranked = [...counts].sort(
    ([a, misses], [b, others]) =>
      others - misses || neighbourCount(a) - neighbourCount(b) || start(b) - start(a),
  );
  return ranked[0]?.[0] ?? "";
}

function reportBlocked(
  { deployment, written, report }: DeploymentContext<typeof messages>,
  center: string,
  cut: readonly Connection[],
): void {
  const [first] = cut;
  if (first === undefined) return;
  const networks = (name: string) => networksOf(deployment).get(name) ?? [];
  const other = (connection: Connection) =>
    connection.from === center ? connection.to : connection.from;
  const others = [...new Set(cut.map(other))];
  const [own = ""] = networks(center);
  const [theirs = ""] = networks(other(first));
  const place = {
    at: ["networks", own, "members"] as const,
    see: [{ at: ["networks", theirs] as const, message: `${other(first)} is on this network` }],
    component: center,
    fixes: joining(deployment, written, center, others),
    help: `List them in the \`members\` of the same network. ${reasons(deployment, first, cut.length)}`,
  };
  const on = (name: string) =>
    `${name} is on network${networks(name).length > 1 ? "s" : ""} ${listed(networks(name).map((n) => `"${n}"`))}`;
  const { from, to } = first;
  const port = portsOf(deployment, first).join();
  if (others.length === 1)
    report("cut", {
      ...place,
      params: { from, to, port, fromNetworks: on(from), toNetworks: on(to) },
    });
  else report("several", { ...place, params: { component: center, others: listed(others) } });
}

/** Explains why the connections are needed. Names only the first, to keep the message short. */
function reasons(deployment: Deployment, first: Connection, count: number): string {
  const { from, to, why } = first;
  const more =
    count > 1
      ? `, and so ${count > 2 ? "are" : "is"} ${counted(count - 1, "other connection")}`
      : "";
  return `The connection from ${from} to ${to}:${portsOf(deployment, first).join()} (${why}) is blocked${more}.`;
}

const except = /\s+except\s+/;
const comma = /\s*,\s*/;

/** Suggests adding `center` to a network that contains all of `peers`, with one fix per such network. */
function joining(
  { networks }: Deployment,
  written: (path: IrPath) => Span | undefined,
  center: string,
  peers: readonly string[],
): Fix[] {
  return networks.flatMap(({ name, members }) => {
    const words = written(["networks", name, "members"]);
    if (words === undefined || peers.some((peer) => !members.includes(peer))) return [];
    const title = `add ${center} to network "${name}"`;
    const [list = "", left] = textOfSpan(words).split(except);
    if (left === undefined) return append(title, `, ${center}`)(words);
    const others = left.split(comma);
    if (!others.includes(center)) return [];
    const kept = others.filter((one) => one !== center).join(", ");
    const text = kept === "" ? list : `${list} except ${kept}`;
    return [unsafeFix(title, { span: words, text })];
  });
}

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
