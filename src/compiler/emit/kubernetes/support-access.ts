/** Checks the ways into a cluster and out of it: routes, `clients`, `egress` and `identity`. */

import { hasPort, isOwn, type Reach, type ReachTable } from "../../model/reach.ts";
import { cloudClasses } from "../reach/entrances.ts";
import type { SharedLimits } from "./codes.ts";
import { bindings, identityUsers } from "./identity.ts";
import type { Layout } from "./layout.ts";
import { gkeClasses, isPassedThrough } from "./routes.ts";
import { metadataOf } from "./settings.ts";

export function checkAccess(layout: Layout, table: ReachTable, limits: SharedLimits): void {
  checkService(layout, table, limits);
  checkIngress(layout, limits);
  checkGateway(layout, limits);
  checkRest(layout, limits);
  checkClients(layout, table, limits);
  checkProxies(table, limits);
  checkIdentity(layout, limits);
}

const useBalancer = "Use `service load-balancer`, which passes TLS through.";

/** Whether the row is of a port that is exposed beyond the namespace. */
function isForClients({ origin, from }: Reach): boolean {
  return origin.kind === "expose" && !(from.kind === "pods" && from.isOwnNamespace);
}

/** `clients` can block the Service too, which `checkClients` reports. */
function checkService({ options }: Layout, table: ReachTable, { dropped }: SharedLimits): void {
  const { client, rows } = table;
  const isBlocked = rows.some(
    ({ origin, allowed }) => origin.kind === "service" && !origin.key && !allowed,
  );
  const isExposed = rows.some(
    (row) => isForClients(row) && isOwn(row.to, client.name) && hasPort(row, client.port),
  );
  if (!isBlocked || isExposed) return;

  const help =
    "Write `expose client 19530`, or remove `service`. Without enforced policies, the Service is open.";
  dropped("unpublished", options.pathOf("service"), { type: options.serviceType }, help);
}

function checkIngress(layout: Layout, { unsupported, dropped, ignored }: SharedLimits): void {
  const { deployment, client, options } = layout;
  const { ingress } = options;
  if (ingress === undefined) return;
  const at = options.pathOf("ingress");
  const className = ingress.class ?? "";
  if (ingress.rest === ingress.host) dropped("sameHost", at, {}, "Give `rest` another host name.");
  // GKE speaks HTTP/2 to a Service only over TLS (cloud.google.com/kubernetes-engine docs).
  if (gkeClasses.includes(className) && deployment.tls === "off") {
    const help = "Use `service load-balancer`, or add `tls server` for Milvus itself.";
    unsupported("class", at, { class: className }, help);
  }
  if (isPassedThrough(layout)) {
    const written = metadataOf(client.component, options, "ingress", "annotations") ?? [];
    const help =
      "Start ingress-nginx with `--enable-ssl-passthrough`, or use `service load-balancer`.";
    if (cloudClasses.includes(className))
      unsupported("mutual", at, { what: "Ingress" }, useBalancer);
    else if (![...written].flat().some((text) => text.includes("passthrough")))
      dropped("passthrough", at, {}, help);
    // AWS finds the certificate in its own certificate manager, not in a Secret.
  } else if (ingress.tls === undefined && className !== "alb")
    ignored("plain", at, {}, "Add `tls secret NAME` to `ingress`.");
}

function checkGateway(
  { deployment: { tls }, options }: Layout,
  { unsupported, dropped }: SharedLimits,
): void {
  if (options.gateway === undefined) return;
  const at = options.pathOf("gateway");
  const hasAuthority = options.gateway.authority !== undefined;
  if (tls === "mutual") unsupported("mutual", at, { what: "Gateway" }, useBalancer);
  if (tls === "off" && hasAuthority)
    dropped("authority", at, {}, "Remove `ca`, or add `tls server`.");
  if (tls === "server" && !hasAuthority) {
    const help =
      "Say in `gateway` who signed the certificate of Milvus: `ca configmap NAME`, or `ca system` for a public CA.";
    unsupported("encrypted", at, {}, help);
  }
}

