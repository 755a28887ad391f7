/**
 * What stays when it is removed from the resource. The operator only adds to the variables, volumes, init containers,
 * labels and annotations of its objects, and never deletes its Ingress (pkg/controllers @1.3.8).
 */

import { contentHash } from "../../src/base/text/hash.ts";
import { pathWord } from "../../src/base/text/shell.ts";
import { startScriptName } from "../../src/ir/start-script.ts";
import { valueAt, valueEntries } from "../../src/ir/value-keys.ts";
import { roleFields } from "../shared/charts/slots.ts";
import { dependencyFields, deploymentSuffixes, loginVariables, unsetSource } from "./names.ts";

/** What stays, and the words of `kubectl VERB KIND NAMES OPTIONS` that remove it. */
interface Removal {
  readonly what: string;
  readonly verb: string;
  readonly kind: string;
  readonly names: readonly string[];
  readonly options: readonly string[];
}

export interface OperatorLeftover extends Removal {
  /** Removes it. It must run after the new resource was applied, or the operator adds it again. */
  readonly command: string;
}

type Fields = Readonly<Record<string, unknown>>;

/** The map at `path`. Anything else counts as an empty map, since the files may be written by hand. */
function at(value: unknown, ...path: readonly string[]): Fields {
  const map = typeof value === "object" && value !== null ? (value as Fields) : {};
  const [first, ...rest] = path;
  return first === undefined ? map : at(map[first], ...rest);
}

/** The keys of a map, or the `key` of each item of a list that has one. */
function keysOf(value: unknown, key = "name"): readonly string[] {
  if (!Array.isArray(value)) return Object.keys(at(value));
  return value.flatMap((item) => at(item)[key] ?? []).map(String);
}

function missing(before: readonly string[], after: readonly string[]): readonly string[] {
  return [...new Set(before)].filter((one) => !after.includes(one));
}

interface Update {
  readonly name: string;
  /** `spec` of the two resources. */
  readonly before: Fields;
  readonly after: Fields;
}

/** Compares two parsed resources of one name. `running` are the roles of the second, which it need not name. */
export function leftovers(
  before: unknown,
  after: unknown,
  running: readonly string[] = [],
  tool = "kubectl",
): readonly OperatorLeftover[] {
  const { name, namespace } = at(after, "metadata");
  const update: Update = {
    name: String(name),
    before: at(before, "spec"),
    after: at(after, "spec"),
  };
  const removals = [
    ...Object.entries(roleFields)
      .filter(([role, field]) => running.includes(role) || field in at(update.after, "components"))
      .flatMap(([role, field]) => [...inPods(role, field, update), ...inAccess(field, update)]),
    ...lostDefaults(update),
    ...oldConfiguration(update),
    ...oldEndpoints(update),
  ];

  const kubectl =
    namespace === undefined ? tool : `${tool} --namespace ${pathWord(String(namespace))}`;
  return removals.map((removal) => {
    const { verb, kind, names, options } = removal;
    const quoted = options.map((word) =>
      word === "-p" || word === "--type" ? word : pathWord(word),
    );
    return {
      ...removal,
      command: [kubectl, verb, kind.toLowerCase(), ...names.map(pathWord), ...quoted].join(" "),
    };
  });
}

/** Variables that mean nothing once the variable that turns TLS on is unset. */
const certificatePath = /^TLS_\w+PATH$|^ETCD_SSL_TLS/;

function inPods(role: string, field: string, { name, before, after }: Update): readonly Removal[] {
  const itemsOf = (spec: Fields, part: string): readonly unknown[] => [
    at(spec, "components")[part],
    at(spec, "components", field)[part],
  ];
  const gone = (part: string): readonly string[] =>
    missing(
      itemsOf(before, part).flatMap((items) => keysOf(withEffect(items))),
      itemsOf(after, part).flatMap((items) => keysOf(items)),
    );
  const env = gone("env").filter(
    (one) => !certificatePath.test(one) && !loginVariables.includes(one),
  );
  const [volumes, initContainers] = [gone("volumes"), gone("initContainers")];
  const [labels, annotations] = [gone("podLabels"), gone("podAnnotations")];
  const all = [...env, ...volumes, ...initContainers, ...labels, ...annotations];
  if (all.length === 0) return [];
  const mounts = itemsOf(before, "volumeMounts")
    .flat()
    .filter((one) => volumes.includes(String(at(one).name)));
  const container = {
    name: role,
    env: deleted(env),
    volumeMounts: deleted(keysOf(mounts, "mountPath"), "mountPath"),
  };
  const template = {
    metadata: { labels: nulls(labels), annotations: nulls(annotations) },
    spec: {
      containers: [container],
      volumes: deleted(volumes),
      initContainers: deleted(initContainers),
    },
  };
  const names = deploymentSuffixes(role).map((suffix) => `${name}-milvus-${role}${suffix}`);
  const options = ["-p", JSON.stringify({ spec: { template } })];
  const what = `${all.join(", ")} in the pods of ${role}`;
  return [{ what, verb: "patch", kind: "Deployment", names, options }];
}

/**
 * Without the entries of unset.ts, which only overwrite earlier ones, and without the optional volume of the start
 * script, which only `commands` uses.
 */
