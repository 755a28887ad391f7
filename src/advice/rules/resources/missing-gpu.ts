import { adding } from "../../../base/diagnostics/define.ts";
import { autoIndexKey, gpuUsers } from "../../../catalog/milvus/gpu.ts";
import { valuesOf } from "../../../catalog/sizing/copies.ts";
import { indexKindOf } from "../../../catalog/sizing/indexes.ts";
import { hasFeature } from "../../../catalog/version.ts";
import { edit, fixAt, withSettings } from "../../../compiler/passes/fixes.ts";
import { keyPath, listed, milvusComponents } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { type IrPath, type Resolved, workloadPath } from "../../../ir/origins.ts";
import { workloadsOf } from "../../../ir/queries.ts";
import { values } from "../yaml-examples.ts";
import { placeSetting } from "./missing-memory-limit.ts";

const cagra = `autoIndex: { params: { build: ''{"index_type": "GPU_CAGRA"}'' } }`;
const cagraByDefault = `extraConfigFiles: { user.yaml: '${cagra}' }`;
const oneGpu = "{ resources: { limits: { nvidia.com/gpu: 1 } } }";

export const missingGpu = defineRule({
  code: "missing-gpu",
  severity: "warning",
  summary: "a GPU index is used, but a role that builds or searches it has no GPU",
  why: "Milvus will reject the index, or fail to build or load it.",
  help: "Give each of these roles a GPU with `gpu 1`, or choose another index type.",
  source: "zilliztech/knowhere src/index/index_factory.cc; milvus-io/milvus#34220",
  messages: { lacking: message`the ${"index"} index needs a GPU, but none is set for ${"roles"}` },
  examples: {
    wrong: "workload { vectors 1M; dim 768; index gpu_cagra }",
    right: "workload { vectors 1M; dim 768; index gpu_cagra }; standalone { gpu 1 }",
  },
  check(context) {
    const { deployment, nameOf, written, report } = context;
    const { milvusVersion: version } = deployment;
    const use = findGpuIndex(context);
    const lacking = milvusComponents(deployment).filter(
      ({ role, requirements }) =>
        gpuUsers(version).includes(role) && requirements.gpu === undefined,
    );
    if (use === undefined || lacking.length === 0 || !hasFeature(version, "gpu")) return;

    const settings = lacking.map((role) =>
      placeSetting(deployment, role, written(["components", role.name]), "gpu 1"),
    );
    report("lacking", {
      at: use.at,
      params: { index: use.index, roles: listed(lacking.map(({ name }) => nameOf(name))) },
      fixes: fixAt(
        written([]),
        edit(adding("gpu 1"), (cluster) => withSettings(cluster, settings)),
      ),
    });
  },
  yaml: {
    via: "program",
    needs: ["version", "settings"],
    help: "Give these roles a GPU, or choose another index type.",
    examples: {
      wrong: values(cagraByDefault, "image: { all: { tag: v2.6.27-gpu } }", `queryNode: ${oneGpu}`),
      right: values(
        cagraByDefault,
        "image: { all: { tag: v2.6.27-gpu } }",
        `queryNode: ${oneGpu}`,
        `dataNode: ${oneGpu}`,
      ),
    },
  },
});

/** Returns a GPU index that a workload names, or that the configuration sets for AUTOINDEX. */
function findGpuIndex(resolved: Resolved): { index: string; at: IrPath } | undefined {
  const { deployment } = resolved;
  const workload = workloadsOf(deployment).find(
    ({ index }) => indexKindOf(index.name)?.name === "gpu_cagra",
  );
  if (workload !== undefined) return { index: "GPU_CAGRA", at: workloadPath(workload, "index") };

  const values = valuesOf(deployment);
  if (!values.has(autoIndexKey)) return undefined;

  const [, index] = /"(GPU_\w+)"/.exec(values.get(autoIndexKey) ?? "") ?? [];
  return index === undefined ? undefined : { index, at: keyPath(resolved, autoIndexKey) };
}
