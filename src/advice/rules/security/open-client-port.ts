/** The ways to the client port, and to Attu, that need a login most. */

import { uniqueBy } from "../../../base/text/lists.ts";
import type { Span } from "../../../base/text/source.ts";
import { clientPort } from "../../../catalog/milvus/roles.ts";
import { findPublished } from "../../../compiler/passes/ports/published.ts";
import { isOpen } from "../../../compiler/passes/queries.ts";
import type { DeploymentContext } from "../../../compiler/passes/rule.ts";
import { type IrPath, publicationPath } from "../../../ir/origins.ts";
import { isLoopback } from "../../../ir/queries.ts";
import { isOwn, placeOfRow } from "../../../ir/reach.ts";
import type { Publication } from "../../../ir/schema.ts";
import { exposed, knownAt, ofKind } from "../../../view/kubernetes/objects.ts";
import { get, itemsAt, textAt } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import type { Port, Workload } from "../../../view/view.ts";
import { hasLabels, nameOf, objectsAround, otherNamespace } from "../../yaml-rules/pods.ts";
import { routesOf } from "../../yaml-rules/routes.ts";
import type { LintContext } from "../../yaml-rules/rule.ts";
import { isEmitted, type Opening, openingsOf } from "../../yaml-rules/view-queries.ts";

/**
 * Whoever closes a side port should not think that the cluster is closed. Only one finding gets this label: that of
 * the metrics port, or else the first.
 */
export function clientPortLabels(
  context: Pick<DeploymentContext<never>, "deployment" | "written" | "tables">,
  sidePort: Publication,
): readonly { at: IrPath; message: string }[] {
  const { deployment, written } = context;
  const open = deployment.publications.filter(isOpen);
  const client = findOpenClientPort(context);
  const others = open.filter(({ component }) => component !== client?.component);
  const metrics = open.find(
    ({ component, endpoint }) => component === client?.component && endpoint === "metrics",
  );
  if (client === undefined || sidePort !== (metrics ?? others[0])) return [];

  const at = publicationPath(client);
  const isGuarded = deployment.authorization || deployment.tls === "mutual";
  const message = `port ${client.port} is open too, and lets anyone access every collection without authentication`;
  return isGuarded || written(at) === undefined ? [] : [{ at, message }];
}

/** Returns the publication of the client port, if a target lets everybody reach it. */
export function findOpenClientPort(
  context: Pick<DeploymentContext<never>, "deployment" | "tables">,
): Publication | undefined {
  return findPublished(context, "client").find(
    ({ listener, isNarrowed }) => listener.endpoint === "client" && !isNarrowed,
  )?.publication;
}

/** Returns the first load balancer, node port or route that overrides open to `pods`, or else to Milvus. */
export function findOverriddenWayIn(
  context: Omit<DeploymentContext<never>, "report">,
  pods?: string,
): { readonly name: string; readonly at: Span } | undefined {
  if (context.deployment.ownValues === undefined) return undefined;

  for (const table of context.tables())
    for (const row of table.rows) {
      const { through: name, origin, to } = row;
      if (name !== undefined && origin.key !== undefined && isOwn(to, pods ?? table.client.name))
        return { name, at: placeOfRow(context, table, row) };
    }
  return undefined;
}

/** The entries of a hand-written Compose file that open a role's client port to other hosts. */
export function openClientPorts({ ports }: Workload, listening: number): readonly Port[] {
  return ports
    .filter(({ via, target, at }) => via === "host" && target === listening && !isEmitted(at))
    .filter(({ address }) => !isLoopback(currentText(address)));
}

/** The Services that open an Attu with manifests of its own, beside Helm values or the operator's resource. */
export function attuOpeningsBeside(context: LintContext): readonly Opening[] {
  if (context.view.values === undefined) return [];
  const objects = objectsAround(context).filter(({ at }) => !isEmitted(at));

  return ofKind(objects, "Deployment").flatMap((deployment) => {
    const template = get(deployment, "spec", "template");
    const images = itemsAt(template, "spec", "containers").flatMap(
      (container) => textAt(container, "image") ?? [],
    );
    if (!images.some((image) => /(?:^|\/)attu(?:[:@]|$)/.test(image))) return [];

    return ofKind(objects, "Service")
      .filter((service) => get(service, "spec", "selector") && !otherNamespace(deployment, service))
      .filter((service) => hasLabels(template, get(service, "spec", "selector")))
      .flatMap((service) => exposed(knownAt(service, "spec", "type"), attuPort))
      .map(({ via, at }) => ({
        at,
        component: "attu",
        params: { service: via.replace("-", " "), name: nameOf(deployment), field: "type" },
      }));
  });
}

const attuPort = 3000;

interface Door {
  /** Such as `the load balancer`. */
  readonly door: string;
  readonly at: Span;
}

/** The load balancers, node ports and routes in YAML files that lead to Milvus or to Attu. */
export function doorsIn(context: LintContext): readonly Door[] {
  const isEntry = ({ product }: Workload, { target }: Port) =>
    product === "attu" || (product === "milvus" && target === clientPort);
  const services = [...openingsOf(context, isEntry), ...attuOpeningsBeside(context)].map(
    ({ at, params }) => ({
      door: `the ${params.service}`,
      at,
    }),
  );
  const routes = routesOf(context)
    .filter(({ port, isGuarded }) => port === clientPort && !isGuarded)
    .map(({ title, at }) => ({ door: title, at }));

  return uniqueBy([...services, ...routes, ...installedRoutes(context)], ({ at }) => at);
}

/** The Ingresses that the chart or the operator creates. */
export function installedRoutes({
  view: { values, chart },
  servers,
}: Pick<LintContext, "view" | "servers">): readonly Door[] {
  if (values === undefined) return [];

  const hasAttu = servers.some(({ product }) => product === "attu");
  const sections = chart
    ? [values, ...(hasAttu ? [values.part("attu")] : [])]
    : servers.map(({ name }) => values.part("components", name));
  return sections.flatMap((section) =>
    (["ingress", "route"] as const).flatMap((key) => {
      const isOn = chart ? section.isOn(key, "enabled") : section.take(key)?.fields !== undefined;
      const at = section.take(key, "enabled")?.keyAt ?? section.part(key).at;
      return isOn ? { door: key === "route" ? "the Route" : "the Ingress", at } : [];
    }),
  );
}