function withEffect(items: unknown): unknown {
  if (!Array.isArray(items)) return items;
  const isUnset = (item: unknown): boolean =>
    at(item, "valueFrom", "configMapKeyRef").name === unsetSource ||
    (String(at(item).name).startsWith("secrets-") && "emptyDir" in at(item));
  return items.filter((item) => !isUnset(item) && at(item).name !== startScriptName);
}

function deleted(names: readonly string[], key = "name"): readonly Fields[] | undefined {
  return names.length === 0 ? undefined : names.map((name) => ({ [key]: name, $patch: "delete" }));
}

function nulls(keys: readonly string[]): Fields | undefined {
  return keys.length === 0 ? undefined : Object.fromEntries(keys.map((key) => [key, null]));
}

function inAccess(field: string, { name, before, after }: Update): readonly Removal[] {
  const [old, now] = [at(before, "components", field), at(after, "components", field)];
  const names = [`${name}-milvus`];
  const remove = (verb: string, kind: string, ...path: readonly string[]): readonly Removal[] => {
    const keys = missing(keysOf(at(old, ...path)), keysOf(at(now, ...path)));
    const options = keys.map((key) => `${key}-`);
    return keys.length === 0
      ? []
      : [{ what: `${keys.join(", ")} on the ${kind} ${name}-milvus`, verb, kind, names, options }];
  };
  return [
    ...remove("annotate", "Service", "serviceAnnotations"),
    ...remove("label", "Service", "serviceLabels"),
    ...(old.ingress && !now.ingress
      ? [
          {
            what: `the Ingress ${name}-milvus`,
            verb: "delete",
            kind: "Ingress",
            names,
            options: [],
          },
        ]
      : [
          ...remove("annotate", "Ingress", "ingress", "annotations"),
          ...remove("label", "Ingress", "ingress", "labels"),
        ]),
  ];
}

/** Values for which the operator has other defaults than the subchart. */
const defaulted = /^(?:image|persistence|extraEnvVars|\w+Probe|logRetention\w+)$/;

/** The operator copies its defaults into the resource only once. Removing a value removes them too. */
function lostDefaults({ name, before, after }: Update): readonly Removal[] {
  const keysIn = (spec: Fields, field: string) =>
    keysOf(at(spec, "dependencies", field, "inCluster", "values"));
  const fields = keysOf(after.dependencies).filter((field) => {
    const [old, now] = [keysIn(before, field), keysIn(after, field)];
    return (
      now.length > 0 && (old.length === 0 || missing(old, now).some((key) => defaulted.test(key)))
    );
  });
  const what = `the annotation saying that the operator has already applied its defaults to ${fields.join(", ")}`;
  const options = ["milvus.io/dependency-values-merged-"];
  return fields.length === 0
    ? []
    : [{ what, verb: "annotate", kind: "Milvus", names: [name], options }];
}

function patchResource({ name }: Update, what: string, spec: Fields): Removal {
  const options = ["--type", "merge", "-p", JSON.stringify({ spec })];
  return { what, verb: "patch", kind: "Milvus", names: [name], options };
}

/** Without the annotation that milvusc usually writes, a new configuration or new probes replace no pod. */
function oldConfiguration(update: Update): readonly Removal[] {
  const [old, now] = [update.before, update.after].map((spec) => {
    const components = at(spec, "components");
    const probes = [components, ...Object.values(components)].flatMap(
      (one) => at(one).probes ?? [],
    );
    const config = at(spec, "config");
    return valueEntries({ config, probes })
      .map((entry) => JSON.stringify(entry))
      .sort()
      .join();
  });
  const components = at(update.after, "components");
  const isReplaced =
    components.updateConfigMapOnly === false ||
    components.image !== at(update.before, "components").image ||
    Object.values(components).some((role) => "milvusc/config" in at(role, "podAnnotations"));
  if (old === now || isReplaced) return [];
  const podAnnotations = { "milvusc/config": contentHash(now ?? "") };
  const spec = { components: { podAnnotations } };
  return [patchResource(update, "the old configuration in the Milvus pods", spec)];
}

/** The operator lists the members of its etcd only while the resource has no such list. */
function oldEndpoints(update: Update): readonly Removal[] {
  const [old, now] = [update.before, update.after].map((spec) => at(at(spec, "dependencies").etcd));
  const countIn = (etcd: unknown) => at(etcd, "inCluster", "values").replicaCount;
  if (old?.endpoints || now?.endpoints || countIn(old) === countIn(now)) return [];
  const spec = { dependencies: { etcd: { endpoints: null } } };
  return [patchResource(update, "the old list of etcd members", spec)];
}

/** The sections that the second resource lacks, and in which the operator has stored its defaults for these stores. */
export function droppedSections(
  before: unknown,
  after: unknown,
  products: readonly string[],
): readonly string[] {
  const dropped = products.flatMap((product) => {
    const path = ["spec", "dependencies", dependencyFields[product] ?? "", "inCluster", "values"];
    while (path.length > 1 && !valueAt(before, path)) path.pop();
    // A resource may have no `spec` at all.
    return valueAt(before, path) && !valueAt(after, path) ? path.join(".") : [];
  });
  return [...new Set(dropped)].filter(
    (one) => !dropped.some((other) => other.startsWith(`${one}.`)),
  );
}
