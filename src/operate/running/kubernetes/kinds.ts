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
  env: list({ name: z.string(), value: text, valueFrom: section({ secretKeyRef: reference }) }),
  envFrom: list({ secretRef: reference }),
  ports: list({ name: text, containerPort: number }),
  volumeMounts: list({ name: z.string(), mountPath: z.string() }),
  resources: section({ limits: section({ memory: text }) }),
  securityContext,
  readinessProbe: maybe(z.unknown()),
  restartPolicy: text,
});

const podSpec = z.object({
  containers: maybe(z.array(container)),
  initContainers: maybe(z.array(container)),
  securityContext,
  volumes: list({
    name: z.string(),
    hostPath: section({ path: z.string() }),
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

export const kinds = {
  pod: z.object({
    metadata,
    spec: maybe(podSpec),
    status: section({
      ...explanation,
      podIP: text,
      conditions: list({
        ...explanation,
        type: z.string(),
        status: z.string(),
        lastTransitionTime: time,
      }),
      containerStatuses,
      initContainerStatuses: containerStatuses,
    }),
  }),
  workload: z.object({
    kind: text,
    metadata,
    spec: section({ replicas: number, template: section({ spec: maybe(podSpec) }) }),
    status: section({ readyReplicas: number }),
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
export type Pod = z.infer<typeof kinds.pod>;
export type Workload = z.infer<typeof kinds.workload>;
export type Service = z.infer<typeof kinds.service>;
export type Event = z.infer<typeof kinds.event>;
