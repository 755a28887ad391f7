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
        journal: entry("size of the journal of a Pulsar bookie", "SIZE:quantity", fromDisk),
        ledgers: entry("size of the ledgers of a Pulsar bookie", "SIZE:quantity", fromDisk),
        zookeeper: entry("size of the disk of Pulsar's or Kafka's ZooKeeper", "SIZE:quantity", {
          default: "a share of `disk` for Pulsar, 8Gi for Kafka",
        }),
        existing: entry(
          "a PVC that you created, for a standalone, a single MinIO or a single Kafka",
          "COMPONENT:member CLAIM:object-name",
          { keyBy: ["component"] },
        ),
      },
    },
  ),
  "pulsar-limits": entry(
    "memory limits for Pulsar's proxy and recovery pod, which fit the chart's heaps",
    "on | off",
    { default: "`off`" },
  ),
  zookeepers: entry("replicas of Pulsar's or Kafka's ZooKeeper", "COUNT:positive", {
    default: "depends on the replicas of Pulsar or Kafka",
  }),
};

const ownValues = {
  values: entry("a YAML file with your own values, which are merged into the output", "FILE:path", {
    keyBy: ["file"],
  }),
  set: entry(
    "one own value, as YAML or as the lines of a text",
    "KEY:value-key lines LINES:optional-text… | KEY:value-key YAML:text",
    { keyBy: ["key"], list: "values" },
  ),
  defaults: entry(
    "whose defaults apply where the program is silent: those of milvusc, or those of the chart or the operator",
    "milvusc | chart",
    { default: "`milvusc`" },
  ),
  omit: entry(
    "a value of the program that is not written. It is an error once the program gives another",
    "KEY:value-key off | KEY:value-key VALUE:optional-text",
    { keyBy: ["key"] },
  ),
  passwords: entry(
    "a file that you pass at installation, relative to the output, and the keys that it sets. It may have no other",
    "FILE:path KEYS:value-key…",
  ),
};

export const helmWords = {
  "name-override": entry(
    "the chart's `nameOverride`, which is in its selectors",
    "NAME:label-name",
  ),
  "fullname-override": entry(
    "the chart's `fullnameOverride`, with which the names of its objects start",
    "NAME:label-name",
  ),
  parent: entry(
    "the name of a chart of yours that has Milvus' chart as a dependency. The values go below `milvus`",
    "CHART:text",
  ),
  "node-disk": entry(
    "whether standalone, querynode and indexnode keep disk indexes on their node, as in the chart's own values",
    "on | off",
    { default: "`off`" },
  ),
  ...subcharts,
  ...ownValues,
};

export const operatorWords = {
  "etcd-chart": entry("version of the operator's chart for etcd", "v6 | v8", { default: "`v8`" }),
  "pulsar-chart": entry("version of the operator's chart for Pulsar", "v2 | v3", {
    default: "`v3`",
  }),
  ...subcharts,
  ...ownValues,
};
