/** What keeps any program from being proven right for a view. */

import { type Span, textOfSpan } from "../../base/text/source.ts";
import { isReleaseAtLeast, releaseOf } from "../../catalog/images.ts";
import {
  isTooOldSeaweed,
  minioWithoutFiles,
  oldestMinioOfPrograms,
  oldestSeaweedOfPrograms,
} from "../../catalog/stores/store-releases.ts";
import { findLine, isAtLeast, lines } from "../../catalog/version.ts";
import { resolvedOf, type Value } from "../../view/value.ts";
import {
  type Store,
  type UnreadReason,
  unreadReasonsOf,
  type View,
  type Workload,
} from "../../view/view.ts";
import type { Obstacle } from "./draft.ts";
import { serversOf } from "./statements/stores.ts";

export function unreadObstacles(view: View): Obstacle[] {
  // The version decides which stores Milvus uses by default.
  const version = aboutVersion(view.milvus);
  if (version.length > 0) return version;
  return [
    ...view.workloads
      .filter(({ count, product }) => count === 0 && isNeeded(view, product))
      .map(turnedOff),
    ...view.stores.flatMap((store) => [
      ...aboutData(view, store),
      ...serversOf(view, store).flatMap((server) => (server.isInstalled ? [] : aboutImage(server))),
    ]),
  ];
}

function aboutVersion(milvus: Value): Obstacle[] {
  const version = resolvedOf(milvus);
  if (version !== undefined && findLine(version)) return [];
  const span = milvus.at;
  if (version === undefined) {
    const help = "Pass the version that's running with --milvus VERSION.";
    return [
      { what: "milvusc can't tell the Milvus version from the files", span, help, kind: "version" },
    ];
  }
  const later = lines.filter(({ oldest }) => isAtLeast(oldest, version));
  const help =
    `First upgrade to one of ${later.map(({ name }) => name).join(", ")}, ` +
    "as described in the Milvus documentation.";
  return [{ what: `milvusc does not support Milvus ${version}`, span, help }];
}

/** Whether nothing else does the work of the product's workloads that have no containers. */
function isNeeded({ workloads, stores }: View, product: string | undefined): boolean {
  const isUsed = product === "milvus" || stores.some((store) => store.product === product);
  return isUsed && !workloads.some((one) => one.product === product && one.count > 0);
}

function turnedOff({ name, countAt, at }: Workload): Obstacle {
  return {
    what: `service "${name}" is turned off, because it has no replicas or its profile isn't active`,
    span: countAt ?? at,
    help:
      "Turn it on the same way as when you run Milvus. If you use environment variables for that, " +
      "put them in .env.",
  };
}

function aboutData(view: View, store: Store): Obstacle[] {
  const unknown = unreadReasonsOf(store).map((reason): Obstacle => {
    const cure = cureOf(reason, view);
    // The program need not know the folders of a server that stays in the old file.
    const disk = store.disks.find(({ source }) => source === reason);
    const isServer = disk !== undefined && store.placement === "deployed" && !cure.kind;
    return {
      what: `milvusc can't tell where the data is stored: ${reason.why}`,
      span: reason.at ?? store.at,
      ...cure,
      ...(isServer && { kind: "foreign", workload: disk.workload }),
    };
  });
  if (unknown.length > 0) return unknown;

  const help =
    "Instead, make a backup and restore it into a new cluster. See `milvusc explain backups`.";
  return store.disks
    .filter(({ kind }) => kind === "none")
    .map(({ path, workload }) => ({
      what: `${store.product} stores ${path} inside the "${workload}" container, not on a volume`,
      span: view.workloads.find(({ name }) => name === workload)?.at,
      help,
      kind: "unsaved",
      workload,
    }));
}

function cureOf(
  { cause, at }: UnreadReason,
  view: View,
): Pick<Obstacle, "help" | "kind" | "workload"> {
  const other = view.neighbours.find((one) => one.product === "milvus" && one.at === at);
  if (other !== undefined || (cause === undefined && (view.clusters ?? 1) > 1))
    return {
      help: "Import a copy of your file that has only one of them.",
      kind: "foreign",
      workload: other?.name,
    };
  if (cause?.kind === "script")
    return {
      help: "Import a copy of your file in which environment variables set what the script sets.",
      kind: "script",
      workload: cause.subject,
    };
  if (cause?.kind === "missing")
    return {
      help: `Provide ${cause.subject}, or run the import on the host where you start the cluster.`,
    };
  if (cause?.kind === "file")
    return {
      help: `Make ${cause.subject} readable. To allow files outside this folder, pass --root FOLDER.`,
    };
  if (cause?.subject === "build") {
    const workload = view.workloads.find(({ node }) => node?.fields?.has("build"))?.name;
    return {
      help: "Import a copy of your file that specifies the built image with `image`.",
      kind: "script",
      workload,
    };
  }
  if (cause?.subject === "volumes_from")
    return { help: "List the mounts under `volumes` instead." };

  const help = "Replace it with the literal value that Milvus runs with.";
  if (hasVariable(at)) return { help: `${help} Or set its variable in .env.`, kind: "unresolved" };
  return { help, kind: cause?.kind === "field" ? "unresolved" : undefined };
}

function hasVariable(at: Span | undefined): boolean {
  return at !== undefined && textOfSpan(at).includes("$");
}

/** Another release of a store may not read its data, so the image must be known. */
function aboutImage({ name, product, image, at }: Workload): Obstacle[] {
  const text = resolvedOf(image);
  const release = releaseOf(text ?? "");
  const place = { span: image?.at ?? at, kind: "foreign", workload: name } as const;
  if (text === undefined)
    return [
      {
        what: `milvusc can't tell which image service "${name}" uses`,
        help: "Specify the image that's running, with its tag.",
        ...place,
      },
    ];
  if (isTooOldSeaweed(product, text))
    return [
      {
        what: `cluster files require SeaweedFS ${oldestSeaweedOfPrograms} or later`,
        help: "Make a backup, and update SeaweedFS in the old files first.",
        ...place,
      },
    ];
  const isOld =
    product === "minio" &&
    release.startsWith("RELEASE") &&
    !isReleaseAtLeast(release, oldestMinioOfPrograms);
  const help =
    `First update MinIO to a release from before ${minioWithoutFiles}. ` +
    "Later releases may reject its existing data.";
  return isOld
    ? [{ what: `cluster files require MinIO ${oldestMinioOfPrograms} or later`, help, ...place }]
    : [];
}
