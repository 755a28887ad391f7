import { chartNamed } from "../../../catalog/charts/index.ts";
import { normalizeKey } from "../../../catalog/configuration.ts";
import { familyOf, productOf } from "../../../catalog/products.ts";
import { lineOf } from "../../../catalog/version.ts";
import { isOwnHost } from "../../../ir/hosts.ts";
import { catalogVersion } from "../../../view/cluster/cluster.ts";
import { flagAt, get, type YamlNode } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import type { Store, View, Workload } from "../../../view/view.ts";
import { loopbackExternal, type messages } from "../../rules/dependencies/loopback-external.ts";
import { type Dialled, dialledHosts, usualPorts } from "../dialled.ts";
import { defineYamlCheck, type LintContext, type SpanReport } from "../rule.ts";
import { namesOf, sharesLoopback } from "../view-queries.ts";

type Context = LintContext & { readonly report: SpanReport<typeof messages> };

export const loopbackExternalInYaml = defineYamlCheck(loopbackExternal, {
  via: "view",
  harm: "start",
  examples: {
    wrong: { standalone: "ETCD_ENDPOINTS: localhost:2379" },
    right: {},
  },
  check(context) {
    for (const dialled of dialledHosts(context))
      if (isOwnHost(dialled.host)) reportOwnHost(context, dialled);
      else reportRolesWithoutAddress(context, dialled);
  },
});

function reportOwnHost(context: Context, { role, store, address, host, what }: Dialled): void {
  const { view, roles, spell, report } = context;
  const finding = {
    at: address?.at ?? role.at,
    component: store.product,
    // `helm --set` or a second values file may complete it, and another address may answer.
    severity: role.isInstalled || store.addresses.length > 1 ? "warning" : undefined,
  } as const;
  const neighbour = addressInFiles(view, store);
  if (address?.at)
    report("dialled", {
      ...finding,
      params: { what, host },
      why: "Nothing answers at that address, so Milvus won't start.",
      help: neighbour
        ? `Use the name of the service instead: \`${neighbour}\`.`
        : view.chart && store.kind === "metadata"
          ? "Set `externalEtcd.endpoints` to the hosts and ports of your etcd. The chart's default is localhost."
          : undefined,
    });
  else if (flagAt(view.root, "externalKafka", "enabled") && store.kind === "queue")
    report("unset", {
      ...finding,
      at: get(view.root, "externalKafka")?.keyAt ?? role.at,
      params: { name: role.name, what: "Kafka" },
      help: "Set `externalKafka.brokerList` to the hosts and ports of your Kafka brokers.",
    });
  else if (view.chart && store.kind === "queue")
    report("disabled", {
      ...finding,
      at: queueSwitchOf(view)?.keyAt ?? role.at,
      params: { what: "message queue" },
      why: "Milvus will look for Pulsar in its own container, and will never become ready.",
      help: adviseQueue(view),
    });
  else {
    const owner = roles.length > 1 ? "every role" : `"${role.name}"`;
    const value = neighbour ? `\`${neighbour}\`` : `the host and port of ${what}`;
    const help = view.chart
      ? `Set \`${store.kind === "metadata" ? "externalEtcd.endpoints" : "externalS3.host"}\`.`
      : `In \`${spell("variables", role)}\` of ${owner}, set ${variableOf(store)} to ${value}.`;
    const why =
      "Milvus's default address is localhost. Nothing answers there, so Milvus won't start.";
    report("unset", { ...finding, params: { name: role.name, what }, why, help });
  }
}

/** Returns the address of a Compose service that runs this store, but that Milvus doesn't connect to. */
function addressInFiles(
  { target, neighbours }: View,
  { kind, product }: Store,
): string | undefined {
  const family = kind === "objects" ? "minio" : product;
  const host = neighbours.find((one) => familyOf(one.product) === family)?.hosts[0];
  const port = usualPorts[family as keyof typeof usualPorts];
  return target === "compose" && host && port ? `${host}:${port}` : undefined;
}

function pulsarSectionOf({ chart }: View): string {
  return chartNamed(currentText(chart)).reads("pulsarv3", "enabled") ? "pulsarv3" : "pulsar";
}

function queueSwitchOf(view: View): YamlNode | undefined {
  return get(view.root, pulsarSectionOf(view), "enabled");
}

function adviseQueue(view: View): string {
  return (
    `Set \`${pulsarSectionOf(view)}.enabled: true\`. To use a queue that already runs, turn on ` +
    "`externalPulsar` or `externalKafka` instead, and give its address there."
  );
}

/** The view has a setting if any role has it, so one role can hide that the others lack an address. */
function reportRolesWithoutAddress(context: Context, { store, what }: Dialled): void {
  const { view, roles, hasSettings, spell, report } = context;
  const key = normalizeKey(
    productOf(store.kind === "objects" ? "minio" : store.product)?.addressKey ?? "",
  );
  const at = view.settings.get(key)?.at;
  if (!hasSettings || at === undefined || store.placement === "inside") return;

  const { calls } = lineOf(catalogVersion(view.milvus));
  const needsStore = ({ component }: Workload): boolean =>
    store.kind === "metadata"
      ? component !== "cdc"
      : calls.some(({ from, to }) => from === component && to === store.kind);
  const lacking = roles.filter(
    (role) =>
      needsStore(role) &&
      !sharesLoopback(role) &&
      view.roleSettings?.get(role.name)?.has(key) === false,
  );
  const [first] = lacking;
  if (first === undefined) return;

  const isQueueOfChart = view.chart !== undefined && store.kind === "queue";
  report("role", {
    at,
    component: store.product,
    params: { what },
    severity: "warning",
    help: isQueueOfChart
      ? `Remove this setting, because it doesn't reach ${namesOf(lacking)}. ${adviseQueue(view)}`
      : `Set ${variableOf(store)} in \`${spell("variables", first)}\` of ${namesOf(lacking)} too.`,
  });
}

const addressVariables: Readonly<Record<string, string>> = {
  etcd: "ETCD_ENDPOINTS",
  pulsar: "PULSAR_ADDRESS",
  kafka: "KAFKA_BROKER_LIST",
};

function variableOf({ product }: Store): string {
  return addressVariables[product] ?? "MINIO_ADDRESS";
}
