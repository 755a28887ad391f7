/** Answers the calls of kubectl from an `ApiServer`. An unknown call fails the test. */
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { parse, parseAllDocuments, stringify } from "yaml";
import { emittedResources } from "../../../src/operate/apply/kubernetes/pruning/leftovers.ts";
import { expand, sortedKeys } from "./jsonpath.ts";
import { keyOf, lastApplied, merge, Refusal, refuse } from "./server.ts";

const withValue =
  "context namespace type raw field-selector patch-file types from replicas container o l f k p c".split(
    " ",
  );
const options = Object.fromEntries(withValue.map((name) => [name, { type: "string" }]));
const parsed = new Map();

export function documentsIn(text) {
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

const readerIn = (folder) => (path) => readFileSync(resolve(folder, path), "utf8");

function kustomize(read, folder) {
  const [{ resources }] = documentsIn(read(join(folder, "kustomization.yaml")));
  return resources.map((name) => read(join(folder, name))).join("---\n");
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
  const [, key] =
    /^\/proxy\/apis?\/.*\/namespaces\/[^/]+\/(.*)/.exec(path) ?? refuse("NotFound", path);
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

  const ofKinds = cluster.all(...first.split(",").map(kindOf));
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
  if (!Array.isArray(patch)) return merge(object, patch);
  for (const { path, value } of patch) {
    const keys = path.split("/").slice(1);
    const last = keys.pop();
    keys.reduce((parent, key) => parent[key], object)[last] = value ?? undefined;
  }
  return object;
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
  exec: (request) => request.cluster.exec(request),
  version() {},
  "api-versions": () => "v1\n",
  auth() {},
  events() {},
  wait() {},
  rollout: ({ cluster, words }) => `${keyOf(cluster.get(keyFor(words[1])))} is rolled out\n`,
  "api-resources": () => emittedResources.join("\n"),
  config({ cluster: { context }, words, flags }) {
    const server = "https://127.0.0.1/proxy/";
    if (flags.output)
      return JSON.stringify({ "current-context": context, clusters: [{ cluster: { server } }] });
    return words[0] === "view" ? server : `${context}\n`;
  },
  logs: ({ cluster, words }) => cluster.objects.get(`pod/${words[0]}`)?.log,
  kustomize: ({ read, words }) => kustomize(read, words[0]),
  create({ cluster, words, flags, objects }) {
    const wanted = flags.from ? [jobFrom({ cluster, words, flags })] : objects;
    if (flags.from && "dry-run" in flags) return printed(wanted, flags.o);

    const created = wanted.map((object) => cluster.create(object, "dry-run" in flags));
    return flags.output
      ? created.map((object) => printJson(cluster, [object])).join("\n")
      : printed(created, flags.o);
  },
  replace({ cluster, objects: [object] }) {
    const { data, metadata } = cluster.get(keyOf(object));
    const { labels, annotations } = metadata;
    cluster.patch(keyOf(object), object, false, { data, metadata: { labels, annotations } });
  },
  apply({ cluster, words, flags, objects, isCutOff }) {
    if (words[0] === "set-last-applied") {
      for (const object of objects) {
        const annotations = { [lastApplied]: JSON.stringify(object) };
        cluster.patch(keyOf(object), { metadata: { annotations } });
      }
      return "";
    }
    const wanted = objects.filter((one) => isSelected(one, flags.l));
    if (isCutOff) wanted.length = Math.floor(wanted.length / 2);

    const lines = wanted.map(
      (one) => `${keyOf(one)} ${cluster.objects.has(keyOf(one)) ? "configured" : "created"}\n`,
    );
    const stored = wanted.map((one) => cluster.apply(one, "dry-run" in flags));
    return flags.output ? printJson(cluster, stored, true) : lines.join("");
  },
  patch({ cluster, words, flags, read, objects }) {
    const patch = (flags.p?.startsWith('{"') ? JSON.parse : parse)(
      flags.p ?? read(flags["patch-file"]),
    );
    if (!flags.local) {
      const keys = keysOf({ cluster, words, flags });
      // Only `milvusc apply` sends a list of operations to the server.
      const toMerge = (key) =>
        Array.isArray(patch) ? patchedLocally(structuredClone(cluster.get(key)), patch) : patch;
      const patched = keys.map((key) => cluster.patch(key, toMerge(key), "dry-run" in flags));
      return flags.output ? printJson(cluster, patched) : "";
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
    if (flags.raw) return cluster.delete(rawKey(cluster, flags.raw), objects[0]);
    for (const key of [...keysOf({ cluster, words, flags }), ...objects.map(keyOf)])
      if (cluster.objects.has(key)) cluster.delete(key, { keepsPods: flags.cascade === "orphan" });
  },
};

/**
 * Returns what kubectl prints, or throws a `Refusal`. `files` is a folder, or a function that reads a file. With
 * `isCutOff`, only the first half of the objects is applied.
 */
export function kubectl(cluster, args, files = ".", input = "", isCutOff = false) {
  const { values: flags, positionals } = parseArgs({ args, options, strict: false });
  const [verb, ...words] = positionals;
  const read = typeof files === "string" ? readerIn(files) : files;
  const file = flags.f && (flags.f === "-" ? input : read(flags.f));
  const objects = documentsIn(flags.k ? kustomize(read, flags.k) : (file ?? ""));
  try {
    if (!(verb in verbs)) throw new Error(`kubectl ${args.join(" ")}`);
    return verbs[verb]({ cluster, words, flags, read, input, objects, isCutOff }) ?? "";
  } finally {
    if (verb !== "get") cluster.settle();
  }
}
