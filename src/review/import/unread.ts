/** What keeps any program from being proven right for a view. */

import { type Span, textOfSpan } from "../../base/text/source.ts";
import { isReleaseAtLeast, releaseOf } from "../../compiler/catalog/images.ts";
import {
  isTooOldSeaweed,
  minioWithoutFiles,
  oldestMinioOfPrograms,
  oldestSeaweedOfPrograms,
} from "../../compiler/catalog/stores/store-releases.ts";
import { findLine, isAtLeast, lines } from "../../compiler/catalog/version.ts";
import { resolvedOf, type Value } from "../../compiler/read/value.ts";
import {
  type Store,
  type UnreadReason,
  unreadReasonsOf,
  type View,
  type Workload,
} from "../../compiler/read/view.ts";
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
    const help = "Pass the version that runs as --milvus VERSION.";
    return [{ what: "the Milvus version is not known", span, help, kind: "version" }];
  }
  const later = lines.filter(({ oldest }) => isAtLeast(oldest, version));
  const help = `Move to one of ${later.map(({ name }) => name).join(", ")} first, as Milvus' manual describes.`;
  return [{ what: `milvusc does not support Milvus ${version}`, span, help }];
}

/** Whether nothing else does the work of the product's workloads that have no containers. */
function isNeeded({ workloads, stores }: View, product: string | undefined): boolean {
  const isUsed = product === "milvus" || stores.some((store) => store.product === product);
  return isUsed && !workloads.some((one) => one.product === product && one.count > 0);
}

function turnedOff({ name, countAt, at }: Workload): Obstacle {
  return {
    what: `${name} is turned off: it has no replicas, or its profile is not active`,
    span: countAt ?? at,
    help: "Turn it on as it is when Milvus runs. Put the variables that do so into .env.",
  };
}

function aboutData(view: View, store: Store): Obstacle[] {
  const unknown = unreadReasonsOf(store).map((reason): Obstacle => {
    const cure = cureOf(reason, view);
    // The program need not know the folders of a server that stays in the old file.
    const disk = store.disks.find(({ source }) => source === reason);
    const isServer = disk !== undefined && store.placement === "deployed" && !cure.kind;
    return {
      what: `it is not known where the data is: ${reason.why}`,
      span: reason.at ?? store.at,
      ...cure,
      ...(isServer && { kind: "foreign", workload: disk.workload }),
    };
  });
  if (unknown.length > 0) return unknown;

  const help = "Restore a backup into a new cluster: see `milvusc explain backups`.";
  return store.disks
    .filter(({ kind }) => kind === "none")
    .map(({ path, workload }) => ({
      what: `${store.product} keeps ${path} inside the container of ${workload}`,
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
      help: "Import a copy that has only one of them.",
      kind: "foreign",
      workload: other?.name,
    };
  if (cause?.kind === "script")
    return {
      help: "Import a copy that has the script's effect as variables.",
      kind: "script",
      workload: cause.subject,
    };
  if (cause?.kind === "missing")
    return {
      help: `Put ${cause.subject} in its place, or run the import where the cluster is started.`,
    };
  if (cause?.kind === "file")
    return {
      help: `Make ${cause.subject} readable. --root FOLDER allows files outside this folder.`,
    };
  if (cause?.subject === "build") {
    const workload = view.workloads.find(({ node }) => node?.fields?.has("build"))?.name;
    return { help: "Import a copy that names the built image.", kind: "script", workload };
  }
  if (cause?.subject === "volumes_from") return { help: "Write the mounts in `volumes`." };

  const help = "Write the value out, as it is when Milvus runs.";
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
        what: `the image of ${name} is not known`,
        help: "Write the image that runs, with its tag.",
        ...place,
      },
    ];
  if (isTooOldSeaweed(product, text))
    return [
      {
        what: `programs need SeaweedFS ${oldestSeaweedOfPrograms} or later`,
        help: "Make a backup, and update SeaweedFS in the old files first.",
        ...place,
      },
    ];
  const isOld =
    product === "minio" &&
    release.startsWith("RELEASE") &&
    !isReleaseAtLeast(release, oldestMinioOfPrograms);
  const help = `Update MinIO first, to a release from before ${minioWithoutFiles}: later ones may refuse its disk.`;
  return isOld
    ? [{ what: `programs need MinIO ${oldestMinioOfPrograms} or later`, help, ...place }]
    : [];
}
