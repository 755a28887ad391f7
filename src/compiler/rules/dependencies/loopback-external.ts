import { isOwnHost } from "../../model/hosts.ts";
import { peerName } from "../../model/replication.ts";
import { dialledHosts } from "../dialled.ts";
import { within } from "../fixes.ts";
import { defineRule, message } from "../rule.ts";

export const loopbackExternal = defineRule({
  code: "loopback-external",
  severity: "error",
  summary: "an external service's address points to Milvus's own container",
  why: "Milvus would connect to its own container and never reach the service.",
  help: "Use a host name or address that can be reached from other containers.",
  source: "milvus-io/milvus#44300, #16844",
  messages: {
    own: message`the address "${"address"}" points to Milvus's own container, not to the external service`,
    dialled: message`Milvus tries to reach ${"what"} at ${"host"}, but that address points to its own container`,
  },
  examples: {
    wrong: 'external kafka "localhost:9092"',
    right: 'external kafka "host.docker.internal:9092"',
  },
  check({ deployment, written, report }) {
    for (const { name, addresses } of deployment.externals) {
      const own = addresses.find(({ host }) => isOwnHost(host));
      // `invalid-standby` reports the address of the other site.
      if (own === undefined || name === peerName) continue;
      const address = `${own.host}:${own.port}`;
      const at = ["externals", name] as const;
      report("own", { at: within(written(at), address) ?? at, params: { address } });
    }
  },
  yaml: {
    via: "view",
    harm: "start",
    examples: {
      wrong: { standalone: "ETCD_ENDPOINTS: localhost:2379" },
      right: {},
    },
    check(context) {
      for (const { role, store, address, host, what } of dialledHosts(context)) {
        if (!isOwnHost(host)) continue;
        const variable = addressVariables[store.product] ?? "MINIO_ADDRESS";
        context.report("dialled", {
          at: address?.at ?? role.at,
          component: store.product,
          params: { what, host },
          help: address?.at
            ? undefined
            : `Set ${variable} in \`${context.spell("variables", role)}\`.`,
          // `helm --set` or a second values file may complete it, and another address may answer.
          severity: role.isInstalled || store.addresses.length > 1 ? "warning" : undefined,
        });
      }
    },
  },
});

const addressVariables: Readonly<Record<string, string>> = {
  etcd: "ETCD_ENDPOINTS",
  pulsar: "PULSAR_ADDRESS",
  kafka: "KAFKA_BROKER_LIST",
};
