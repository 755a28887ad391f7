/** The rule that `check` and the doctor share: what in an application's settings keeps it from using Milvus. */

import { message } from "../../../base/diagnostics/define.ts";
import { listed } from "../../../base/text/lists.ts";
import { metricsPort } from "../../../catalog/milvus/roles.ts";
import { isOwnHost } from "../../../ir/hosts.ts";
import { adviseAddress, entranceAt, entrancesNamed, hostPortsOf } from "./address.ts";
import { type Dial, dialsIn, tlsSwitchIn } from "./dials.ts";
import { loginIn, mayHaveOtherLogin } from "./login.ts";
import { detoursOf } from "./proxy.ts";
import { type Application, type Entrance, hostMachine, type Milvus } from "./settings.ts";

/** For the `messages` of a rule. A fault's `kind` is the key, and its `params` fill each of them. */
export const faultMessages = {
  loopback: message`"${"client"}" tries to reach Milvus at ${"host"}, but that address points to its own container`,
  unknown: message`"${"client"}" tries to reach Milvus at "${"host"}", but no service has that name`,
  helper: message`"${"client"}" tries to reach Milvus at "${"host"}", but that is one of Milvus's data stores or web
    UIs`,
  apart: message`"${"client"}" can't resolve "${"host"}", because it shares no network with "${"server"}"`,
  port: message`"${"client"}" connects to ${"host"} on port ${"port"}, but Milvus doesn't accept clients on that port`,
  desktop: message`"${"client"}" connects to ${"host"}, a name that only Docker Desktop provides by default`,
  elsewhere: message`"${"client"}" connects to "${"host"}", but that Service is in another namespace, "${"namespace"}"`,
  encrypted: message`"${"client"}" connects to Milvus with TLS, but Milvus has TLS turned off`,
  unencrypted: message`"${"client"}" connects to Milvus without TLS, but Milvus requires TLS`,
  spaced: message`the Milvus address for "${"client"}" starts or ends with a space`,
  quoted: message`the Milvus address for "${"client"}" includes literal quotes`,
  schemeless: message`the Milvus address for "${"client"}" has no scheme such as http://, so PyMilvus will reject it`,
  unpublished: message`"${"client"}" connects to port ${"port"} on the Docker host, but containers can't reach that
    port`,
  proxied: message`"${"client"}" will connect to "${"host"}" through the HTTP proxy in ${"variable"}`,
  anonymous: message`Milvus requires authentication, but "${"client"}" has empty credentials`,
  loginless: message`Milvus requires authentication, but "${"client"}" has no environment variable with credentials`,
  password: message`the password in ${"variable"} for "${"client"}" differs from the root password that Milvus is
    configured with`,
  storeLogin: message`"${"client"}" logs in to Milvus with the object store's user name`,
} as const;

export interface Fault {
  readonly kind: keyof typeof faultMessages;
  /** They have no password. */
  readonly params: Readonly<
    Record<"client" | "host" | "port" | "server" | "namespace" | "variable", string | number>
  >;
  readonly dial: Dial;
  /** The variable to point at. */
  readonly variable: string | undefined;
  /** False if something that the settings do not show can make it work, such as a login in the code. */
  readonly isCertain: boolean;
  /** Set if it is not that the connection fails. */
  readonly why?: string | undefined;
  readonly help: string;
}

type Cause = Pick<Fault, "kind"> & Partial<Pick<Fault, "variable" | "isCertain" | "why" | "help">>;

/**
 * Returns what keeps an application from using this Milvus, in the order in which it would fail. The proxy and the
 * login are judged at the advised address, so that the advice does not lead to the next failure.
 */
export function applicationFaults(
  application: Application,
  milvus: Milvus,
  dials: readonly Dial[] = dialsIn(application.variables),
): readonly Fault[] {
  const faults = dials.flatMap((dial) => faultsOfDial(application, milvus, dial, dials));
  const isRepeated = (fault: Fault, index: number): boolean =>
    faults.findIndex(({ kind, variable }) => kind === fault.kind && variable === fault.variable) <
    index;
  return faults.filter((fault, index) => !isRepeated(fault, index));
}