function checkRest({ deployment, options }: Layout, { dropped }: SharedLimits): void {
  const isOff = deployment.configuration.settings.some(
    ({ key, value }) => key === "proxy.http.enabled" && value === false,
  );
  for (const route of ["ingress", "gateway"] as const)
    if (isOff && options[route]?.rest !== undefined)
      dropped("noRest", options.pathOf(route), {}, "Remove `rest`, or this key from `config`.");
}

function checkClients(
  layout: Layout,
  table: ReachTable,
  { unsupported, dropped, ignored }: SharedLimits,
): void {
  const { clients, egress, hasPolicies, serviceType, ingress, pathOf } = layout.options;
  const at = pathOf("clients");
  if (!hasPolicies) {
    const help = "Remove one of the two settings.";
    if (clients !== undefined) dropped("noPolicies", at, { setting: "clients" }, help);
    if (egress.length > 0)
      dropped("noPolicies", pathOf("network-policies"), { setting: "egress" }, help);
    return;
  }
  if (clients === undefined) {
    const written = layout.deployment.targets[String(at[1])]?.find(
      ({ name }) => name === "clients",
    );
    const [inner] = written?.settings ?? [];
    if (inner) dropped("everybody", at, { setting: inner.name }, "Remove `all`.");
    return;
  }
  // Kubernetes reads an empty list of sources as "everybody".
  if (clients.namespaces.length + clients.ranges.length === 0 && clients.labels === undefined) {
    unsupported("nobody", at, {}, "Write `clients namespace NAME`, or `clients all`.");
    return;
  }
  if (!table.rows.some(isForClients)) dropped("closed", at, {}, "Write `expose client 19530`.");
  const isCloud = cloudClasses.includes(ingress?.class ?? "");
  if (clients.ranges.length === 0 && (isCloud || serviceType !== "ClusterIP")) {
    const help =
      'Add their addresses, as the pods see them: `clients … { address "10.0.0.0/16" }`.' +
      (serviceType === "LoadBalancer"
        ? " Only `source-ranges` in `service` limits the load balancer itself."
        : "");
    dropped("outside", at, { what: isCloud ? "the Ingress" : `the ${serviceType} Service` }, help);
  }

  const labels = clients.labels ? " Its pods also need the labels of `pod-label`." : "";
  const help = `Add it if it is missing.${labels} All that it forwards can then connect.`;
  for (const { origin, through = "", allowed } of table.rows) {
    if (origin.kind !== "route" || !allowed || (isCloud && through === "the Ingress")) continue;

    const what = through.replace(/^the /, "").replace(/^(?:Ingress|Route)$/, "$& controller");
    ignored("controller", at, { what }, help);
  }
}

function checkProxies({ rows }: ReachTable, { dropped }: SharedLimits): void {
  const help =
    'Allow it in the `target` block: `egress "CIDR" PORT`, or `egress COMPONENT "CIDR" PORT`.';
  for (const { origin, allowed } of rows)
    if (origin.kind === "proxy" && origin.at !== undefined && !allowed)
      dropped("proxy", origin.at, { variable: origin.why }, help);
}

function checkIdentity({ deployment, options }: Layout, { dropped }: SharedLimits): void {
  const { identity } = options;
  if (identity === undefined) return;
  const at = options.pathOf("identity");
  const { cloud, name } = identity;
  const { pattern, example } = bindings[cloud];
  // Only a warning: the text may be a placeholder that Flux or a pipeline fills in.
  if (!pattern.test(name)) dropped("identity", at, { cloud, name }, `Write it like "${example}".`);
  if (identityUsers(identity, deployment).length === 0) {
    const help = "Use a store of this cloud without `credentials`, or write `identity off`.";
    dropped("unusedIdentity", at, { cloud }, help);
  }
}
