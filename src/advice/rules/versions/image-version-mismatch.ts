import { compareVersions } from "../../../catalog/version.ts";
import { write } from "../../../compiler/passes/fixes.ts";
import { imageVersion, milvusComponents } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { needsGpuImage, withGpuSuffix } from "../resources/gpu-image-mismatch.ts";

export const imageVersionMismatch = defineRule({
  code: "image-version-mismatch",
  severity: "error",
  summary: "an image has a different Milvus version from the one that `milvus` sets",
  why: "Milvus processes of different versions may reject each other, or misread each other's messages.",
  help:
    "Remove `image`, and milvusc will choose the matching one. To run a different version, change the " +
    "`milvus` statement.",
  source: "milvus-io/milvus#48470",
  messages: {
    other: message`${"role"} would run Milvus ${"found"}, but the cluster's version is ${"version"}`,
  },
  examples: {
    wrong: 'distributed < proxy { image "milvusdb/milvus:v2.6.14" } >',
    right: 'distributed < proxy { image "registry.example.com/milvus:v2.6.27" } >',
  },
  check({ deployment, nameOf, written, report }) {
    const { milvusVersion: version } = deployment;
    for (const component of milvusComponents(deployment)) {
      const { name, role, image } = component;
      const found = imageVersion(image);
      if (found === undefined || compareVersions(found, version) === 0) continue;
      // A digest wins over the tag, so it would keep the other version running.
      const corrected = image.replace(/@.*/, "").replace(found, version);
      const fixed = needsGpuImage(component, deployment)
        ? withGpuSuffix(corrected, true)
        : corrected;
      report("other", {
        at: ["components", name, "image"],
        params: { role: nameOf(role), found, version },
        see: [{ at: ["milvusVersion"], message: `the cluster's version is ${version}` }],
        // Without `milvus`, the image has the only version that the user has chosen.
        ...(written(["milvusVersion"]) === undefined
          ? {
              help: `Add \`milvus ${found}\`. Without it, the cluster uses milvusc's default version.`,
            }
          : { fixes: [write(`image "${fixed}"`)] }),
      });
    }
  },
  yaml: { via: "yaml-rules" },
});
