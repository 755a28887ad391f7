import { backupStore } from "../../catalog/components/backup.ts";
import { namespaceOfHost } from "../../model/hosts.ts";
import { namespaceOf } from "../../model/target-settings.ts";
import { componentsOf, dependencyOf, externalOf } from "../queries.ts";
import { defineRule, message } from "../rule.ts";
import { bucketOf } from "./sharing.ts";

export const backupBesideData = defineRule({
  code: "backup-beside-data",
  severity: { development: "warning", test: "warning", production: "error" },
  summary: "backups are in the object store that they protect",
  why: "Losing that storage destroys both the data and its backups.",
  help: "Use an object store outside of the cluster.",
  source: "zilliztech/milvus-backup configs/backup.yaml: the default is the bucket of Milvus",
  messages: {
    store: message`the backups are stored in "${"store"}", together with the data of Milvus`,
    bucket: message`the backups are stored in the same bucket as the data of Milvus: "${"bucket"}"`,
  },
  examples: {
    wrong: 'backup "0 2 * * *" { to s3 "minio:9000" { bucket "dumps" } }',
    right: 'backup "0 2 * * *" { to s3 "s3.example.com:443" { bucket "dumps" } }',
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
        help: "Use another bucket, ideally in another object store.",
      });
  },
  yaml: {
    via: "never",
    reason:
      "It is about the statement `backup`. The configuration of a hand-written milvus-backup is not read.",
  },
});
