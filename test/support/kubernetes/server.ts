/**
 * The API server of one namespace, in memory. As Kubernetes does, it refuses an outdated version, a name that is taken
 * and a change of a fixed field. It starts no pods. A subclass adds the controllers that its tests need.
 */
import { isDeepStrictEqual } from "node:util";

export class Refusal extends Error {}

export function refuse(reason, message) {
  throw new Refusal(`Error from server (${reason}): ${message}`);
}

export const keyOf = ({ kind, metadata }) => `${kind.toLowerCase()}/${metadata.name}`;
export const lastApplied = "kubectl.kubernetes.io/last-applied-configuration";

const isMap = (value) => typeof value === "object" && value !== null && !Array.isArray(value);

/** As `kubectl apply`: null removes a field, and so does leaving out one that `earlier` has. */
export function merge(live, patch, earlier = {}) {
  if (!isMap(patch)) return patch;
  const result = { ...live };
  for (const key of Object.keys(earlier ?? {})) if (!(key in patch)) delete result[key];
  for (const [key, value] of Object.entries(patch))
    if (value === null) delete result[key];
    else if (key === "containers")
      result[key] = value.map((item, at) => merge(result[key]?.[at], item, earlier?.[key]?.[at]));
    else result[key] = merge(result[key], value, earlier?.[key]);
  return result;
}

const fixedFields = ({ kind, spec, immutable, data }) => [
  kind === "Job" && spec,
  spec?.volumeClaimTemplates,
  spec?.serviceName,
  immutable && data,
];

export class ApiServer {
  /** By a key such as `statefulset/etcd`. */
  objects = new Map();
  version = 0;
  context = "test";
  /** Before 1.34, kubectl leaves the path of the server's address out of a call with --raw. */
  isKubectlOld = false;

  all(...kinds) {
    return [...this.objects.values()].filter(({ kind }) => kinds.includes(kind.toLowerCase()));
  }

  get(key) {
    return this.objects.get(key) ?? refuse("NotFound", `${key} not found`);
  }

  /** Stores an object in place of its namesake, and returns it. */
  put(object, isDryRun = false) {
    const old = this.objects.get(keyOf(object));
    const next = JSON.parse(JSON.stringify({ apiVersion: "v1", ...object }));
    this.addDefaults(next);
    if (old && !isDeepStrictEqual(fixedFields(old), fixedFields(next)))
      refuse("Invalid", `${old.kind} "${old.metadata.name}" is invalid: Forbidden`);
    if (isDryRun) return next;
    if (JSON.stringify(old) === JSON.stringify(next)) return old;

    const isSameSpec = old && JSON.stringify(old.spec) === JSON.stringify(next.spec);
    Object.assign(next.metadata, {
      uid: old?.metadata.uid ?? `uid-${this.version}`,
      creationTimestamp: old?.metadata.creationTimestamp ?? this.now(),
      generation: (old?.metadata.generation ?? 0) + (isSameSpec ? 0 : 1),
      resourceVersion: String(++this.version),
    });
    this.objects.set(keyOf(next), next);
    this.onChange(next);
    return next;
  }

  create(object, isDryRun = false) {
    const { name = `${object.metadata.generateName}${this.version}` } = object.metadata;
    const named = { ...object, metadata: { ...object.metadata, name } };
    if (this.objects.has(keyOf(named))) refuse("AlreadyExists", `${keyOf(named)} already exists`);
    return this.put(named, isDryRun);
  }

  patch(key, patch, isDryRun = false, earlier = {}) {
    const old = this.get(key);
    const next = merge(old, patch, earlier);
    if (next.metadata.resourceVersion !== old.metadata.resourceVersion)
      refuse("Conflict", "the object has been modified");
    return this.put(next, isDryRun);
  }

  /** As `kubectl apply`. */
  apply(object, isDryRun = false) {
    if (object.kind === "Namespace") delete object.metadata.namespace;
    const live = this.objects.get(keyOf(object));
    const annotations = { [lastApplied]: JSON.stringify(object) };
    const recorded = merge(object, { metadata: { annotations } });
    if (live === undefined) return this.create(merge({}, recorded), isDryRun);

    const earlier = JSON.parse(live.metadata.annotations?.[lastApplied] ?? "{}");
    return this.patch(keyOf(object), recorded, isDryRun, earlier);
  }

  delete(key, { preconditions = {}, keepsPods = false } = {}) {
    const object = this.get(key);
    const { metadata } = object;
    for (const [field, value] of Object.entries(preconditions))
      if (metadata[field] !== value) refuse("Conflict", `precondition failed: ${field}`);
    if (this.isProtected(object)) {
      metadata.deletionTimestamp = this.now();
      return;
    }

    this.objects.delete(key);
    this.onChange(object);
    const isOwned = (other) =>
      other.metadata.ownerReferences?.some(({ uid }) => uid && uid === metadata.uid);
    for (const owned of keepsPods ? [] : [...this.objects.values()].filter(isOwned))
      this.delete(keyOf(owned));
  }

  addDefaults(object) {
    if (!/^(?:Deployment|StatefulSet)$/.test(object.kind)) return;

    const defaults = { replicas: 1, template: { spec: { dnsPolicy: "ClusterFirst" } } };
    object.spec = merge(defaults, object.spec);
    if (object.kind === "StatefulSet") object.spec.podManagementPolicy ??= "OrderedReady";
    for (const container of object.spec.template.spec.containers)
      container.imagePullPolicy ??= "IfNotPresent";
  }

  /** Returns whether a deletion has to wait for a controller. */
  isProtected({ metadata }) {
    return metadata.finalizers?.length > 0;
  }

  /** Returns the object as a client reads it. */
  withStatus(object) {
    return object;
  }

  exec(_request) {
    refuse("Forbidden", 'cannot create resource "pods/exec"');
  }

  onChange(_object) {
    // Only a subclass keeps track.
  }

  /** What the controllers do at once after a request. */
  settle() {
    // A subclass may also let them act only as time passes.
  }
}
