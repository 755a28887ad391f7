import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { isAtLeast } from "../../../catalog/version.ts";
import { within } from "../../../compiler/passes/fixes.ts";
import { addressText } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";

/** Since this version, Milvus checks data nodes by RPC and no longer deletes their subscriptions in Pulsar. */
const withoutDeletion = "2.4.2";
/** This version added the `/_cluster/dependencies` report, which the web UI on the metrics port displays. */
const withReport = "2.5.0";

export const multiplePulsarAddresses = defineRule({
  code: "multiple-pulsar-addresses",
  severity: "warning",
  summary: "an external Pulsar has more than one address",
  why:
    "When a data node is removed, Milvus cleans up after it through Pulsar's " +
    "web API, and that only works with a single address.",
  help: "Use one address for all brokers, such as a Pulsar proxy, a load balancer or a shared DNS name.",
  dataWarning: dataWarnings.otherAddress,
  source:
    "milvus-io/milvus pkg/util/paramtable/service_param.go @2.3.22, @2.6.19; " +
    "internal/datacoord/channel_manager.go @2.2.0, @2.3.22, @2.4.1; " +
    "internal/util/dependency/factory.go @2.5.27, @2.6.19",
  messages: {
    kept: message`the second Pulsar address (${"address"}) will keep Milvus from cleaning up old messages`,
    reported: message`the second Pulsar address (${"address"}) will make Milvus report the message queue as unhealthy`,
  },
  examples: {
    wrong:
      'distributed < milvus 2.3.22; allow known-vulnerability "as it is"; external pulsar ' +
      '"p-0:6650", "p-1:6650" >',
    right: 'distributed < milvus 2.5.27; external pulsar "pulsar://p:6650" >',
  },
  check({ deployment, written, report }) {
    const external = deployment.externals.find(({ name }) => name === "pulsar");
    if (external === undefined) return;
    const [first, ...others] = external.addresses.map(addressText);
    // Repeats of the first address are left to `duplicate-external-address`.
    const address = others.find((one) => one !== first);
    if (address === undefined) return;
    const { milvusVersion } = deployment;
    const isKept = !isAtLeast(milvusVersion, withoutDeletion);
    if (!isKept && !isAtLeast(milvusVersion, withReport)) return;
    const path = ["externals", "pulsar"] as const;
    const at = within(written(path), address) ?? path;
    if (isKept) report("kept", { at, params: { address } });
    else
      report("reported", {
        at,
        params: { address },
        severity: "note",
        why: "Milvus's health check only works with a single address. Messages will still be delivered.",
      });
  },
  yaml: {
    via: "program",
    needs: ["version", "settings"],
    examples: {
      wrong: {
        standalone: ["MQ_TYPE: pulsar", "PULSAR_ADDRESS: pulsar://a.internal:6650,b.internal:6650"],
      },
      right: { standalone: ["MQ_TYPE: pulsar", "PULSAR_ADDRESS: pulsar://a.internal:6650"] },
    },
  },
});
