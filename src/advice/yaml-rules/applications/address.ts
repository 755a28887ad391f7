/** Which entrance of Milvus a host name leads to, and the one address that milvusc advises. */

import { listed } from "../../../base/text/lists.ts";
import { clientPort } from "../../../catalog/milvus/roles.ts";
import { isOwnHost, namespaceOfHost } from "../../../ir/hosts.ts";
import { type Dial, tlsSwitchIn } from "./dials.ts";
import { type Application, type Entrance, hostMachine, type Milvus } from "./settings.ts";

type Entrances = Pick<Milvus, "entrances">;

/** Returns the entrances that have this name, also those that the application cannot reach. */
export function entrancesNamed({ entrances }: Entrances, host: string): readonly Entrance[] {
  return entrances.filter(
    (entrance) => entrance.hosts.includes(host) || isQualifiedName(entrance, host),
  );
}

/** Whether a host name is that of a Service with a namespace. `milvus.io` is a domain, unless `io` is its namespace. */
function isQualifiedName({ hosts, network, namespace }: Entrance, host: string): boolean {
  const [service = "", second] = host.split(".");
  if (network !== undefined || !hosts.includes(service)) return false;

  const isShortEnding = /^[^.]+\.\w{1,3}$/.test(host);
  if (isShortEnding) return second === (namespace ?? second);
  return namespaceOfHost(host, "") !== undefined;
}

/** Returns the entrance to which a host name leads the application. Undefined if it leads to no part of this Milvus. */
export function entranceAt(
  application: Application,
  milvus: Entrances,
  host: string,
): Entrance | undefined {
  const isHostMachine = application.placement === "host" ? isOwnHost(host) : host === hostMachine;
  if (isHostMachine && application.placement !== "pod") return entranceOnHost(milvus);

  const namespace = host.includes(".") ? namespaceOfHost(host, "") : application.namespace;
  return entrancesNamed(milvus, host).find((entrance) =>
    application.placement === "pod"
      ? [namespace, entrance.namespace].includes(undefined) || namespace === entrance.namespace
      : sharesNetwork(application, entrance),
  );
}

function entranceOnHost({ entrances }: Entrances): Entrance | undefined {
  return entrances.find((entrance) => hostPortsOf(entrance).length > 0) ?? entrances[0];
}

/** Returns the ports of the host that lead to the entrance. */
export function hostPortsOf(entrance: Entrance): NonNullable<Entrance["published"]> {
  if (!isOnHost(entrance)) return entrance.published ?? [];
  const ports = entrance.ports.length > 0 ? entrance.ports : [undefined];
  return ports.map((port) => ({ port, isLoopback: false }));
}

function isOnHost({ network }: Entrance): boolean {
  return network?.name === "host";
}

function sharesNetwork({ placement, networks }: Application, { network }: Entrance): boolean {
  // In another container's network, an application resolves what that container resolves.
  if (placement === "container" || network === undefined) return true;
  return placement === "networks" && networks.includes(network.name);
}

export interface Advice {
  readonly entrance: Entrance;
  readonly host: string;
  readonly port: number;
  /** Such as `https://milvus:19530`. */
  readonly url: string;
  /** The variables to set, with their values. A login in an address is shown as `USER:PASSWORD`. */
  readonly edits: readonly { readonly variable: string; readonly value: string }[];
  /** The network that the application must join. */
  readonly network?: Entrance["network"];
  /** All steps, as sentences. */
  readonly help: string;
}

/** Returns the address that the application should use in place of `dial`, and the edits that lead there. */
export function adviseAddress(
  application: Application,
  milvus: Milvus,
  dial?: Dial,
): Advice | undefined {
  const entrance = chooseEntrance(application, milvus, dial);
  if (entrance === undefined) return undefined;

  const host = chooseHost(application, milvus, entrance, dial);
  const port = choosePort(application, entrance, dial);
  const hasTls = milvus.hasTls ?? dial?.scheme === "https";
  const url = `${hasTls ? "https" : "http"}://${host}:${port}`;
  const edits = dial ? editsOf(application, dial, { host, port, hasTls }, milvus) : [];

  const { name, placement } = application;
  const isApart = placement === "networks" && !sharesNetwork(application, entrance);
  const network = isApart && !isOnHost(entrance) ? entrance.network : undefined;
  const isUnpublished = placement === "host" && hostPortsOf(entrance).length === 0;
  const beginsTls = hasTls && dial?.scheme !== "https";
  const lacksHostMachine = host === hostMachine && !application.otherHosts.includes(host);

  const settings = edits.map(({ variable, value }) => `${variable} to ${value}`);
  const steps = [
    dial?.variable === undefined && `Configure "${name}" to connect to ${url}.`,
    settings.length > 0 && `Set ${listed(settings)}.`,
    network && (network.joinStep ?? `Add \`${network.key}\` to the \`networks\` of "${name}".`),
    isUnpublished && `Publish port ${port} of "${entrance.server}".`,
    lacksHostMachine && `Add \`${hostMachine}:host-gateway\` to the \`extra_hosts\` of "${name}".`,
    beginsTls &&
      "If you use a private CA, the client also needs the CA certificate. See `milvusc explain connecting`.",
  ];
  return { entrance, host, port, url, edits, network, help: steps.filter(Boolean).join(" ") };
}

