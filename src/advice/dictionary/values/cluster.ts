/** The values for goals, sizes, placement and targets. */
import type { ValueRow } from "./row.ts";

function describeLoss(unit: string): string {
  return `This plans for the loss of one of three ${unit}s. If you have five, write \`survive ${unit} of 5\`.`;
}

const oneClusterEach =
  "Give each environment its own cluster, as in `cluster dev standalone extends base < … >`, and put the " +
  "shared settings in `cluster base < … >`. See `milvusc explain environments`.";

export const clusterRows: readonly ValueRow[] = [
  {
    words: "survive",
    when: /\b(?:azs?|zones?|racks?|dc|data-?cent\w+)\b/,
    write: "survive zone",
    note: `A rack or data center counts as a zone if its nodes have their own zone label. ${describeLoss("zone")}`,
  },
  {
    words: "survive",
    when: /\b(?:hosts?|servers?|vms?|disks?)\b|(?:\d|one|two) (?:node|machine)|node[ -](?:fail|loss)/,
    write: "survive host",
    note: describeLoss("host"),
  },
  { words: "survive", when: /\b(?:pod|container|crash|restart)/, write: "survive process" },
  {
    words: "survive",
    when: /\b(?:region|site|cluster)/,
    note: "To survive that kind of failure, you need a second cluster. See `milvusc explain standby`.",
  },
  {
    words: "survive",
    when: /\bpower/,
    write: "environment production",
    note: "`milvusc check` will then report every data store that can lose writes in a power failure.",
  },
  { words: "vectors", when: /^([\d.]+) million$/, write: "workload > vectors $1M" },
  { words: "vectors", when: /^([\d.]+) billion$/, write: "workload > vectors $1G" },
  ...Object.entries({
    float32: /^(?:DataType\.)?(?:float|fp32|float_?vector)$/i,
    float16: /^(?:DataType\.)?(?:fp16|half|float16(?:_?vector)?)$/i,
    bfloat16: /^(?:DataType\.)?(?:bf16|bfloat16(?:_?vector)?)$/i,
    int8: /^(?:DataType\.)?int8(?:_?vector)?$/i,
    binary: /^(?:DataType\.)?binary(?:_?vector)?$/i,
  }).map(([type, when]) => ({
    words: "type datatype dtype precision",
    in: "workload",
    when,
    write: `HERE > type ${type}`,
  })),
  {
    words: "dim",
    in: "workload",
    when: /^\d+\W+(\d+)/,
    note:
      "Add a named workload for each vector field, as in `workload images { vectors 5M; dim $1 }`. Their " +
      "sizes are added together.",
  },
  { words: "nbits", in: "index", when: /^(\d+)$/, write: "HERE > bits $1" },
  { words: "sqType", in: "index", when: /^"?(?:SQ|FP|BF)(\d+)U?"?$/i, write: "HERE > bits $1" },
  {
    words: "refine",
    in: "index",
    when: /^(?:true|on)$/i,
    note:
      "Give the number of bits in the index's `refine_type`, as in `refine 16` for FP16. The Milvus default " +
      "is `refine 32`.",
  },
  {
    words: "sparse",
    in: "workload",
    when: /^bm25\b/i,
    write: "HERE > bm25 on",
    note: "This is for full-text search. Also give the size of each row's text, as in `scalars 1Ki`.",
  },
  {
    words: "collection field",
    in: "workload",
    when: /^([a-z][a-z\d-]*) (?:vectors|dim)\b/,
    note:
      "Put these settings in a separate named workload, as in `workload $1 { … }`. The sizes of all workloads " +
      "are added together.",
  },
  {
    words: "collection",
    in: "cluster",
    when: /^([a-z][a-z\d-]*) vectors (\d+[kMG]?) dim (\d+)\b/,
    write: "workload $1 > vectors $2; dim $3",
    note: "This only sizes the cluster. Create the collection itself with a Milvus client.",
  },
  {
    words: "collection",
    in: "cluster",
    when: /^([a-z][a-z\d-]*) (?:vectors|dim)\b/,
    write: "workload $1 > vectors COUNT; dim COUNT",
    note: "This only sizes the cluster. Create the collection itself with a Milvus client.",
  },
  {
    words: "gpu",
    in: "role",
    when: /\b(?:device|device[_-]?ids?|ids?|index) (\d+)$/i,
    write: 'HERE > gpu devices "$1"',
    note: "You can only choose a specific device on Compose.",
  },
  { words: "gpu", in: "role", when: /^(?:|on|true|yes|all|nvidia)$/, write: "HERE > gpu 1" },
  {
    words: "node on runOn selector",
    in: "role storage cluster",
    when: /^(?:labels? |selector )?(?!min |max )([a-z][\w./-]*)[ =]([a-z][\w.-]*)$/,
    write: 'target TARGET > place COMPONENT > node-label "$1" $2',
  },
  {
    words: "arch architecture platform",
    when: /\b(arm64|amd64)$/,
    write: 'target TARGET > place COMPONENT > node-label "kubernetes.io/arch" $1',
    note: "On Compose, Docker uses the host's architecture, unless `compose.override.yaml` sets `platform`.",
  },
  {
    words: "image",
    when: /^(?:registry|mirror|from|prefix) ([\w.:/-]+)$/,
    write: 'registry "$1"',
  },
  {
    words: "target platform",
    in: "cluster",
    when: /^(?:openshift|okd)\b/i,
    write: "target k8s > user-ids assigned",
  },
  { words: "target", in: "cluster", when: /^argo/i, write: "target k8s > gitops argo-cd" },
  { words: "target", in: "cluster", when: /^flux/i, write: "target k8s > gitops flux" },
  {
    words: "target platform cloud provider",
    in: "cluster",
    when: /^(?:eks|gke|aks|aws|gcp|azure|k3s|kind|minikube)\b/i,
    write: "target k8s",
    note: "For cloud-specific settings, see `milvusc explain clouds`.",
  },
  { words: "version", in: "helm", when: /^([3-9]\.\d+\.\d+)$/, write: "HERE > chart $1" },
  { words: "name", in: "helm", when: /^([a-z][a-z\d-]*)$/, write: "HERE > release $1" },
  {
    words: "name projectName prefix",
    in: "compose",
    when: /^([a-z][a-z\d_-]*)$/,
    write: "HERE > project $1",
  },
  {
    words: "values",
    in: "helm operator",
    when: /^(?!file )\S+ /,
    write: "HERE > set KEY VALUE",
    note:
      "Repeat this for each key, using dots for nested keys. To read the values from a file, use `values " +
      '"own.yaml"`.',
  },
  { words: "restart", when: /^(?:|on|true|yes)$/, write: "target compose > restart always" },
  {
    words: "log logging logFormat",
    when: /^(?=.*\bjson(?!-)).*\b(debug|info|warn|error)\b/,
    write: "config > log.level $1; log.format json",
  },
  {
    words: "log logging logFormat format",
    when: /^(?:format )?json$/,
    write: "config > log.format json",
  },
  {
    words: "alert alerting alertmanager webhook slack notify",
    in: "cluster monitor",
    when: /https?:\/\/|^(?:on|true|slack|e?mail|webhook)\b/,
    write: "monitor > alert env ALERT_URL",
    note: "Set that environment variable to your webhook URL. See `milvusc explain monitoring`.",
  },
  {
    words: "environment environments env profile stage overlay when if",
    in: "cluster",
    when: /^(?:env\w* )?(?:dev(?:elopment)?|local|test(?:ing)?|ci|qa|uat|stag(?:e|ing)|(?:pre-?)?prod(?:uction)?) \S/,
    note: oneClusterEach,
  },
  {
    words: "dev development staging prod production",
    in: "cluster",
    when: /\S \S/,
    note: oneClusterEach,
  },
  {
    words: "environment",
    in: "cluster",
    when: /^(?:ci|qa|uat|pre-?prod)$/,
    write: "environment test",
  },
  {
    words: "environment",
    in: "cluster",
    when: /^(?:local|laptop|demo)$/,
    write: "environment development",
  },
  {
    words: "copies",
    in: "querynode streamingnode group",
    when: /^[1-9]$/,
    note:
      "If you use resource groups, put `default` in each group that should load an in-memory replica. See " +
      "`milvusc explain groups`.",
  },
  {
    words: "size profile preset tier",
    in: "cluster",
    when: /^(?:tiny|minimal|small|medium|large)$/,
    write: "workload > vectors COUNT; dim COUNT",
    note: "milvusc calculates the sizes from your data.",
  },
  {
    words: "workload",
    when: /^(\d+[kMG]) (?:vectors )?(?:x ?|dim )?(\d+)\b/,
    write: "workload > vectors $1; dim $2",
  },
  {
    words: "querynode datanode proxy",
    when: /^auto(?:scal\w+)?$/,
    note: "On Kubernetes, a replica range such as `x2..8` adds an autoscaler.",
  },
  {
    words: "querynode",
    in: "cluster",
    when: /^(?:group )?(?!replica|scale|count|auto|gpu|with)([a-z]{3,}) (x[1-9]\d*)\b/,
    write: "group $1 > querynode $2",
    note: "This creates a resource group. Move the node's settings into the group too.",
  },
  {
    words: "group resourceGroup",
    in: "role",
    when: /^([a-z][a-z\d-]*)$/,
    write: "group $1 > querynode x2",
  },
  {
    words: "cache localDisk scratch",
    in: "role",
    when: /^(?:disk )?(\d+[GT]i)$/,
    write: "HERE > disk $1",
  },
  {
    words: "standby",
    in: "cluster",
    when: /^(?:of|for) ([a-z][a-z\d-]*)$/,
    write: "standby-of $1",
  },
  ...["query", "data", "streaming"].map((kind) => ({
    words: kind,
    in: "cluster",
    when: /^(x[1-9]\d*)\b/,
    write: `${kind}node $1`,
  })),
  {
    words: "nodePool nodeGroup pool node",
    in: "role storage cluster",
    when: /^([a-z][a-z\d-]+)(?<!^x\d+)$/,
    write: "target TARGET > place COMPONENT > node-label KEY $1",
    note: "To find the label key that contains the pool name, run `kubectl get nodes --show-labels`.",
  },
  {
    words: "instance instanceType machine machineType",
    when: /^([a-z]\w*[._-][\w.-]*\w)$/i,
    write: 'target TARGET > place COMPONENT > node-label "node.kubernetes.io/instance-type" $1',
  },
  {
    words: "monitor monitoring metrics prometheus",
    in: "cluster monitor",
    when: /^(?:on )?(?:prometheus )?namespace ([a-z][a-z\d-]*)$/,
    write: "monitor > from $1",
  },
  {
    words: "monitoring observability",
    in: "cluster",
    when: /\blabels? ([a-z][\w./-]*) (\w[\w.-]*)/,
    write: 'monitor > label "$1" "$2"',
    note: "This generates PodMonitors and alerts with that label. See `milvusc explain monitoring`.",
  },
  {
    words: "security hardening",
    in: "cluster role",
    when: /non-?root|run-?as|read-?only/i,
    note:
      "Remove this setting. With `target k8s`, the pods already run as non-root and meet the `restricted` Pod " +
      "Security level. To use other user IDs, see `milvusc explain own-settings`.",
  },
  {
    words: "namespace",
    in: "helm operator",
    when: /^([a-z][a-z\d-]*) existing$/,
    write: "target k8s > namespace $1 existing",
  },
  {
    words: "tenant",
    in: "cluster",
    when: /^/,
    note:
      "Give each tenant its own cluster or `group`. See `milvusc explain tenants` and `milvusc explain " +
      "groups`.",
  },
  {
    words: "roles",
    in: "cluster",
    when: /^x[1-9]\d*\b/,
    note: "Remove the number, and set a replica count on each role instead, as in `proxy x2; querynode x3`.",
  },
  {
    words: "min max",
    in: "role",
    when: /^\d+$/,
    note: "Put the minimum and maximum after the role's name, as in `querynode x2..8`.",
  },
  {
    words: "output outDir dir folder",
    in: "target",
    when: /^([\w./-]+)$/,
    write: 'HERE > out "$1"',
  },
];
