import { releaseOf } from "../../catalog/images.ts";
import { hasFeature } from "../../catalog/version.ts";
import { currentText, resolvedOf } from "../../read/value.ts";
import { write } from "../fixes.ts";
import { milvusComponents } from "../queries.ts";
import { defineRule, message } from "../rule.ts";
import { gpuUsers } from "./unused-gpu.ts";

/** The tag suffix of GPU images. */
const ending = "-gpu";

/** Adds or removes the `-gpu` suffix to match `hasGpu`. Drops a digest, which would win over the tag. */
export function withGpuSuffix(image: string, hasGpu: boolean): string {
  const tagged = image.replace(/@.*/, "");
  const plain = tagged.endsWith(ending) ? tagged.slice(0, -ending.length) : tagged;
  return hasGpu ? `${plain}${ending}` : plain;
}

export const gpuImageMismatch = defineRule({
  code: "gpu-image-mismatch",
  severity: "warning",
  summary: "a Milvus image does not match the `gpu` setting",
  why: "An image without GPU support cannot build GPU indexes.",
  help: "Remove `image`: milvusc selects the image that fits `gpu`.",
  source:
    "milvus-io/milvus deployments/docker/gpu/standalone/docker-compose.yml; milvus-io/milvus#34220",
  messages: {
    plain: message`image ${"image"} cannot use the GPU of ${"role"}`,
    surplus: message`${"image"} is made for a GPU, but ${"role"} has none`,
  },
  examples: {
    wrong: 'standalone { gpu 1; image "milvusdb/milvus:v2.6.27" }',
    right: 'standalone { gpu 1; image "milvusdb/milvus:v2.6.27-gpu" }',
  },
  check({ deployment, nameOf, report }) {
    const { milvusVersion } = deployment;
    if (!hasFeature(milvusVersion, "gpu")) return;
    const usesGpu = milvusComponents(deployment).some((one) => one.requirements.gpu !== undefined);
    for (const { name, role, image, requirements } of milvusComponents(deployment)) {
      const release = releaseOf(image);
      const isForGpu = release === `${milvusVersion}${ending}`;
      const hasGpu = requirements.gpu !== undefined;
      // The Helm chart runs one image in all roles, so those without a GPU may share the GPU image.
      if (usesGpu && !hasGpu) continue;
      // `unused-gpu` reports roles that do not use their GPU.
      if (hasGpu && !gpuUsers(deployment).includes(role)) continue;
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
  yaml: {
    via: "program",
    needs: ["version"],
    // An installer gives all roles one image, so one finding is enough.
    unless: ({ component }, { workloads }) =>
      workloads.every(({ limits }) => !limits.gpu) &&
      workloads.some((one) => one.isInstalled && one.component === "querynode") &&
      component !== "querynode",
    // An installer's own image is no statement of the program, which would choose one that fits.
    check({ roles, version, spell, report }) {
      const role = roles.find(
        ({ isInstalled, image, limits, component }) =>
          isInstalled &&
          image?.at === undefined &&
          Number(resolvedOf(limits.gpu)) > 0 &&
          /^(?:standalone|(?:query|data|index)node)$/.test(component),
      );
      if (role === undefined || (version && !hasFeature(version, "gpu"))) return;
      report("plain", {
        at: role.limits.gpu?.at ?? role.at,
        component: role.component,
        params: { image: currentText(role.image), role: role.name },
        help: `Write a tag that ends in -gpu in \`${spell("image", role)}\`.`,
      });
    },
    help: ({ field }) => `Use a tag that ends in -gpu together with ${field("gpu")}, or neither.`,
    examples: {
      wrong: {
        standalone:
          "deploy: { resources: { reservations: { devices: [{ capabilities: [gpu], count: 1 }] } } }",
      },
      right: {
        standalone: [
          "image: milvusdb/milvus:v2.6.27-gpu",
          "deploy: { resources: { reservations: { devices: [{ capabilities: [gpu], count: 1 }] } } }",
        ],
      },
    },
  },
});
