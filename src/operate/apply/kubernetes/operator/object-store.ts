/** The object store that the operator installs as the Helm release NAME-minio: whether it would start, and its stop. */
import { firstSiloOperator, isSiloImage } from "../../../../../targets/operator/silo.ts";
import { imageOf } from "../../../../compiler/catalog/images.ts";
import { compareVersions } from "../../../../compiler/catalog/version.ts";
import { fieldsOf } from "../../../../compiler/read/fields.ts";
import type { View } from "../../../../compiler/read/view.ts";
import { isWorkload, type KubeObject } from "../../../running/kubernetes/objects.ts";
import { hasTimedOut, parseReading } from "../../../running/kubernetes/reader.ts";
import { ownWorkloads } from "../../../scripts/kubernetes/own-workloads.ts";
import type { Findings } from "../../installer.ts";
import { commandStep, type Step } from "../../steps/step.ts";
import { listContainers } from "../checks/pods.ts";
import type { Namespace } from "../namespace.ts";
import { referTo } from "../removal.ts";

export interface Obstacle {
  readonly reason: string;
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
  { spec }: KubeObject,
): Promise<Obstacle | undefined> {
  const { external, inCluster } = fieldsOf(fieldsOf(spec?.dependencies).storage);
  const { repository } = fieldsOf(fieldsOf(fieldsOf(inCluster).values).image);
  if (external || typeof repository !== "string" || isSiloImage(repository)) return undefined;

  const version = await readOperatorVersion(namespace);
  const fact = `installs a new object store with Silo's chart, which cannot start the image ${repository}`;
  if (version === undefined)
    return {
      reason: `from ${firstSiloOperator}, the operator ${fact}, and its version is unknown`,
      isCertain: false,
    };
  if (compareVersions(version, firstSiloOperator) < 0) return undefined;
  return { reason: `operator ${version} ${fact}`, isCertain: true };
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

/** Returns a refusal if a new object store would not start, or the step that starts one which `destroy` has stopped. */
export async function planObjectStore(
  view: View,
  namespace: Namespace,
  resource: KubeObject,
  running: readonly KubeObject[],
): Promise<Pick<Findings, "refusals" | "unchecked"> & { readonly steps: readonly Step[] }> {
  const count = view.workloads.find(({ product }) => product === "minio")?.count;
  const workloads = selectStoreWorkloads(view, running, `${namespace.instance}-minio`);
  const steps = workloads
    .filter(({ spec }) => count && spec?.replicas === 0)
    .map((store) => commandStep(namespace.kubectl("scale", referTo(store), `--replicas=${count}`)));

  // The pods stay while a StatefulSet is created again.
  const hasPods = running.some(
    ({ kind, metadata }) =>
      kind === "Pod" && metadata.labels?.release === `${namespace.instance}-minio`,
  );
  const obstacle =
    workloads.length > 0 || hasPods ? undefined : await findInstallObstacle(namespace, resource);
  if (obstacle === undefined) return { steps, refusals: [], unchecked: [] };
  if (!obstacle.isCertain)
    return {
      steps,
      refusals: [],
      unchecked: [`whether the object store starts: ${obstacle.reason}`],
    };

  const remedy = [
    "Give the store the image of Silo, a fork of MinIO that reads its disks:",
    `  storage minio { image "${imageOf("silo", "all")}" }`,
    "If the program has a `registry`, copy that image into it, and write its name there.",
  ];
  return {
    steps,
    refusals: [{ code: "unstartable-store", reason: obstacle.reason, remedy }],
    unchecked: [],
  };
}
