/** What the API server refuses beyond types. test/oracles/check/ asks it. */

import { textOfSpan } from "../../../base/text/source.ts";
import { apiVersions } from "../../../catalog/fields.ts";
import { resourcesOf } from "../../../view/kubernetes/resources.ts";
import { get, textAt, type YamlNode } from "../../../view/node.ts";
import type { View } from "../../../view/view.ts";
import { quoteHelp } from "../view-queries.ts";
import { walked } from "./fields.ts";
import { nodesAt } from "./nodes-at.ts";
import { handlers, headProblems, isPatched, onWhole } from "./omissions.ts";
import {
  between,
  type Demand,
  type Problem,
  problemsOf,
  repeats,
  unique,
  unless,
  where,
} from "./problems.ts";

const label = /^(?!-)[a-z\d-]{1,63}(?<!-)$/;
const subdomain = /^(?![.-])(?:[a-z\d]|(?<!\.)-|(?<![.-])\.){1,253}(?<![.-])$/;
const portName = /^(?=.*[a-z])(?!-|.*--)[a-z\d-]{1,15}(?<!-)$/;
const labelValue = /^(?![_.-])[\w.-]{0,63}(?<![_.-])$/;

function isInner(service: YamlNode | undefined): boolean {
  return (textAt(service, "type") ?? "ClusterIP") === "ClusterIP";
}

