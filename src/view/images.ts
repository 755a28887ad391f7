/** Which images a deployment pulls, be they written or defaults of the chart or the operator. All commands ask here. */
import { once } from "../base/text/once.ts";
import type { Span } from "../base/text/source.ts";
import { listFittingCharts } from "../catalog/charts/assumed.ts";
import { chartNamed } from "../catalog/charts/index.ts";
import { findWithdrawal, siloImage, type Withdrawal } from "../catalog/stores/withdrawn-images.ts";
import { plainWorkload } from "./cluster/cluster.ts";
import { knownAt, ofKind, titleOf } from "./kubernetes/objects.ts";
import type { Section } from "./kubernetes/section.ts";
import { get, itemsAt, type YamlNode } from "./node.ts";
import { currentText } from "./value.ts";
import type { View, Workload } from "./view.ts";

export interface PulledImage {
  /** An unset variable stays as it is written. The tag is missing if it is one of several `possibleTags`. */
  readonly image: string;
  /** The written image, or else the section whose default it is. */
  readonly at: Span;
  readonly workload: Workload;
  /** False for a further container, such as an init container or Kafka's ZooKeeper. */
  readonly isMain: boolean;
  /** In manifests. */
  readonly container?: YamlNode;
  /** For a store of an installer: the path from the view's root to `repository` and `tag`. */
  readonly valuesPath?: readonly string[];
  /** The files write no tag, and the installer's version is not known: its defaults, the oldest first. */
  readonly possibleTags?: readonly string[];
}

export interface WithdrawnImage extends PulledImage {
  readonly withdrawal: Withdrawal;
}

export const listPulledImages = once((view: View): readonly PulledImage[] => {
  const workloads = [...view.workloads, ...view.neighbours];
  if (view.target === "k8s") return listContainers(view, workloads);

  return workloads.flatMap((workload) => {
    const { image, values, node, product = "" } = workload;
    if (values && Object.hasOwn(optionalImages, product))
      return listStoreImages(view, workload, values);
    if (image === undefined || get(node, "build")) return [];
    return { image: currentText(image), at: image.at ?? workload.at, workload, isMain: true };
  });
});

export function listWithdrawnImages(view: View): readonly WithdrawnImage[] {
  return listPulledImages(view).flatMap((pulled) => {
    const withdrawal = findWithdrawal(pulled.image);
    return withdrawal ? { ...pulled, withdrawal } : [];
  });
}

/** Returns the image that reads the data of this one, whichever of its possible tags runs. */
export function findSuccessor(
  view: View,
  withdrawn: WithdrawnImage,
  members: number,
): string | undefined {
  const { image, withdrawal, possibleTags = [], workload, isMain } = withdrawn;
  // A newer operator may have installed Silo here already, and its chart runs no other image.
  const isOperatorsChoice = view.target === "operator" && possibleTags.length > 0;
  if (isOperatorsChoice && isMain && workload.product === "minio") return siloImage;

  return withdrawal.to(
    possibleTags.length > 1 ? `${image}:${possibleTags.at(-1)}` : image,
    members,
  );
}

function listContainers({ root }: View, workloads: readonly Workload[]): readonly PulledImage[] {
  const cronJobs = ofKind(itemsAt(root), "CronJob").map((node): Workload => {
    const name = titleOf(node);
    const task = { isTask: true, isRolling: false, count: 1, definition: node.value };
    return { ...plainWorkload, ...task, name, component: name, node, at: node.at };
  });

  return [...Map.groupBy([...workloads, ...cronJobs], ({ node }) => node)].flatMap(
    ([object, inPod]) => {
      const owner = get(object, "spec", "jobTemplate") ?? object;
      const pod = get(owner, "spec", "template", "spec") ?? get(owner, "spec");

      return [...itemsAt(pod, "initContainers"), ...itemsAt(pod, "containers")].flatMap(
        (container) => {
          const image = knownAt(container, "image");
          const own = inPod.find((workload) => workload.image?.at === image?.at);
          const workload = own ?? inPod[0];
          if (!image?.at || !workload) return [];
          return {
            image: image.text,
            at: image.at,
            workload,
            container,
            isMain: own !== undefined,
          };
        },
      );
    },
  );
}

/** The further images of a store's chart, each with the values of which any turns it on. */
const optionalImages: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>> = {
  etcd: { "volumePermissions.image": ["volumePermissions.enabled"] },
  minio: {
    mcImage: [
      "buckets",
      "defaultBucket.enabled",
      "metrics.serviceMonitor.enabled",
      "metrics.podMonitor.enabled",
    ],
  },
  kafka: {
    "zookeeper.image": ["zookeeper.enabled"],
    "metrics.kafka.image": ["metrics.kafka.enabled"],
    "metrics.jmx.image": ["metrics.jmx.enabled"],
    "volumePermissions.image": ["volumePermissions.enabled"],
  },
};

function listStoreImages(view: View, workload: Workload, values: Section): readonly PulledImage[] {
  const { name, product = "" } = workload;
  const isOn = (key: string): boolean =>
    values.isOn(...key.split(".")) || values.items(key).length > 0;
  const further = Object.entries(optionalImages[product] ?? {}).flatMap(([key, switches]) =>
    switches.some(isOn) ? key : [],
  );
  const top = view.chart ? [name] : ["spec", "dependencies", name, "inCluster", "values"];

  return ["image", ...further].flatMap((key) => {
    const section = values.part(...key.split("."));
    const valuesPath = [...top, ...key.split(".")];
    const [repository, tag] = [section.value("repository"), section.value("tag")];
    if (repository === undefined) return [];

    const tags = tag ? [tag.text] : listDefaultTags(view, valuesPath, section);
    const isAssumed = view.chart ? tag === undefined : tag?.at === undefined;
    const registry = findRegistry(view, workload, section);
    return {
      image: `${registry ? `${registry}/` : ""}${repository.text}${tags.length === 1 ? `:${tags[0]}` : ""}`,
      at: tag?.at ?? repository.at ?? workload.at,
      workload,
      isMain: key === "image",
      valuesPath,
      ...(isAssumed && { possibleTags: tags }),
    };
  });
}

/** Returns the tags that the possible charts give to the default repository of this image. */
function listDefaultTags(view: View, path: readonly string[], image: Section): readonly string[] {
  const only = view.nearestChart ?? view.chartLimit?.version;
  const tags = (only ? [only] : listFittingCharts(view.milvus.text))
    .map(chartNamed)
    .filter((chart) => chart.defaultOf(...path, "repository") === image.defaults("repository"))
    .flatMap((chart) => chart.defaultOf(...path, "tag") ?? []);
  return [...new Set(tags.map(String))];
}

/** Returns undefined for Docker Hub. MinIO's chart has no value for the registry. */
function findRegistry(
  view: View,
  { product, values }: Workload,
  image: Section,
): string | undefined {
  if (product === "minio") return undefined;

  const registry =
    view.values?.value("global", "imageRegistry") ??
    values?.value("global", "imageRegistry") ??
    image.value("registry");
  return registry?.text === "docker.io" ? undefined : registry?.text;
}
