import { gpuUsers } from "../../../catalog/milvus/gpu.ts";
import { hasFeature } from "../../../catalog/version.ts";
import { remove } from "../../../compiler/passes/fixes.ts";
import { milvusComponents, sizePath } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { values } from "../yaml-examples.ts";

export const unusedGpu = defineRule({
  code: "unused-gpu",
  severity: "warning",
  summary: "a GPU is assigned to a role that doesn't use one",
  why: "The GPU will sit idle, and on Kubernetes no other pod can use it.",
  help: "Remove `gpu` here, or move it to a role that uses GPUs.",
  source: "milvus-io/web-content site/en/getstarted/run-milvus-gpu; milvus-io/milvus b2a86946865",
  messages: { idle: message`${"role"} has a GPU, but only ${"users"} use GPUs` },
  examples: {
    wrong: "distributed < proxy { gpu 1 } >",
    right: "distributed < querynode { gpu 1 }; datanode { gpu 1 } >",
  },
  check({ deployment, nameOf, report }) {
    // `unsupported-gpu` covers Milvus versions without GPU support.
    if (!hasFeature(deployment.milvusVersion, "gpu")) return;
    const users = gpuUsers(deployment.milvusVersion).filter((role) => role !== "standalone");
    for (const component of milvusComponents(deployment)) {
      const { role, requirements } = component;
      if (requirements.gpu === undefined || gpuUsers(deployment.milvusVersion).includes(role))
        continue;
      report("idle", {
        at: sizePath(component, "gpu"),
        params: { role: nameOf(role), users: users.join(" and ") },
        fixes: [remove("`gpu`")],
      });
    }
  },
  yaml: {
    via: "program",
    needs: ["version"],
    help: "Remove the GPU from this role, or move it to a role that uses GPUs.",
    examples: {
      wrong: values(
        "image: { all: { tag: v2.6.27-gpu } }",
        "proxy: { resources: { limits: { nvidia.com/gpu: 1 } } }",
      ),
      right: values(
        "image: { all: { tag: v2.6.27-gpu } }",
        "queryNode: { resources: { limits: { nvidia.com/gpu: 1 } } }",
      ),
    },
  },
});
