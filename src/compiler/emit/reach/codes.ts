/** The diagnostics that the table of who reaches what gives. */
import { defineCodes, message } from "../../../base/diagnostics/define.ts";

export const reachCodes = defineCodes({
  "blocked-traffic": {
    severity: "warning",
    summary: "the configuration needs a connection that the output does not allow",
    background:
      "Outbound traffic is closed, except to the addresses that the program and its overrides name. " +
      "A blocked request fails, or hangs until its timeout.",
    messages: {
      outbound: message`${"filter"} may keep Milvus from connecting to ${"service"}`,
      scrape: message`the network policies block the scraping of ${"names"} on port ${"ports"}`,
      webUi: message`the WebUI shows ${"queue"} as unhealthy, because the network policies keep the proxy away from it`,
      closed: message`only pods of the namespace ${"namespace"} may connect, but \`dedicated\` blocks them`,
      inbound: message`the network policies block the connections from ${"door"} to ${"name"}`,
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
    summary: "the network policies let more pods in than the program seems to say",
    background:
      "A route or a monitor works only if its pods may connect, and nothing says where they run.",
    messages: {
      route: message`${"door"} opens ${"name"} to all pods, although it is exposed only on ${"address"}`,
      monitor: message`Prometheus may reach ${"ports"} of ${"names"} from any namespace`,
    },
    examples: {
      wrong:
        "cluster a standalone < milvus 2.6.27; target helm { set metrics.serviceMonitor.enabled true } >",
      right:
        "cluster a standalone < milvus 2.6.27; target helm { }; monitor { label release kps } >",
    },
  },
});
