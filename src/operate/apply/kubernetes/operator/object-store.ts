/** The object store that the operator installs as the Helm release NAME-minio: whether it would start, and its stop. */

import { defineNotices, message } from "../../../../base/diagnostics/notice.ts";
import { type Fields, fieldsOf, listOf } from "../../../../base/fields.ts";
import { firstSiloOperator, isSiloImage } from "../../../../catalog/charts/silo.ts";
import { imageOf } from "../../../../catalog/images.ts";
import { compareVersions } from "../../../../catalog/version.ts";
import type { View } from "../../../../view/view.ts";
import type { Built } from "../../../cluster/built.ts";
import type { Namespace } from "../../../cluster/kubernetes/namespace.ts";
import { isWorkload, type KubeObject } from "../../../cluster/kubernetes/objects.ts";
import { hasTimedOut, parseReading } from "../../../cluster/kubernetes/reader.ts";
import { ownWorkloads } from "../../../scripts/kubernetes/own-workloads.ts";
import { hasKeepPolicy } from "../../helm/leftovers.ts";
import { commandStep, type Step } from "../../steps/step.ts";
import { listContainers } from "../checks/pods.ts";
import { referTo } from "../removal.ts";
import { emptyStorePlan, planSiloKeys, type StoreChart, type StorePlan } from "./store-secret.ts";

const notice = defineNotices({
  "object-store-start": {
    effect: "none",
    text: message`whether the object store will start`,
    why: message`${"reason"}`,
  },
});

export interface Obstacle {
  readonly reason: string;
  readonly remedy: readonly string[];
  /** False if the operator's version is unknown. */
  readonly isCertain: boolean;
}

/** Returns the objects that Helm has marked as those of a release. */
export function selectReleased(
  objects: readonly KubeObject[],
  release: string,
): readonly KubeObject[] {
  return objects.filter(
    ({ metadata }) => metadata.annotations?.["meta.helm.sh/release-name"] === release,
  );
}

/** Returns the workloads of a store's release. A copy of one has Helm's mark too, but another name. */
export function selectStoreWorkloads(
  view: View,
  objects: readonly KubeObject[],
  release: string,
): readonly KubeObject[] {
  const { stores } = ownWorkloads(view);
  return selectReleased(objects, release)
    .filter(isWorkload)
    .filter((workload) => workload.metadata.name === release || stores.includes(referTo(workload)));
}

/** Returns why the object store of the resource would not start, if the operator installed it now. */
export async function findInstallObstacle(
  namespace: Namespace,
  resource: KubeObject,
): Promise<Obstacle | undefined> {
  const misfit = findSiloMisfit(readStoreValues(resource));
  if (misfit === undefined) return undefined;

  const version = await readOperatorVersion(namespace);
  if (chartOfNewStore(version) === "minio") return undefined;

  const fact = `new object stores with the Silo chart, which ${misfit.reason}`;
  const reason = version
    ? `Milvus Operator ${version} installs ${fact}`
    : `the operator's version is unknown, and Milvus Operator ${firstSiloOperator} and later install ${fact}`;
  return { reason, remedy: misfit.remedy, isCertain: version !== undefined };
}

function readStoreValues({ spec }: KubeObject): Fields {
  const { external, inCluster } = fieldsOf(fieldsOf(spec?.dependencies).storage);
  return external ? {} : fieldsOf(fieldsOf(inCluster).values);
}

function findSiloMisfit({ image, global }: Fields): Omit<Obstacle, "isCertain"> | undefined {
  const { repository } = fieldsOf(image);
  if (typeof repository === "string" && !isSiloImage(repository))
    return {
      reason: `can't start the image ${repository}`,
      remedy: [
        "Silo is a fork of MinIO that can read MinIO's disks. To use its image, set this in the cluster file:",
        `  storage minio { image "${imageOf("silo", "all")}" }`,
        "If the cluster file sets a `registry`, copy that image to your registry and use its name there.",
      ],
    };

  if (listOf(fieldsOf(global).imagePullSecrets).length <= 1) return undefined;
  return {
    reason: "only accepts one pull secret",
    remedy: [
      "Put the credentials for all registries into one Secret, and keep only the `pull-secret` for that Secret.",
    ],
  };
}

