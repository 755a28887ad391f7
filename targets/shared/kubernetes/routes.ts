/** Ingresses and Gateway routes, and what their controllers must know about Milvus. */

import type { Yaml } from "../../../src/compiler/artifact.ts";
import type { Endpoint } from "../../../src/ir/schema.ts";
import type { Labels, Layout } from "./layout.ts";
import { type KubernetesObject, object } from "./objects.ts";
import { metadataOf } from "./settings.ts";

/** A host name that an Ingress forwards to an endpoint. */
export interface Route {
  readonly host: string;
  readonly protocol: "GRPC" | "HTTP";
  readonly endpoint: Endpoint;
  /** The Service for the endpoint, with its port. */
  readonly backend: { readonly name: string; readonly port: number | undefined };
}

export const nginx = "nginx.ingress.kubernetes.io";

const alb = "alb.ingress.kubernetes.io";

/** Annotations that tell ingress-nginx and AWS the protocol. Other controllers read `appProtocol` of the Service. */
export function ingressAnnotations(
  { protocol, endpoint }: Pick<Route, "protocol" | "endpoint">,
  layout: Layout,
): Labels {
  const { deployment, options } = layout;
  const isSecure = deployment.tls !== "off";
  const mebibytes = Math.ceil((endpoint.maxRequestBytes ?? 0) / 2 ** 20);
  if (options.ingress?.class === "alb")
    return {
      [`${alb}/backend-protocol`]: isSecure ? "HTTPS" : "HTTP",
      [`${alb}/backend-protocol-version`]: protocol === "GRPC" ? "GRPC" : "HTTP1",
      [`${alb}/listen-ports`]: '[{"HTTPS":443}]',
      // Connects to the pods directly. The default needs a Service of type NodePort.
      [`${alb}/target-type`]: "ip",
    };
  return {
    [`${nginx}/backend-protocol`]: isSecure ? `${protocol}S` : protocol,
    // nginx's default limit of 1 MiB per request is too small for vectors.
    [`${nginx}/proxy-body-size`]: `${Math.max(64, mebibytes)}m`,
    ...(isPassedThrough(layout) && { [`${nginx}/ssl-passthrough`]: "true" }),
  };
}

/** With `tls mutual`, the client's certificate must reach Milvus, unless the controller was given one of its own. */
export function isPassedThrough({ deployment, client, options }: Layout): boolean {
  const written = metadataOf(client.component, options, "ingress", "annotations");
  return deployment.tls === "mutual" && !written?.has(`${nginx}/proxy-ssl-secret`);
}

/** `spec.tls` of an Ingress. Both Ingresses share the Secret, so cert-manager must find both host names here. */
export function ingressTls({ options: { ingress } }: Layout): readonly Yaml[] | undefined {
  if (ingress?.tls === undefined) return undefined;
  const { host, rest = host, tls } = ingress;
  return [{ hosts: [...new Set([host, rest])], secretName: tls }];
}

/** Creates an Ingress for a single host name. gRPC and REST cannot share one, as the protocol is set per Ingress. */
export function ingressObject(
  name: string,
  route: Route,
  layout: Layout,
  { labels, annotations }: { readonly labels?: Labels; readonly annotations?: Labels } = {},
): KubernetesObject {
  const { host, backend } = route;
  const { class: ingressClassName, tls } = layout.options.ingress ?? {};
  const service = { name: backend.name, port: { number: backend.port } };
  return object("Ingress", name, layout, {
    labels,
    annotations: { ...ingressAnnotations(route, layout), ...annotations },
    spec: {
      ingressClassName,
      tls:
        route.protocol === "GRPC"
          ? ingressTls(layout)
          : tls && [{ hosts: [host], secretName: tls }],
      rules: [{ host, http: { paths: [{ path: "/", pathType: "Prefix", backend: { service } }] } }],
    },
  });
}

/** Creates a Gateway API route for one host name. TLS is configured on the Gateway, not here. */
export function gatewayRoute(
  name: string,
  { host, protocol, backend }: Omit<Route, "endpoint">,
  layout: Layout,
  labels?: Labels,
): KubernetesObject {
  const kind = protocol === "GRPC" ? "GRPCRoute" : "HTTPRoute";
  return object(kind, name, layout, {
    labels,
    spec: {
      parentRefs: [layout.options.gateway?.parent],
      hostnames: [host],
      rules: [{ backendRefs: [{ name: backend.name, port: backend.port }] }],
    },
  });
}

/** Makes the Gateway use TLS towards these Services. The certificate of Milvus must be valid for the gRPC host name. */
export function backendTlsPolicies(
  services: readonly string[],
  layout: Layout,
  labels?: Labels,
): readonly KubernetesObject[] {
  const { gateway } = layout.options;
  if (gateway?.authority === undefined || layout.deployment.tls === "off") return [];
  const { configMap } = gateway.authority;
  const trusted =
    configMap === undefined
      ? { wellKnownCACertificates: "System" }
      : { caCertificateRefs: [{ group: "", kind: "ConfigMap", name: configMap }] };
  // Gateways need to support only one target in a policy.
  return [...new Set(services)].map((name) =>
    object("BackendTLSPolicy", name, layout, {
      labels,
      spec: {
        targetRefs: [{ group: "", kind: "Service", name }],
        validation: { ...trusted, hostname: gateway.host },
      },
    }),
  );
}

/** The Ingress classes of GKE. */
export const gkeClasses: readonly string[] = ["gce", "gce-internal"];

/** GKE and Traefik read the protocol from annotations of the Service. `ports` are those that an Ingress leads to. */
export function serviceAnnotations(
  ports: readonly { readonly name: string; readonly isGrpc: boolean }[],
  { deployment, options }: Layout,
): Labels | undefined {
  const className = options.ingress?.class ?? "";
  if (ports.length === 0) return undefined;
  if (gkeClasses.includes(className)) {
    const protocols = ports.map(({ name, isGrpc }) => [name, isGrpc ? "HTTP2" : "HTTPS"]);
    return { "cloud.google.com/app-protocols": JSON.stringify(Object.fromEntries(protocols)) };
  }
  if (className !== "traefik") return undefined;
  const scheme = "traefik.ingress.kubernetes.io/service.serversscheme";
  if (deployment.tls !== "off") return { [scheme]: "https" };
  return ports.some(({ isGrpc }) => isGrpc) ? { [scheme]: "h2c" } : undefined;
}
