import { brokenGpuReleases } from "../../../catalog/image-traits.ts";
import { releaseOf } from "../../../catalog/images.ts";
import { devicesVariable } from "../../../catalog/milvus/gpu.ts";
import { hasFeature } from "../../../catalog/version.ts";
import { currentText, resolvedOf } from "../../../view/value.ts";
import type { Workload } from "../../../view/view.ts";
import { brokenAdvice, gpuImageMismatch } from "../../rules/resources/gpu-image-mismatch.ts";
import { defineYamlCheck } from "../rule.ts";

function hasBrokenImage({ image }: Workload): boolean {
  return brokenGpuReleases.includes(releaseOf(currentText(image)));
}

export const gpuImageMismatchInYaml = defineYamlCheck(gpuImageMismatch, {
  via: "program",
  needs: ["version"],
  // An installer gives all roles one image, so one finding is enough.
  unless: ({ component }, { workloads }) =>
    workloads.some(hasBrokenImage) ||
    (workloads.every(({ limits }) => !limits.gpu && !limits.gpuShares) &&
      workloads.some((one) => one.isInstalled && one.component === "querynode") &&
      component !== "querynode"),
  // An installer's own image is no statement of the program, which would choose one that fits.
  check({ roles, version, spell, report }) {
    const broken = roles.find(hasBrokenImage);
    if (broken !== undefined && version !== undefined)
      report("broken", {
        at: broken.image?.at ?? broken.at,
        params: { image: currentText(broken.image) },
        harm: "start",
        ...brokenAdvice(version),
      });

    const role = roles.find(
      ({ isInstalled, image, limits, component }) =>
        isInstalled &&
        image?.at === undefined &&
        Number(resolvedOf(limits.gpu ?? limits.gpuShares)) > 0 &&
        /^(?:standalone|(?:query|data|index)node)$/.test(component),
    );
    if (role === undefined || (version && !hasFeature(version, "gpu"))) return;
    report("plain", {
      at: (role.limits.gpu ?? role.limits.gpuShares)?.at ?? role.at,
      component: role.component,
      params: { image: currentText(role.image), role: role.name },
      help: `Set \`${spell("image", role)}\` to a tag that ends in -gpu.`,
    });
  },
  help: ({ field }) =>
    `If any role has ${field("gpu")}, use a tag that ends in -gpu for all roles, and set ` +
    `${devicesVariable}=void in the roles without a GPU. If no role does, use a tag without -gpu.`,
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
});
