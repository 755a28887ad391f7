import { listed } from "../../../../base/text/lists.ts";
import { shellWord } from "../../../../base/text/shell.ts";
import { isOwnHost } from "../../../../compiler/model/hosts.ts";
import { namesOf as hostNames, milvusAddressesOf, sharesLoopback } from "../../evidence/clients.ts";
import { ago, hasSignature } from "../../evidence/evidence.ts";
import type { Container } from "../../observations.ts";
import { apply, toolStep } from "../../remedies.ts";
import { defineSystemRule, message } from "../../rule.ts";
import { type Member, nameOf, type System } from "../../system.ts";

/** Why a client cannot reach Milvus at a host name. Undefined if it can, or if the name is not the cluster's. */
function obstacle(
  client: Container,
  host: string,
  servers: readonly Member[],
  system: System,
): "loopback" | "apart" | "unknown" | undefined {
  if (sharesLoopback(client)) return undefined;
  if (isOwnHost(host)) return "loopback";
  const all = [...(system.containers ?? []), ...(system.outsiders ?? [])];
  if (client.networks.length === 0 || all.some((one) => hostNames(one, client).includes(host)))
    return undefined;
  if (servers.some((one) => hostNames(one).includes(host))) return "apart";
  return host.includes(".") ? undefined : "unknown";
}

export const misdirectedClient = defineSystemRule({
  code: "misdirected-client",
  severity: "error",
  effect: "replaces",
  summary: "an application's container has a wrong address for Milvus",
  symptoms: [
    "`Fail connecting to server on 127.0.0.1:19530` or `localhost:19530`, while Milvus is healthy",
  ],
  why: "In a container, localhost is that container itself, and a service's name is known only on its networks.",
  help: "Connect to the name of Milvus' service with port 19530, and put both containers on one network.",
  source: "langgenius/dify#8725",
  messages: {
    loopback: message`${"who"} connects to ${"host"}, which is its own container and not Milvus`,
    apart: message`${"who"} shares no network with Milvus`,
    unknown: message`${"who"} connects to ${"host"}, but no container on its networks has that name`,
    port: message`${"who"} connects to Milvus at port ${"port"}, which exists only on the host`,
  },
  check(system, report) {
    const servers = system.members.filter(
      ({ component, state }) =>
        state === "running" && /^(?:standalone|proxy|balancer)/.test(component),
    );
    const [server] = servers;
    if (server === undefined || server.pod !== undefined) return;
    const consoles = system.members.filter(({ product }) => product === "attu");
    const clients = [...system.neighbours, ...consoles, ...(system.outsiders ?? [])];
    for (const client of clients.filter(({ state }) => state !== "created")) {
      const entry = client.log?.findLast(
        ({ text, last }) =>
          hasSignature(text, "misdirected-client", "client") &&
          last >= (client.startedAt ?? 0) &&
          (client.state !== "running" || last > system.at - 3600),
      );
      const [, host, port] = /server on ([\w.-]+):(\d+)/.exec(entry?.text ?? "") ?? [];
      const written = milvusAddressesOf(client);
      const address =
        written.find((one) => host === undefined || one.host === host) ??
        (host ? { host, port: Number(port), variable: undefined } : undefined);
      if (
        address === undefined ||
        (client.state === "exited" && entry === undefined && client.exitCode === 0)
      )
        continue;
      const isHostPort =
        hostNames(server, client).includes(address.host) &&
        server.ports.some(
          ({ published, target }) => published === address.port && target !== published,
        );
      const kind = isHostPort ? "port" : obstacle(client, address.host, servers, system);
      if (kind === undefined) continue;
      const workload = [...(system.file?.neighbours ?? []), ...(system.file?.workloads ?? [])].find(
        ({ name }) => name === client.service && client.project === system.place,
      );
      const isApart = hostNames(server, client).length === 0;
      // Clients belong on a network that is not the stores' own.
      const network =
        (server.networks.find(({ name }) => !name.endsWith("_backend")) ?? server.networks[0])
          ?.name ?? "";
      const right = `${server.service}:19530`;
      const steps = [
        ...(kind === "apart"
          ? []
          : [
              address.variable
                ? `point ${address.variable} to ${address.port ? right : server.service}`
                : `make the application connect to ${right}`,
            ]),
        ...(isApart ? [`add the network ${network} to ${nameOf(client)}`] : []),
      ];
      report(kind, {
        at:
          (kind === "apart" ? undefined : workload?.variables.get(address.variable ?? "")?.at) ??
          workload?.at,
        seen: [
          ...(address.variable
            ? [`${client.name} has ${address.variable}=${client.variables[address.variable]}`]
            : []),
          ...(isApart
            ? [
                `${client.name} is on ${listed(client.networks.map(({ name }) => name))}, and Milvus on ` +
                  `${listed(server.networks.map(({ name }) => name))}`,
              ]
            : []),
          ...(entry ? [`${client.name} logged ${ago(entry.last, system)}:`, entry.text] : []),
        ],
        // Services that share one `.env` have the variable without using it.
        severity:
          entry ||
          (workload?.variables.get(address.variable ?? "")?.isShared !== true && kind !== "unknown")
            ? "error"
            : "warning",
        help: `In the application's file, ${listed(steps)}. Then apply the change.`,
        commands: workload
          ? apply(system, client.service)
          : isApart
            ? [toolStep(system, `network connect ${shellWord(network)} ${shellWord(client.name)}`)]
            : [],
        params: { who: nameOf(client), host: address.host, port: address.port ?? "" },
      });
    }
  },
});
