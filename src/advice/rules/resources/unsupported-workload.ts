import { sumOf } from "../../../catalog/sizing/footprint.ts";
import { indexKindOf, indexKinds, vectorTypes } from "../../../catalog/sizing/indexes.ts";
import { isAtLeast } from "../../../catalog/version.ts";
import {
  type DeploymentContext,
  defineRule,
  message,
  versionInUse,
} from "../../../compiler/passes/rule.ts";
import { workloadPath } from "../../../ir/origins.ts";
import { workloadsOf } from "../../../ir/queries.ts";
import type { Workload } from "../../../ir/schema.ts";
import { keyValuesOf } from "../configuration/conflicting-config-keys.ts";

const messages = {
  release: message`${"what"} needs Milvus ${"since"} or later${"inUse"}`,
  pair: message`Milvus doesn't support the ${"index"} index for ${"type"} vectors`,
  multiple: message`${"what"} needs the number of dimensions to be a multiple of ${"factor"}, but it is
    ${"dimensions"}`,
  bits: message`the ${"index"} index only supports ${"allowed"} bits`,
  collections: message`the workloads have ${"count"} collections in total, but Milvus only allows ${"most"}`,
};

type Context = DeploymentContext<typeof messages>;

export const unsupportedWorkload = defineRule({
  code: "unsupported-workload",
  severity: "error",
  summary: "Milvus doesn't support a workload's index, vector type or number of collections",
  why:
    "Your application won't be able to create this index or collection, so milvusc would size " +
    "the cluster for data that can't exist.",
  help: "Change `workload` to match the collection that your application really creates.",
  source: "zilliztech/knowhere include/knowhere/index/index_table.h, src/index @2.6.10",
  messages,
  examples: {
    wrong: "workload { vectors 1M; dim 768; type binary; index ivf_sq8 }",
    right: "workload { vectors 1M; dim 768; type binary; index ivf_flat }",
  },
  check(context) {
    for (const workload of workloadsOf(context.deployment)) {
      checkRelease(context, workload);
      checkPair(context, workload);
      checkDimensions(context, workload);
      checkBits(context, workload);
    }
    checkCollections(context);
  },
  yaml: {
    via: "never",
    reason: "It needs a `workload` statement, and YAML files don't describe your vectors.",
  },
});

function checkRelease({ deployment, report }: Context, workload: Workload): void {
  const { milvusVersion: version } = deployment;
  const { index, type = "float32", sparse, bm25 } = workload;
  const features = [
    ["index", index.name.toUpperCase(), indexKindOf(index.name)?.since],
    ["type", type, vectorTypes[type].since],
    ["sparse", "a sparse vector", sparse && "2.4.0"],
    ["bm25", "BM25", bm25 && "2.5.0"],
  ] as const;

  for (const [setting, what, since] of features)
    if (since && !isAtLeast(version, since))
      report("release", {
        at: workloadPath(workload, setting),
        params: { what, since, ...versionInUse(version) },
        help: `Change \`${setting}\`, or upgrade Milvus (see \`milvusc explain upgrades\`).`,
      });
}

function checkPair({ report }: Context, workload: Workload): void {
  const { index, type = "float32" } = workload;
  if (indexKindOf(index.name)?.types.includes(type) !== false) return;

  const names = indexKinds.filter(({ types }) => types.includes(type)).map(({ name }) => name);
  report("pair", {
    at: workloadPath(workload, "index"),
    params: { index: index.name.toUpperCase(), type },
    help: `Use one of: ${names.join(", ")}.`,
  });
}

function checkDimensions({ report }: Context, workload: Workload): void {
  const { dimensions, type, index } = workload;
  const parts = Number(index.parameters["pq-m"] ?? indexKindOf(index.name)?.parameters["pq-m"]);
  const [what, factor, setting] =
    type === "binary" ? ["a binary vector", 8, "dim"] : [`\`pq-m ${parts}\``, parts, "index"];

  if (factor > 0 && dimensions % factor !== 0)
    report("multiple", {
      at: workloadPath(workload, setting),
      params: { what, factor, dimensions },
    });
}

function checkBits({ report }: Context, workload: Workload): void {
  const { name, parameters } = workload.index;
  const bits = Number(parameters.bits ?? 8);
  const isScalar = name === "hnsw_sq";
  if (isScalar ? [4, 6, 8, 16].includes(bits) : bits <= 24) return;

  report("bits", {
    at: workloadPath(workload, "index"),
    params: { index: name.toUpperCase(), allowed: isScalar ? "4, 6, 8 or 16" : "at most 24" },
  });
}

const collectionKeys = ["quotaAndLimits.limits.maxCollectionNum", "rootCoord.maxGeneralCapacity"];

function checkCollections({ deployment, report }: Context): void {
  const workloads = workloadsOf(deployment);
  const last = workloads.findLast(({ collections }) => collections !== undefined);
  if (last === undefined) return;

  const values = keyValuesOf(deployment);
  const count = sumOf(workloads, ({ collections = 1 }) => collections);
  const exceeded = collectionKeys.filter((key) => count > Number(values.get(key)));
  if (exceeded.length === 0) return;

  report("collections", {
    at: workloadPath(last, "collections"),
    params: { count, most: Math.min(...exceeded.map((key) => Number(values.get(key)))) },
    help:
      "Use a partition key so that tenants can share a collection, or raise " +
      `${exceeded.join(" and ")} in \`config\`.`,
  });
}
