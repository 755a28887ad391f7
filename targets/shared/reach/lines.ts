/** What the table says in the header of a file, and after a build: who can connect, and what Milvus can connect to. */

import { listed } from "../../../src/base/text/lists.ts";
import { clientPublications, isMilvus } from "../../../src/ir/queries.ts";
import {
  admitsOnlyNamespace,
  type End,
  endText,
  entrancesTo,
  isLockedIn,
  listenerNames,
  portsText,
  type Reach,
  type ReachTable,
  unprotectedExposuresOf,
} from "../../../src/ir/reach.ts";
import type { Deployment } from "../../../src/ir/schema.ts";

export function loginText({ authorization, tls }: Deployment): string {
  if (tls === "mutual") return `with a client certificate${authorization ? " and a password" : ""}`;
  return authorization ? "with authentication" : "without authentication";
}

function sourceText(end: End, table: ReachTable): string {
  if (end.kind === "anybody") return table.platform === "docker" ? "any host" : "inside Kubernetes";
  return isLockedIn(end, table)
    ? `${endText(end)} if one of your own network policies allows their outgoing traffic`
    : endText(end);
}

/** Returns `from …` for each source, without those that "anybody" includes. */
function sourceTexts(rows: readonly Reach[], table: ReachTable): readonly string[] {
  const isOpen = rows.some(({ from }) => from.kind === "anybody");
  const shown = rows.filter(
    ({ from: { kind } }) => !isOpen || kind === "anybody" || kind === "network",
  );
  return [...new Set(shown.map(({ from }) => `from ${sourceText(from, table)}`))];
}

/** Doors that accept the same addresses share one phrase. */
function doorTexts(doors: ReadonlyMap<string, readonly Reach[]>): readonly string[] {
  const bySources = Map.groupBy(doors, ([, rows]) => {
    const ranges = rows.flatMap(({ from }) => (from.kind === "range" ? from.cidr : []));
    return listed(ranges) || "outside";
  });
  return [...bySources].map(
    ([sources, same]) => `from ${sources} through ${same.map(([door]) => door).join(" or ")}`,
  );
}

/** Who can connect to the client port: `only from the namespace shop`. Undefined if nobody can. */
export function clientsText(table: ReachTable): string | undefined {
  const rows = entrancesTo(table, table.client.name, table.client.port);
  const doors = Map.groupBy(rows, ({ through }) => through ?? "");
  const direct = doors.get("") ?? [];
  doors.delete("");
  if (direct.length === 0) return undefined;

  const sources = listed([...sourceTexts(direct, table), ...doorTexts(doors)]);
  if (direct.some(({ from }) => from.kind === "anybody")) return sources;

  const hasRoute = rows.some(({ origin }) => origin.kind === "route");
  const only = consoleUsers(table).length === 0 ? "only " : "";
  return `${only}${sources}${hasRoute ? " if `clients` admits its controller" : ""}`;
}

/** Returns a sentence with the line that lets more clients in. Undefined unless only local clients can connect. */
export function admissionAdvice(table: ReachTable, deployment: Deployment): string | undefined {
  const [publication] = clientPublications(deployment);
  if (admitsOnlyNamespace(table)) {
    const statement = `clients namespace NAME${publication?.isDefault ? "" : " { to client }"}`;
    return `To allow clients from another namespace, add \`${statement}\` to the \`target\` block.`;
  }

  const entrances = entrancesTo(table, table.client.name, table.client.port);
  const isOpen = entrances.some(({ from }) => from.kind === "anybody");
  if (table.platform !== "docker" || !publication?.isDefault || isOpen) return undefined;

  const hasLogin = deployment.authorization || deployment.tls === "mutual";
  const login = hasLogin ? "" : ", and turn on authentication";
  return `To allow clients on other hosts, add \`expose client ${publication.port}\` to the cluster file${login}.`;
}

/** Returns `from …` for those who reach Milvus only through Attu. */
function consoleUsers(table: ReachTable): readonly string[] {
  const { name, port } = table.client;
  const direct = entrancesTo(table, name, port).filter(({ through }) => through === undefined);
  const passedOn = table.rows.filter(({ origin }) => origin.kind === "console");

  const clients = sourceTexts(direct, table);
  return sourceTexts([...direct, ...passedOn], table).filter((text) => !clients.includes(text));
}

/** Returns a phrase for each group of outsiders who reach other ports that need no secret. */
function unprotectedTexts(table: ReachTable): readonly string[] {
  // Where clients need no login, the internal ports give them nothing more.
  const hasLogin = table.listeners.some(
    ({ kind, protection }) => kind === "client" && protection !== "none",
  );
  const shown = unprotectedExposuresOf(table).filter(
    ({ listener }) => hasLogin || listener.kind !== "internal",
  );

  const byName = Map.groupBy(shown, (exposure) => listenerNames([exposure]).join());
  const bySources = Map.groupBy(byName, ([, exposures]) => {
    const rows = exposures.map(({ row }) => row);
    return listed(sourceTexts(rows, table));
  });
  return [...bySources].map(
    ([sources, same]) => `${listed(same.map(([name]) => name))}, ${sources}`,
  );
}

export function accessLine(table: ReachTable, deployment: Deployment): string {
  const clients = clientsText(table);
  const [users, unprotected] = [consoleUsers(table), unprotectedTexts(table)];
  const parts = [
    clients === undefined
      ? "no client can connect"
      : `clients can connect ${clients}, ${loginText(deployment)}`,
    ...(users.length === 0 ? [] : [`Users can also reach Milvus through Attu ${listed(users)}`]),
    ...(unprotected.length === 0
      ? []
      : [`Not protected by a secret password: ${unprotected.join("; ")}`]),
  ];
  return `Access: ${parts.join(". ")}`;
}

/** Undefined if Milvus may connect to any address and port. */
export function outboundText(table: ReachTable, { components }: Deployment): string | undefined {
  const roles = components.filter(isMilvus).map(({ name }) => name);
  const exits = table.rows.filter(
    ({ from, to, allowed }) =>
      allowed &&
      from.kind === "own" &&
      roles.includes(from.name) &&
      to.kind !== "own" &&
      to.kind !== "unknown",
  );
  if (exits.some(({ to, ports }) => to.kind === "anybody" && ports.length === 0)) return undefined;

  const destinations = exits.map((row) => {
    if (row.to.kind === "host") return row.to.name;
    return row.to.kind === "anybody" ? portsText(row) : endText(row.to);
  });
  const exceptions = [...(table.platform === "docker" ? [] : ["DNS"]), ...new Set(destinations)];
  const except = exceptions.length === 0 ? "" : `, except for ${listed(exceptions)}`;
  return `Milvus can't connect to the internet${except}. To allow that, see \`milvusc explain egress\`.`;
}
