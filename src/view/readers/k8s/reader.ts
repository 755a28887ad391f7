/** Reads manifests as `kubectl apply` does: it updates objects in place, and refuses to change some fields. */
import type { Result } from "../../../base/diagnostics/diagnostic.ts";
import { fieldsOf } from "../../../base/fields.ts";
import { spanOf } from "../../../base/text/source.ts";
import type { Spelled } from "../../../ir/origins.ts";
import { findCluster } from "../../cluster/cluster.ts";
import { mountedLayers } from "../../cluster/settings.ts";
import { servesOnlyNeighbours } from "../../kubernetes/backends.ts";
import { isKustomization, kustomized, lackKustomize } from "../../kubernetes/kustomize.ts";
import { readMounted } from "../../kubernetes/mounts.ts";
import {
  addressesOf,
  isMilvusResource,
  isObject,
  knownAt,
  objectsIn,
  objectsView,
  placeNamed,
  titleOf,
  workloadKinds,
} from "../../kubernetes/objects.ts";
import { itemsAt, listNode, textAt, type YamlFile, type YamlNode } from "../../node.ts";
import { checkShape, fields, list, scalar } from "../../shape.ts";
import type { Given, Reader, View } from "../../view.ts";
import { isOurs, readWorkloads } from "./workload.ts";

const spellings: Readonly<Partial<Record<Spelled, string>>> = {
  memory: "resources.limits.memory",
  cpu: "resources.limits.cpu",
  gpu: 'resources.limits."nvidia.com/gpu"',
  disk: "volumeMounts",
  count: "spec.replicas",
  image: "image",
  variables: "env",
  ports: "spec.type",
  health: "readinessProbe",
};

/** The operator's resource without its `kind` deploys nothing, but it is a manifest, and `check` must report it. */
function hasResourceWithoutKind({ documents }: YamlFile): boolean {
  return documents.some(
    (one) => textAt(one, "apiVersion")?.startsWith("milvus.io/") && !isObject(one),
  );
}

export const reader: Reader = {
  recognizes: (files) =>
    files.every(
      (file) =>
        file.documents.length === 0 ||
        file.documents.some(isObject) ||
        isKustomization(file) ||
        hasResourceWithoutKind(file),
    ) &&
    (objectsIn(files).length > 0 || files.some(hasResourceWithoutKind)) &&
    !objectsIn(files).some(isMilvusResource),
  read,
  // Files that define the same object are alternatives, such as one for each stage.
  belongTogether: (files) => {
    const objects = objectsIn(files).filter((one) => textAt(one, "kind") !== "Namespace");
    return new Set(objects.map(titleOf)).size === objects.length;
  },
  spell: (setting) => spellings[setting],
};

const container = fields({
  image: scalar,
  command: list(scalar),
  args: list(scalar),
  env: list(fields({ name: scalar, value: scalar, valueFrom: fields() })),
  envFrom: list(fields()),
  volumeMounts: list(fields()),
  resources: fields(),
});
const pod = { containers: list(container), volumes: list(fields()) };
const workloadShape = fields({
  spec: fields({
    ...pod,
    template: fields({ spec: fields(pod) }),
    volumeClaimTemplates: list(fields()),
  }),
});

function read(files: readonly YamlFile[], given: Given): Result<View | undefined> {
  const { objects, namespace: applied, unread } = kustomized(files);
  const running = objects.filter((one) => isRunning(one, objects));
  const diagnostics = running.flatMap((one) => checkShape(one, workloadShape));
  if (diagnostics.length > 0) return { value: undefined, diagnostics };
  const manifests = { objects, unread };
  const cluster = findCluster(
    {
      workloads: running.flatMap((one) => readWorkloads(one, manifests)),
      unread: manifests.unread,
      layersOf: (role, version) =>
        mountedLayers(role, version, (one) => readMounted(one, manifests)),
      belongs: ({ node, product }) => isOurs(node) || product === "attu",
    },
    given,
  );
  const milvus = cluster.workloads.find(({ product }) => product === "milvus");
  const namespace = applied ?? knownAt(milvus?.node ?? running[0], "metadata", "namespace");
  const value = {
    target: "k8s",
    files,
    root: listNode(objects, spanOf(files[0]?.source ?? { name: "", text: "" }, 0, 0)),
    place: { namespace: placeNamed("namespace", namespace, given) },
    ...cluster,
    ...objectsView(objects),
    addresses: objects
      .filter((object) => !servesOnlyNeighbours(object, cluster))
      .flatMap((object) => addressesOf(fieldsOf(object.value))),
    isPlain: lackKustomize(files, given.load),
    ignored: [],
  };
  return { value, diagnostics };
}

/** `kubectl get all` also lists the pods of each workload. A pod counts only if the files lack its workload. */
function isRunning(object: YamlNode, all: readonly YamlNode[]): boolean {
  const isWorkload = (one: YamlNode) => workloadKinds.includes(textAt(one, "kind") ?? "");
  if (textAt(object, "kind") !== "Pod") return isWorkload(object);
  // The ReplicaSet that owns a pod has the name of its Deployment, and a hash.
  const owners = itemsAt(object, "metadata", "ownerReferences")
    .map((owner) => textAt(owner, "name") ?? "")
    .flatMap((name) => [name, name.replace(/-\w+$/, "")]);
  return !all.some(
    (one) => isWorkload(one) && owners.includes(textAt(one, "metadata", "name") ?? ""),
  );
}
