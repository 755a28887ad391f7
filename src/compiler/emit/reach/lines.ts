/** What the table says in the header of a file, and after a build: who can connect, and what Milvus can connect to. */

import { groupBy, listed } from "../../../base/text/lists.ts";
import { isMilvus } from "../../model/queries.ts";
import {
  type End,
  endText,
  entrancesTo,
  portsText,
  type Reach,
  type ReachTable,
} from "../../model/reach.ts";
import type { Deployment } from "../../model/schema.ts";

export function loginText({ authorization, tls }: Deployment): string {
  if (tls === "mutual") return `with a client certificate${authorization ? " and a login" : ""}`;
  return authorization ? "with a login" : "without authentication";
}

function sourceText(end: End, { platform, closedNamespace }: ReachTable): string {
  if (end.kind === "anybody") return platform === "docker" ? "any host" : "inside Kubernetes";

  const isClosed =
    end.kind === "pods" && closedNamespace !== undefined && end.namespace === closedNamespace;
  return isClosed ? `${endText(end)} if a policy of yours lets its pods out` : endText(end);
}

/** Doors that accept the same addresses share one phrase. */
function doorTexts(doors: ReadonlyMap<string, readonly Reach[]>): readonly string[] {
  const bySources = groupBy(doors, ([, rows]) => {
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
  const doors = groupBy(rows, ({ through }) => through ?? "");
  const direct = (doors.get("") ?? []).map(({ from }) => from);
  doors.delete("");
  if (direct.length === 0) return undefined;

  const isOpen = direct.some(({ kind }) => kind === "anybody");
  const shown = direct.filter(({ kind }) => !isOpen || kind === "anybody" || kind === "network");
  const sources = [...new Set(shown.map((end) => `from ${sourceText(end, table)}`))];
  return `${isOpen ? "" : "only "}${listed([...sources, ...doorTexts(doors)])}`;
}

export function accessLine(table: ReachTable, deployment: Deployment): string {
  const clients = clientsText(table);
  return `Access: ${clients === undefined ? "no client can connect" : `${clients}, ${loginText(deployment)}`}`;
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
  return `Milvus cannot reach the internet${except}. To allow it, see \`milvusc explain egress\`.`;
}
