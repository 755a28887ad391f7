import { unsafeFix } from "../../../base/diagnostics/define.ts";
import type { Fix } from "../../../base/diagnostics/diagnostic.ts";
import { type Span, textOfSpan } from "../../../base/text/source.ts";
import type { IrPath } from "../../../ir/origins.ts";
import type { Connection, Deployment } from "../../../ir/schema.ts";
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
  yaml: { via: "yaml-rules" },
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
