/**
 * For an unchanged program of 0.4, no store restarts. Docker, Kubernetes, Helm and the operator restart a store if its
 * part of the files changes, so these parts are compared, without the product's readers.
 */
import { describe, expect, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { milvusc } from "../support/command-line.ts";
import { programs } from "./releases.ts";

/** Every store of the frozen programs has an image of one of these. */
const runsStore = (image) => /\/(?:etcd|minio|pulsar|kafka)[:@]/.test(image);

const pick = (object, keys) => Object.fromEntries(keys.map((key) => [key, object?.[key]]));

/** Compose replaces a container if its service changes, or a network, volume, config or secret of that service. */
function composeStores([file]) {
  const names = (list = []) =>
    Array.isArray(list) ? list.map((one) => one.source ?? one.split(":")[0]) : Object.keys(list);
  const stores = Object.entries(file.services).filter(([, { image }]) => runsStore(image));
  return stores.map(([name, service]) => [
    name,
    {
      project: file.name,
      service,
      ...Object.fromEntries(
        ["networks", "volumes", "configs", "secrets"].map((kind) => [
          kind,
          pick(file[kind], names(service[kind])),
        ]),
      ),
    },
  ]);
}

/** The Kustomization can change every pod with keys other than `resources`. */
function kubernetesStores(objects) {
  const { resources, ...kustomization } = objects.find(({ kind }) => kind === "Kustomization");
  return objects
    .filter(({ spec }) => spec?.template?.spec.containers.some(({ image }) => runsStore(image)))
    .filter(({ kind }) => kind === "StatefulSet")
    .map(({ metadata: { name, namespace }, spec }) => {
      const mounted = (spec.template.spec.volumes ?? []).map(({ configMap }) => configMap?.name);
      const files = objects
        .filter(({ kind, metadata }) => kind === "ConfigMap" && mounted.includes(metadata.name))
        .map(({ data }) => data);
      return [name, { namespace, spec, files, kustomization }];
    });
}

/** A subchart gets its own section and `global`. The header's command names its release, namespace and version. */
function helmStores(documents, text) {
  const values = documents.find(({ kind }) => kind === undefined);
  const command = /helm upgrade --install \S+ \S+ --version \S+ --namespace \S+/.exec(text)[0];
  return ["etcd", "minio", "pulsar", "pulsarv3", "kafka"]
    .filter((name) => values[name]?.enabled)
    .map((name) => [name, { command, ...pick(values, [name, "global"]) }]);
}

/** The operator installs a Helm release for each dependency, and upgrades it if `inCluster` changes. */
function operatorStores(objects) {
  const { metadata, spec } = objects.find(({ kind }) => kind === "Milvus");
  return Object.entries(spec.dependencies)
    .filter(([, { inCluster }]) => inCluster)
    .map(([name, { inCluster, type }]) => [
      name,
      { ...pick(metadata, ["name", "namespace"]), mode: spec.mode, type, inCluster },
    ]);
}

const readers = {
  compose: composeStores,
  k8s: kubernetesStores,
  helm: helmStores,
  operator: operatorStores,
};

function storesIn(files, target) {
  const text = Object.entries(files)
    .filter(([path]) => path.startsWith(`${target}/`) && path.endsWith(".yaml"))
    .map(([, content]) => content)
    .join("\n---\n");
  const documents = parseAllDocuments(text, { merge: true }).flatMap((one) => one.toJS() ?? []);
  return Object.fromEntries(readers[target](documents, text));
}

describe.each(programs.filter(({ release }) => release === "1e4f7375"))("$name", ({ files }) => {
  test.each(Object.keys(readers))("%s", async (target) => {
    const before = storesIn(files, target);
    for (const store of [/etcd/, /minio|storage/, /pulsar/])
      if (store.test(files["main.mvs"])) expect(Object.keys(before).join()).toMatch(store);

    const ran = await milvusc(["build", "main.mvs", "--target", target, "--out", target], {
      files,
    });
    expect(ran.exit, ran.errors).toBe(0);
    expect(storesIn(ran.files, target)).toEqual(before);
  });
});
