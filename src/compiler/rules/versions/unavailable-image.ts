import type { Severity } from "../../../base/diagnostics/diagnostic.ts";
import { uniqueBy } from "../../../base/text/lists.ts";
import { hasCurlEverywhere } from "../../catalog/image-traits.ts";
import { imageOf, isReleaseAtLeast, releaseOf } from "../../catalog/images.ts";
import { canFollow } from "../../catalog/stores/store-releases.ts";
import { lines } from "../../catalog/version.ts";
import { hasChartDefaults } from "../../model/own-values.ts";
import { get } from "../../read/node.ts";
import { currentText } from "../../read/value.ts";
import type { Workload } from "../../read/view.ts";
import { write } from "../fixes.ts";
import { defineRule, message } from "../rule.ts";
import { idleStores, membersOf } from "../view-queries.ts";
import type { LintContext } from "../yaml.ts";

interface Moved {
  readonly from: RegExp;
  readonly because: string;
  /** Returns the image to use instead, or undefined if there is no replacement for this release. */
  readonly to: (image: string, members: number) => string | undefined;
  readonly severity: Severity;
}

const moved: readonly Moved[] = [
  {
    from: /^(?:docker\.io\/)?minio\/minio(?=[:@]|$)/,
    because: "MinIO's repositories on Docker Hub were deleted",
    to: minioCopy,
    severity: "error",
  },
  {
    from: /^quay\.io\/minio\/minio(?=[:@]|$)/,
    because: "quay.io refuses anonymous pulls",
    to: minioCopy,
    // Only a warning, because users with a login can still pull the image.
    severity: "warning",
  },
  {
    from: /^(?:docker\.io\/)?bitnami\//,
    because: "Bitnami moved its versioned images",
    to: (image) => image.replace(/^(?:docker\.io\/)?bitnami\//, "docker.io/bitnamilegacy/"),
    severity: "error",
  },
];

export function findMove(image: string): Moved | undefined {
  return moved.find(({ from }) => from.test(image));
}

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

/**
 * Finds a default MinIO image of the same release or newer that can read the disks. Most health checks run curl, so
 * another release is preferably one that has it.
 */
function minioCopy(image: string, members: number): string | undefined {
  const release = releaseOf(image);
  const copies = lines
    .map(({ name }) => imageOf("minio", name))
    .filter((copy) => isReleaseAtLeast(releaseOf(copy), release))
    .filter((copy) => canFollow({ product: "minio", members, from: image, to: copy }));

  const isSame = (copy: string) => releaseOf(copy) === release;
  const hasCurl = (copy: string) => hasCurlEverywhere(releaseOf(copy));
  return copies.find(isSame) ?? copies.find(hasCurl) ?? copies[0];
}

function helpFor(image: string, members: number): string {
  const there = findMove(image)?.to(image, members);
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
      const found = findMove(image);
      if (found === undefined) continue;
      // A machine that runs the image still has it, and another release may not read its data.
      const isAllowed = deployment.allowances.some(
        ({ code, component = name }) => code === "unavailable-image" && component === name,
      );
      const there = found.to(image, count);
      const isSame = there !== undefined && releaseOf(there) === releaseOf(image);
      report("moved", {
        at: ["components", name, "image"],
        params: { image, because: found.because },
        severity: isAllowed || isAdopted ? "warning" : found.severity,
        fixes: there === undefined ? [] : [write(`image "${there}"`, isSame ? "safe" : "unsafe")],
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
      for (const store of [...idleStores(context), ...storesWithDefaultImage(context)]) {
        const image = currentText(store.image);
        const { because } = findMove(image) ?? {};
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
