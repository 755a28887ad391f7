import { isAtLeast } from "../../catalog/version.ts";
import { within } from "../fixes.ts";
import { addressText } from "../queries.ts";
import { defineRule, message } from "../rule.ts";

/** Since this version, Milvus checks data nodes by RPC and no longer deletes their subscriptions in Pulsar. */
const withoutDeletion = "2.4.2";
/** This version added the `/_cluster/dependencies` report, which the web UI on the metrics port displays. */
const withReport = "2.5.0";

export const multiplePulsarAddresses = defineRule({
  code: "multiple-pulsar-addresses",
  severity: "warning",
  summary: "an external Pulsar has more than one address",
  why: "Milvus also calls Pulsar's web service, and cannot build its URL from several addresses.",
  help:
    "Use one name for all brokers: Pulsar's proxy, a load balancer, or a DNS name with all " +
    "addresses.",
  source:
    "milvus-io/milvus pkg/util/paramtable/service_param.go @2.3.22, @2.6.19; " +
    "internal/datacoord/channel_manager.go @2.2.0, @2.3.22, @2.4.1; " +
    "internal/util/dependency/factory.go @2.5.27, @2.6.19",
  messages: {
    kept: message`with the additional address ${"address"}, Milvus cannot delete the messages of removed data nodes`,
    reported: message`with the additional address ${"address"}, Milvus reports the message queue as unhealthy`,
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
        why:
          "Milvus checks the queue through Pulsar's web service, and cannot build its URL from " +
          "several addresses. Messages still arrive.",
      });
  },
});
