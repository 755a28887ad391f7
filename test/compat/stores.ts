/**
 * The stores' own parts of emitted files, read without the product's readers. Docker, Kubernetes, Helm and the operator
 * restart a store if its part changes.
 */
import { parseAllDocuments } from "yaml";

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
      // The pause of a rolling restart is no part of the pods.
      delete spec.minReadySeconds;
      const mounted = (spec.template.spec.volumes ?? []).map(({ configMap }) => configMap?.name);
      const files = objects
        .filter(({ kind, metadata }) => kind === "ConfigMap" && mounted.includes(metadata.name))
        .map(({ data }) => data);
      return [name, { namespace, spec, files, kustomization }];
    });
}

/** A subchart gets its own section and `global`. The header names its release, namespace and version. */
function helmStores(documents, text) {
  const values = documents.find(({ kind, nameReference }) => !kind && !nameReference);
  // The headers of the first releases have only the command.
  const [, ...command] =
    /milvusc:place release=(\S+) namespace=(\S+) chart=(\S+)/.exec(text) ??
    /upgrade --install (\S+) (?=.* --namespace (\S+))\S+ --version (\S+)/.exec(text);
  // MinIO's chart gives these only to the PVC of a single server, which is an object of its own.
  delete values.minio?.persistence?.annotations;
  // The strategy of a Deployment is no part of its pods.
  delete values.minio?.DeploymentUpdate;
  return ["etcd", "minio", "pulsar", "pulsarv3", "kafka"]
    .filter((name) => values[name]?.enabled)
    .map((name) => [name, { command, ...pick(values, [name, "global"]) }]);
}

/** The operator installs a Helm release for each dependency, and upgrades it if `inCluster` changes. */
function operatorStores(objects) {
  const { metadata, spec } = objects.find(({ kind }) => kind === "Milvus");
  delete spec.dependencies.storage?.inCluster?.values?.DeploymentUpdate;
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

export function storesIn(files, target, folder = target) {
  const text = Object.entries(files)
    .filter(([path]) => path.startsWith(`${folder}/`) && path.endsWith(".yaml"))
    .map(([, content]) => content)
    .join("\n---\n");
  const documents = parseAllDocuments(text, { merge: true }).flatMap((one) => one.toJS() ?? []);
  return Object.fromEntries(readers[target](documents, text));
}
