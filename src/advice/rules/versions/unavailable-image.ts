import { originOf } from "../../../catalog/image-traits.ts";
import { releaseOf } from "../../../catalog/images.ts";
import {
  adviseSuccessor,
  describeDataRisk,
  findPublicCopy,
  findWithdrawal,
  hasOldFormat,
  isSameRelease,
  siloImage,
} from "../../../catalog/stores/withdrawn-images.ts";
import { hasLogInObjects } from "../../../catalog/stores/woodpecker-log.ts";
import { type FixMaker, guarded, write } from "../../../compiler/passes/fixes.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { hasChartDefaults } from "../../../ir/own-values.ts";
import type { Component, Deployment } from "../../../ir/schema.ts";
import { settingsNamed } from "../../../ir/target-settings.ts";

/** Only Silo fits all releases of the operator, so it is preferred there to a newer MinIO. */
function chooseSuccessor(
  { image, count }: Component,
  targets: readonly string[],
): string | undefined {
  const successor = findWithdrawal(image)?.to(image, count);
  const isNewerMinio = successor && originOf(image) === "minio" && !isSameRelease(image, successor);
  return isNewerMinio && targets.includes("operator") ? siloImage : successor;
}

function replaceImage(store: Component, successor: string, deployment: Deployment): FixMaker {
  const setting = `image "${successor}"`;
  const obstacle = findObstacle(store, successor, deployment);
  if (obstacle) return guarded(write(setting), { obstacle });

  if (isSameRelease(store.image, successor)) return write(setting, "safe");
  return guarded(write(setting), { warning: describeDataRisk(store.image, successor) });
}

function findObstacle(
  { image, count, mounts = [] }: Component,
  successor: string,
  { dependencies }: Deployment,
): string | undefined {
  if (image.includes("@")) return "the image is pinned by a digest";
  if (originOf(image) === "minio" && count > 1 && hasLogInObjects(dependencies))
    return "these servers store Woodpecker's log, so you must stop Milvus before you deploy this change";
  if (originOf(image) === "minio" && hasOldFormat(releaseOf(image)))
    return "this version is too old to upgrade without testing first";

  const inHome =
    successor === siloImage ? mounts.find(({ path }) => path.startsWith("/root/")) : undefined;
  return inHome && `Silo may ignore ${inHome.path}, because its home folder is /tmp`;
}

export const unavailableImage = defineRule({
  code: "unavailable-image",
  severity: "error",
  summary: "an image is no longer available under this name",
  why: "The container won't start on any host that hasn't already pulled the image.",
  background:
    "`check --fix-yaml` replaces MinIO with the copy that Milvus has published of the same release, also if you " +
    "leave the image to the chart. For another release, for `latest` or for an unknown chart version, it needs " +
    "`--unsafe-fixes`, and uses a newer copy or Silo, a fork of MinIO. If you leave the image to the operator, " +
    "`--unsafe-fixes` uses Silo.",
  help: "Use a registry that has the image, such as your own mirror.",
  source:
    "zilliztech/milvus-helm#315, #253; milvus-io/milvus#53430, #47107; zilliztech/milvus-operator#399",
  messages: { moved: message`the image ${"image"} can't be pulled: ${"because"}` },
  examples: {
    wrong: 'storage minio { image "minio/minio:RELEASE.2024-12-18T13-15-44Z" }',
    right: 'storage minio { image "milvusdb/minio:RELEASE.2024-12-18T13-15-44Z" }',
  },
  check({ deployment, targets, report }) {
    // An imported release runs already, and must be built as it is.
    const isAdopted = Object.keys(deployment.targets).some((target) =>
      hasChartDefaults(deployment, target),
    );
    // So does an imported Compose project, which takes a public copy if there is one.
    const hasProject = settingsNamed(deployment, "compose", "project").length > 0;

    for (const store of deployment.components) {
      const { name, image, count } = store;
      const found = findWithdrawal(image);
      if (found === undefined) continue;
      // A machine that runs the image still has it, and another release may not read its data.
      const isAllowed = deployment.allowances.some(
        ({ code, component = name }) => code === "unavailable-image" && component === name,
      );
      const successor = chooseSuccessor(store, targets);
      report("moved", {
        at: ["components", name, "image"],
        params: { image, because: found.because },
        severity:
          isAllowed || isAdopted || (hasProject && !findPublicCopy(image))
            ? "warning"
            : found.severity,
        help: adviseSuccessor(image, count, successor),
        fixes: successor ? [replaceImage(store, successor, deployment)] : [],
      });
    }
  },
  yaml: { via: "yaml-rules" },
});
