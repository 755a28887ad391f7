/** The fields that are read from single kinds of objects. */
import * as z from "zod/mini";

const maybe = z.optional;
const [text, number, flag] = [maybe(z.string()), maybe(z.number()), maybe(z.boolean())];
const time = z.nullish(z.string());
const words = maybe(z.array(z.string()));
const texts = maybe(z.record(z.string(), z.string()));
const reference = maybe(z.object({ name: text }));

function section<Shape extends z.core.$ZodLooseShape>(shape: Shape) {
  return maybe(z.object(shape));
}

function list<Shape extends z.core.$ZodLooseShape>(shape: Shape) {
  return maybe(z.array(z.object(shape)));
}

const metadata = z.object({
  name: z.string(),
  creationTimestamp: time,
  deletionTimestamp: time,
  labels: texts,
  annotations: texts,
  ownerReferences: maybe(z.readonly(z.array(z.object({ kind: z.string(), name: z.string() })))),
});

const securityContext = section({ runAsUser: number });

const container = z.object({
  name: z.string(),
  image: text,
  command: words,
  args: words,
  env: list({
    name: z.string(),
    value: text,
    valueFrom: section({
      secretKeyRef: reference,
      configMapKeyRef: section({ name: text, key: text }),
    }),
  }),
  envFrom: list({ secretRef: reference, configMapRef: reference, prefix: text }),
  ports: list({ name: text, containerPort: number }),
  volumeMounts: list({ name: z.string(), mountPath: z.string() }),
  resources: section({ limits: section({ memory: text, "ephemeral-storage": text }) }),
  securityContext,
  readinessProbe: maybe(z.unknown()),
  startupProbe: z.nullish(
    z.object({ initialDelaySeconds: number, periodSeconds: number, failureThreshold: number }),
  ),
  restartPolicy: text,
});

// A chart renders `null` for what it leaves empty.
const orNull = z.nullish;
const requirements = orNull(
  z.array(z.object({ key: z.string(), operator: z.string(), values: orNull(words) })),
);
const nodeSelector = orNull(
  z.object({
    nodeSelectorTerms: z.array(
      z.object({ matchExpressions: requirements, matchFields: requirements }),
    ),
  }),
);
const topologyTerm = z.object({ topologyKey: text });

/** The fields of a pod's `spec` that decide where it runs. */
export const scheduling = z.object({
  nodeSelector: orNull(z.record(z.string(), z.unknown())),
  tolerations: orNull(
    list({
      key: orNull(text),
      operator: orNull(text),
      value: maybe(z.unknown()),
      effect: orNull(text),
    }),
  ),
  topologySpreadConstraints: orNull(z.array(topologyTerm)),
  affinity: orNull(
    z.object({
      nodeAffinity: orNull(
        z.object({ requiredDuringSchedulingIgnoredDuringExecution: nodeSelector }),
      ),
      podAntiAffinity: orNull(
        z.object({
          requiredDuringSchedulingIgnoredDuringExecution: orNull(z.array(topologyTerm)),
          preferredDuringSchedulingIgnoredDuringExecution: orNull(
            list({ podAffinityTerm: topologyTerm }),
          ),
        }),
      ),
    }),
  ),
});

const podSpec = z.object({
  ...scheduling.shape,
  nodeName: text,
  hostNetwork: maybe(z.boolean()),
  containers: maybe(z.array(container)),
  initContainers: maybe(z.array(container)),
  securityContext,
  volumes: list({
    name: z.string(),
    hostPath: section({ path: z.string() }),
    emptyDir: section({ sizeLimit: text }),
    persistentVolumeClaim: section({ claimName: z.string() }),
  }),
});

const explanation = { reason: text, message: text };
const terminated = section({ ...explanation, exitCode: number, startedAt: time, finishedAt: time });

const containerStatuses = list({
  name: z.string(),
  ready: flag,
  started: flag,
  restartCount: number,
  state: section({
    running: section({ startedAt: time }),
    waiting: section(explanation),
    terminated,
  }),
  lastState: section({ terminated }),
});

const conditions = list({
  ...explanation,
  type: z.string(),
  status: z.string(),
  lastTransitionTime: time,
});

export const kinds = {
  node: z.object({
    metadata,
    spec: section({
      unschedulable: flag,
      taints: list({ key: z.string(), value: text, effect: text }),
    }),
    status: section({ conditions, allocatable: maybe(z.record(z.string(), z.unknown())) }),
  }),
  volume: z.object({
    metadata,
    spec: section({
      persistentVolumeReclaimPolicy: text,
      nodeAffinity: section({ required: nodeSelector }),
    }),
  }),
  pod: z.object({
    metadata,
    spec: maybe(podSpec),
    status: section({
      ...explanation,
      podIP: text,
      phase: text,
      conditions,
      containerStatuses,
      initContainerStatuses: containerStatuses,
    }),
  }),
  workload: z.object({
    kind: text,
    metadata,
    spec: section({ replicas: number, template: section({ spec: maybe(podSpec) }) }),
    status: section({ readyReplicas: number, conditions }),
  }),
  budget: z.object({
    metadata,
    spec: section({ selector: section({ matchLabels: texts, matchExpressions: requirements }) }),
    status: section({ desiredHealthy: number, expectedPods: number }),
  }),
  claim: z.object({
    metadata,
    spec: section({ storageClassName: text, volumeName: text }),
    status: section({ phase: text }),
  }),
  service: z.object({
    metadata,
    spec: section({
      clusterIP: text,
      selector: texts,
      ports: list({
        name: text,
        port: number,
        targetPort: maybe(z.union([z.number(), z.string()])),
      }),
    }),
  }),
  event: z.object({
    ...explanation,
    metadata: z.object({ creationTimestamp: time }),
    involvedObject: section({ kind: text, name: text }),
    lastTimestamp: time,
    eventTime: time,
    series: section({ lastObservedTime: time }),
  }),
  configMap: z.object({ metadata, data: texts }),
  secret: z.object({ data: texts }),
};

export type Metadata = z.infer<typeof metadata>;
export type ContainerSpec = z.infer<typeof container>;
export type Scheduling = z.infer<typeof scheduling>;
export type NodeSelector = z.infer<typeof nodeSelector>;
export type Node = z.infer<typeof kinds.node>;
export type Volume = z.infer<typeof kinds.volume>;
export type Pod = z.infer<typeof kinds.pod>;
export type DisruptionBudget = z.infer<typeof kinds.budget>;
export type Workload = z.infer<typeof kinds.workload>;
export type Service = z.infer<typeof kinds.service>;
export type Event = z.infer<typeof kinds.event>;
