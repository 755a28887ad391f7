/** Settings of the `target` blocks of the formats for Kubernetes. */
import { helmWords, operatorWords } from "./chart-blocks.ts";
import { type Entries, entry } from "./entry.ts";
import { podSettings } from "./pod-fields.ts";

export const clusterName = { default: "the name of the cluster" };

/** A setting of every `target` block. */
export const out = entry(
  "folder where `milvusc build` writes the files for this cluster and target, relative to the cluster file",
  "FOLDER:path",
  { child: "not-inherited" },
);

/** The arguments of `annotate` and `label`: `[KIND] COMPONENT KEY VALUE`. KIND defaults to `service`. */
function forObject<const T extends "text" | "label-value">(value: T) {
  const pair = `COMPONENT:member KEY:label-key VALUE:${value}` as const;
  return `KIND:object-kind ${pair} | ${pair}` as const;
}

const egressForms = [
  "anywhere PORT:port",
  "anywhere",
  "namespace NAMESPACE:label-name PORT:port",
  "namespace NAMESPACE:label-name",
  "COMPONENT:member anywhere PORT:port",
  "COMPONENT:member anywhere",
  "COMPONENT:member namespace NAMESPACE:label-name PORT:port",
  "COMPONENT:member namespace NAMESPACE:label-name",
  "COMPONENT:member RANGE:cidr PORT:port",
  "RANGE:cidr PORT:port",
].join(" | ");

const podEntries: Entries = Object.fromEntries(
  podSettings.map(({ keyword, argument, summary }) => {
    const form: string = `${argument}:object-name`;
    return [keyword, entry(summary, form)];
  }),
);

const gitOpsForms = "argo-cd | flux | off";

/** Settings that all Kubernetes targets have in common. */
const kubernetes = {
  out,
  context: entry(
    "kubectl context that `apply`, `doctor` and the printed commands use. `--context` overrides it",
    "CONTEXT:context",
    { default: "the current context" },
  ),
  gitops: entry("the tool that installs the output folder from Git", gitOpsForms, {
    default: "`off`",
  }),
  namespace: entry("namespace of all objects", "NAMESPACE:label-name", clusterName),
  "storage-class": entry(
    "StorageClass for all PersistentVolumeClaims, or for those of one component",
    "COMPONENT:member CLASS:object-name | CLASS:object-name",
    { keyBy: ["component"], default: "the default StorageClass" },
  ),
  service: entry(
    "type of the Service that publishes `client`",
    "cluster-ip | load-balancer | node-port PORT:node-port",
    {
      default: "`cluster-ip`",
      child: "merges",
      settings: {
        "source-ranges": entry(
          "the only client addresses that the load balancer accepts (its `loadBalancerSourceRanges`)",
          "RANGES:cidr…",
          { list: "values", default: "all addresses" },
        ),
      },
    },
  ),
  ingress: entry("host name of an Ingress for gRPC clients", "off | HOST:host-name", {
    child: "merges",
    settings: {
      class: entry("IngressClass to use", "CLASS:object-name"),
      tls: entry("Secret with the TLS certificate of the Ingress", "secret SECRET:object-name"),
      rest: entry("host name for REST clients", "HOST:host-name"),
    },
  }),
  gateway: entry("host name of a Gateway API route for gRPC clients", "off | HOST:host-name", {
    child: "merges",
    settings: {
      parent: entry(
        "the Gateway that accepts the connections, and its namespace if that differs from the cluster's",
        "GATEWAY:object-name NAMESPACE:label-name | GATEWAY:object-name",
      ),
      rest: entry("host name for REST clients", "HOST:host-name"),
      ca: entry(
        "with `tls server`: the CA that signed the Milvus certificate, either a public CA (`system`) or one " +
          "in a ConfigMap (`ca.crt`)",
        "system | configmap CONFIGMAP:object-name",
      ),
    },
  }),
  clients: entry(
    "which clients the NetworkPolicies allow to connect to exposed ports. Repeat it for each group of clients",
    "all | namespace NAMESPACES:label-name… |",
    {
      default:
        "only the cluster's own namespace. With `expose client PORT` or access from outside Kubernetes, " +
        "anyone can connect",
      acceptsRisk: true,
      list: "values",
      child: "replaces-all",
      settings: {
        address: entry("addresses outside Kubernetes that may connect", "RANGE:cidr", {
          keyBy: ["range"],
        }),
        "pod-label": entry(
          "a label that the client pods must have. Without `namespace`, this selects pods in the cluster's " +
            "own namespace",
          "KEY:label-key VALUE:label-value",
          { keyBy: ["key"] },
        ),
        to: entry(
          "the only ports that these clients can reach, using the names from `expose`. This also works for " +
            "ports exposed on 127.0.0.1",
          "PORTS:text…",
          { list: "values", default: "every exposed port that isn't bound to a loopback address" },
        ),
      },
    },
  ),
  egress: entry(
    "additional addresses or pods that Milvus or another component may connect to. If you omit the port, all " +
      "TCP ports are allowed. Lindera, the Korean and Japanese tokenizer, needs `anywhere 443` to download its " +
      "dictionaries",
    egressForms,
    { keyBy: ["component", "range", "port", "namespace"] },
  ),
  "network-policies": entry(
    "whether NetworkPolicies restrict the pods of this cluster",
    "on | off",
    {
      default: "`on`",
    },
  ),
  identity: entry(
    "cloud identity for object stores without `credentials`: an IAM role, a Google service account or a client ID",
    "aws ROLE:text | gcp ACCOUNT:text | azure CLIENT:text | off",
    { default: "whichever identity the cloud assigns to the pod or its node" },
  ),
  "user-ids": entry(
    "whether pods specify fixed user and group IDs, or let the platform assign them, as OpenShift does",
    "fixed | assigned",
    { default: "`fixed`" },
  ),
  "tainted-nodes": entry(
    "whether a data store's `spread` counts tainted nodes that its pods can't run on, such as control plane nodes",
    "count | skip",
    { default: "`count`" },
  ),
  place: entry(
    "which nodes a component can run on, and the PriorityClass and RuntimeClass of its pods",
    "COMPONENT:member",
    {
      keyBy: ["component"],
      child: "merges",
      settings: {
        "node-label": entry(
          "a label that the node must have",
          "KEY:label-key VALUE:optional-text",
          {
            keyBy: ["key"],
          },
        ),
        tolerate: entry(
          "a node taint that the component tolerates",
          "KEY:label-key VALUE:text | KEY:label-key",
          {
            keyBy: ["key"],
            settings: {
              effect: entry(
                "tolerate the taint only with this effect",
                "no-schedule | prefer-no-schedule | no-execute",
                { default: "every effect" },
              ),
            },
          },
        ),
        ...podEntries,
      },
    },
  ),
  annotate: entry(
    "adds an annotation to one kind of object, such as `pod`, or to all kinds with `object`. KIND defaults to " +
      "`service`",
    forObject("text"),
    {
      details: ["With Helm and the operator, `{{ }}` in the text isn't evaluated as a template."],
      example: 'target k8s { annotate pod all "example.com/owner" "search" }',
      keyBy: ["kind", "component", "key"],
    },
  ),
  label: entry(
    "adds a label to one kind of object, such as `pod`, or to all kinds with `object`. KIND defaults to `service`",
    forObject("label-value"),
    {
      details: ["With Helm and the operator, `{{ }}` in the text isn't evaluated as a template."],
      example: "target k8s { label object all team search }",
      keyBy: ["kind", "component", "key"],
    },
  ),
  "pull-secret": entry("Secret with the credentials for pulling images", "SECRET:object-name", {
    keyBy: ["secret"],
  }),
};

