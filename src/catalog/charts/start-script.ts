/** Where the Helm chart and the operator cannot run the start script, which has the data check and `sync on`. */

import { storeParts } from "../../ir/data-check.ts";
import { hasChartDefaults } from "../../ir/own-values.ts";
import { dependencyOf } from "../../ir/queries.ts";
import type { Deployment } from "../../ir/schema.ts";
import { writtenChartOf } from "../../ir/target-settings.ts";
import { chartFor, chartNamed } from "./index.ts";

/** Returns a clause that says why Milvus starts without the script, or undefined if it can have one. */
export function findStartScriptObstacle(
  deployment: Deployment,
  target: string,
): string | undefined {
  const chartObstacle = target === "helm" ? findChartObstacle(deployment) : undefined;
  if (chartObstacle !== undefined) return chartObstacle;

  // An imported cluster must stay as it runs until the user asks for more.
  return hasChartDefaults(deployment, target) && deployment.dataCheck !== "on"
    ? "it needs milvusc's start script, which a cluster with `defaults chart` only gets if it also has `data-check on`"
    : undefined;
}

/** Returns why Milvus would start without the data check on this target, although the cluster doesn't turn it off. */
export function findDataCheckObstacle(deployment: Deployment, target: string): string | undefined {
  if (target !== "helm" && target !== "operator") return undefined;
  // Without a record of the stores, which only the other targets keep, the check needs to read the objects.
  return storeParts(deployment).includes("objects")
    ? findStartScriptObstacle(deployment, target)
    : "it can only read an S3 store that uses access keys";
}

function findChartObstacle(deployment: Deployment): string | undefined {
  const chart = chartNamed(writtenChartOf(deployment) ?? chartFor(deployment.milvusVersion));
  if (!chart.reads("volumes"))
    return `version ${chart.version} of the Helm chart can't mount a start script`;

  // templates/woodpecker-statefulset.yaml indents the top-level `volumeMounts` as if they were containers.
  const { product, placement } = dependencyOf(deployment, "queue");
  return product === "woodpecker" && placement === "deployed"
    ? "the Helm chart can't mount a start script when Woodpecker runs as a separate service"
    : undefined;
}
