/** `expose`: published endpoints and their ports. */

import { nearestFix, writeFix } from "../../base/diagnostics/define.ts";
import { suggest } from "../../base/diagnostics/suggest.ts";
import type { PlannedComponent } from "../../catalog/catalog.ts";
import { clientPort } from "../../catalog/milvus/roles.ts";
import { exposableEndpoints, productOf } from "../../catalog/products.ts";
import { publicationPath } from "../../ir/origins.ts";
import { isMilvus, outsideEndpoint } from "../../ir/queries.ts";
import type { Component, Publication } from "../../ir/schema.ts";
import {
  argumentOf,
  type Bound,
  entriesOf,
  hasWord,
  kindOf,
  textArgument,
  valuesOf,
} from "../bind/bound.ts";
import { isHostName } from "../bind/evaluate.ts";
import { webUiHint, webUiName } from "../bind/hints.ts";
import type { DeployContext } from "./context.ts";
import { reportUnknownComponent } from "./networks.ts";

/**
 * Makes an exposed broker advertise an address that clients outside the cluster can reach. Uses the address in
 * `expose`, falling back to the `host` statement and then to 127.0.0.1.
 */
export function advertise(
  { cluster: { body } }: DeployContext,
  component: PlannedComponent,
): PlannedComponent {
  const product = productOf(component.product);
  const bound = body.get(`expose:${component.group}.${product?.exposable?.[0]}`);
  const outside = kindOf("host-port", argumentOf(bound, "port"));
  if (product?.advertise === undefined || outside === undefined) return component;
  const { address = "0.0.0.0", port } = outside;
  // The `host` statement accepts any text, so use it only if it is a valid host name.
  const name = textArgument(body.get("host"), "host") ?? "";
  const own = isHostName(name) ? name : "127.0.0.1";
  const host = /^(?:0\.0\.0\.0|\[::\])$/.test(address) ? own : address;
  return product.advertise(component, { host, port });
}

/** Publications, sorted by component and endpoint. By default, only the own host reaches the client port. */
export function publish(context: DeployContext, components: readonly Component[]): Publication[] {
  const { cluster, record } = context;
  const { body } = cluster;
  const attempt = body.invalid?.get("expose");
  record.written(["publications"], attempt);
  // The component that applications connect to.
  const client = components.find((one) => isMilvus(one) && serves(one, "client"));
  const publications = entriesOf(body, "expose").flatMap((bound) =>
    readExpose(context, components, client, bound),
  );
  if (!body.has("expose:client") && client !== undefined) {
    const publication: Publication = {
      component: client.name,
      endpoint: "client",
      port: clientPort,
      address: "127.0.0.1",
      isDefault: true,
    };
    const source = "the loopback address, because the cluster has no `expose client`";
    record.writtenOr(publicationPath(publication), undefined, source);
    publications.unshift(publication);
  }
  return publications.sort((a, b) => (publicationPath(a) < publicationPath(b) ? -1 : 1));
}

function serves({ endpoints }: Component, endpoint: string | undefined): boolean {
  return endpoints.some(({ name }) => name === endpoint);
}

/** Returns the endpoint that a name such as `grpc`, `console` or `minio-console` means. */
function guessEndpoint(name: string, components: readonly Component[]): string | undefined {
  const hasRestPort = components.some((component) => serves(component, "rest"));
  if (/^(?:milvus|grpc|http|api|sdk)$/.test(name) || (name === "rest" && !hasRestPort))
    return "client";

  const wanted = /^health/.test(name) ? "metrics" : name;
  return components
    .flatMap(({ group }) => exposableEndpoints(group).map((endpoint) => `${group}.${endpoint}`))
    .find((path) => path.endsWith(`.${wanted}`) || path.replace(".", "-") === wanted);
}

function readExpose(
  context: DeployContext,
  components: readonly Component[],
  client: Component | undefined,
  bound: Bound,
): Publication[] {
  const written = argumentOf(bound, "what");
  const what = kindOf("endpoint-name", written);
  if (what === undefined || written === undefined) return [];
  const { component: name } = what;
  const at = written.span;
  if (client !== undefined && webUiName.test(what.endpoint ?? name)) {
    const help = webUiHint(client.group);
    context.report("unknown-component", "unknown", { at, params: { name: written.text }, help });
    return [];
  }
  const isClient = bound.key === "expose:client";
  const group = components.filter((one) => (isClient ? one === client : one.group === name));
  const meant =
    group.length === 0 ? guessEndpoint(name, [client ?? [], components].flat()) : undefined;
  if (meant !== undefined) {
    const help =
      meant === "client"
        ? "Use `client` instead, which is the name of Milvus's port. Without `tls`, it serves both gRPC and REST."
        : `Include the component in the endpoint's name: \`${meant}\`.`;
    context.report("unknown-component", "unknown", {
      at,
      params: { name },
      help,
      fixes: [writeFix(at, meant, false)],
    });
    return [];
  }
  if (group.length === 0) {
    const span = { ...at, end: at.start + name.length };
    reportUnknownComponent(context, components, { ...written, text: name }, "client", span);
    return [];
  }
  const known = isClient ? ["client"] : exposableEndpoints(name);
  const [usual] = known;
  const asked = isClient ? usual : (what.endpoint ?? usual);
  if (asked === undefined) {
    context.report("unknown-component", "none", { at, params: { component: name } });
    return [];
  }
  const isAdvertised = asked === usual && group.some((one) => serves(one, outsideEndpoint));
  const endpoint = isAdvertised ? outsideEndpoint : asked;
  const component = group.find((one) => serves(one, endpoint));
  if (known.includes(asked) && asked === "rest" && component === undefined) {
    // A child with `tls off` can take back the `expose` of its parent.
    if (!hasWord(bound, "off"))
      context.report("unknown-component", "rest", {
        at,
        params: { component: name },
        help:
          hasWord(context.cluster.body.get("tls"), "off") || !context.cluster.body.has("tls")
            ? "Remove this statement. Without `tls`, the client port also serves REST."
            : "Remove this statement, or use a newer Milvus version. This version serves REST on the metrics port.",
      });
    return [];
  }
  if (!known.includes(asked) || component === undefined) {
    const present = known.filter((one) => group.some((member) => serves(member, one)));
    const near = suggest(asked, present);
    context.report("unknown-component", "endpoint", {
      at,
      params: { component: name, name: asked, known: present.join(", ") },
      fixes: nearestFix(at, near && { ...near, name: `${name}.${near.name}` }),
    });
    return [];
  }
  // Recorded for `off` too, so that a rule can tell a closed port from a forgotten one.
  context.record.written(publicationPath({ component: component.name, endpoint }), bound.words);

  const variable = textArgument(bound, "variable");
  return [...valuesOf(bound, "port"), ...valuesOf(bound, "more")]
    .flatMap((value) => kindOf("host-port", value) ?? [])
    .map(({ port, address }) => ({
      component: component.name,
      endpoint,
      port,
      ...(variable && { variable }),
      address,
    }));
}
