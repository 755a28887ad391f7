import { uniqueBy } from "../../../base/text/lists.ts";
import { releaseOf } from "../../catalog/images.ts";
import { hasRelease } from "../../catalog/stores/store-releases.ts";
import { findWithdrawal, isClientImage, siloImage } from "../../catalog/stores/withdrawn-images.ts";
import { hasChartDefaults } from "../../model/own-values.ts";
import { get } from "../../read/node.ts";
import { currentText } from "../../read/value.ts";
import type { Workload } from "../../read/view.ts";
import { write } from "../fixes.ts";
import { defineRule, message } from "../rule.ts";
import { membersOf } from "../view-queries.ts";
import type { LintContext } from "../yaml.ts";

/** Names that people guess: the mistake, what replaces it, and why. */
const misspelled: readonly (readonly [RegExp, string, string])[] = [
  [
    /(milvusdb\/milvus|coreos\/etcd|zilliz\/attu):(?=[2-9]\.\d+\.\d+(?:-gpu)?$)/,
    "$1:v",
    'the tags of releases start with "v"',
  ],
  [
    /^(?:(?:milvus(?:-?io)?|zilliz)\/)?milvus(?=:)|^milvusdb\/(?:milvus-standalone|standalone)(?=:)/,
    "milvusdb/milvus",
    "the image of Milvus has another name",
  ],
  [
    /(?<=^milvusdb\/milvus:v2\.\d+\.\d+)-(?:standalone|cluster|cpu)$/,
    "",
    "one image serves all roles",
  ],
  [/^(milvusdb\/milvus:v[23]\.\d+)(?:\.x+)?$/i, "$1.PATCH", "a tag names a whole release"],
];

function helpFor(image: string, members: number): string {
  const there = findWithdrawal(image)?.to(image, members);
  if (isClientImage(image)) return `Change to ${there}, and try your scripts with it.`;
  if (there !== undefined)
    return `Copy the image into a registry of your own, or make a backup and change to ${there}.`;

  return (
    "On a host that still has the image, push it to a registry of your own. " +
    "For a cluster without data, choose another store: see `milvusc explain object-stores`."
  );
}

/** The stores whose image the files leave to the chart. Another chart may have another default. */
function storesWithDefaultImage({ view, servers }: LintContext): readonly Workload[] {
  if (view.chart === undefined || view.isChartAssumed || view.nearestChart) return [];
  return servers.filter(({ image }) => image !== undefined && image.at === undefined);
}

/** Returns the services that the cluster's program lacks, such as tasks and the application's own stores. */
function servicesOutsideProgram({ view, planned, earlier }: LintContext): readonly Workload[] {
  const isPlanned = ({ component, product }: Workload): boolean =>
    planned.some((other) => other.name === component || other.product === product);
  const unplanned = view.workloads.filter((service) => service.image?.at && !isPlanned(service));

  // Each cluster has the others as neighbours, so only the last one knows what belongs to none.
  if (earlier.length + 1 < (view.clusters ?? 1)) return unplanned;
  const inClusters = earlier.flatMap(({ workloads }) => workloads.map(({ name }) => name));
  return [...unplanned, ...view.neighbours.filter(({ name }) => !inClusters.includes(name))];
}

export const unavailableImage = defineRule({
  code: "unavailable-image",
  severity: "error",
  summary: "an image is no longer available under this name",
  why: "A host that does not have the image yet cannot start the container.",
  help: "Use a registry that has the image, such as your own mirror.",
  source:
    "zilliztech/milvus-helm#315, #253; milvus-io/milvus#53430, #47107; zilliztech/milvus-operator#399",
  messages: { moved: message`${"image"} cannot be pulled: ${"because"}` },
  examples: {
    wrong: 'storage minio { image "minio/minio:RELEASE.2024-12-18T13-15-44Z" }',
    right: 'storage minio { image "milvusdb/minio:RELEASE.2024-12-18T13-15-44Z" }',
  },
  check({ deployment, report }) {
    // An imported release runs already, and must be built as it is.
    const isAdopted = Object.keys(deployment.targets).some((target) =>
      hasChartDefaults(deployment, target),
    );

    for (const { name, image, count } of deployment.components) {
      const found = findWithdrawal(image);
      if (found === undefined) continue;
      // A machine that runs the image still has it, and another release may not read its data.
      const isAllowed = deployment.allowances.some(
        ({ code, component = name }) => code === "unavailable-image" && component === name,
      );
      const there = found.to(image, count);
      const isSame = there !== undefined && releaseOf(there) === releaseOf(image);
      // Behind `latest`, a release may have written the disks that Silo cannot follow.
      const hasFix = there !== undefined && (there !== siloImage || hasRelease(image));
      report("moved", {
        at: ["components", name, "image"],
        params: { image, because: found.because },
        severity: isAllowed || isAdopted ? "warning" : found.severity,
        fixes: hasFix ? [write(`image "${there}"`, isSame ? "safe" : "unsafe")] : [],
      });
    }
  },
  yaml: {
    via: "program",
    harm: "start",
    isTolerated: true,
    help: ({ image, members }) => helpFor(image, members),
    examples: {
      wrong: { minio: "image: minio/minio:RELEASE.2024-12-18T13-15-44Z" },
      right: {},
    },
    check(context) {
      const { view, servers, report } = context;
      for (const store of [
        ...servicesOutsideProgram(context),
        ...storesWithDefaultImage(context),
      ]) {
        const image = currentText(store.image);
        const { because } = findWithdrawal(image) ?? {};
        if (!because || get(store.node, "build")) continue;
        const help = helpFor(image, membersOf(view, store));
        report("moved", {
          at: store.image?.at ?? store.at,
          component: store.component,
          params: { image, because },
          severity: "warning",
          help: store.image?.at
            ? help
            : `${help} Write its name in \`${store.name}.image.repository\`.`,
        });
      }
      for (const { image: written, node } of uniqueBy(servers, ({ image }) => image?.text)) {
        const image = currentText(written).replace(/^docker\.io\//, "");
        const [pattern, replacement = "", because] =
          misspelled.find(([one]) => one.test(image)) ?? [];
        if (!written?.at || !pattern || !because || get(node, "build")) continue;
        report("moved", {
          at: written.at,
          params: { image, because },
          severity: "warning",
          help: `Write ${image.replace(pattern, replacement)}.`,
        });
      }
    },
  },
});
