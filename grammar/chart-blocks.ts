/** Settings that only Helm and the operator have. Most describe an installation that exists already. */
import { entry } from "./entry.ts";

const fromDisk = { default: "a share of `disk`" };

const subcharts = {
  claims: entry(
    "sizes and names of PersistentVolumeClaims, to match those of an existing installation",
    "| off",
    {
      child: "merges",
      settings: {
        journal: entry("size of each Pulsar bookie's journal disk", "SIZE:quantity", fromDisk),
        ledgers: entry("size of each Pulsar bookie's ledger disk", "SIZE:quantity", fromDisk),
        zookeeper: entry("disk size for the ZooKeeper that Pulsar or Kafka uses", "SIZE:quantity", {
          default: "a share of `disk` for Pulsar, 8Gi for Kafka",
        }),
        existing: entry(
          "an existing PVC to use for a standalone instance, or for a single-replica MinIO or Kafka",
          "COMPONENT:member CLAIM:object-name",
          { keyBy: ["component"] },
        ),
      },
    },
  ),
  "pulsar-limits": entry(
    "sets memory limits for Pulsar's proxy and recovery pods, sized for the chart's JVM heaps",
    "on | off",
    { default: "`off`" },
  ),
  zookeepers: entry("number of ZooKeeper replicas for Pulsar or Kafka", "COUNT:positive", {
    default: "depends on the replicas of Pulsar or Kafka",
  }),
};

const ownValues = {
  values: entry(
    "a YAML file of Helm overrides, which are merged into the generated output",
    "FILE:path",
    {
      keyBy: ["file"],
    },
  ),
  set: entry(
    "a single Helm override, written as YAML or as lines of text",
    "KEY:value-key lines LINES:optional-text… | KEY:value-key YAML:text",
    { keyBy: ["key"], list: "values" },
  ),
  defaults: entry(
    "which defaults apply to anything that the cluster file doesn't set: milvusc's, or those of the Helm " +
      "chart or the operator",
    "milvusc | chart",
    { default: "`milvusc`" },
  ),
  omit: entry(
    "leaves a generated value out of the output. It is an error if the cluster file later produces a " +
      "different value for that key",
    "KEY:value-key off | KEY:value-key VALUE:optional-text",
    { keyBy: ["key"] },
  ),
  passwords: entry(
    "a values file that you pass at installation, relative to the output folder, and the keys that it sets. " +
      "The file must not set any other keys",
    "FILE:path KEYS:value-key…",
  ),
};

export const helmWords = {
  "name-override": entry(
    "the chart's `nameOverride`, which is used in its selectors",
    "NAME:label-name",
  ),
  "fullname-override": entry(
    "the chart's `fullnameOverride`, which is the prefix of its object names",
    "NAME:label-name",
  ),
  parent: entry(
    "the name of your own chart that has the Milvus chart as a dependency. The values are nested under `milvus`",
    "CHART:text",
  ),
  "node-disk": entry(
    "whether standalone, querynode and indexnode store disk indexes on the node's local disk, as the chart " +
      "does by default",
    "on | off",
    { default: "`off`" },
  ),
  ...subcharts,
  ...ownValues,
};

export const operatorWords = {
  "etcd-chart": entry("version of the etcd chart that the operator uses", "v6 | v8", {
    default: "`v8`",
  }),
  "pulsar-chart": entry("version of the Pulsar chart that the operator uses", "v2 | v3", {
    default: "`v3`",
  }),
  ...subcharts,
  ...ownValues,
};
