/** Reads the operator's `Milvus` resource, with the operator's defaults. */

import type { Result } from "../../../base/diagnostics/diagnostic.ts";
import { fieldsOf, without } from "../../../base/fields.ts";
import { spanOf } from "../../../base/text/source.ts";
import { isAtLeast } from "../../../catalog/version.ts";
import type { Spelled } from "../../../ir/origins.ts";
import { passwordsFileIn } from "../../../ir/own-values.ts";
import { anotherCluster, catalogVersion, findCluster, versionOf } from "../../cluster/cluster.ts";
import { kustomized } from "../../kubernetes/kustomize.ts";
import { withMounted } from "../../kubernetes/mounts.ts";
import {
  isMilvusResource,
  knownAt,
  listServiceAddresses,
  objectsIn,
  objectsView,
  placeNamed,
  titleOf,
} from "../../kubernetes/objects.ts";
import { Section, startOf } from "../../kubernetes/section.ts";
import { subchartFolders } from "../../kubernetes/subcharts.ts";
import { get, mapNode, textAt, type YamlFile, type YamlNode } from "../../node.ts";
import { checkShape, fields, list, scalar } from "../../shape.ts";
import { known, unknown } from "../../value.ts";
import type { Given, Reader, View, Workload } from "../../view.ts";
import { operatorLayers, type Resource, storeWorkloads, unreadValues } from "./dependencies.ts";
import { fieldsBesidePods, roleFields, roleWorkloads } from "./roles.ts";

export const reader: Reader = {
  // A resource without the operator's `apiVersion` was never applied, so only `check` reads it.
  recognizes: (files, given) =>
    objectsIn(files).some(
      (one) =>
        isMilvusResource(one) &&
        (given?.trustsNames || textAt(one, "apiVersion")?.startsWith("milvus.io/")),
    ),
  refersTo: ({ documents }) =>
    documents.length > 0 &&
    documents.every((one) => /^(?:Secret|ConfigMap|Namespace)$/.test(textAt(one, "kind") ?? "")),
  read,
  spell,
};

const ownFields = ["apiVersion", "kind", "metadata", "spec", "status"];

const pods = { image: scalar, env: list(fields()), resources: fields() };
const store = fields({
  inCluster: fields({ values: fields() }),
  endpoint: scalar,
  endpoints: list(scalar),
  brokerList: list(scalar),
});
const resourceShape = fields({
  spec: fields({
    mode: scalar,
    config: fields(),
    components: fields({
      ...pods,
      ...Object.fromEntries(roleFields.map((name) => [name, fields(pods)])),
    }),
    dependencies: fields({
      etcd: store,
      storage: store,
      pulsar: store,
      kafka: store,
      msgStreamType: scalar,
    }),
  }),
});

function read(files: readonly YamlFile[], given: Given): Result<View | undefined> {
  const { objects: all, namespace: applied, unread } = kustomized(files);
  const resources = all.filter(isMilvusResource);
  const found = resources[given.cluster ?? 0];
  const root = found ?? mapNode([], spanOf(files[0]?.source ?? { name: "", text: "" }, 0, 0));
  const diagnostics = checkShape(root, resourceShape);
  if (diagnostics.length > 0) return { value: undefined, diagnostics };
  const own = resourceOf(
    root,
    all.filter((one) => one !== root),
    given,
  );
  const resource = {
    ...own,
    namespace: applied ?? own.namespace,
    unread: [...own.unread, ...unread],
  };
  const { spec, release, namespace } = resource;
  const stores = storeWorkloads(resource);
  const layers = operatorLayers(resource, stores);
  const cluster = findCluster(
    {
      workloads: found ? [...roleWorkloads(resource), ...stores] : [],
      unread: resource.unread,
      layersOf: (role, version) => withMounted(layers, role, version, resource),
      foldersOf: subchartFolders,
      belongs: () => true,
    },
    { ...given, cluster: 0 },
  );
  const { addresses, required, others } = objectsView(resource.objects, root);
  const client = spec.part("components", resource.isCluster ? "proxy" : "standalone");
  const isOpen = cluster.milvus.kind === "unknown" && cluster.milvus.at === undefined;
  const value = {
    target: "operator",
    passwords: passwordsFileIn(files),
    files,
    root,
    place: { release, namespace },
    ...cluster,
    ...(isOpen && {
      milvus: unknown(
        "the resource has no image, so the operator decides the Milvus version",
        spec.at,
      ),
    }),
    clusters: resources.length,
    values: spec,
    // The operator writes the defaults of its own release into a resource, so an exported one has keys of any chart.
    ignored: get(root, "status") ? [] : stores.flatMap(unreadValues),
    addresses: [
      ...addresses,
      ...listServiceAddresses(client.value("serviceType")?.text, client.value("port")?.text),
    ],
    required,
    others: {
      ...others,
      ...fieldsBesidePods(resource),
      dependencies: get(spec.node, "dependencies")?.value,
      metadata: get(root, "metadata")?.value,
      "other fields": without(fieldsOf(root.value), ...ownFields),
    },
  };
  return { value, diagnostics };
}

function resourceOf(root: YamlNode, objects: readonly YamlNode[], given: Given): Resource {
  const spec = new Section(get(root, "spec"), startOf(root), () => undefined);
  const version = versionOf(spec.value("components", "image"), {
    milvus: given.milvus ?? spec.value("components", "version")?.text.replace(/^v/, ""),
  });
  return {
    spec,
    objects,
    unread: objects
      .filter(isMilvusResource)
      .slice(0, 1)
      .map((one) => anotherCluster(titleOf(one), startOf(one))),
    release: knownAt(root, "metadata", "name") ?? known(given.place?.release ?? ""),
    namespace: knownAt(root, "metadata", "namespace") ?? placeNamed("namespace", undefined, given),
    // The API server refuses a mode such as `distributed`. The rest is checked as it is meant.
    isCluster:
      /^(?:cluster|distributed)$/i.test(spec.value("mode")?.text ?? "") ||
      textAt(root, "kind") === "MilvusCluster",
    hasStreaming: isAtLeast(catalogVersion(version), "2.6.0"),
  };
}

function spell(setting: Spelled, workload?: Workload): string | undefined {
  const name = workload?.name ?? "standalone";
  const isRole = roleFields.includes(name);
  const own = isRole ? `spec.components.${name}` : `spec.dependencies.${name}.inCluster.values`;
  const pod = name === "pulsar" ? `${own}.bookkeeper` : own;
  return {
    memory: `${pod}.resources.limits.memory`,
    cpu: `${pod}.resources.limits.cpu`,
    gpu: `${pod}.resources.limits."nvidia.com/gpu"`,
    disk: isRole ? "spec.dependencies.QUEUE.persistence" : `${own}.persistence`,
    count: `${pod}.${isRole || name === "storage" ? "replicas" : "replicaCount"}`,
    image: isRole ? "spec.components.image" : `${own}.image.tag`,
    variables: `${own}.${isRole ? "env" : "extraEnvVars"}`,
    health: `${own}.probes`,
    config: "spec.config",
    ports: `${own}.${isRole ? "serviceType" : "service.type"}`,
  }[setting];
}
