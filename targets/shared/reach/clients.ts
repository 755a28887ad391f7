/** Checks that each `clients` admits somebody, and that together they lock out nothing that the program exposes. */

import { advising, toWrite } from "../../../src/base/diagnostics/advice.ts";
import { unsafeFix } from "../../../src/base/diagnostics/define.ts";
import { listed } from "../../../src/base/text/lists.ts";
import { portWords } from "../../../src/catalog/listeners.ts";
import { addToBlock } from "../../../src/compiler/syntax/edit.ts";
import type { ClientGroup } from "../../../src/ir/clients.ts";
import type { Resolved } from "../../../src/ir/origins.ts";
import {
  type End,
  endText,
  entrancesTo,
  exposuresOf,
  type ReachTable,
} from "../../../src/ir/reach.ts";
import type { Component } from "../../../src/ir/schema.ts";
import type { SharedLimits } from "../kubernetes/codes.ts";
import type { Layout } from "../kubernetes/layout.ts";
import { isForClients } from "../kubernetes/support-access.ts";
import { cloudClasses, endsOf } from "./entrances.ts";

interface Context {
  readonly input: Resolved;
  readonly layout: Layout;
  readonly table: ReachTable;
  readonly limits: SharedLimits;
}

export function checkClients(context: Context): void {
  const { layout, limits } = context;
  const { clients, hasPolicies } = layout.options;
  const narrowing = clients.find(({ isEverybody, ports }) => !isEverybody || ports);
  if (!hasPolicies) {
    const help = "Remove either `clients` or `network-policies off`.";
    if (narrowing) limits.dropped("noPolicies", narrowing.at, { setting: "clients" }, help);
    return;
  }
  if (clients.some(({ at }) => limits.isWritten([...at, "invalid"]))) return;

  for (const group of clients) checkSources(group, limits);
  if (narrowing === undefined || clients.some(isEmpty)) return;

  for (const group of clients) checkPorts(group, context);
  checkLockedOut(context);
  checkDoors(context);
}

function isEmpty({ isEverybody, namespaces, ranges, labels }: ClientGroup): boolean {
  return !isEverybody && namespaces.length + ranges.length === 0 && labels === undefined;
}

function checkSources(group: ClientGroup, { unsupported, dropped }: SharedLimits): void {
  const { at, isEverybody, labels, ranges } = group;
  // Kubernetes reads an empty list of sources as "everybody".
  if (isEmpty(group))
    unsupported(
      "nobody",
      at,
      {},
      advising`Use ${toWrite("clients namespace NAME")} or \`clients all\`.`,
    );
  if (isEverybody && (labels || ranges.length > 0))
    dropped("everybody", at, { setting: labels ? "pod-label" : "address" }, "Remove `all`.");
}

/** Returns the usual word for each port that `expose` names. */
function publishedWords({ deployment, componentByName }: Layout): readonly string[] {
  const words = deployment.publications.flatMap(({ component, endpoint }) =>
    portWords(componentByName.get(component) as Component, endpoint).slice(0, 1),
  );
  return [...new Set(words)];
}

/** Returns all words for each port that somebody is admitted to. A route opens a port without `expose`. */
function admittedWords(table: ReachTable): readonly string[] {
  return exposuresOf(table).flatMap(({ listener: { component, endpoint }, row }) =>
    component && endpoint && row.origin.kind === "expose" ? portWords(component, endpoint) : [],
  );
}

function checkPorts(group: ClientGroup, { input, layout, table, limits }: Context): void {
  const { at, ports, isEverybody } = group;
  const exposed = publishedWords(layout);

  for (const port of ports?.filter((word) => !admittedWords(table).includes(word)) ?? []) {
    const others = exposed.length === 0 ? "" : ` The cluster exposes ${listed(exposed)}.`;
    limits.dropped(
      "unexposed",
      [...at, "to"],
      { port },
      `Add an \`expose\` statement for that port, or list a different one.${others}`,
    );
  }

  const sources = endsOf(group, layout.namespace).map(endText);
  const hasEffect = table.rows.some(
    (row) => isForClients(row) && sources.includes(endText(row.from)),
  );
  if (ports !== undefined || isEverybody || hasEffect) return;
  if (!exposed.includes("client")) {
    const help = advising`Add ${toWrite("expose client 19530")}. Note that on Compose, this opens the port to other
      hosts.`;
    limits.dropped("closed", at, {}, help);
    return;
  }

  const help = advising`Add ${toWrite("to client")} to the \`clients\` block. On Compose, the port will stay on the
    loopback address.`;
  const edits = addToBlock(input.origins.placeOf(at), "to client");
  const warning =
    `On Kubernetes, the client port will then accept connections from ${listed(sources)} instead of from the ` +
    "cluster's own namespace.";
  const fix = { ...unsafeFix("let these clients connect to the client port", ...edits), warning };
  const fixes = edits.length === 0 ? [] : [fix];
  limits.dropped("closed", at, {}, help, fixes);
}

function checkLockedOut({ layout, table, limits }: Context): void {
  const admitted = admittedWords(table);
  const { clients, pathOf } = layout.options;
  // A misspelt port is reported, and may be the missing one.
  if (!clients.every(({ ports }) => ports?.every((word) => admitted.includes(word)))) return;

  for (const port of publishedWords(layout).filter((word) => !admitted.includes(word))) {
    const help = `Add ${port} to the \`to\` of a \`clients\` statement, or add another \`clients\` statement for it.`;
    limits.dropped("lockedOut", pathOf("clients"), { port }, help);
  }
}

function checkDoors({ layout, table, limits }: Context): void {
  const { clients, serviceType, ingress, pathOf } = layout.options;
  const at = pathOf("clients");
  const admittedTo = (name: string, port: number | undefined): readonly End["kind"][] =>
    entrancesTo(table, name, port)
      .filter(isForClients)
      .map(({ from }) => from.kind);

  const isCloud = cloudClasses.includes(ingress?.class ?? "");
  const hasAddresses =
    admittedTo(table.client.name, table.client.port).some((kind) => kind !== "pods") ||
    clients.some(({ ranges, ports }) => ranges.length > 0 && ports === undefined);
  if (!hasAddresses && (isCloud || serviceType !== "ClusterIP")) {
    const help =
      'Allow the clients\' addresses, as the pods see them, with `clients … { address "10.0.0.0/16" }`.' +
      (serviceType === "LoadBalancer"
        ? " To restrict the load balancer itself, use `source-ranges` in the `service` block."
        : "");
    const what = isCloud ? "the Ingress" : `the ${serviceType} Service`;
    limits.dropped("outside", at, { what }, help);
  }

  const remedy = clients.every(({ labels }) => labels)
    ? "Its pods may not have the labels in `pod-label`, so give it a separate `clients namespace NAME` statement."
    : "Add that namespace if it's missing.";
  for (const { origin, to, ports, through = "", allowed } of table.rows) {
    if (origin.kind !== "route" || !allowed || (isCloud && through === "the Ingress")) continue;
    if (admittedTo(endText(to), ports[0]?.port).includes("anybody")) continue;

    const what = through.replace(/^the /, "").replace(/^(?:Ingress|Route)$/, "$& controller");
    limits.ignored(
      "controller",
      at,
      { what },
      `${remedy} Any traffic that it forwards can then reach Milvus.`,
    );
  }
}
