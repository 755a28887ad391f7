/** The fields that Compose, Kubernetes and the Milvus operator accept, from scripts/generate-fields.mjs. */
import { composeTable, kubernetesTable, operatorTable } from "./generated/field-tables.ts";

export interface Field {
  /** The value must have one of these. `[]T` is a list, `{}T` a map with any keys, and `=word` is that word. */
  readonly types: readonly string[];
  readonly isRequired?: boolean;
}

export interface Schema {
  /** Undefined for a scalar type. */
  fieldsOf(type: string): ReadonlyMap<string, Field> | undefined;
  /** Whether any type has a field of this name. */
  has(name: string): boolean;
}

/** The fields of each type, by their names. */
type Table = Readonly<Record<string, Readonly<Record<string, Field>>>>;

/**
 * `required` says where the program demands more or less than its schema, by `Type.field`. The texts are parsed at the
 * first question, because a file needs only one of the schemas.
 */
function schemaOf(texts: readonly string[], required: Readonly<Record<string, boolean>>): Schema {
  let parsed: Table | undefined;
  const table = (): Table => {
    parsed ??= Object.assign({}, ...texts.map((text) => JSON.parse(text))) as Table;
    return parsed;
  };
  const maps = new Map<string, ReadonlyMap<string, Field>>();
  return {
    fieldsOf(type) {
      const fields = table()[type];
      if (fields !== undefined && !maps.has(type)) {
        const map = new Map(Object.entries(fields));
        for (const [name, field] of map) {
          const isRequired = required[`${type}.${name}`];
          if (isRequired !== undefined) map.set(name, { ...field, isRequired });
        }
        maps.set(type, map);
      }
      return maps.get(type);
    },
    has: (name) => Object.values(table()).some((fields) => Object.hasOwn(fields, name)),
  };
}

/** The whole file has the type `File`. */
export const composeSchema: Schema = schemaOf([composeTable], {
  "ServiceConfigOrSecret.source": true,
  "ServicePorts.target": true,
  "ServiceVolumes.target": true,
});

const requiredByKubernetes = {
  "HTTPHeader.value": false,
  "PreferredSchedulingTerm.preference": false,
  "SleepAction.seconds": false,
  "Sysctl.value": false,
  "ConfigMapEnvSource.name": true,
  "ConfigMapKeySelector.name": true,
  "ConfigMapVolumeSource.name": true,
  "Deployment.spec": true,
  "ExecAction.command": true,
  "HorizontalPodAutoscaler.spec": true,
  "Ingress.spec": true,
  "IngressServiceBackend.port": true,
  "Job.spec": true,
  "PersistentVolume.spec": true,
  "PersistentVolumeClaim.spec": true,
  "PersistentVolumeClaimSpec.accessModes": true,
  "PersistentVolumeSpec.accessModes": true,
  "Pod.spec": true,
  "PodTemplateSpec.spec": true,
  "SecretEnvSource.name": true,
  "SecretKeySelector.name": true,
  "SecretVolumeSource.secretName": true,
  "Service.spec": true,
  "StatefulSet.spec": true,
};

/** An object has the type of its kind. */
export const kubernetesSchema: Schema = schemaOf(
  [operatorTable, kubernetesTable],
  requiredByKubernetes,
);

/** The kinds that the tables describe, each with the version that they describe. */
export const apiVersions: ReadonlyMap<string, string> = new Map([
  ["ConfigMap", "v1"],
  ["Deployment", "apps/v1"],
  ["HorizontalPodAutoscaler", "autoscaling/v2"],
  ["Ingress", "networking.k8s.io/v1"],
  ["Job", "batch/v1"],
  ["Milvus", "milvus.io/v1beta1"],
  ["Namespace", "v1"],
  ["NetworkPolicy", "networking.k8s.io/v1"],
  ["PersistentVolume", "v1"],
  ["PersistentVolumeClaim", "v1"],
  ["Pod", "v1"],
  ["PodDisruptionBudget", "policy/v1"],
  ["Secret", "v1"],
  ["Service", "v1"],
  ["StatefulSet", "apps/v1"],
]);

/** These are served too, with other fields. */
export const otherVersions: readonly string[] = ["autoscaling/v1", "milvus.io/v1alpha1"];

const serviceType = "=ClusterIP|=NodePort|=LoadBalancer";
const placement = {
  affinity: "Affinity",
  containerSecurityContext: "SecurityContext",
  securityContext: "PodSecurityContext",
  tolerations: "[]Toleration",
  topologySpreadConstraints: "[]TopologySpreadConstraint",
};

/**
 * By path: values that end up in a field of Kubernetes, or that a chart compares with a few words. They are at the top
 * of the Milvus chart's values, in the section of a role or of Attu, or in the values of a store's subchart.
 */
export const valuesTypes = {
  top: {
    ...placement,
    "image.all.pullPolicy": "=Always|=IfNotPresent|=Never",
    "service.type": serviceType,
    volumeMounts: "[]VolumeMount",
    volumes: "[]Volume",
  },
  role: {
    ...placement,
    extraEnv: "[]EnvVar",
    messageQueue: "=woodpecker|=rocksmq|=natsmq|=pulsar|=kafka",
    resources: "ResourceRequirements",
    "service.type": serviceType,
    strategy: "DeploymentStrategy",
  },
  store: {
    // Bitnami's charts also take a template here.
    extraEnvVars: "[]EnvVar|text",
    mode: "=standalone|=distributed",
    resources: "ResourceRequirements",
    "service.type": serviceType,
    tolerations: "[]Toleration|text",
    "zookeeper|bookkeeper|broker|proxy.resources": "ResourceRequirements",
    "zookeeper|bookkeeper|broker|proxy|autorecovery.tolerations": "[]Toleration|text",
    "zookeeper.extraEnvVars": "[]EnvVar|text",
  },
} as const;