/** The operator always starts the new pod first. */
const spareGpu = {
  "spare-gpu": entry(
    "whether there are enough free GPUs for one extra pod. If not, an update stops each GPU pod before " +
      "starting its replacement",
    "on | off",
    { default: "`off`" },
  ),
};

export const kubernetesBlocks = {
  k8s: entry("settings for Kubernetes manifests", "", {
    details: [
      "A build for `k8s` ignores the settings in `target helm` and `target operator`. milvusc warns about " +
        "that, unless `target k8s` is empty or has its own `out` or namespace.",
    ],
    example: "target k8s { namespace milvus; storage-class fast-ssd }",
    settings: {
      ...kubernetes,
      ...spareGpu,
      namespace: entry(
        "namespace of all objects. With `dedicated`, the restrictions apply to every pod in it. With " +
          "`existing`, no Namespace object is generated",
        "NAMESPACE:label-name dedicated | NAMESPACE:label-name existing | NAMESPACE:label-name",
        clusterName,
      ),
      version: entry(
        "oldest Kubernetes version that the manifests must support",
        "VERSION:minor-version",
        { default: "`1.30`" },
      ),
      "claim-protection": entry(
        "whether PVCs are annotated so that Argo CD and Flux won't delete them. You can't change this once a " +
          "StatefulSet exists",
        "on | off",
        { default: "`on`" },
      ),
      "pod-management": entry(
        "whether a Milvus pod with a disk is replaced even if it never became ready. You can't change this " +
          "once its StatefulSet exists",
        "parallel | ordered",
        { default: "`parallel`" },
      ),
    },
  }),
  helm: entry("settings for the Milvus Helm chart", "", {
    example: "target helm { release my-release }",
    settings: {
      release: entry("name of the release", "RELEASE:label-name", clusterName),
      chart: entry("version of the Milvus chart", "CHART:chart-version", {
        default: "the chart version that milvusc recommends for your Milvus version",
      }),
      ...kubernetes,
      ...spareGpu,
      gitops: entry(
        "the tool that installs the output folder from Git. milvusc also generates a kustomization for the chart",
        gitOpsForms,
        {
          default: "`off`",
          settings: {
            repository: entry(
              "a mirror of the chart repository, starting with `https://` or `oci://`",
              "URL:text",
              {
                default: "the official repository",
              },
            ),
          },
        },
      ),
      ...helmWords,
    },
  }),
  operator: entry("settings for the Milvus Operator", "", {
    example: "target operator { name my-release }",
    settings: {
      name: entry("name of the custom resource", "NAME:label-name", clusterName),
      ...kubernetes,
      ...operatorWords,
    },
  }),
} satisfies Entries;
