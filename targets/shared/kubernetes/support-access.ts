/** Checks the ways into a cluster and out of it: routes, `egress` and `identity`. */

import { advising, toWrite } from "../../../src/base/diagnostics/advice.ts";
import { nodeRoleSwitch } from "../../../src/catalog/milvus/corrections.ts";
import { hasPort, isOwn, type Reach, type ReachTable } from "../../../src/ir/reach.ts";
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
  checkEgress(layout, limits);
  checkProxies(table, limits);
  checkIdentity(layout, limits);
}

const useBalancer = advising`Use ${toWrite("service load-balancer")}, which passes TLS through.`;

/** Whether the row is of a port that is exposed beyond the namespace. */
export function isForClients({ origin, from }: Reach): boolean {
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

  const help = advising`Add ${toWrite("expose client 19530")}, or remove \`service\`. If your cluster doesn't
    enforce network policies, the Service is open anyway.`;
  dropped("unpublished", options.pathOf("service"), { type: options.serviceType }, help);
}

function checkIngress(layout: Layout, { unsupported, dropped, ignored }: SharedLimits): void {
  const { deployment, client, options } = layout;
  const { ingress } = options;
  if (ingress === undefined) return;
  const at = options.pathOf("ingress");
  const className = ingress.class ?? "";
  if (ingress.rest === ingress.host)
    dropped("sameHost", at, {}, "Give `rest` a different host name.");
  // GKE speaks HTTP/2 to a Service only over TLS (cloud.google.com/kubernetes-engine docs).
  if (gkeClasses.includes(className) && deployment.tls === "off") {
    const help = advising`Use ${toWrite("service load-balancer")}, or add ${toWrite("tls server")} to turn on TLS in
      Milvus itself.`;
    unsupported("class", at, { class: className }, help);
  }
  if (isPassedThrough(layout)) {
    const written = metadataOf(client.component, options, "ingress", "annotations") ?? [];
    const help = advising`Start ingress-nginx with \`--enable-ssl-passthrough\`, or use
      ${toWrite("service load-balancer")}.`;
    if (cloudClasses.includes(className))
      unsupported("mutual", at, { what: "Ingress" }, useBalancer);
    else if (![...written].flat().some((text) => text.includes("passthrough")))
      dropped("passthrough", at, {}, help);
    // AWS finds the certificate in its own certificate manager, not in a Secret.
  } else if (ingress.tls === undefined && className !== "alb")
    ignored("plain", at, {}, "Add `tls secret NAME` to the `ingress` block.");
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
    dropped("authority", at, {}, advising`Remove \`ca\`, or add ${toWrite("tls server")}.`);
  if (tls === "server" && !hasAuthority) {
    const help =
      "Tell the Gateway which CA signed Milvus's certificate: in the `gateway` block, put `ca configmap NAME`, " +
      "or `ca system` for a public CA.";
    unsupported("encrypted", at, {}, help);
  }
}

function checkRest({ deployment, options }: Layout, { dropped }: SharedLimits): void {
  const isOff = deployment.configuration.settings.some(
    ({ key, value }) => key === "proxy.http.enabled" && value === false,
  );
  for (const route of ["ingress", "gateway"] as const)
    if (isOff && options[route]?.rest !== undefined)
      dropped(
        "noRest",
        options.pathOf(route),
        {},
        "Remove `rest`, or remove that key from `config`.",
      );
}

function checkEgress({ options }: Layout, { dropped }: SharedLimits): void {
  if (options.hasPolicies || options.egress.length === 0) return;
  const help = "Remove either `egress` or `network-policies off`.";
  dropped("noPolicies", options.pathOf("network-policies"), { setting: "egress" }, help);
}

function checkProxies({ rows }: ReachTable, { dropped }: SharedLimits): void {
  const help =
    'To allow the proxy, put `egress "CIDR" PORT` or `egress COMPONENT "CIDR" PORT` in the `target` block.';
  for (const { origin, allowed } of rows)
    if (origin.kind === "proxy" && origin.at !== undefined && !allowed)
      dropped("proxy", origin.at, { variable: origin.why }, help);
}

function checkIdentity(
  { deployment, options }: Layout,
  { dropped, isWritten }: SharedLimits,
): void {
  const { identity } = options;
  if (identity === undefined) return;
  const at = options.pathOf("identity");
  const { cloud, name } = identity;
  const { pattern, example } = bindings[cloud];
  // Only a warning: the text may be a placeholder that Flux or a pipeline fills in.
  if (!pattern.test(name))
    dropped("identity", at, { cloud, name }, `It should look like "${example}".`);
  if (identityUsers(identity, deployment).length === 0) {
    const help = advising`Use that cloud's object store without \`credentials\`, or set ${toWrite("identity off")}.`;
    dropped("unusedIdentity", at, { cloud }, help);
  }

  const nodeRole = deployment.components
    .map((component) => ["components", component.name, "variables", nodeRoleSwitch] as const)
    .find(isWritten);
  if (cloud === "aws" && nodeRole)
    dropped(
      "nodeRole",
      nodeRole,
      { variable: nodeRoleSwitch },
      advising`Remove the variable, or set ${toWrite("identity off")}.`,
    );
}
