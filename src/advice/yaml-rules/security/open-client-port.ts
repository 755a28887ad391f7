import { uniqueBy } from "../../../base/text/lists.ts";
import type { Span } from "../../../base/text/source.ts";
import { clientPort } from "../../../catalog/milvus/roles.ts";
import { isLoopback } from "../../../ir/queries.ts";
import { exposed, knownAt, ofKind } from "../../../view/kubernetes/objects.ts";
import { get, itemsAt, textAt } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import type { Port, Workload } from "../../../view/view.ts";
import { hasLabels, nameOf, objectsAround, otherNamespace } from "../pods.ts";
import { routesOf } from "../routes.ts";
import type { LintContext } from "../rule.ts";
import { isEmitted, type Opening, openingsOf } from "../view-queries.ts";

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
