/** Services and Ingresses for clients: chart values where possible, separate objects for the rest. */
import { noted, type Yaml } from "../../src/emit/artifact.ts";
import type { Labels } from "../../src/emit/kubernetes/layout.ts";
import type { KubernetesObject } from "../../src/emit/kubernetes/objects.ts";
import {
  additionalObjects,
  ingressAnnotations,
  nginx,
} from "../../src/emit/kubernetes/services.ts";
import { metadataOf } from "../../src/emit/kubernetes/settings.ts";
import { type Layout, slotsOf } from "./layout.ts";
import { entryPods } from "./pods.ts";
import { partRenderer } from "./workload.ts";

export function access(layout: Layout): Yaml {
  const { serviceType, nodePort } = layout.options;
  return {
    service: {
      type: serviceType,
      port: layout.client.port,
      nodePort,
      annotations: metadataOf(layout.client.component, layout.options, "service", "annotations"),
      labels: metadataOf(layout.client.component, layout.options, "service", "labels"),
    },
    // The metrics port also accepts management requests, so do not publish it with the client port.
    metrics: { enabled: serviceType === "ClusterIP" },
    ingress: ingress(layout),
  };
}

function ingress(layout: Layout): Yaml {
  const { ingress: wanted } = layout.options;
  if (wanted === undefined) return { enabled: false };
  const { host, tls } = wanted;
  const { component } = layout.client;
  const annotations = {
    ...ingressAnnotations({ protocol: "GRPC", endpoint: layout.client.endpoint }, layout),
    ...redirection(layout),
    // Remove the chart's default, which names a port that the controller does not open.
    [`${nginx}/listen-ports-ssl`]: null,
    ...Object.fromEntries(metadataOf(component, layout.options, "ingress", "annotations") ?? []),
  };
  return {
    enabled: true,
    ingressClassName: wanted.class ?? "",
    annotations: noted(annotations, {}),
    labels: metadataOf(component, layout.options, "ingress", "labels"),
    rules: [{ host, path: "/", pathType: "Prefix" }],
    tls: tls === undefined ? [] : [{ secretName: tls, hosts: [host] }],
  };
}

function redirection({ options }: Layout): Labels {
  return { [`${nginx}/ssl-redirect`]: String(options.ingress?.tls !== undefined) };
}

/** Services, routes and CronJobs that the chart cannot create. */
export function additional(layout: Layout): readonly KubernetesObject[] {
  const { client, release, fullName } = layout;
  return additionalObjects(layout, {
    prefix: release,
    service: { name: fullName, port: layout.client.port },
    isServed: (component, { endpoint }) =>
      slotsOf(layout, "console").some((one) => one.component === component) ||
      (component === client.component && endpoint === client.endpoint),
    podLabels: (component) => entryPods(component, layout)?.labels,
    word: partRenderer(layout),
    ingressAnnotations: redirection(layout),
  });
}