function chartOfNewStore(operatorVersion: string | undefined): StoreChart {
  if (operatorVersion === undefined) return "unknown";
  return compareVersions(operatorVersion, firstSiloOperator) < 0 ? "minio" : "silo";
}

/** An operator in the cluster's own namespace counts first. Among several, the newest counts. */
async function readOperatorVersion(namespace: Namespace): Promise<string | undefined> {
  const selector = "--selector=app.kubernetes.io/name=milvus-operator";
  for (const scope of [[], ["--all-namespaces"]]) {
    const command = namespace.kubectl("get", "deployments", selector, ...scope, "--output=json");
    const ended = await namespace.tools.attempt(command);
    if (hasTimedOut(ended)) return undefined;

    const { objects } = parseReading(command, ended);
    if (objects.length > 0) return objects.flatMap(readVersion).toSorted(compareVersions).at(-1);
  }
  return undefined;
}

/** The label is that of the operator's chart, so it counts only if the image has no version. */
function readVersion(operator: KubeObject): readonly string[] {
  const tags = listContainers(operator).map(
    ({ image }) => /milvus-operator:(.*)/.exec(String(image))?.[1],
  );
  return [...tags, operator.metadata.labels?.["app.kubernetes.io/version"]]
    .flatMap((text) => text?.match(/(?<=^v?)\d+\.\d+\.\d+/)?.[0] ?? [])
    .slice(0, 1);
}

/** Returns what the object store needs to start, or why it would not. `steps` start one that `destroy` has stopped. */
export async function planObjectStore(
  built: Built,
  namespace: Namespace,
  resource: KubeObject,
  running: readonly KubeObject[],
): Promise<StorePlan & { readonly steps: readonly Step[] }> {
  const release = `${namespace.instance}-minio`;
  const count = built.view.workloads.find(({ product }) => product === "minio")?.count;
  const workloads = selectStoreWorkloads(built.view, running, release);
  const steps = workloads
    .filter(({ spec }) => count && spec?.replicas === 0)
    .map((store) => commandStep(namespace.kubectl("scale", referTo(store), `--replicas=${count}`)));

  // The pods stay while a StatefulSet is created again.
  const hasPods = running.some(
    ({ kind, metadata }) => kind === "Pod" && metadata.labels?.release === release,
  );
  const isNew = workloads.length === 0 && !hasPods;
  const obstacle = isNew ? await findInstallObstacle(namespace, resource) : undefined;
  if (obstacle) return { ...reportObstacle(obstacle), steps };

  if (readStoreValues(resource).existingSecret !== release) return { ...emptyStorePlan, steps };

  // A store that runs with MinIO's chart needs no further keys.
  const keeping = await planKeeping(namespace, release);
  const runsSilo = workloads.some(({ metadata }) => metadata.labels?.chart?.startsWith("silo-"));
  if (!isNew && !runsSilo) return { ...emptyStorePlan, firstSteps: keeping, steps };

  const chart = runsSilo ? "silo" : chartOfNewStore(await readOperatorVersion(namespace));
  const keys = await planSiloKeys(built, namespace, release, chart);
  return { ...keys, firstSteps: [...keeping, ...keys.firstSteps], steps };
}

/** The chart's own Secret has the same name. Helm would delete it, with its new values, when the chart drops it. */
async function planKeeping(namespace: Namespace, release: string): Promise<readonly Step[]> {
  const secret = { apiVersion: "v1", kind: "Secret", metadata: { name: release } };
  const { objects } = await namespace.tryFind([secret]);
  if (selectReleased(objects, release).every(hasKeepPolicy)) return [];

  const policy = "helm.sh/resource-policy=keep";
  return [commandStep(namespace.kubectl("annotate", referTo(secret), policy, "--overwrite"))];
}

function reportObstacle({ reason, remedy, isCertain }: Obstacle): StorePlan {
  return isCertain
    ? { ...emptyStorePlan, refusals: [{ code: "unstartable-store", reason, remedy }] }
    : { ...emptyStorePlan, unchecked: [notice("object-store-start", { reason })] };
}
