/** Answers the calls of kubectl from a `Cluster`. An unknown call fails the test. */
import { readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { parse, parseAllDocuments, stringify } from "yaml";
import { emittedResources } from "../../../../src/operate/apply/kubernetes/pruning/leftovers.ts";
import { keyOf, merged, Refusal, refuse } from "./cluster.ts";
import { expand, sortedKeys } from "./jsonpath.ts";

const withValue =
  "context namespace type raw field-selector patch-file types from replicas container o l f k p c".split(
    " ",
  );
const options = Object.fromEntries(withValue.map((name) => [name, { type: "string" }]));
const parsed = new Map();

function documentsIn(text) {
  if (text.startsWith('{"')) {
    const document = JSON.parse(text);
    return document.kind === "List" ? document.items : [document];
  }
  if (!parsed.has(text)) {
    // Objects in JSON follow each other without a separator.
    const documents = parseAllDocuments(text.replace(/^}\n(?={$)/gm, "}\n---\n"));
    if (documents.some(({ errors }) => errors.length > 0))
      throw new Refusal(`error parsing ${text}`);
    parsed.set(
      text,
      documents.flatMap((document) => document.toJS() ?? []),
    );
  }
  return structuredClone(parsed.get(text));
}

export function kustomize(folder) {
  const read = (name) => readFileSync(join(folder, name), "utf8");
  documentsIn(read("kustomization.yaml"));
  const names = readdirSync(folder).filter((name) => /^(?!data-check)\w+-.*\.yaml$/.test(name));
  return names.map(read).join("---\n");
}

function kindOf(word) {
  const kind = word
    .toLowerCase()
    .replace(/\..*/, "")
    .replace(/ies$/, "y")
    .replace(/(?<=ss|milvus)es$|(?<!milvu)s$/, "");
  return kind === "pvc" ? "persistentvolumeclaim" : kind;
}

const keyFor = (word) => word.replace(/^[^/]*/, kindOf);

function isSelected({ metadata: { labels } }, selector) {
  return (selector?.split(/,(?![^(]*\))/) ?? []).every((term) => {
    const [, name, operator, values] = /^(\S+) (in|notin) \((.*)\)$/.exec(term) ?? [];
    if (operator) return values.split(",").includes(labels?.[name]) === (operator === "in");

    if (!/[!=]/.test(term)) return labels?.[term] !== undefined;

    const [key, value] = term.replace("!", "").split("=");
    return labels?.[key] === value;
  });
}

/** The path of a call with --raw, as the server gets it. */
function rawKey(cluster, raw) {
  const path = (cluster.isKubectlOld ? "" : "/proxy") + raw;
  const [, key] = /^\/proxy\/apis?\/.*\/namespaces\/a\/(.*)/.exec(path) ?? refuse("NotFound", path);
  return keyFor(key);
}

function printed(objects, format = "name", isList = false) {
  if (format === "name") return objects.map((one) => `${keyOf(one)}\n`).join("");
  if (format === "json")
    return objects.map((one) => `${JSON.stringify(one, sortedKeys, 1)}\n`).join("");
  if (format === "yaml") return objects.map((one) => stringify(one)).join("---\n");
  return (isList ? [{ items: objects }] : objects)
    .map((one) => expand(format.slice("jsonpath=".length), one))
    .join("");
}

/** The keys of the objects that a request names, as `KIND/NAME…` or `KIND NAME…`, or selects by their labels. */
function keysOf({ cluster, words: [first, ...others], flags }) {
  if (first === undefined) return [];
  const names = others.filter((word) => !/=|-$/.test(word));
  if (first.includes("/")) return [first, ...names].map(keyFor);
  if (names.length > 0) return names.map((name) => keyFor(`${first}/${name}`));

  const ofKinds = first.split(",").map(kindOf).flatMap(cluster.all);
  return ofKinds.filter((object) => isSelected(object, flags.l ?? flags.selector)).map(keyOf);
}

/** milvusc asks for JSON, with the long option. */
function printJson(cluster, objects, isList = false) {
  const items = objects.map((object) => cluster.withStatus(object));
  if (isList || items.length > 1) return JSON.stringify({ items });
  return items.length === 0 ? "" : JSON.stringify(items[0]);
}

function getForProgram(request) {
  const { cluster, words, flags, objects } = request;
  const isList = !flags.f && words.length === 1 && !words[0].includes("/");
  const found = (flags.f ? objects.map(keyOf) : keysOf(request)).flatMap((key) =>
    flags["ignore-not-found"] ? (cluster.objects.get(key) ?? []) : cluster.get(key),
  );
  if (isList) found.sort((one, other) => keyOf(one).localeCompare(keyOf(other)));
  return flags.output === "name" ? printed(found) : printJson(cluster, found, isList);
}

function get(request) {
  const { cluster, words, flags } = request;
  if (flags.raw) return JSON.stringify(cluster.get(rawKey(cluster, flags.raw)));
  if (flags.output) return getForProgram(request);
  if (words[0] === "resourcequotas") return cluster.quota?.() ?? "";
  const isNamed = words[0].includes("/") || words.length > 1;
  const find = (key) =>
    flags["ignore-not-found"] ? (cluster.objects.get(key) ?? []) : cluster.get(key);
  const found = keysOf(request).flatMap(find);
  if (flags.o?.startsWith("go-template"))
    return `  labels: ${JSON.stringify(found[0].metadata.labels ?? {})}`;
  found.sort((one, other) => keyOf(one).localeCompare(keyOf(other)));
  return printed(found, flags.o, !isNamed || (words[0].includes("/") && words.length > 1));
}

function patchedLocally(object, patch) {
  if (!Array.isArray(patch)) return merged(object, patch);
  for (const { path, value } of patch) {
    const keys = path.split("/").slice(1);
    const last = keys.pop();
    keys.reduce((parent, key) => parent[key], object)[last] = value ?? undefined;
  }
  return object;
}

/** A patch of a workload names only the fields of a container that it changes. */
function withContainers(workload, patch) {
  const changes = patch.spec?.template?.spec?.containers;
  if (changes === undefined) return patch;

  const containers = workload.spec.template.spec.containers.map((container) =>
    merged(container, changes.find(({ name }) => name === container.name) ?? {}),
  );
  return merged(patch, { spec: { template: { spec: { containers } } } });
}

function exec({ cluster, words, flags, input }) {
  // Nothing here answers as Milvus or etcd would, so `apply` can't count the rows.
  if (flags.container && words[1] !== "bash")
    refuse("Forbidden", 'cannot create resource "pods/exec"');
  const pod = cluster.get(`pod/${words[0]}`);
  const containers = [...pod.spec.containers, ...(pod.spec.initContainers ?? [])];
  if (flags.c && !containers.some(({ name }) => name === flags.c))
    refuse("BadRequest", "no such container");
  if (words[1] === "sh") return "2048 . 7\n";
  const task = /\w*/.exec(words.at(-1).split("\n").at(-1))[0];
  const volume = cluster.volumeOf(pod, "data") ?? cluster.volumeOf(pod, "from");
  if (task === "unpack") volume.rows = cluster.podFault(task, pod)?.rows ?? input;
  return { pack: volume.rows, digest: volume.rows, fits: "10000 100" }[task];
}

/** A Job of the CronJob, which has succeeded at once. */
function jobFrom({ cluster, words, flags }) {
  const { spec } = cluster.get(keyFor(flags.from)).spec.jobTemplate;
  return {
    apiVersion: "batch/v1",
    kind: "Job",
    metadata: { name: words[1] },
    spec,
    status: { succeeded: 1, conditions: [{ type: "Complete", status: "True" }] },
  };
}

function set({ cluster, words: [subject, ...words], flags, objects }) {
  const pairs = words.filter((word) => word.includes("=")).map((word) => word.split("="));
  if (subject === "env") {
    objects[0].spec.template.spec.containers[0].env = pairs.map(([name, value]) => ({
      name,
      value,
    }));
    return printed(objects, flags.o);
  }

  for (const key of keysOf({ cluster, words, flags })) {
    const [container] = cluster.get(key).spec.template.spec.containers;
    const containers = [{ ...container, image: pairs[0][1] }];
    cluster.patch(key, { spec: { template: { spec: { containers } } } });
  }
}

const verbs = {
  set,
  scale(request) {
    const replicas = Number(request.flags.replicas);
    for (const key of keysOf(request)) request.cluster.patch(key, { spec: { replicas } });
  },
  get,
  exec,
  version() {},
  "api-versions": () => "v1\n",
  auth() {},
  events() {},
  wait() {},
  rollout: ({ cluster, words }) => `${keyOf(cluster.get(keyFor(words[1])))} is rolled out\n`,
  "api-resources": () => emittedResources.join("\n"),
  config({ words, flags }) {
    const server = "https://127.0.0.1/proxy/";
    if (flags.output)
      return JSON.stringify({ "current-context": "test", clusters: [{ cluster: { server } }] });
    return words[0] === "view" ? server : "test\n";
  },
  logs: ({ cluster, words }) =>
    words[0].startsWith("job/") ? "" : cluster.get(`pod/${words[0]}`).log,
  kustomize: ({ folder, words }) => kustomize(resolve(folder, words[0])),
  create({ cluster, words, flags, objects }) {
    const wanted = flags.from ? [jobFrom({ cluster, words, flags })] : objects;
    if (flags.from && "dry-run" in flags) return printed(wanted, flags.o);

    const created = wanted.map((object) => cluster.create(object, "dry-run" in flags));
    return flags.output
      ? created.map((object) => printJson(cluster, [object])).join("\n")
      : printed(created, flags.o);
  },
  replace({ cluster, objects: [object] }) {
    cluster.patch(keyOf(object), { metadata: object.metadata, data: null });
    cluster.patch(keyOf(object), { data: object.data });
  },
  apply({ cluster, words, flags, objects }) {
    if (words[0] === "set-last-applied") return "";
    const wanted = objects.filter((one) => isSelected(one, flags.l));
    const lines = wanted.map((one) => cluster.apply(one, "dry-run" in flags));
    if (!flags.output) return lines.join("");

    const toStored = (one) => {
      const live = cluster.objects.get(keyOf(one));
      // Helm keeps what was patched into a container. For kubectl, replacing the list stands in for its record.
      const isHelms = one.metadata.annotations?.["meta.helm.sh/release-name"] !== undefined;
      return merged(live, live && isHelms ? withContainers(live, one) : one);
    };
    return printJson(cluster, wanted.map(toStored), true);
  },
  patch({ cluster, words, flags, folder, objects }) {
    const patch = (flags.p?.startsWith('{"') ? JSON.parse : parse)(
      flags.p ?? readFileSync(resolve(folder, flags["patch-file"]), "utf8"),
    );
    if (!flags.local) {
      const keys = keysOf({ cluster, words, flags });
      // Only `milvusc apply` sends a list of operations to the server.
      const toMerge = (key) =>
        Array.isArray(patch)
          ? patchedLocally(structuredClone(cluster.get(key)), patch)
          : withContainers(cluster.get(key), patch);
      for (const key of keys) cluster.patch(key, toMerge(key), "dry-run" in flags);
      return flags.output ? printJson(cluster, [cluster.get(keys[0])]) : "";
    }
    return printed(
      objects.map((one) => patchedLocally(one, patch)),
      flags.o,
    );
  },
  annotate(request) {
    const pairs = request.words.filter((word) => /=|-$/.test(word));
    const annotations = Object.fromEntries(
      pairs.map((pair) => (pair.includes("=") ? pair.split(/=(.*)/s) : [pair.slice(0, -1), null])),
    );
    const keys = request.flags.f ? request.objects.map(keyOf) : keysOf(request);
    for (const key of keys) request.cluster.patch(key, { metadata: { annotations } });
  },
  delete({ cluster, words, flags, objects }) {
    if ("dry-run" in flags) return;
    if (flags.raw) return cluster.delete(rawKey(cluster, flags.raw), objects[0].preconditions);
    for (const key of [...keysOf({ cluster, words, flags }), ...objects.map(keyOf)])
      if (cluster.objects.has(key)) cluster.delete(key);
  },
};

/** Returns what kubectl prints, or throws a `Refusal`. */
export function kubectl(cluster, args, folder = ".", input = "") {
  const { values: flags, positionals } = parseArgs({ args, options, strict: false });
  const [verb, ...words] = positionals;
  const file =
    flags.f && (flags.f === "-" ? input : readFileSync(resolve(folder, flags.f), "utf8"));
  const objects = documentsIn(flags.k ? kustomize(resolve(folder, flags.k)) : (file ?? ""));
  try {
    if (!(verb in verbs)) throw new Error(`kubectl ${args.join(" ")}`);
    return verbs[verb]({ cluster, words, flags, folder, input, objects }) ?? "";
  } finally {
    if (verb !== "get") cluster.settle();
  }
}
