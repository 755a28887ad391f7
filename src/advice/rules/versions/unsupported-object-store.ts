import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { productOf } from "../../../catalog/products.ts";
import { hasFeature, lineOf } from "../../../catalog/version.ts";
import { rename } from "../../../compiler/passes/fixes.ts";
import { dependencyOf } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { externalOf } from "../../../ir/queries.ts";
import { userYaml, values } from "../yaml-examples.ts";

/** Azure's clouds for the US government, for China and for Germany. */
const sovereign = /(?:^|\.)core\.(?:usgovcloudapi\.net|chinacloudapi\.cn|cloudapi\.de)$/;

export const unsupportedObjectStore = defineRule({
  code: "unsupported-object-store",
  severity: "error",
  summary: "the object store doesn't work with this Milvus version, mode or message queue",
  why: "Milvus won't start, or won't find its files.",
  help: "Use another object store, such as `minio`.",
  dataWarning: dataWarnings.otherStore,
  source:
    "milvus-io/milvus scripts/standalone_embed.sh, internal/storage; milvus-io/milvus#48667, #26398, #44592, #48899",
  messages: {
    mode: message`"local" storage keeps files on one host, where the other processes of a ${"mode"} cluster can't
      read them`,
    queue: message`"local" storage only works with RocksMQ or embedded Woodpecker, not with ${"queue"}`,
    version: message`Milvus ${"version"} doesn't support ${"store"} as its object store`,
    protocol: message`${"host"} is Azure Blob Storage, which doesn't support the S3 API`,
    sovereign: message`Milvus ${"version"} can't use the Azure sovereign cloud at ${"host"}`,
    woodpecker: message`the Woodpecker message queue needs Milvus ${"since"} or later to use Azure, but this cluster
      runs ${"version"}`,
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
        help: "Use Milvus's Azure client: `external azure` in a cluster file, or the cloud provider `azure` in YAML.",
      });
    else if (objects.product === "local") {
      if (mode === "distributed") report("mode", { at, params: { mode }, fixes });
      else if (!["rocksmq", "woodpecker"].includes(queue.product))
        report("queue", { at, params: { queue: queue.product }, fixes });
    } else if (supports === false)
      report("version", {
        at,
        params: { version, store: objects.product },
        help: "Use a newer Milvus version, or another object store.",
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
        why:
          "This version always writes segments to blob.core.windows.net, whatever address you " +
          "set, so every flush will fail.",
        help: "Use Milvus 3.0 or 2.5, or another object store.",
      });
    else if (objects.product === "azure" && queue.product === "woodpecker") {
      // Before Milvus 2.6, `unsupported-queue` already rejects woodpecker.
      const since = lineOf(version).features.woodpeckerAzure;
      if (since !== undefined && !hasFeature(version, "woodpeckerAzure"))
        report("woodpecker", {
          at,
          params: { since, version },
          why: "Woodpecker won't be able to write its log, so Milvus won't accept any data.",
          help: `Use Milvus ${since} or later. For a new cluster, you can also choose another message queue.`,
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
