/**
 * Keeps the record in a ConfigMap, and the files of the revisions in a Secret, because they can contain passwords. No
 * workload names either, and neither Helm nor the operator knows them.
 */
import * as z from "zod/mini";
import { releaseOf } from "../../../catalog/images.ts";
import { instanceLabel, milvusIn, type Namespace } from "../../cluster/kubernetes/namespace.ts";
import { type KubeObject, titleOf } from "../../cluster/kubernetes/objects.ts";
import { hasEnded, selectClaims } from "../../cluster/kubernetes/pods.ts";
import { isReady } from "../kubernetes/checks/pods.ts";
import { type DataRecord, parseRecord, printRecord, requireRecord } from "./format.ts";
import {
  type ImageTag,
  type Location,
  type Records,
  type Survey,
  withoutOutdated,
} from "./records.ts";
import { findRefusalInPods } from "./refused.ts";

const claimSpec = z.object({
  storageClassName: z.optional(z.string()),
  resources: z.object({ requests: z.object({ storage: z.string() }) }),
});

const labelledKinds = "pods,services,serviceaccounts,networkpolicies.networking.k8s.io";

export class NamespaceRecords implements Records {
  readonly #namespace: Namespace;
  readonly #object: KubeObject;
  readonly #archive: KubeObject;

  constructor(namespace: Namespace) {
    const { instance } = namespace;
    this.#namespace = namespace;
    this.#object = namespace.withLabels({
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: { name: `milvusc-record-${instance}`, labels: { "milvusc/record": instance } },
    });
    this.#archive = namespace.withLabels({
      apiVersion: "v1",
      kind: "Secret",
      metadata: { name: `milvusc-revisions-${instance}`, labels: { "milvusc/record": instance } },
    });
  }

  async survey(): Promise<Survey> {
    const namespace = this.#namespace;
    const [[stored], { objects, forbidden }, { objects: labelled }] = await Promise.all([
      namespace.find([this.#object]),
      namespace.tryList("persistentvolumeclaims"),
      namespace.tryList(labelledKinds, `--selector=${instanceLabel}=${namespace.instance}`),
    ]);
    const claims = objects.filter(({ metadata }) => metadata.deletionTimestamp === undefined);

    const command = namespace.kubectl("delete", `configmap/${this.#object.metadata.name}`);
    const holder = stored && {
      title: titleOf(stored),
      command,
      archive: parseRecord(stored.data?.record)?.revisions?.some(({ action }) => action !== "stop")
        ? [`secret/${this.#archive.metadata.name}`]
        : [],
      deletion: namespace.advice(command),
    };
    return {
      holder,
      ...withoutOutdated(holder && requireRecord(stored.data?.record, holder)),
      moved: [],
      named: [],
      isReady: labelled.some((object) => isMilvusPod(object) && isReady(object)),
      refusedFor: findRefusalInPods(labelled.filter(isMilvusPod)),
      tags: labelled.flatMap(readTag),
      find: ({ kind, source }) =>
        kind === "claim" && forbidden.length === 0
          ? selectClaims(claims, source, namespace.instance).map(toLocation)
          : undefined,
      resolveFolder: (path) => path,
    };
  }

  async read(): Promise<DataRecord | undefined> {
    const { objects } = await this.#namespace.tryList(
      `configmap/${this.#object.metadata.name}`,
      "--ignore-not-found",
    );
    return parseRecord(objects[0]?.data?.record);
  }

  async write(record: DataRecord): Promise<void> {
    const namespace = this.#namespace;
    const input = JSON.stringify({ ...this.#object, data: { record: printRecord(record) } });
    await namespace.tools.read(namespace.kubectl("apply", "-f", "-"), { input });
  }

  replace(record: DataRecord): Promise<void> {
    return this.write(record);
  }

  async readArchive(): ReturnType<Records["readArchive"]> {
    const { objects, forbidden } = await this.#namespace.tryFind([this.#archive]);
    return forbidden.length > 0 ? undefined : { packed: objects[0]?.data?.revisions };
  }

  /** `kubectl apply` would copy the content into an annotation, and needs the permission to patch Secrets. */
  async writeArchive(packed: string): Promise<void> {
    const namespace = this.#namespace;
    const [stored] = await namespace.find([this.#archive]);
    const metadata = {
      ...this.#archive.metadata,
      resourceVersion: stored?.metadata.resourceVersion,
    };
    const input = JSON.stringify({ ...this.#archive, metadata, data: { revisions: packed } });
    await namespace.tools.read(namespace.kubectl(stored ? "replace" : "create", "-f", "-"), {
      input,
    });
  }
}

function isMilvusPod(object: KubeObject): boolean {
  return object.kind === "Pod" && !hasEnded(object) && milvusIn(object) !== undefined;
}

/** Only our own labels count: those of the chart have its `appVersion`, whatever the image is. */
function readTag(object: KubeObject): readonly ImageTag[] {
  if (object.kind === "Pod") {
    const image = isMilvusPod(object) && milvusIn(object)?.image;
    return image ? [{ tag: releaseOf(image), source: "container", title: titleOf(object) }] : [];
  }

  const [tag, product, manager] = ["version", "name", "managed-by"].map(
    (key) => object.metadata.labels?.[`app.kubernetes.io/${key}`],
  );
  if (tag === undefined || product !== "milvus" || manager !== "milvusc") return [];
  return [
    {
      tag: releaseOf(`milvus:${tag}`),
      source: "label",
      title: `the version label on ${titleOf(object)}`,
    },
  ];
}

function toLocation({ metadata: { name, uid }, spec }: KubeObject): Location {
  const { resources, storageClassName } = claimSpec.safeParse(spec).data ?? {};
  return { name, uid, size: resources?.requests.storage, storageClass: storageClassName };
}
