import { brokenGpuReleases } from "../../../catalog/image-traits.ts";
import { milvusImage, releaseOf } from "../../../catalog/images.ts";
import { gpuUsers, readsIndexTypes } from "../../../catalog/milvus/gpu.ts";
import { hasFeature, lineOf } from "../../../catalog/version.ts";
import { remove, write } from "../../../compiler/passes/fixes.ts";
import { milvusComponents } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import type { Component, Deployment } from "../../../ir/schema.ts";

/** The tag suffix of GPU images. */
const ending = "-gpu";

/** Adds or removes the `-gpu` suffix to match `hasGpu`. Drops a digest, which would win over the tag. */
export function withGpuSuffix(image: string, hasGpu: boolean): string {
  const tagged = image.replace(/@.*/, "");
  const plain = tagged.endsWith(ending) ? tagged.slice(0, -ending.length) : tagged;
  return hasGpu ? `${plain}${ending}` : plain;
}

/** Returns the roles that have a GPU and use it. */
function rolesOnGpus(deployment: Deployment): readonly Component[] {
  const users = gpuUsers(deployment.milvusVersion);
  return milvusComponents(deployment).filter(
    ({ role, requirements }) => requirements.gpu !== undefined && users.includes(role),
  );
}

/** Returns whether a role uses a GPU, or must know the GPU indexes of those that do. */
export function needsGpuImage(component: Component, deployment: Deployment): boolean {
  const onGpus = rolesOnGpus(deployment);
  const follows = onGpus.length > 0 && readsIndexTypes(deployment.milvusVersion, component.role);
  return follows || onGpus.includes(component);
}

export function brokenAdvice(version: string): { why: string; help: string } {
  return {
    why: "Milvus will exit at every startup, because it can't load libcudart.so.12.",
    help: `Use Milvus ${lineOf(version).newest}.`,
  };
}

export const gpuImageMismatch = defineRule({
  code: "gpu-image-mismatch",
  severity: "warning",
  summary: "a Milvus image doesn't match the `gpu` setting, or is missing its CUDA library",
  why: "An image without GPU support can't build GPU indexes.",
  help: "Remove `image`, and milvusc will choose the image that matches `gpu`.",
  source:
    "milvus-io/milvus deployments/docker/gpu/standalone/docker-compose.yml; milvus-io/milvus#34220, #45597, #50025",
  messages: {
    plain: message`${"role"} has a GPU, but its image ${"image"} has no GPU support`,
    mixed: message`${"role"} runs the image ${"image"}, which doesn't support the GPU indexes that ${"user"} uses`,
    broken: message`the image ${"image"} is missing the CUDA library that Milvus needs`,
    surplus: message`${"image"} is a GPU image, but ${"role"} has no GPU`,
  },
  examples: {
    wrong: 'standalone { gpu 1; image "milvusdb/milvus:v2.6.27" }',
    right: 'standalone { gpu 1; image "milvusdb/milvus:v2.6.27-gpu" }',
  },
  check({ deployment, nameOf, written, report }) {
    const { milvusVersion } = deployment;
    if (!hasFeature(milvusVersion, "gpu")) return;

    const broken = milvusComponents(deployment).find(({ image }) =>
      brokenGpuReleases.includes(releaseOf(image)),
    );
    if (broken !== undefined) {
      const at = ["components", broken.name, "image"] as const;
      report("broken", {
        at: written(at) ? at : ["milvusVersion"],
        params: { image: broken.image },
        ...brokenAdvice(milvusVersion),
      });
      return;
    }

    const usesGpu = milvusComponents(deployment).some((one) => one.requirements.gpu !== undefined);
    const user = rolesOnGpus(deployment).find(({ image }) => releaseOf(image) !== milvusVersion);
    for (const { name, role, image, requirements } of milvusComponents(deployment)) {
      const release = releaseOf(image);
      const isForGpu = release === `${milvusVersion}${ending}`;
      const hasGpu = requirements.gpu !== undefined;

      if (user && !hasGpu && release === milvusVersion && readsIndexTypes(milvusVersion, role)) {
        const isDefault = image === milvusImage(milvusVersion, false);
        report("mixed", {
          at: ["components", name, "image"],
          params: { image, role: nameOf(name), user: nameOf(user.name) },
          why:
            "Each role only knows the index types in its own image. The proxy rejects other " +
            'types with "invalid index type".',
          // The default image comes with the variables that a role without a device needs.
          fixes: [isDefault ? remove("`image`") : write(`image "${withGpuSuffix(image, true)}"`)],
        });
      }

      // The Helm chart runs one image in all roles, so those without a GPU may share the GPU image.
      if (usesGpu && !hasGpu) continue;
      // `unused-gpu` reports roles that do not use their GPU.
      if (hasGpu && !gpuUsers(milvusVersion).includes(role)) continue;
      // Skip custom tags, whose content is unknown, and other versions, which `image-version-mismatch` reports.
      if ((!isForGpu && release !== milvusVersion) || hasGpu === isForGpu) continue;
      report(hasGpu ? "plain" : "surplus", {
        at: ["components", name, "image"],
        params: { image, role: nameOf(role) },
        fixes: [write(`image "${withGpuSuffix(image, hasGpu)}"`)],
        ...(!hasGpu && { why: "The image expects a GPU driver on the host." }),
      });
    }
  },
  yaml: { via: "yaml-rules" },
});
