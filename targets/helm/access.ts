/** The chart's Service and Ingress for clients. */

import { noted, type Yaml } from "../../src/compiler/artifact.ts";
import { valueAt } from "../../src/ir/value-keys.ts";
import { serviceMetadata } from "../shared/charts/access.ts";
import type { Installation } from "../shared/charts/installation.ts";
import type { Labels } from "../shared/kubernetes/layout.ts";
import { ingressAnnotations, ingressTls, nginx } from "../shared/kubernetes/routes.ts";
import type { PlannedService } from "../shared/kubernetes/services.ts";
import { metadataOf } from "../shared/kubernetes/settings.ts";
import type { ProgramValues } from "../shared/own-values/leaves.ts";
import { ownValuesIn } from "../shared/own-values/merge.ts";
import type { OwnSwitches } from "../shared/reach/own-switches.ts";

export function access(layout: Installation): Yaml {
  const {
    serviceType = "ClusterIP",
    nodePort,
    sourceRanges,
  } = layout.servesClients ? layout.options : {};
  return {
    service: {
      type: serviceType,
      port: layout.servicePort,
      nodePort,
      loadBalancerSourceRanges: sourceRanges,
      ...serviceMetadata(layout),
    },
    // The metrics port also accepts management requests, so do not publish it with the client port.
    metrics: { enabled: serviceType === "ClusterIP" },
    ingress: ingress(layout),
  };
}

/** Returns the ports of the chart's templates/service.yaml. */
export function chartService(layout: Installation): PlannedService {
  const { client, deployment, options, servicePort, fullName: name } = layout;
  const { component } = client;
  const hasMetrics =
    valueAt(deployment.ownValues?.[layout.target]?.values, ["metrics", "enabled"]) ??
    options.serviceType === "ClusterIP";

  const metrics = component.endpoints
    .filter((endpoint) => hasMetrics && endpoint.metrics !== undefined)
    .map((endpoint) => ({ endpoint, port: endpoint.port }));
  return { name, component, ports: [{ endpoint: client.endpoint, port: servicePort }, ...metrics] };
}

function ingress(layout: Installation): Yaml {
  const { ingress: wanted } = layout.options;
  if (wanted === undefined) return { enabled: false };
  const { host } = wanted;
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
    tls: ingressTls(layout) ?? [],
  };
}

export function redirection({ options }: Installation): Labels {
  return { [`${nginx}/ssl-redirect`]: String(options.ingress?.tls !== undefined) };
}

/** The keys with which own values change who connects to Milvus, and what it connects to. */
export function ownSwitches({ layout, settingsIn }: ProgramValues): OwnSwitches {
  const own = ownValuesIn(layout);
  const monitor = ["metrics", "serviceMonitor", "enabled"];
  const hasMonitor =
    valueAt(own.values, monitor) && valueAt(own.values, ["metrics", "enabled"]) !== false;
  return {
    settings: settingsIn(own),
    tei: ["tei", "enabled"],
    serviceType: ["service", "type"],
    sourceRanges: ["service", "loadBalancerSourceRanges"],
    routes: [
      ["ingress", "enabled"],
      ["route", "enabled"],
    ].filter((key) => layout.chart.reads(...key)),
    monitor: hasMonitor ? monitor : undefined,
  };
}
