/**
 * Whether gRPC sends an application's calls through an HTTP proxy. Java reads no variable, and the other libraries
 * differ: grpc/grpc src/core/handshaker/http_connect/http_proxy_mapper.cc, @grpc/grpc-js src/http_proxy.ts, and
 * golang.org/x/net/http/httpproxy.
 */

import { isOwnHost } from "../../../ir/hosts.ts";
import { parseAddress } from "./dials.ts";
import type { Application, Variables } from "./settings.ts";

export interface Detour {
  readonly library: "Python" | "Node" | "Go";
  /** The variable that names the proxy. */
  readonly proxy: string;
  /** The variable that must list the host. */
  readonly exceptions: string;
}

interface ProxyReader {
  readonly library: Detour["library"];
  /** Of each list of variables, the first one that is set counts. */
  readonly proxies: readonly string[];
  readonly exceptions: readonly string[];
  isExcepted(host: string, entry: string): boolean;
}

const inLowerCase = {
  proxies: ["grpc_proxy", "https_proxy", "http_proxy"],
  exceptions: ["no_grpc_proxy", "no_proxy"],
};

/** Only Go knows `*`. Node keeps a space after a comma, and its empty entry matches each host. */
const readers: readonly ProxyReader[] = [
  {
    library: "Python",
    ...inLowerCase,
    isExcepted: (host, entry) => isInDomain(host, entry.trim()),
  },
  { library: "Node", ...inLowerCase, isExcepted: (host, entry) => host.endsWith(entry) },
  {
    library: "Go",
    proxies: ["HTTPS_PROXY", "https_proxy"],
    exceptions: ["NO_PROXY", "no_proxy"],
    isExcepted: (host, entry) =>
      entry.trim() === "*" || isInDomain(host, entry.trim().replace(/^\*|:\d+$/g, "")),
  },
];

export const proxyVariable = /^(?:(?:grpc|https?)_proxy|no_(?:grpc_)?proxy)$/i;

/** Returns the proxy through which the application would call this host, for each library that it may have. */
export function detoursOf(application: Application, host: string): readonly Detour[] {
  const { variables, hasUnreadVariables } = application;
  if (hasUnreadVariables) return [];

  return readers
    .filter(({ library }) => [undefined, library.toLowerCase()].includes(application.library))
    .flatMap((reader) => detourOf(reader, variables, host) ?? [])
    .filter((detour) => !reachesMilvus(application, detour));
}

function detourOf(reader: ProxyReader, variables: Variables, host: string): Detour | undefined {
  const { library } = reader;
  const proxy = firstSet(variables, reader.proxies);
  const address = proxy && variables.get(proxy);
  const isUsed = library === "Go" ? !isOwnHost(host) : address?.startsWith("http://");
  if (!proxy || !address || !isUsed) return undefined;

  const exceptions = firstSet(variables, reader.exceptions);
  if (exceptions === undefined) return { library, proxy, exceptions: "no_proxy" };

  // A list that is not known may have any entry.
  const entries = variables.get(exceptions)?.toLowerCase().split(",");
  const isExcepted = entries?.some(
    (entry) => reader.isExcepted(host, entry) || mayBeInRange(host, entry),
  );
  return isExcepted === false ? { library, proxy, exceptions } : undefined;
}

function isInDomain(host: string, domain: string): boolean {
  return domain !== "" && `.${host}`.endsWith(`.${domain.replace(/^\./, "")}`);
}

function firstSet(variables: Variables, names: readonly string[]): string | undefined {
  return names.find((name) => variables.has(name) && variables.get(name) !== "");
}

/** A range matches only an IP address, and never a name that resolves to one. */
function mayBeInRange(host: string, entry: string): boolean {
  return /^[\d.]+$/.test(host) && entry.includes("/");
}

/** A proxy beside the application resolves the same names, so the calls can arrive. */
function reachesMilvus(
  { variables, otherHosts, placement }: Application,
  { proxy }: Detour,
): boolean {
  const host = parseAddress(variables.get(proxy) ?? "")?.host ?? "";
  if (isOwnHost(host)) return placement !== "networks";
  return !host.includes(".") && otherHosts.includes(host);
}