function chooseEntrance(
  application: Application,
  milvus: Milvus,
  dial: Dial | undefined,
): Entrance | undefined {
  if (application.placement === "host") return entranceOnHost(milvus);

  const named = dial ? entrancesNamed(milvus, dial.host) : [];
  const candidates = [...named, ...milvus.entrances];
  const reachable = candidates.find((entrance) => sharesNetwork(application, entrance));
  return reachable ?? milvus.entrances[0];
}

/** Keeps a name that works. A certificate is for the name that the user gave to Milvus, not the balancer's. */
function chooseHost(
  application: Application,
  { certificateNames }: Milvus,
  entrance: Entrance,
  dial: Dial | undefined,
): string {
  const { placement, namespace } = application;
  if (placement === "host") return dial && isOwnHost(dial.host) ? dial.host : "127.0.0.1";
  if (isOnHost(entrance)) return hostMachine;

  const isElsewhere = entrance.namespace !== undefined && entrance.namespace !== namespace;
  const hosts = entrance.hosts.map((host) =>
    isElsewhere ? `${host}.${entrance.namespace}` : host,
  );
  const works = dial && entranceAt(application, { entrances: [entrance] }, dial.host);
  const isKept = dial && dial.host !== hostMachine && (works || hosts.includes(dial.host));
  const candidates = isKept ? [dial.host, ...hosts] : hosts;

  const certified = candidates.find((host) => certificateNames?.includes(host));
  const own = candidates.find((host) => !/(?:^|-)balancer(?:-\d+)?$/.test(host));
  return certified ?? own ?? candidates[0] ?? entrance.server;
}

function choosePort(
  { placement }: Application,
  entrance: Entrance,
  dial: Dial | undefined,
): number {
  const published = hostPortsOf(entrance).flatMap(({ port }) => port ?? []);
  const ports = placement === "host" && published.length > 0 ? published : entrance.ports;
  return ports.find((port) => port === dial?.port) ?? ports[0] ?? clientPort;
}

/** Keeps the form of each variable: an application that has a host and a port apart cannot take a URL. */
function editsOf(
  { variables }: Application,
  dial: Dial,
  { host, port, hasTls }: { host: string; port: number; hasTls: boolean },
  milvus: Milvus,
): Advice["edits"] {
  const { variable, portVariable } = dial;
  if (variable === undefined) return [];

  const hasOwnPort = dial.port !== undefined && portVariable === undefined;
  // PyMilvus refuses a URI without a scheme.
  const isUri = /URI$/i.test(variable) && portVariable === undefined;
  const isUrl = dial.scheme !== undefined || isUri || (hasOwnPort && hasTls);
  const value = [
    isUrl ? `${hasTls ? "https" : "http"}://` : "",
    dial.hasLogin ? "USER:PASSWORD@" : "",
    host,
    isUrl || hasOwnPort ? `:${port}` : "",
    dial.path ?? "",
  ].join("");
  const written = variables.get(variable)?.replace(/^(\w+:\/\/)?.*@/, "$1USER:PASSWORD@");
  const edits = value === written ? [] : [{ variable, value }];

  if (!isUrl && !hasOwnPort && port !== (dial.port ?? clientPort))
    edits.push({ variable: portVariable ?? "its port", value: String(port) });

  const tlsSwitch = tlsSwitchIn(variables);
  if (tlsSwitch && milvus.hasTls !== undefined && tlsSwitch.isOn === !hasTls)
    edits.push({ variable: tlsSwitch.variable, value: String(hasTls) });
  return edits;
}
