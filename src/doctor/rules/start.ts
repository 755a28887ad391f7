/** Rules about settings with which a container ends at once, and about the application's way to Milvus. */
import { isOwnHost } from "../../model/hosts.ts";
import { isWithin } from "../../read/paths.ts";
import { listed } from "../../text/lists.ts";
import { shellWord } from "../../text/shell.ts";
import { namesOf as hostNames, milvusAddressesOf, sharesLoopback } from "../clients.ts";
import { ago, hasSignature, isCurrent, loggedByUnready, stateOf } from "../evidence.ts";
import type { Container } from "../observations.ts";
import { apply, compose, logs, tool } from "../remedies.ts";
import { defineLogRule, defineSystemRule, findingOf, lineOf, message } from "../rule.ts";
import { isUnwell, type Member, nameOf, type System } from "../system.ts";

export const hiddenConfiguration = defineSystemRule({
  code: "hidden-configuration",
  severity: "error",
  summary: "a mount hides or replaces the image's milvus.yaml",
  symptoms: ["exit code 134 right after the start"],
  why: "Without the whole milvus.yaml, all roles take the same port. The message is not about a port of the host.",
  help:
    "Mount only a file with your changes, as /milvus/configs/user.yaml. If the source was missing, " +
    "the engine has created a folder of that name: remove it.",
  source: "milvus-io/milvus#29487",
  messages: { hidden: message`${"who"} does not find the image's milvus.yaml` },
  check(system, report) {
    const found = loggedByUnready(system, "hidden-configuration");
    const member = found[0]?.member;
    if (member === undefined) return;
    const folder = member.variables.MILVUSCONF?.replace(/\/$/, "") ?? "/milvus/configs";
    const mount = member.mounts.find(({ path }) => isWithin(`${folder}/milvus.yaml`, path));
    // On the host's network, another program can really have the port.
    if (mount === undefined && sharesLoopback(member)) return;
    const finding = findingOf(found, system);
    report("hidden", {
      ...finding,
      at: member.workload?.mounts.find(({ path }) => path === mount?.path)?.at ?? finding.at,
      seen: [
        ...(mount ? [`${mount.source || "a volume"} is mounted at ${mount.path}`] : []),
        ...finding.seen,
      ],
      commands: apply(system),
    });
  },
});

export const unsetDeployMode = defineLogRule({
  code: "unset-deploy-mode",
  severity: "error",
  look: loggedByUnready,
  summary: "Milvus refuses its embedded etcd, because DEPLOY_MODE is not set",
  symptoms: [],
  why: "Milvus 2.6 checks the variable before it has read its command.",
  help: "Add `DEPLOY_MODE: STANDALONE` to the variables of Milvus.",
  source: "milvus-io/milvus#43760",
  message: message`${"who"} lacks DEPLOY_MODE=STANDALONE for its embedded etcd`,
});

export const refusedVersion = defineLogRule({
  code: "refused-version",
  severity: "error",
  look: loggedByUnready,
  summary: "Milvus refuses metadata that another version uses, or has used",
  symptoms: ["Milvus ends at each start after a downgrade or an upgrade"],
  why: "Milvus does not go back to an older minor version, and 2.6 does not start beside the coordinators of 2.5.",
  help:
    "After a downgrade, start the newer version again, or restore a backup. In an upgrade, stop all " +
    "old coordinators first: `milvusc upgrade` prints the steps.",
  source: "milvus-io/milvus#50694, milvus-io/milvus#44205",
  message: message`${"who"} meets another version of Milvus in its metadata`,
});

export const rejectedSetting = defineLogRule({
  code: "rejected-setting",
  severity: "error",
  look: loggedByUnready,
  summary: "Milvus or a store ends because of a flag, a variable or a configuration file",
  symptoms: [],
  why: "The program checks its settings when it starts.",
  help: "Correct what the log line names. `milvusc check FILE` finds many such settings with their lines.",
  source: "the programs' own messages",
  message: message`${"who"} rejects one of its settings`,
});

export const refusedStart = defineSystemRule({
  code: "refused-start",
  severity: "error",
  mayBeEffect: true,
  summary: "the data check keeps Milvus from starting",
  symptoms: [
    "exit code 1, after lines that start with `data check:`",
    '`service "data-check" didn\'t complete successfully`',
  ],
  why: "The stores are not the ones that Milvus last ran with. Milvus would start without its data, or delete it.",
  help: "Do what the data check says. Usually a folder, a volume or a value in `.env` has changed: undo that.",
  source: "milvusc explain data-check",
  messages: { refused: message`the data check refuses to start Milvus${"cause"}` },
  check(system, report) {
    const [found] = loggedByUnready(system, "refused-start").toSorted(
      (one, other) => other.entry.last - one.entry.last,
    );
    // In the output of 0.3, the check is a container of its own, and its lines have no mark.
    const task = system.members.find(
      (one) => isUnwell(one) && (one.pod?.container ?? one.service) === "data-check",
    );
    const member = found?.member ?? task;
    if (member === undefined) return;
    const marked = (member.log ?? []).filter(
      (one) =>
        one.text.startsWith("data check: ") &&
        one.last >= (found?.entry.last ?? 0) &&
        isCurrent(one, member, system),
    );
    const lines = [...new Set([...marked.map(({ text }) => text), ...(member.lastLines ?? [])])];
    const start = lines.indexOf(found?.entry.text ?? "");
    const cause =
      found?.entry.text.replace(/^.*?(?:not started|stopped)/, "").replace(/\.$/, "") ?? "";
    report("refused", {
      at: lineOf(member),
      seen: [`${stateOf(member, system)}:`, ...lines.slice(Math.max(0, start))],
      commands: [logs(system, member)],
      params: { cause },
    });
  },
});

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
  summary: "an application's container dials an address at which Milvus is not",
  symptoms: [
    "`Fail connecting to server on 127.0.0.1:19530` or `localhost:19530`, while Milvus is healthy",
  ],
  why: "In a container, localhost is that container itself, and a service's name is known only on its networks.",
  help: "Dial the name of Milvus' service with port 19530, and put both containers on one network.",
  source: "langgenius/dify#8725",
  messages: {
    loopback: message`${"who"} dials ${"host"}, which is its own container and not Milvus`,
    apart: message`${"who"} shares no network with Milvus`,
    unknown: message`${"who"} dials ${"host"}, but no container on its networks has that name`,
    port: message`${"who"} dials Milvus at port ${"port"}, which exists only on the host`,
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
                : `make the application dial ${right}`,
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
          ? compose(system, `up -d ${shellWord(client.service)}`)
          : isApart
            ? [`${tool(system)} network connect ${shellWord(network)} ${shellWord(client.name)}`]
            : [],
        params: { who: nameOf(client), host: address.host, port: address.port ?? "" },
      });
    }
  },
});
