/** The diagnostics that the table of who reaches what gives. */
import { defineCodes, message } from "../../../src/base/diagnostics/define.ts";

export const reachCodes = defineCodes({
  "blocked-traffic": {
    severity: "warning",
    summary: "the configuration needs a connection that the generated files block",
    background:
      "Outgoing traffic is blocked, except to the addresses in the cluster file and its overrides. A blocked " +
      "request fails, or hangs until it times out.",
    messages: {
      outbound: message`${"filter"} may block Milvus from connecting to ${"service"}`,
      scrape: message`the network policies will block metrics scraping for ${"names"} on port ${"ports"}`,
      webUi: message`the Milvus web UI will show ${"queue"} as unhealthy, because the network policies block the
        proxy from connecting to it`,
      closed: message`only pods in namespace "${"namespace"}" are allowed to connect, but \`dedicated\` blocks their
        connections`,
      inbound: message`the network policies will block connections from ${"door"} to ${"name"}`,
    },
    examples: {
      wrong:
        'cluster a standalone < milvus 2.6.27; external kafka "192.0.2.7:9092"; target k8s { } >',
      right:
        'cluster a standalone < milvus 2.6.27; external kafka "192.0.2.7:9092"; ' +
        'target k8s { egress "192.0.2.0/24" 9092 } >',
    },
  },
  "widened-access": {
    severity: "note",
    summary: "the network policies allow more pods to connect than the cluster file suggests",
    background:
      "An Ingress, Gateway or Prometheus only works if its pods can connect, and the cluster file doesn't say " +
      "which namespace they run in.",
    messages: {
      route: message`because of ${"door"}, any pod can connect to ${"name"}, although it's only exposed on
        ${"address"}`,
      monitor: message`pods in any namespace can connect to ${"ports"} of ${"names"}, so that Prometheus can scrape
        metrics`,
    },
    examples: {
      wrong:
        "cluster a standalone < milvus 2.6.27; target helm { set metrics.serviceMonitor.enabled true } >",
      right:
        "cluster a standalone < milvus 2.6.27; target helm { }; monitor { label release kps } >",
    },
  },
});
