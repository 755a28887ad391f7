/** Programs with all settings of `target`, also those that only `import` writes, and the starters of `init`. */
import * as fc from "fast-check";
import { starter, starterModes } from "../../src/cli/starters.ts";
import { parse } from "../../src/compiler/syntax/parse.ts";
import { oneCluster, program } from "./program.ts";
import { sampleOf } from "./runs.ts";
import { type Cluster, type Entry, type Program, printProgram, withBlock } from "./tree.ts";

function parseCluster(text: string): Cluster {
  const entriesOf = (entries): Entry[] =>
    entries.map(({ name, items }) => ({
      name: name.text,
      items: items.map(({ values, block }) => ({
        values: values.map(({ span }) => text.slice(span.start, span.end)),
        ...(block && { block: entriesOf(block.entries) }),
      })),
    }));

  const [{ name, mode, entries }] = parse({ name: "main.mvs", text }).value.clusters;
  return { name: name.text, mode: mode.text, entries: entriesOf(entries) };
}

export const starters: readonly Program[] = ["development", "production"].flatMap((environment) =>
  starterModes.flatMap((mode) =>
    ["compose", "k8s", "helm", "operator"].map((target) => ({
      clusters: [parseCluster(starter(mode, target, "shop", environment))],
    })),
  ),
);

/** Returns all starters, or in a sample one or two. Properties that differ in `turn` get others. */
export const someStarters = async (turn: number) => await sampleOf(starters, 9, turn);

/** A setting, and what the text of its cluster must match. NAME stands for the name of the cluster. */
type Setting = string | readonly [text: string, needs: RegExp];

const standalone = /^cluster \S+ standalone/;
const singleEtcd = /^(?!.*(?:etcd\(|embedded-etcd|external etcd|disk off))/s;
const standaloneInVolume = /^cluster \S+ standalone(?!.*(?:data (?:all|standalone)|disk off))/s;
const pulsar = /storage pulsar/;

const ofKubernetes: readonly Setting[] = [
  "context staging",
  "gitops flux",
  "clients namespace apps { to client }",
  'egress "192.0.2.0/24" 4317',
  "network-policies on",
  "identity off",
  "user-ids assigned",
  "tainted-nodes skip",
];

const ofCharts: readonly Setting[] = [
  ...ofKubernetes,
  "namespace chart-NAME",
  "storage-class slow",
  "service cluster-ip",
  "ingress off",
  "gateway off",
  'place all { node-label "example.com/pool" "milvus" }',
  'annotate pod all "example.com/owner" "search"',
  "label pod all team search",
  "pull-secret chart-login",
  ["claims { journal 7Gi }", pulsar],
  ["zookeepers 5", pulsar],
  ["pulsar-limits on", pulsar],
  "defaults milvusc",
];

/** What surroundings.ts does not draw. */
const settings: Readonly<Record<string, readonly Setting[]>> = {
  compose: [
    // Two clusters in one context would need different host ports.
    "context staging-NAME",
    ['service-name standalone "vectors"', standalone],
    ['container-name standalone "NAME-milvus"', standalone],
    'profiles all "vectors"',
    [
      'volume-options standalone { driver local; option "o" "bind"; option "device" "/mnt/NAME"; label "a" "b" }',
      standaloneInVolume,
    ],
    ['data-path etcd "/etcd-data"', singleEtcd],
    "data-check-script extends",
    "quick-start on",
    ["network shared { members standalone }", standalone],
    "egress anywhere",
    "shared-networks off",
    ["alias standalone search", standalone],
  ],
  k8s: [...ofKubernetes, "spare-gpu on", "claim-protection off", "pod-management ordered"],
  helm: [
    ...ofCharts,
    ["chart 5.0.19", /milvus 2\.6/],
    "spare-gpu on",
    "name-override vectors",
    "fullname-override NAME-vectors",
    'parent "shop"',
    "node-disk on",
    'values "./helm.yaml"',
    'set log.format "json"',
    "omit etcd.replicaCount off",
    'passwords "./passwords.yaml" externalS3.secretKey',
  ],
  operator: [
    ...ofCharts,
    "etcd-chart v6",
    ["pulsar-chart v2", pulsar],
    'values "./operator.yaml"',
    'set spec.components.metricInterval "60s"',
    "omit spec.components.standalone.replicas off",
    'passwords "./passwords.yaml" spec.config.kafka.saslPassword',
  ],
};

const mostSettings = Math.max(...Object.values(settings).map(({ length }) => length));

function addSettings(cluster: Cluster, chosen: readonly boolean[]): Cluster {
  const written = printProgram({ clusters: [cluster] });
  const entries = cluster.entries.map((statement) => {
    if (statement.name !== "target") return statement;

    const [{ values, block = [] }] = statement.items;
    const texts = settings[values[0]]
      .map((setting) => [setting].flat())
      .filter(([, needs], index) => chosen[index] && (needs?.test(written) ?? true))
      .map(([text]) => text.replaceAll("NAME", cluster.name));
    const added = parseCluster(`cluster a standalone < ${texts.join("; ")} >`).entries.filter(
      ({ name }) => !block.some((setting) => setting.name === name),
    );
    return withBlock("target", values, [...added, ...block]);
  });
  return { ...cluster, entries };
}

function withAllSettings(programs: fc.Arbitrary<Program>): fc.Arbitrary<Program> {
  return fc
    .tuple(programs, fc.array(fc.boolean(), { minLength: mostSettings, maxLength: mostSettings }))
    .map(([{ clusters }, chosen]) => ({
      clusters: clusters.map((cluster) => addSettings(cluster, chosen)),
    }));
}

export const wholeCluster = withAllSettings(oneCluster);
export const wholeProgram = withAllSettings(program);
