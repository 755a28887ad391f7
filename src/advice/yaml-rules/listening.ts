/** The ports on which the processes of a view listen, and the ports under which others reach them. */
import { normalizeKey } from "../../catalog/configuration.ts";
import { clientPort, metricsPort } from "../../catalog/milvus/roles.ts";
import { familyOf } from "../../catalog/products.ts";
import { objectPort } from "../../catalog/stores/object-stores.ts";
import { etcdOption, flagOf } from "../../view/cluster/commands.ts";
import { variable } from "../../view/cluster/disks.ts";
import { s3PortOf } from "../../view/cluster/object-servers.ts";
import { seaweedPorts } from "../../view/cluster/seaweedfs.ts";
import { itemsAt, textAt, type YamlNode } from "../../view/node.ts";
import { currentText, type Value } from "../../view/value.ts";
import type { View, Workload } from "../../view/view.ts";
import { containerOf, nameOf, portNumber, servicesOf } from "./pods.ts";
import type { LintContext } from "./rule.ts";

export interface Listening {
  /** The ports for clients, the usual one first. */
  readonly client: readonly number[];
  /** Those for metrics, peers and consoles. */
  readonly other: readonly number[];
}

export function servesClients({ component }: Workload): boolean {
  return component === "standalone" || component === "proxy";
}

/** Undefined if the files do not tell. */
export function listeningOf(
  { view, unread }: LintContext,
  workload: Workload,
): Listening | undefined {
  const isHidden = unread.some(
    (one) =>
      one.workload === workload.name &&
      (one.hides === "all" || one.cause?.kind === "script" || one.cause?.kind === "field"),
  );
  const found = isHidden || workload.isInstalled ? undefined : portsOf(view, workload);
  return found && ![...found.client, ...found.other].some(Number.isNaN) ? found : undefined;
}

function portsOf(view: View, workload: Workload): Listening | undefined {
  switch (familyOf(workload.product)) {
    case "milvus":
      return milvusPorts(view, workload);
    case "etcd":
      if (etcdOption(workload, "config-file")) return undefined;
      return {
        client: portsIn(etcdOption(workload, "listen-client-urls"), 2379),
        other: [
          ...portsIn(etcdOption(workload, "listen-peer-urls"), 2380),
          ...portsIn(etcdOption(workload, "listen-metrics-urls")),
        ],
      };
    case "minio": {
      const web =
        flagOf(workload, "console-address") ?? variable(workload, "MINIO_CONSOLE_ADDRESS");
      return { client: [s3PortOf(workload) ?? objectPort], other: portsIn(web, objectPort + 1) };
    }
    case "rustfs":
      return {
        client: [s3PortOf(workload) ?? objectPort],
        other: portsIn(variable(workload, "RUSTFS_CONSOLE_ADDRESS"), objectPort + 1),
      };
    case "kafka": {
      const client = portsIn(variable(workload, "KAFKA_LISTENERS", "KAFKA_CFG_LISTENERS"));
      return client.length === 0 ? undefined : { client, other: [] };
    }
    case "seaweedfs": {
      const port = s3PortOf(workload);
      const others = seaweedPorts(workload)
        .map((one) => one.port)
        .filter((one) => one !== port);
      const metrics = portsIn(flagOf(workload, "metricsPort"));
      return port === undefined ? undefined : { client: [port], other: [...others, ...metrics] };
    }
    case "pulsar": {
      const [broker, web] = ["brokerServicePort", "webServicePort"].map((key) =>
        variable(workload, `PULSAR_PREFIX_${key}`, key),
      );
      const settings = [...workload.variables.keys()].filter((name) => /port/i.test(name));
      return workload.component === "pulsar" &&
        settings.length === [broker, web].filter(Boolean).length
        ? { client: [...portsIn(broker, 6650), 6651], other: [...portsIn(web, 8080), 8443] }
        : undefined;
    }
    case "attu":
      return { client: portsIn(variable(workload, "SERVER_PORT", "PORT"), 3000), other: [] };
    default:
      return undefined;
  }
}

export function milvusPorts(view: View, role: Workload): Listening {
  const settings = view.roleSettings?.get(role.name) ?? view.settings;
  const ports = (key: string, usual?: number) =>
    portsIn(settings.get(normalizeKey(key))?.value, usual);
  const metrics = portsIn(variable(role, "METRICS_PORT"), metricsPort);
  const client = [...ports("proxy.port", clientPort), ...ports("proxy.http.port")];
  return { client: servesClients(role) ? client : [], other: metrics };
}

/** The ports in `9000`, `:9000` or a list of URLs. */
function portsIn(value: Value | undefined, usual?: number): readonly number[] {
  const text = currentText(value);
  if (text === "") return usual === undefined ? [] : [usual];
  return text.split(",").map((one) => Number(/(?:^|:)(\d+)\/?$/.exec(one)?.[1]));
}

/** The Service of a workload that a host name stands for. */
export function serviceAt(view: View, server: Workload, host: string): YamlNode | undefined {
  return servicesOf(view, server).find((one) => nameOf(one) === host.split(".")[0]);
}

/**
 * The ports to dial at a host name to reach a server as a client. A Service translates them, unless it is headless.
 * Empty if the files do not tell.
 */
export function portsToDial(
  context: LintContext,
  server: Workload,
  host: string,
): readonly number[] {
  const client = listeningOf(context, server)?.client ?? [];
  if (context.view.target === "compose") return client;
  const service = serviceAt(context.view, server, host);
  if (textAt(service, "spec", "clusterIP") === "None") return client;
  return itemsAt(service, "spec", "ports")
    .filter((port) => client.includes(targetOf(server, port)))
    .map((port) => Number(textAt(port, "port")));
}

/** The container port behind an entry of a Service's `ports`. */
export function targetOf(server: Workload, port: YamlNode): number {
  return portNumber(containerOf(server), textAt(port, "targetPort") ?? textAt(port, "port"));
}
