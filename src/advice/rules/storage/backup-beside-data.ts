import { backupStore } from "../../../catalog/components/backup.ts";
import { componentsOf, dependencyOf, externalOf } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { namespaceOfHost } from "../../../ir/hosts.ts";
import { namespaceOf } from "../../../ir/target-settings.ts";
import { bucketOf } from "./sharing.ts";

export const backupBesideData = defineRule({
  code: "backup-beside-data",
  severity: { development: "warning", test: "warning", production: "error" },
  summary: "backups are kept in the same object store as the data",
  why: "If you lose that storage, you'll lose both the data and its backups.",
  help: "Back up to an object store outside the cluster.",
  source: "zilliztech/milvus-backup configs/backup.yaml: the default is the bucket of Milvus",
  messages: {
    store: message`backups are stored in "${"store"}", which also stores Milvus's data`,
    bucket: message`backups are stored in bucket "${"bucket"}", which also stores Milvus's data`,
  },
  examples: {
    wrong: 'backup "0 2 * * *" { to s3 "minio:9000" { bucket "dumps"; credentials secret dumps } }',
    right:
      'backup "0 2 * * *" { to s3 "s3.example.com:443" { bucket "dumps"; credentials secret dumps } }',
  },
  check({ deployment, targets, report }) {
    const { backup, externals } = deployment;
    const [address] = externals.find(({ name }) => name === backupStore)?.addresses ?? [];
    if (backup === undefined || address === undefined) return;
    const at = ["externals", backupStore] as const;

    // Inside the cluster, the store is `minio`, `minio.NAMESPACE` or `minio.NAMESPACE.svc…`.
    const [host = ""] = address.host.split(".");
    // A member is also `minio-0.minio-headless`.
    const isMember = /^([^.]+)-\d+\.\1[^.]*$/.test(address.host);
    const isInside =
      isMember ||
      (targets.length > 0 ? targets : ["k8s"]).some((target) => {
        const namespace = namespaceOf(deployment, target);
        return namespaceOfHost(address.host, namespace) === namespace;
      });
    for (const { name, aliases } of componentsOf(deployment, dependencyOf(deployment, "objects")))
      if (isInside && [name, ...aliases].includes(host.replace(/-\d+$/, "")))
        report("store", { at, params: { store: name } });
    const isSame = externalOf(deployment, "objects")?.addresses.some(
      ({ host: one, port }) => one === address.host && port === address.port,
    );
    if (isSame && backup.bucket === bucketOf(deployment))
      report("bucket", {
        at,
        params: { bucket: backup.bucket },
        help: "Back up to a different bucket, ideally in a different object store.",
      });
  },
  yaml: {
    via: "never",
    reason:
      "It checks the `backup` statement. milvusc doesn't read the configuration of your own milvus-backup setup.",
  },
});