const demands = (): readonly Demand[] => [
  unless(
    `Container.name Volume.name ServicePort.name Namespace.metadata.name Service.metadata.name
    StatefulSet.metadata.name StatefulSetSpec.serviceName ObjectMeta.namespace`,
    { test: (text) => text === "" || label.test(text) },
    "isn't a valid name",
    "Use up to 63 lower-case letters, digits and `-`.",
  ),
  unless(
    `ConfigMapKeySelector.name SecretKeySelector.name ConfigMapEnvSource.name SecretEnvSource.name IngressRule.host
    IngressSpec.ingressClassName IngressTLS.secretName IngressTLS.hosts.* PersistentVolumeClaimSpec.storageClassName
    PodSpec.serviceAccountName HostAlias.hostnames.*
    ${[...apiVersions.keys()].flatMap((kind) => (/Budget/.test(kind) ? [] : `${kind}.metadata.name`)).join(" ")}`,
    { test: (text) => text === "" || subdomain.test(text.replace(/^\*\./, "")) },
    "isn't a valid name",
    "Use lower-case letters, digits, `-` and `.`.",
  ),
  where(
    `ContainerPort.name ServicePort.targetPort HTTPGetAction.port TCPSocketAction.port ServiceBackendPort.name
    NetworkPolicyPort.port`,
    ({ value }) => typeof value === "string" && value !== "" && !portName.test(value),
    "isn't a valid port name",
    "Use a number without quotes, or a name of up to 15 lower-case letters, digits and `-`.",
  ),
  unless(
    "ContainerPort.containerPort ServicePort.port HTTPGetAction.port TCPSocketAction.port GRPCAction.port",
    between(1, 65535),
    "isn't a valid port",
    "Use a number from 1 to 65535.",
  ),
  unless(
    "ContainerPort.hostPort ServicePort.targetPort ServiceBackendPort.number NetworkPolicyPort.port",
    between(0, 65535),
    "isn't a valid port",
    "Use a number from 1 to 65535.",
  ),
  unless(
    "ObjectMeta.labels.* LabelSelector.matchLabels.* ServiceSpec.selector.* PodSpec.nodeSelector.*",
    labelValue,
    "isn't a valid label value",
    "Use up to 63 letters, digits, `_`, `.` and `-`.",
  ),
  where(
    "ConfigMap.data|binaryData.* Secret.data|stringData.*",
    (_node, _owner, key) => !/^[\w.-]+$/.test(key),
    "isn't a valid key for a ConfigMap or Secret",
    "Use only letters, digits, `_`, `.` and `-`.",
  ),
  where(
    "ResourceRequirements.limits|requests.*",
    (_node, _owner, key) => !/^(?:cpu|memory|ephemeral-storage|hugepages-.+)$|\//.test(key),
    "isn't a resource that a container can request",
    "Use `cpu`, `memory`, `ephemeral-storage` or `nvidia.com/gpu`.",
  ),
  where(
    "ResourceRequirements.requests.memory|cpu",
    (_, { node }, key) => {
      const { limits, requests } = resourcesOf(node);
      return Number(requests[key as "cpu"]?.text) > Number(limits[key as "cpu"]?.text);
    },
    "is higher in `requests` than in `limits`",
    "Lower the value in `requests`, or raise the one in `limits`.",
  ),
  where(
    "ResourceRequirements.requests.*",
    (_, { node, isBroken }, key) =>
      key === "nvidia.com/gpu" && !isBroken && !get(node, "limits", key),
    "is requested without a limit",
    "Set the same number in `limits`.",
  ),
  unique(
    `PodSpec.initContainers|containers.*.name PodSpec.volumes.*.name Container.ports.*.name
    Container.volumeMounts.*.mountPath ServiceSpec.ports.*.name`,
    "Remove one of them, or correct it.",
  ),
  {
    paths: "ServiceSpec.ports.*",
    wrong: (found) =>
      repeats(
        found,
        (one) => `${textAt(one, "port") ?? one.at.start} ${textAt(one, "protocol") ?? "TCP"}`,
      ),
    problem: "has the same port twice",
    help: "Remove one of them, or correct it.",
  },
  where(
    "EnvVar.value",
    (value, { node }) => textAt(value) && get(node, "valueFrom"),
    'can\'t be combined with "valueFrom"',
    "Remove one of them.",
  ),
  where(
    "Volume",
    (volume, { isBroken }) => !isBroken && nodesAt(volume, "*").length > 2,
    "has an entry with more than one volume source",
    "Start each volume with `- name:`.",
  ),
  where(
    "Probe",
    (probe) => nodesAt(probe, handlers).length > 1,
    "has more than one probe type",
    "Keep only one of `httpGet`, `tcpSocket`, `grpc` and `exec`.",
  ),
  unless(
    "Container.livenessProbe|startupProbe.successThreshold",
    between(0, 1),
    "must be 1 for this kind of probe",
    "Remove this value.",
  ),
  unless(
    "VolumeMount.subPath KeyToPath.path",
    /^(?!\/|(?:.*\/)?\.\.(?:\/|$))/,
    "must be a path inside the volume",
    "Remove the leading `/` or the `..`.",
  ),
  where(
    `PodDisruptionBudgetSpec.minAvailable|maxUnavailable RollingUpdateDeployment.*`,
    ({ value }) => typeof value === "string" && !/^\d+%$/.test(value),
    "must be a number or a percentage",
    "Use a number without quotes, such as `1`, or a percentage such as `25%`.",
  ),
  unless(
    "MetricTarget.type",
    /^(?:Utilization|Value|AverageValue)$/,
    "isn't a known target type",
    "Use `Utilization`, `Value` or `AverageValue`.",
  ),
  where(
    "ConfigMapVolumeSource.defaultMode SecretVolumeSource.defaultMode KeyToPath.mode",
    // kubectl reads a leading zero as octal.
    ({ value, at }) => Number(value) > 0o777 && !textOfSpan(at).startsWith("0"),
    "isn't a valid file mode",
    "Start an octal mode with 0, as in `0755`.",
  ),
  unless(
    "WeightedPodAffinityTerm.weight PreferredSchedulingTerm.weight",
    between(1, 100),
    "isn't a valid weight",
    "Use a number from 1 to 100.",
  ),
  {
    ...unique("PodSpec.topologySpreadConstraints.*", "Remove one of them."),
    wrong: (found) =>
      repeats(found, (one) => `${textAt(one, "topologyKey")} ${textAt(one, "whenUnsatisfiable")}`),
    problem: "has the same key twice",
  },
  unless("HTTPIngressPath.path", /^(?:\/|$)/, "must be an absolute path", "Start it with `/`."),
  unless(
    "DeploymentSpec.replicas StatefulSetSpec.replicas",
    between(0, Infinity),
    "can't be negative",
    "Use 0 or more.",
  ),
  unless(
    "DeploymentSpec.template.spec.restartPolicy StatefulSetSpec.template.spec.restartPolicy",
    /^(?:Always)?$/,
    "must be Always here",
    "Remove this value.",
  ),
  where(
    "DeploymentStrategy.rollingUpdate",
    (_, { node }) => textAt(node, "type") === "Recreate",
    "can't be combined with the strategy type Recreate",
    "Remove `rollingUpdate`.",
  ),
  where(
    "Toleration.value",
    (value, { node }) => textAt(value) && textAt(node, "operator") === "Exists",
    "can't be combined with `operator: Exists`",
    "Remove `value`, or set `operator: Equal`.",
  ),
  where(
    "ServicePort.nodePort",
    ({ value }, { parent }) => value !== 0 && !parent?.isBroken && isInner(parent?.node),
    "only works with a Service of type NodePort or LoadBalancer",
    "Set the Service's `type` to NodePort or LoadBalancer, or remove `nodePort`.",
  ),
  {
    ...unless(
      "ServicePort.nodePort",
      { test: (text) => text === "0" || between(30000, 32767).test(text) },
      "is outside the default node port range",
      "Choose a port from 30000 to 32767.",
    ),
    isUncertain: true,
    why: "Unless your API server is configured with a different range, it will reject the Service.",
  },
  where(
    "ServiceSpec.externalTrafficPolicy",
    ({ value }, { node }) => value !== "" && isInner(node) && !get(node, "externalIPs"),
    "only works with a Service of type NodePort or LoadBalancer",
    "Set the Service's `type` to NodePort or LoadBalancer, or remove this field.",
  ),
  where(
    "ServiceSpec.clusterIP",
    ({ value }, { node }) =>
      value === "None" && /^(?:NodePort|LoadBalancer)$/.test(textAt(node, "type") ?? ""),
    "can't be None for this type of Service",
    "Remove this field, or create a second, headless Service.",
  ),
  unless(
    "ServiceSpec.clusterIP",
    /^(?:None|[\d.]*|.*:.*)$/,
    "isn't a valid IP address",
    "Use `None`, or remove this field.",
  ),
  where(
    "HorizontalPodAutoscalerSpec.minReplicas",
    ({ value }, { node }) => Number(value) > Number(textAt(node, "maxReplicas")),
    'is above "maxReplicas"',
    "Lower it, or raise `maxReplicas`.",
  ),
  where(
    "PodDisruptionBudgetSpec.minAvailable",
    (_, { node }) => get(node, "maxUnavailable"),
    'can\'t be combined with "maxUnavailable"',
    "Remove one of them.",
  ),
];

/** The operator's definition is stricter than the pods that it makes. */
const onResource = (): readonly Demand[] => [
  where(
    "ResourceRequirements.limits|requests.*",
    ({ value }, { part }) =>
      part.tool === "the operator" && typeof value === "number" && !Number.isInteger(value),
    "must be a whole number or a string",
    quoteHelp,
  ),
];

export function objectProblems(view: View): readonly Problem[] {
  const { maps } = walked(view);
  const found = problemsOf(maps, [...demands(), ...(isPatched(view) ? [] : onWhole())]);
  // The operator's resource is stored, and the pods that it describes are refused.
  const isLate = ({ part, parent }: Problem): boolean =>
    part.tool === "the operator" && !/^(?:ObjectMeta|Milvus)$/.test(parent?.type ?? "");
  const documents = view.target === "helm" ? [] : view.files.flatMap((one) => one.documents);
  return [
    ...problemsOf(maps, onResource()),
    ...found.map((one) => ({ ...one, isLate: isLate(one) })),
    ...documents.flatMap(headProblems),
  ];
}
