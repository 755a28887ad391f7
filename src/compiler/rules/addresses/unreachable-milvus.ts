import { listed } from "../../../base/text/lists.ts";
import type { Span } from "../../../base/text/source.ts";
import { clientPort } from "../../catalog/milvus/roles.ts";
import { isOwnHost } from "../../model/hosts.ts";
import { hostOf } from "../../read/cluster/stores.ts";
import { get } from "../../read/node.ts";
import { currentText, resolvedOf } from "../../read/value.ts";
import { settingOf, type Workload } from "../../read/view.ts";
import { listeningOf, portsToDial, servesClients } from "../listening.ts";
import { objectNamed, podOf, servicesOf } from "../pods.ts";
import { defineFileRule, message } from "../rule.ts";
import { areConnected, hasOnlyServices, sharesLoopback } from "../view-queries.ts";
import type { LintContext } from "../yaml.ts";
import { type Dial, dialsOf, hostMachine, isOpenOnHost, storeDialsOf } from "./clients.ts";
import { missedNamespace } from "./services.ts";

export const unreachableMilvus = defineFileRule({
  code: "unreachable-milvus",
  severity: "warning",
  harm: "start",
  summary: "an application in the files cannot reach Milvus at the address that it is given",
  why: "Milvus runs, but the application's connections are refused or time out.",
  help: "Use the name of Milvus' service and the port in its container.",
  source: "langgenius/dify#8725, #14770; docs.docker.com/compose/how-tos/networking",
  messages: {
    loopback: message`${"client"} looks for Milvus at ${"host"}, which is its own container`,
    unknown: message`${"client"} looks for Milvus at "${"host"}", but no service has this name`,
    apart: message`${"client"} cannot resolve "${"host"}": it shares no network with ${"server"}`,
    port: message`${"client"} connects to port ${"port"} of ${"host"}, where Milvus does not accept clients`,
    desktop: message`${"client"} connects to ${"host"}, which only Docker Desktop knows`,
    elsewhere: message`${"client"} connects to "${"host"}", but that Service is in the namespace "${"namespace"}"`,
    encrypted: message`${"client"} connects to Milvus with https, but Milvus has no TLS`,
    anonymous: message`Milvus requires authentication, but the credentials of ${"client"} are empty`,
    spaced: message`the address that ${"client"} gets starts or ends with a space`,
    quoted: message`the quotes are part of the address that ${"client"} gets`,
    unpublished: message`${"client"} connects to port ${"port"} of the host, which is not open to containers`,
  },
  examples: {
    wrong: { app: ["image: example/app:1", "MILVUS_URI: http://localhost:19530"] },
    right: { app: ["image: example/app:1", "MILVUS_URI: http://standalone:19530"] },
  },
  check(context) {
    const { view, report } = context;
    const entries = context.servers.filter(
      (one) => servesClients(one) || one.name.startsWith("balancer"),
    );
    for (const dial of dialsOf(view)) {
      const { client, host, port } = dial;
      const named = entries.filter(({ hosts }) =>
        hosts.some((one) => one.toLowerCase() === hostOf(host)),
      );
      const candidates = named.length > 0 ? named : entries;
      const server = candidates.find((one) => areConnected(client, one)) ?? candidates[0];
      if (server === undefined || server.isInstalled) continue;
      const params = {
        client: client.name,
        host,
        server: server.name,
        port: port?.number ?? clientPort,
      };
      const place = {
        at: dial.at,
        component: client.component,
        params,
        help: remedy(context, dial, server),
      };
      const empty = emptyLogin(context, client);
      if (empty)
        report("anonymous", {
          ...place,
          at: empty,
          why: "Milvus refuses each request.",
          help: "Set a user and a password, or a token.",
        });
      const namespace = podOf(client) && missedNamespace(view, client, host);
      if (dial.text !== dial.text.trim()) report("spaced", { ...place, help: "Remove the space." });
      else if (/^["']/.test(dial.text))
        report("quoted", { ...place, help: "Remove them, or put the whole entry in quotes." });
      else if (namespace)
        report("elsewhere", {
          ...place,
          params: { ...params, namespace },
          help: `Connect to ${host.split(".")[0]}.${namespace}.`,
        });
      else if (isOwnHost(host)) {
        if (!sharesLoopback(client)) report("loopback", place);
      } else if (host === hostMachine) {
        if (view.target !== "compose") continue;
        if (!sharesLoopback(server) && !isOpenOnHost(view, params.port))
          report("unpublished", place);
        else if (!get(client.node, "extra_hosts"))
          report("desktop", {
            ...place,
            severity: "note",
            why: "With Docker on Linux, the name does not resolve.",
          });
      } else if (named.length === 0) {
        if (isUnknown(context, client, server, host)) report("unknown", place);
      } else if (isApart(client, server)) report("apart", place);
      else if (port !== undefined && isClosedPort(context, server, dial, port.number))
        report("port", { ...place, at: port.at });
      else if (/^https:/.test(dial.text) && isUnencrypted(context, server))
        report("encrypted", { ...place, help: "Write http://." });
    }

    for (const dial of storeDialsOf(view)) {
      const { client, host, at } = dial;
      const store = findStoreApart(context, dial);
      if (store === undefined) continue;
      report("apart", {
        at,
        component: client.component,
        params: { client: client.name, host, server: store.name },
        why: "The application cannot use Milvus' object store.",
        help:
          `Add \`${client.networks[0]?.key}\` to the \`networks\` of ${store.name}, ` +
          "or give the application a store of its own.",
      });
    }
  },
});

/** Returns Milvus' store with this name, if the name leads the client nowhere. */
function findStoreApart(
  { view, servers }: LintContext,
  { client, host }: Dial,
): Workload | undefined {
  if (view.target !== "compose" || isOnHost(client) || !hasOnlyServices(client)) return undefined;

  const named = [...view.workloads, ...view.neighbours].filter(({ hosts }) =>
    hosts.some((name) => name.toLowerCase() === host),
  );
  if (!named.every((service) => isApart(client, service))) return undefined;
  return named.find((service) => servers.includes(service) && service.product !== "milvus");
}

function isOnHost({ networks }: Workload): boolean {
  return networks.some(({ key }) => key === "host");
}

/** In another container's network, a client resolves what that container resolves. */
function isApart(client: Workload, server: Workload): boolean {
  if (podOf(client)) return false;
  if ([client, server].some(({ networks }) => networks.some(({ key }) => key.includes(":"))))
    return false;
  const isMapped = get(client.node, "extra_hosts") ?? get(client.node, "links");
  return !isMapped && (isOnHost(client) || !areConnected(client, server));
}

function isUnknown(
  { view, unread }: LintContext,
  client: Workload,
  server: Workload,
  host: string,
): boolean {
  const name = hostOf(host);
  if (!/^[\w-]+$/.test(name) || unread.some(({ hides }) => hides !== "settings")) return false;
  if (
    [...view.workloads, ...view.neighbours].some(({ hosts }) =>
      hosts.some((one) => one.toLowerCase() === name),
    )
  )
    return false;
  if (view.target === "compose") return hasOnlyServices(client);
  // Without a Service for Milvus in these files, another file has it.
  return servicesOf(view, server).length > 0 && objectNamed(view, "Service", name) === undefined;
}

function isClosedPort(
  context: LintContext,
  server: Workload,
  { client, host, text }: Dial,
  port: number,
): boolean {
  const open = portsToDial(context, server, host);
  // Older releases serve REST on the metrics port. Attu, and an address without a scheme, speak gRPC.
  const mayBeRest = client.product !== "attu" && text.startsWith("http");
  const other = mayBeRest ? (listeningOf(context, server)?.other ?? []) : [];
  return open.length > 0 && ![...open, ...other].includes(port);
}

/** The first variable of a client's login, if Milvus wants one and all of them are empty. */
function emptyLogin({ view }: LintContext, { variables }: Workload): Span | undefined {
  const isOn = currentText(settingOf(view, "common.security.authorizationEnabled")) === "true";
  const login = [...variables].filter(([name]) =>
    /^MILVUS_(?:USER(?:NAME)?|PASSWORD|TOKEN)$/.test(name),
  );
  const isEmpty = login.every(([, { value }]) => resolvedOf(value) === "");
  return isOn && isEmpty ? login[0]?.[1].at : undefined;
}

function isUnencrypted({ view, hasSettings }: LintContext, server: Workload): boolean {
  const mode = currentText(settingOf(view, "common.security.tlsMode"));
  return hasSettings && server.product === "milvus" && /^0?$/.test(mode);
}

/** The edit of the variable, and of the networks if the client needs one more. */
function remedy(context: LintContext, dial: Dial, server: Workload): string {
  const { client, variable, text } = dial;
  const [host, port = clientPort] = addressFor(context, client, server);
  const scheme = /^[a-z+]+:\/\//i.exec(text)?.[0] ?? "";
  const hasPort = scheme !== "" || dial.port?.variable === variable;
  const isSamePort = port === (dial.port?.number ?? clientPort);
  const edits = [
    ...(host === dial.host && (isSamePort || !hasPort)
      ? []
      : [`${variable} to ${scheme}${host}${hasPort ? `:${port}` : ""}`]),
    ...(hasPort || isSamePort ? [] : [`${dial.port?.variable ?? "its port"} to ${port}`]),
  ];
  const network = server.networks[0]?.key;
  const needsNetwork = !isOnHost(client) && !isOnHost(server) && isApart(client, server);
  return [
    ...(edits.length === 0 ? [] : [`Set ${listed(edits)}.`]),
    ...(needsNetwork ? [`Add \`${network}\` to the \`networks\` of ${client.name}.`] : []),
    ...(isOnHost(client) && !isOnHost(server) && server.ports.length === 0
      ? [`Publish port ${port} of ${server.name}.`]
      : []),
  ].join(" ");
}

function addressFor(
  context: LintContext,
  client: Workload,
  server: Workload,
): [host: string, port: number | undefined] {
  const [own] = listeningOf(context, server)?.client ?? [];
  if (isOnHost(client)) {
    const published = server.ports.find(({ target }) => target === (own ?? clientPort))?.published;
    return ["127.0.0.1", Number(currentText(published)) || own];
  }
  if (isOnHost(server) && !podOf(server)) return [hostMachine, own];
  const [host = server.name] = server.hosts;
  return [host, portsToDial(context, server, host)[0]];
}
