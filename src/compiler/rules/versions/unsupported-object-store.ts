import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { productOf } from "../../catalog/products.ts";
import { hasFeature, lineOf } from "../../catalog/version.ts";
import { externalOf } from "../../model/queries.ts";
import { rename } from "../fixes.ts";
import { dependencyOf } from "../queries.ts";
import { defineRule, message } from "../rule.ts";
import { userYaml, values } from "../yaml-examples.ts";

/** Azure's clouds for the US government, for China and for Germany. */
const sovereign = /(?:^|\.)core\.(?:usgovcloudapi\.net|chinacloudapi\.cn|cloudapi\.de)$/;

export const unsupportedObjectStore = defineRule({
  code: "unsupported-object-store",
  severity: "error",
  summary: "the object store does not work with this Milvus version, mode or queue",
  why: "Milvus does not start, or does not find its files.",
  help: "Use another object store, such as `minio`.",
  dataWarning: dataWarnings.otherStore,
  source:
    "milvus-io/milvus scripts/standalone_embed.sh, internal/storage; milvus-io/milvus#48667, #26398, #44592, #48899",
  messages: {
    mode: message`"local" stores files on one host, where other processes of a ${"mode"} cluster cannot read them`,
    queue: message`"local" requires rocksmq or the woodpecker inside Milvus, not ${"queue"}`,
    version: message`Milvus ${"version"} does not support ${"store"}`,
    protocol: message`${"host"} is Azure Blob Storage, which does not speak S3`,
    sovereign: message`Milvus ${"version"} cannot use the sovereign Azure cloud at ${"host"}`,
    woodpecker: message`woodpecker supports Azure from Milvus ${"since"} on, not in ${"version"}`,
  },
  examples: {
    wrong: "distributed < storage local >",
    right: "storage local, rocksmq, embedded-etcd",
  },
  check({ deployment, report }) {
    const { milvusVersion: version, mode } = deployment;
    const objects = dependencyOf(deployment, "objects");
    const queue = dependencyOf(deployment, "queue");
    const at = ["dependencies", "objects"] as const;
    const fixes = [rename("minio")];
    // Pass `count: 1`, because `invalid-erasure-set` checks the member count.
    const supports = productOf(objects.product)?.supports({ version, mode, count: 1 });
    const [{ host = "" } = {}] = externalOf(deployment, "objects")?.addresses ?? [];
    if (objects.product === "s3" && /(?:^|\.)core\.windows\.net$/.test(host))
      report("protocol", {
        at,
        params: { host },
        help: "Use Milvus' client for Azure: `external azure` in a program, or else the cloud provider `azure`.",
      });
    else if (objects.product === "local") {
      if (mode === "distributed") report("mode", { at, params: { mode }, fixes });
      else if (!["rocksmq", "woodpecker"].includes(queue.product))
        report("queue", { at, params: { queue: queue.product }, fixes });
    } else if (supports === false)
      report("version", {
        at,
        params: { version, store: objects.product },
        help: "Use a newer Milvus, or another object store.",
      });
    else if (
      objects.product === "azure" &&
      sovereign.test(host) &&
      hasFeature(version, "publicAzureOnly")
    )
      report("sovereign", {
        at,
        params: { version, host },
        // Such a cluster starts, and programs for it have compiled.
        severity: "warning",
        why: "It writes segments to blob.core.windows.net, whatever the address is, so no flush succeeds.",
        help: "Use Milvus 3.0 or 2.5, or another object store.",
      });
    else if (objects.product === "azure" && queue.product === "woodpecker") {
      // Before Milvus 2.6, `unsupported-queue` already rejects woodpecker.
      const since = lineOf(version).features.woodpeckerAzure;
      if (since !== undefined && !hasFeature(version, "woodpeckerAzure"))
        report("woodpecker", {
          at,
          params: { since, version },
          why: "Woodpecker cannot write its log, so Milvus accepts no data.",
          help: `Use Milvus ${since} or newer. A new cluster can also use another message queue.`,
        });
    }
  },
  yaml: {
    via: "program",
    harm: "start",
    needs: ["version", "settings"],
    isTolerated: true,
    examples: {
      wrong: values(userYaml("common: { storageType: local }")),
      right: values(),
    },
  },
});