function faultsOfDial(
  application: Application,
  milvus: Milvus,
  dial: Dial,
  dials: readonly Dial[],
): readonly Fault[] {
  const advice = adviseAddress(application, milvus, dial);
  if (advice === undefined) return [];

  const entrance = entranceAt(application, milvus, dial.host);
  const impliedPort = findImpliedPort(milvus, dial);
  const withPort = { ...dial, port: dial.port ?? impliedPort };
  const ofAddress =
    formCause(application, dial) ??
    (entrance === undefined
      ? hostCause(application, milvus, dial)
      : (portCause(application, entrance, withPort, dials) ?? tlsCause(application, milvus, dial)));
  const isForOtherServer = entrance === undefined && ofAddress === undefined;
  if (isForOtherServer) return [];

  const { server, namespace = "" } = advice.entrance;
  const faultOf = (cause: Cause | undefined, host: string): readonly Fault[] => {
    if (cause === undefined) return [];
    // Only PyMilvus is known to choose the implied port.
    const isGuessed =
      cause.kind === "port" && impliedPort !== undefined && application.library !== "python";
    const { variable = dial.variable, help = advice.help, isCertain = !isGuessed } = cause;
    const port = withPort.port ?? advice.port;
    const client = application.name;
    const params = { client, host, port, server, namespace, variable: variable ?? "" };
    return [{ ...cause, params, dial, variable, isCertain, help }];
  };

  const host = ofAddress === undefined ? dial.host : advice.host;
  return [
    ...faultOf(ofAddress, dial.host),
    ...faultOf(proxyCause(application, host), host),
    ...faultOf(loginCause(application, milvus, dial), host),
  ];
}

/** PyMilvus uses port 443 for an `https` address without a port. If Milvus has no TLS, the scheme is the mistake. */
function findImpliedPort(
  { hasTls }: Milvus,
  { scheme, port, portVariable }: Dial,
): number | undefined {
  const hasPort = port !== undefined || portVariable !== undefined;
  return scheme === "https" && !hasPort && hasTls !== false ? 443 : undefined;
}

function formCause({ library }: Application, dial: Dial): Cause | undefined {
  if (dial.wrapping === "spaced") return { kind: "spaced", help: "Remove the space." };
  if (dial.wrapping === "quoted")
    return {
      kind: "quoted",
      help: "Remove the quotes, or put them around the whole `NAME=value` entry.",
    };

  const isWholeUri = /URI$/i.test(dial.variable ?? "") && dial.portVariable === undefined;
  const isRefused = library === "python" && isWholeUri && dial.scheme === undefined;
  return isRefused ? { kind: "schemeless", isCertain: false } : undefined;
}

/** Why a host name does not lead to Milvus. Undefined if it may be meant for another server. */
function hostCause(application: Application, milvus: Milvus, dial: Dial): Cause | undefined {
  const { host, variable = "" } = dial;
  const { placement, hasSidecar, otherHosts, areHostsComplete } = application;
  const sharesLoopback = placement === "container" || hasSidecar;
  if (isOwnHost(host)) return sharesLoopback ? undefined : { kind: "loopback" };

  // A variable such as MILVUS_STORAGE_URL is meant for a store.
  const isForMilvusItself = /MILVUS_[A-Z]+$/i.test(variable);
  if (isForMilvusItself && milvus.helperHosts?.includes(host)) return { kind: "helper" };
  if (otherHosts.includes(host)) return undefined;

  if (entrancesNamed(milvus, host).length > 0)
    return { kind: placement === "pod" ? "elsewhere" : "apart" };
  return areHostsComplete && /^[\w-]+$/.test(host) ? { kind: "unknown" } : undefined;
}

function portCause(
  application: Application,
  entrance: Entrance,
  dial: Dial,
  dials: readonly Dial[],
): Cause | undefined {
  if (dial.host === hostMachine || isOwnHost(dial.host))
    return hostPortCause(application, entrance, dial);

  const { ports } = entrance;
  if (dial.port === undefined || ports.length === 0 || ports.includes(dial.port)) return undefined;
  if (dial.port === entrance.metricsPort && isForHttp(dial, dials)) return undefined;
  return { kind: "port", variable: dial.portVariable ?? dial.variable };
}

/** Whether an address is for health checks or the REST of older releases, which the metrics port serves. */
function isForHttp(dial: Dial, dials: readonly Dial[]): boolean {
  if (!dial.scheme?.startsWith("http")) return false;

  const isSecondAddress = dials.some(({ port }) => port !== dial.port);
  const isNamedSo = /REST|HTTP|API|ADMIN|MANAGE|MONITOR/i.test(dial.variable ?? "");
  return dial.path !== undefined || isSecondAddress || isNamedSo;
}

