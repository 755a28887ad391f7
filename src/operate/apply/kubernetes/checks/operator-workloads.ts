/** The workloads that the Milvus operator makes of a resource. It has no dry run, so they are estimated. */
import { type Fields, fieldsOf, isSame, listOf, without } from "../../../../base/fields.ts";
import { findSame, type KubeObject } from "../../../cluster/kubernetes/objects.ts";
import type { Rollout } from "./planned-rollout.ts";
import { findTemplate, parsePodSpec, sumResources } from "./pods.ts";

export interface Role {
  /** Such as `querynode`. */
  readonly component: string;
  /** The name of its Deployment. If it has two, they add `-0` and `-1`. */
  readonly name: string;
  /** Its fields in the resource, with those for all roles. */
  readonly fields: Fields;
}

const roleField = /^(?:standalone|proxy|cdc|[a-z]+(?:Coord|Node))$/;

/** Returns each role that the resource names, or each of its groups. */
export function listRoles({ metadata, spec }: KubeObject): readonly Role[] {
  const components = fieldsOf(spec?.components);
  const keys = Object.keys(components).filter((key) => roleField.test(key));
  const shared = without(components, ...keys);

  return keys.flatMap((key) => {
    const { groups, ...own } = fieldsOf(components[key]);
    const component = key.toLowerCase();
    const name = `${metadata.name}-milvus-${component}`;
    const parts = listOf(groups).length > 0 ? listOf(groups).map(fieldsOf) : [undefined];
    return parts.map((group) => ({
      component,
      name: group ? `${name}-${group.name}` : name,
      fields: {
        ...shared,
        ...own,
        ...group,
        podLabels: mergeMaps(shared.podLabels, own.podLabels, group?.podLabels),
        podAnnotations: mergeMaps(shared.podAnnotations, own.podAnnotations, group?.podAnnotations),
      },
    }));
  });
}

function mergeMaps(...maps: readonly unknown[]): Fields {
  return Object.assign({}, ...maps.map(fieldsOf));
}

/** Returns the live Deployments of a role. */
export function selectDeployments(
  { name }: Role,
  live: readonly KubeObject[],
): readonly KubeObject[] {
  const names = [name, `${name}-0`, `${name}-1`];
  return live.filter(
    ({ kind, metadata }) => kind === "Deployment" && names.includes(metadata.name),
  );
}

/** Returns a rollout for each role, and for the etcd and the MinIO that run. */
export function predictWorkloads(
  resource: KubeObject,
  live: readonly KubeObject[],
): readonly Rollout[] {
  const roles = listRoles(resource).flatMap((role) => {
    const countReady = ({ status }: KubeObject): number => Number(status?.readyReplicas ?? 0);
    const [serving] = selectDeployments(role, live).toSorted(
      (a, b) => countReady(b) - countReady(a),
    );
    return estimate(role, serving);
  });
  return [...roles, ...predictStores(resource, live)];
}

function predictStores(
  { metadata, spec }: KubeObject,
  live: readonly KubeObject[],
): readonly Rollout[] {
  return Object.entries({ etcd: "etcd", storage: "minio" }).flatMap(([key, component]) => {
    const values = fieldsOf(fieldsOf(fieldsOf(fieldsOf(spec?.dependencies)[key]).inCluster).values);
    const name = `${metadata.name}-${component}`;
    const [workload] = ["StatefulSet", "Deployment"].flatMap(
      (kind) => findSame(live, { apiVersion: "apps/v1", kind, metadata: { name } }) ?? [],
    );
    if (workload === undefined) return [];

    const { registry, repository, tag } = fieldsOf(values.image);
    const image =
      repository && tag ? `${registry ? `${registry}/` : ""}${repository}:${tag}` : undefined;
    const { resources, nodeSelector, tolerations, podLabels, podAnnotations } = values;
    return estimate(
      {
        component,
        name,
        fields: { image, resources, nodeSelector, tolerations, podLabels, podAnnotations },
      },
      workload,
    );
  });
}

/** Lays the fields of the resource over the pods that run, which have all that the operator adds. */
function estimate(
  { component, name, fields }: Role,
  live: KubeObject | undefined,
): readonly Rollout[] {
  const template = live ? findTemplate(live) : {};
  const pod = fieldsOf(template.spec);
  const [main = { name: component }, ...sidecars] = listOf(pod.containers).map(fieldsOf);
  const {
    image = main.image,
    imagePullSecrets = pod.imagePullSecrets,
    resources,
    nodeSelector,
    tolerations,
  } = fields;
  if (image === undefined) return [];

  const containers = [{ ...main, image, resources }, ...sidecars];
  const spec = { ...pod, containers, imagePullSecrets, nodeSelector, tolerations };
  const { labels, annotations } = fieldsOf(template.metadata);
  const metadata = {
    labels: mergeMaps(labels, fields.podLabels),
    annotations: mergeMaps(annotations, fields.podAnnotations),
  };
  const wanted: KubeObject = {
    apiVersion: "apps/v1",
    kind: live?.kind ?? "Deployment",
    metadata: { name: live?.metadata.name ?? name },
    spec: { ...live?.spec, template: { metadata, spec } },
  };

  // An autoscaled role has -1 replicas.
  const replicas = Number(
    Number(fields.replicas) >= 0 ? fields.replicas : (live?.spec?.replicas ?? 1),
  );
  const isTemplateChanged = live === undefined || !isSame(summarize(wanted), summarize(live));
  return [{ wanted, live, replicas, isTemplateChanged, isEstimate: live === undefined }];
}

function summarize(workload: KubeObject): unknown {
  const spec = parsePodSpec(workload);
  const image = spec.containers[0]?.image.replace(/^docker\.io\//, "");
  return [image, Object.fromEntries(sumResources(spec)), spec.nodeSelector ?? {}, spec.tolerations];
}
