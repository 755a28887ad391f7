/** The dictionary's words for pods and their workloads. */

import { podSettings } from "../../../grammar/pod-fields.ts";
import { listed } from "../../base/text/lists.ts";
import {
  cloudIdentity,
  everyEffect,
  placeHead,
  probeTimes,
  replicaCount,
  replicaRange,
  resourceRanges,
  spreadKind,
  stopTimeout,
  storageClass,
  toleration,
} from "./conversions.ts";
import type { Term } from "./term.ts";
import { rangeNote } from "./topics/sizes.ts";

const place = "target TARGET > place COMPONENT";
const placeKeywords = ["node-label", "tolerate", ...podSettings.map(({ keyword }) => keyword)];
const components = "role storage attu backup";

export const workloadTerms: readonly Term[] = [
  {
    words: "nodeSelector | nodeLabels nodePool nodeGroup",
    write: `${place} > node-label $KEY $VALUE`,
  },
  {
    words: "| place placement scheduling",
    write: `${place} { … }`,
    convert: placeHead,
    keepsBlock: true,
    note: `\`place\` accepts ${listed(placeKeywords.map((keyword) => `\`${keyword}\``))}.`,
  },
  { words: "| label selector", in: "place", write: `${place} > node-label $KEY $VALUE` },
  {
    words: "tolerations | taints tolerate",
    write: `${place} > tolerate KEY VALUE`,
    convert: toleration,
    note: everyEffect,
  },
  ...podSettings.map(({ field, otherWords, keyword, argument }) => ({
    words: otherWords ? `${field} | ${otherWords}` : field,
    write: `${place} > ${keyword} $${argument}`,
  })),
  {
    words:
      "topologySpreadConstraints podAntiAffinity | topologySpread topologyKey antiAffinity zones",
    write: "ROLE > spread host",
    convert: spreadKind,
    note:
      "`spread` accepts `host` or `zone`. It is a strict constraint, so a pod stays pending if scheduling it " +
      "would make the spread uneven.",
  },
  {
    words: "resources | requests limits reservations",
    write: "ROLE > cpu 1..2; memory 4Gi..8Gi",
    convert: resourceRanges,
    note: rangeNote,
  },
  { words: "replicas | replicaCount", write: "querynode x3", convert: replicaCount },
  {
    words: "hpa | HorizontalPodAutoscaler autoscaling autoscale autoscaler minReplicas maxReplicas",
    write: "querynode x2..8",
    convert: replicaRange,
    note: "The autoscaler targets 70% of the requested CPU.",
  },
  {
    words: "env extraEnv | extraEnvVars envVars environment",
    write: 'ROLE > variables > $NAME "$VALUE"',
  },
  {
    words: "envFrom | secretKeyRef valueFrom",
    write: 'ROLE > variables > VARIABLE secret $SECRET "$KEY"',
    fields: { SECRET: "name secret" },
    note: "List each variable separately.",
  },
  {
    words: "volumeMounts | volumes extraVolumes extraVolumeMounts",
    in: "role target cluster",
    write: 'ROLE > mount "$PATH" { configmap NAME }',
    fields: { PATH: "mountPath path" },
    note: "This mounts a ConfigMap. To store data, set `disk` instead.",
  },
  {
    words: "persistence | size storage pvc volumeClaimTemplates persistentVolumeClaim",
    in: components,
    write: "ROLE > disk $SIZE",
    fields: { SIZE: "size storage" },
    separateField: "storageClass storageClassName",
    note: "With `disk off`, no data is persisted.",
  },
  {
    words: "| disk persistence pvc",
    in: "cluster target",
    write: "storage minio > disk $SIZE",
    separateField: "storageClass storageClassName",
    note: "Each data store and each role has its own `disk` setting.",
  },
  {
    words: "storageClassName | storageClass",
    write: "target TARGET > storage-class COMPONENT CLASS",
    convert: storageClass,
  },
  {
    words: "| existingClaim",
    write: "target helm > claims > existing COMPONENT $CLAIM",
  },
  {
    words: "livenessProbe | readinessProbe startupProbe probes",
    write: "ROLE > healthcheck > interval 30s; start 90s",
    convert: probeTimes,
  },
  {
    words: "terminationGracePeriodSeconds | terminationGracePeriod gracePeriod stop_grace_period",
    write: "ROLE > stop-timeout 60s",
    convert: stopTimeout,
  },
  {
    words: "imagePullSecrets | pullSecrets registrySecret",
    write: "target TARGET > pull-secret $NAME",
  },
  {
    words: "imageRegistry | mirror registryMirror repository",
    write: 'registry "$REGISTRY"',
  },
  { words: "| tag imageTag version", in: "role cluster", write: "milvus $VERSION" },
  {
    words: "serviceAccount IRSA | serviceAccountName iam iamRole roleArn useIAM workloadIdentity",
    write: 'target TARGET > identity aws "ROLE_ARN"',
    convert: cloudIdentity,
    note:
      "That gives Milvus a cloud role, and also accepts `gcp` and `azure`. You can't name the ServiceAccount, but " +
      "you can annotate it with `annotate serviceaccount roles KEY VALUE`.",
  },
  { words: "podLabels", write: "target TARGET > label pod COMPONENT $KEY $VALUE" },
  { words: "podAnnotations", write: "target TARGET > annotate pod COMPONENT $KEY $VALUE" },
  {
    words: "labels | commonLabels additionalLabels extraLabels",
    write: "target TARGET > label object COMPONENT $KEY $VALUE",
    note: "Instead of `object`, you can specify one kind, such as `pod` or `service`.",
  },
  {
    words: "annotations | annotate commonAnnotations",
    write: "target TARGET > annotate pod COMPONENT $KEY $VALUE",
    note: "Instead of `pod`, you can specify another kind, such as `service`, or `object` for all kinds.",
  },
  {
    words: "PodDisruptionBudget | pdb disruptionBudget minAvailable maxUnavailable",
    note:
      "milvusc generates a PodDisruptionBudget with `maxUnavailable: 1` for each component that has several " +
      "pods. Data stores that tolerate more failures allow more. For example, `minio(6)` allows 2.",
  },
  {
    words: "ResourceQuota | quota LimitRange",
    note:
      "Create this object yourself, using the `Quota:` line in the generated install-milvus.txt. See `milvusc " +
      "explain shared-clusters`.",
  },
  {
    words: "| activeStandby",
    write: "mixcoord x2",
    note: "The second coordinator runs as a standby.",
  },
  {
    words: "| enabled",
    note:
      "Remove this setting. Adding a statement is enough to turn its feature on, and the cluster's mode " +
      "determines which roles run.",
  },
  { words: "| openshift scc", write: "target TARGET > user-ids assigned" },
  {
    words: "| podSecurity",
    write: "target k8s > namespace NAMESPACE dedicated",
    note: "This enforces the `restricted` Pod Security level. The Helm chart's pods only meet `baseline`.",
  },
  { words: "| ephemeral-storage emptyDir", in: "role", write: "ROLE > disk $SIZE" },
  {
    words: "| class",
    in: "disk storage",
    write: "target TARGET > storage-class COMPONENT CLASS",
    convert: storageClass,
  },
  {
    words: "| role",
    in: "external to",
    write: 'target TARGET > identity aws "ROLE_ARN"',
    convert: cloudIdentity,
  },
  {
    words: "| name",
    in: "role storage target service ingress",
    note:
      "To name the deployment, use `project NAME` in `target compose`, or `release NAME` in `target helm`. To " +
      "give a component another host name, use `alias` in its block.",
  },
  { words: "| restartPolicy", note: "Remove this setting. Kubernetes always restarts these pods." },
];
