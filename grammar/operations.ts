/** The statements for operating a cluster: `monitor`, `backup` and `log-files`. */
import {
  after,
  ca,
  cpu,
  credentials,
  image,
  logging,
  memory,
  newValue,
  stopTimeout,
  variables,
} from "./component-settings.ts";
import { entry, orEnv } from "./entry.ts";

const monitorTool = (name: string) =>
  entry(`Compose: settings for the ${name} container`, "", {
    child: "merges",
    settings: { image, cpu, memory, "stop-timeout": stopTimeout, after },
  });

export const monitor = entry(
  "metrics, a dashboard and alerts. milvusc deploys Prometheus and Grafana, or on Kubernetes uses your " +
    "existing ones",
  "| off",
  {
    example: "monitor; expose grafana 127.0.0.1:3000",
    child: "merges",
    settings: {
      alert: entry(
        "webhook URL to send alerts to. Slack, Discord and Microsoft Teams webhooks work too",
        orEnv("URL:url"),
        { default: "none, so alerts only appear in Grafana", holds: "webhook" },
      ),
      from: entry(
        "Kubernetes: the namespace that your Prometheus runs in",
        "NAMESPACE:label-name",
        {
          default: "`monitoring`",
          settings: {
            "pod-label": entry(
              "a label that pods must have to read the metrics",
              "KEY:label-key VALUE:label-value",
              { keyBy: ["key"], default: "app.kubernetes.io/name=prometheus" },
            ),
          },
        },
      ),
      label: entry(
        "Kubernetes: a label that your Prometheus requires on its rules and monitors",
        "KEY:label-key VALUE:label-value",
        { keyBy: ["key"] },
      ),
      prometheus: monitorTool("Prometheus"),
      grafana: monitorTool("Grafana"),
      alertmanager: monitorTool("Alertmanager"),
    },
  },
);

const backupCredentials = {
  ...credentials("the `identity` of the `target` block, if it is for the same cloud", [newValue]),
  ...entry(
    "access keys: from an existing Secret, supplied at installation (`given`), or set directly. With `identity`, " +
      "the backup job uses the cloud identity of its pod or host instead",
    "secret SECRET:object-name | identity | given |",
    { acceptsRisk: true },
  ),
};

export const backup = entry(
  "backs up all collections to a folder or an object store. Without a schedule, you start each backup manually",
  "off | SCHEDULE:schedule |",
  {
    details: [
      "With Helm and the operator, only one cluster per namespace can have backups, because the CronJob is " +
        "always named `backup`.",
    ],
    example:
      'backup "0 2 * * *" { keep 7; to s3 "s3.example.com:443" { bucket dumps; credentials secret "dumps" } }',
    child: "merges",
    settings: {
      keep: entry(
        "number of backups to keep. Older ones are deleted after each backup",
        "COUNT:positive",
        {
          default: "all",
        },
      ),
      deadline: entry(
        "time limit after which a backup is stopped and counts as failed",
        "TIME:duration",
        {
          default: "the longest interval between two backups, but at least 24 hours",
        },
      ),
      to: entry(
        "where to store backups: an object store outside the cluster, or a folder on the Compose host. Milvus " +
          "is stopped during a backup to a folder. A child cluster can omit the destination and give only the " +
          "block",
        "s3 ENDPOINT:endpoint | gcs ENDPOINT:endpoint | | azure ENDPOINT:endpoint | FOLDER:folder",
        {
          child: "merges",
          settings: {
            bucket: entry(
              "bucket for the backups. They are stored in a folder named after the cluster, so clusters with " +
                "the same name need different buckets",
              "BUCKET:bucket",
            ),
            region: entry("region of the object store", "REGION:text"),
            tls: entry("whether to connect to the object store with TLS", "on | off", {
              default: "`on` for port 443, otherwise `off`",
              settings: { ca },
            }),
            credentials: backupCredentials,
          },
        },
      ),
      image,
      cpu,
      memory,
      logging,
      variables,
    },
  },
);

export const logFiles = entry(
  "writes Milvus logs to files that are kept when containers are replaced, with one folder per process",
  "| off",
  {
    default: "none, so Milvus only logs to standard output",
    example: "log-files { max-size 100m; keep 10 }",
    child: "merges",
    settings: {
      "max-size": entry(
        "size at which a file is rotated, rounded up to whole MiB",
        "SIZE:log-size",
        {
          default: "the Milvus default, 300 MiB",
        },
      ),
      keep: entry("number of rotated files to keep for each process", "COUNT:positive", {
        default: "the Milvus default, 20",
      }),
      folder: entry("Compose: a folder on the host", "FOLDER:folder", { default: "a volume" }),
      disk: entry("Kubernetes: size of the PVC", "AMOUNT:quantity", {
        default: "10Gi for a standalone instance, otherwise 50Gi",
      }),
      "storage-class": entry(
        "Kubernetes: StorageClass for the PVC. A distributed cluster needs one that supports ReadWriteMany",
        "CLASS:object-name",
        { default: "the same as the standalone instance's other PVC" },
      ),
      claim: entry("Kubernetes: an existing PVC, instead of a new one", "CLAIM:object-name"),
    },
  },
);