function hostPortCause(
  { placement, otherHosts, otherHostPorts = [] }: Application,
  entrance: Entrance,
  dial: Dial,
): Cause | undefined {
  const wanted = dial.port ?? entrance.ports[0];
  // On Linux, a port that is published on loopback is closed to containers.
  const isOpen = hostPortsOf(entrance).some(
    ({ port = wanted, isLoopback }) => port === wanted && (placement === "host" || !isLoopback),
  );
  const isTaken = wanted === undefined || otherHostPorts.includes(wanted);
  if (!isOpen && !isTaken) return { kind: placement === "host" ? "port" : "unpublished" };

  if (placement === "host" || otherHosts.includes(hostMachine)) return undefined;
  const why = "With Docker on Linux, the name won't resolve.";
  return { kind: "desktop", isCertain: false, why };
}

function tlsCause({ variables }: Application, { hasTls }: Milvus, dial: Dial): Cause | undefined {
  const tlsSwitch = tlsSwitchIn(variables);
  if (hasTls === false && (dial.scheme === "https" || tlsSwitch?.isOn))
    return { kind: "encrypted" };

  // Without a scheme or a switch, the code decides.
  const isPlain = tlsSwitch ? tlsSwitch.isOn === false : dial.scheme !== undefined;
  const isPlainGrpc = isPlain && dial.scheme !== "https" && dial.port !== metricsPort;
  return hasTls && isPlainGrpc ? { kind: "unencrypted" } : undefined;
}

function proxyCause(application: Application, host: string): Cause | undefined {
  const { library, variables } = application;
  const detours = detoursOf(application, host);
  const [first] = detours;
  if (first === undefined) return undefined;

  const libraries = listed(detours.map((detour) => detour.library));
  const affected = library
    ? ""
    : ` With these variables, ${libraries} clients use the proxy. Java clients never do.`;

  // Most programs prefer no_proxy to NO_PROXY, so a new list must not lack the entries of the old one.
  const lists = [...new Set(detours.map(({ exceptions }) => exceptions))];
  const hidesList =
    lists.includes("no_proxy") && !variables.get("no_proxy") && variables.has("NO_PROXY");
  const copy = hidesList ? "Copy the list from NO_PROXY into the variable no_proxy. " : "";
  return {
    kind: "proxied",
    variable: first.proxy,
    // Most applications are written in Python.
    isCertain: library !== undefined || first.library === "Python",
    why: `An HTTP proxy can't resolve container names.${affected}`,
    help: `${copy}Add ${host} to ${listed(lists)}, with no spaces after the commas.`,
  };
}

function loginCause(application: Application, milvus: Milvus, dial: Dial): Cause | undefined {
  if (milvus.requiresLogin !== true || dial.hasLogin) return undefined;

  const { variables, hasUnreadVariables } = application;
  const why = "Milvus will reject every request.";
  const login = loginIn(variables);
  if (login === undefined) {
    if (hasUnreadVariables || mayHaveOtherLogin(variables)) return undefined;
    const help =
      "Unless the application's code already has credentials, give it a token of the form `USER:PASSWORD`.";
    return { kind: "loginless", isCertain: false, why, help };
  }

  const { variable, user, password, isEmpty } = login;
  if (isEmpty)
    return { kind: "anonymous", variable, why, help: "Set a user and a password, or a token." };

  if (user !== undefined && user !== "root" && user === milvus.storeUser) {
    const help = "Log in as root, or as a user that you've created in Milvus.";
    return {
      kind: "storeLogin",
      variable,
      why: `${why} Milvus users are separate from the object store's.`,
      help,
    };
  }

  const { rootPassword } = milvus;
  const isKnown = user === "root" && password !== undefined && rootPassword !== undefined;
  if (!isKnown || password === rootPassword) return undefined;
  return {
    kind: "password",
    variable,
    isCertain: false,
    why:
      "Milvus sets the root password the first time it starts. Unless it has been " +
      "changed since then, Milvus will reject every request.",
    help: `Set ${variable} to the root password, ideally from the same variable or Secret that Milvus uses.`,
  };
}
