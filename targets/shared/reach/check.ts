/** Reports the rows that are needed but not allowed, and those that let more in than the statements say. */

import { createReport, type Report } from "../../../src/base/diagnostics/define.ts";
import { createCollector, type Diagnostic } from "../../../src/base/diagnostics/diagnostic.ts";
import { listed, uniqueBy } from "../../../src/base/text/lists.ts";
import type { Resolved } from "../../../src/ir/origins.ts";
import { dependencyOf, isLoopback, publishedEndpoint } from "../../../src/ir/queries.ts";
import {
  endText,
  entrancesTo,
  exposuresOf,
  isOwn,
  placeOfRow,
  portsText,
  type Reach,
  type ReachTable,
} from "../../../src/ir/reach.ts";
import { hasNetworkPolicies } from "../../../src/ir/target-settings.ts";
import { reachCodes } from "./codes.ts";

type ReachReport = Report<typeof reachCodes>;

export function checkReach(input: Resolved, table: ReachTable): readonly Diagnostic[] {
  const log = createCollector();
  const report = createReport(reachCodes, log.add);

  checkBlocked(input, table, report);
  checkClosedNamespace(input, table, report);
  checkRoutes(input, table, report);
  checkMonitors(input, table, report);
  checkWebUi(input, table, report);

  // Several roles need the same connection.
  return uniqueBy(log.diagnostics, ({ message, primary }) => `${message} ${primary.start}`);
}

function checkBlocked(input: Resolved, table: ReachTable, report: ReachReport): void {
  const filter = table.platform === "docker" ? "the internal network" : "the network policies";
  for (const row of table.rows) {
    const { allowed, remedy: help, through: door, to } = row;
    if (allowed || help === undefined) continue;

    const at = placeOfRow(input, table, row);
    if (door === undefined)
      report("blocked-traffic", "outbound", { at, help, params: { filter, service: endText(to) } });
    else report("blocked-traffic", "inbound", { at, help, params: { door, name: endText(to) } });
  }
}

function checkClosedNamespace({ origins }: Resolved, table: ReachTable, report: ReachReport): void {
  const { closedNamespace: namespace, client } = table;
  if (namespace === undefined) return;

  const sources = entrancesTo(table, client.name, client.port).map(({ from }) => from);
  const areAllInside = sources.every(
    (from) => from.kind === "pods" && from.namespace === namespace,
  );
  if (sources.length === 0 || !areAllInside) return;

  report("blocked-traffic", "closed", {
    at: origins.placeOf(["targets", "k8s", "namespace"]),
    params: { namespace },
    why: "In a dedicated namespace, the network policies only let other pods connect to DNS.",
    help: "Remove `dedicated`, or allow clients from another namespace (see `milvusc explain network-policies`).",
  });
}

function checkRoutes(input: Resolved, table: ReachTable, report: ReachReport): void {
  const { deployment } = input;
  for (const row of table.rows) {
    if (row.origin.kind !== "route" || row.through === undefined) continue;

    const publication = deployment.publications.find(
      (candidate) =>
        isOwn(row.to, candidate.component) &&
        publishedEndpoint(deployment, candidate).port === row.ports[0]?.port,
    );
    const { address = "", component: name = "" } = publication ?? {};
    const isOpenToAll = entrancesTo(table, name, row.ports[0]?.port ?? 0).some(
      ({ from, origin }) => from.kind === "anybody" && origin.kind === "expose",
    );
    if (isLoopback(address) && !publication?.isDefault && isOpenToAll)
      report("widened-access", "route", {
        at: placeOfRow(input, table, row),
        params: { door: row.through, name, address },
        help: "To allow only the controller, add `clients namespace NAME` with the controller's namespace.",
      });
  }
}

function checkMonitors(input: Resolved, table: ReachTable, report: ReachReport): void {
  const isUnfiltered = table.rows.some(
    ({ origin, to }) => origin.kind === "unfiltered" && isOwn(to, table.client.name),
  );
  const wide = table.rows.filter(
    ({ origin, from }) => origin.kind === "monitor" && from.kind === "pods" && !from.namespace,
  );
  if (isUnfiltered) return;

  for (const [at, rows] of Map.groupBy(wide, (row) => placeOfRow(input, table, row)))
    report("widened-access", "monitor", {
      at,
      params: {
        ports: portsText(rows[0] as Reach),
        names: listed(rows.map(({ to }) => endText(to))),
      },
      help: rows.some(({ origin }) => "key" in origin)
        ? "To allow only the namespace that Prometheus runs in, " +
          "keep this override and add `monitor { from NAMESPACE }` " +
          "to the cluster. That also generates PodMonitors, so check that no pod is scraped twice."
        : "To allow only the namespace that Prometheus runs in, use `monitor { from NAMESPACE }`. " +
          "That also generates PodMonitors.",
    });
}

/** From 2.6 on, the proxy connects to the queue only for a page of its WebUI (internal/proxy/http_req_impl.go). */
function checkWebUi(input: Resolved, table: ReachTable, report: ReachReport): void {
  const { deployment } = input;
  if (table.platform === "docker" || !hasNetworkPolicies(deployment, table.target)) return;

  const queue = dependencyOf(deployment, "queue").product;
  const isConnected = deployment.connections.some(
    ({ from, to }) => from === "proxy" && to.startsWith(queue),
  );
  const webUi = exposuresOf(table).find(
    ({ listener: { name, kind, protection } }) =>
      name === "proxy" && kind === "management" && protection !== "metrics-only",
  );
  if (webUi === undefined || isConnected || !["kafka", "pulsar"].includes(queue)) return;

  report("blocked-traffic", "webUi", {
    at: placeOfRow(input, table, webUi.row),
    params: { queue },
    severity: "note",
    asksNothing: true,
    help: "Milvus itself doesn't need that connection. To check the message queue's health, run `milvusc doctor`.",
  });
}
