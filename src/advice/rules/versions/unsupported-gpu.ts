import { hasFeature } from "../../../catalog/version.ts";
import { remove } from "../../../compiler/passes/fixes.ts";
import { milvusComponents, sizePath } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";

export const unsupportedGpu = defineRule({
  code: "unsupported-gpu",
  severity: "error",
  summary: "`gpu` is set, but this Milvus version has no GPU support",
  why: "Pulling the image will fail.",
  help: "Use Milvus 2.3 or later, or remove `gpu`.",
  source: "milvus-io/milvus release v2.3.0; deployments/docker/gpu/standalone/docker-compose.yml",
  messages: { absent: message`Milvus ${"version"} has no GPU image` },
  examples: {
    wrong: 'milvus 2.2.16; allow known-vulnerability "old"; standalone { gpu 1 }',
    right: 'milvus 2.3.22; allow known-vulnerability "old"; standalone { gpu 1 }',
  },
  check({ deployment, report }) {
    const { milvusVersion: version } = deployment;
    if (hasFeature(version, "gpu")) return;
    for (const component of milvusComponents(deployment)) {
      if (component.requirements.gpu === undefined) continue;
      const at = sizePath(component, "gpu");
      report("absent", { at, params: { version }, fixes: [remove("`gpu`")] });
    }
  },
  yaml: {
    via: "program",
    needs: ["version"],
    isTolerated: true,
    help: "Use Milvus 2.3 or later.",
    examples: {
      wrong: {
        standalone: [
          "image: milvusdb/milvus:v2.2.16",
          "deploy: { resources: { reservations: { devices: [{ capabilities: [gpu], count: 1 }] } } }",
        ],
      },
      right: {
        standalone: [
          "image: milvusdb/milvus:v2.5.27-gpu",
          "deploy: { resources: { reservations: { devices: [{ capabilities: [gpu], count: 1 }] } } }",
        ],
      },
    },
  },
});
