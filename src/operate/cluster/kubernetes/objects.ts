/** Objects as the API server has them. */
import * as z from "zod/mini";
import { type Fields, fieldsOf, listOf } from "../../../base/fields.ts";
import { parsed } from "../output.ts";

const text = z.exactOptional(z.string());
const texts = z.exactOptional(z.record(z.string(), z.string()));
const fields = z.exactOptional(z.record(z.string(), z.unknown()));

type Texts = Readonly<Record<string, string>>;

export interface KubeObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: {
    readonly name: string;
    readonly namespace?: string;
    readonly uid?: string;
    readonly resourceVersion?: string;
    readonly generation?: number;
    readonly creationTimestamp?: string;
    readonly deletionTimestamp?: string;
    readonly finalizers?: readonly string[];
    readonly labels?: Texts;
    readonly annotations?: Texts;
    readonly ownerReferences?: readonly { kind: string; name: string; uid?: string }[];
    readonly managedFields?: readonly { readonly manager?: string }[];
  };
  readonly data?: Texts;
  readonly spec?: Fields;
  readonly status?: Fields;
}

/** Unknown fields are kept, because objects are compared as a whole. */
export const kubeObject: z.ZodMiniType<KubeObject> = z.looseObject({
  apiVersion: z.string(),
  kind: z.string(),
  metadata: z.looseObject({
    name: z.string(),
    namespace: text,
    uid: text,
    resourceVersion: text,
    generation: z.exactOptional(z.number()),
    creationTimestamp: text,
    deletionTimestamp: text,
    finalizers: z.exactOptional(z.array(z.string())),
    labels: texts,
    annotations: texts,
    ownerReferences: z.exactOptional(
      z.array(z.looseObject({ kind: z.string(), name: z.string(), uid: text })),
    ),
    managedFields: z.exactOptional(z.array(z.looseObject({ manager: text }))),
  }),
  data: texts,
  spec: fields,
  status: fields,
});

export const lastAppliedKey = "kubectl.kubernetes.io/last-applied-configuration";

/** Returns a text such as `StatefulSet etcd`. */
export function titleOf({ kind, metadata }: KubeObject): string {
  return `${kind} ${metadata.name}`;
}

/** Returns the object with the kind and the name of `wanted`. */
export function findSame(all: readonly KubeObject[], wanted: KubeObject): KubeObject | undefined {
  return all.find(
    ({ kind, metadata }) => kind === wanted.kind && metadata.name === wanted.metadata.name,
  );
}

export function isWorkload({ kind }: KubeObject): boolean {
  return kind === "Deployment" || kind === "StatefulSet";
}

/** Whether the controller has seen the last change. Until then, the status is that of the earlier pods. */
export function isObserved({ metadata, status }: KubeObject): boolean {
  return Number(status?.observedGeneration ?? 0) >= (metadata.generation ?? 1);
}

export function conditionOf({ status }: KubeObject, type: string): Fields | undefined {
  return listOf(status?.conditions)
    .map(fieldsOf)
    .find((condition) => condition.type === type);
}

/** Returns the object as the last `kubectl apply` was given it. A server-side apply leaves no such record. */
export function lastAppliedOf({ metadata }: KubeObject): KubeObject | undefined {
  const record = metadata.annotations?.[lastAppliedKey];
  return record === undefined ? undefined : kubeObject.safeParse(parsed(record)).data;
}

/** Returns the name of a kind in URLs and in RBAC, such as `networkpolicies`. */
export function pluralize(kind: string): string {
  const name = kind.toLowerCase();
  return name.endsWith("s") ? `${name}es` : `${name.replace(/(?<![aeiou])y$/, "ie")}s`;
}

/** Returns whether a PVC has never had a volume, and waits for no particular one, such as that of a snapshot. */
export function wasNeverBound({ metadata, spec, status }: KubeObject): boolean {
  return (
    status?.phase === "Pending" &&
    metadata.annotations?.["pv.kubernetes.io/bind-completed"] === undefined &&
    !["volumeName", "selector", "dataSource", "dataSourceRef"].some((field) => spec?.[field])
  );
}

/** Returns a name such as `ingresses.networking.k8s.io`, which no kind of another API group has. */
export function nameResource({
  kind,
  apiVersion,
}: Pick<KubeObject, "kind" | "apiVersion">): string {
  return [pluralize(kind), ...apiVersion.split("/").slice(0, -1)].join(".");
}

/** The ends of the paths at which a pod names another object. */
const referencePaths = {
  ConfigMap: /\.configMap(?:Ref|KeyRef)?\.name$/,
  Secret: /\.(?:secretName|(?:secret(?:Ref|KeyRef)?|imagePullSecrets\.\d+)\.name)$/,
  ServiceAccount: /\.serviceAccountName$/,
  PersistentVolumeClaim: /\.claimName$/,
};

/** Returns the objects that the pods of an object need, such as `ConfigMap configuration`. */
export function listReferences(value: unknown, path = ""): readonly string[] {
  if (typeof value === "object" && value !== null)
    return Object.entries(value).flatMap(([key, inner]) => listReferences(inner, `${path}.${key}`));
  return Object.entries(referencePaths).flatMap(([kind, end]) =>
    end.test(path) ? `${kind} ${value}` : [],
  );
}
