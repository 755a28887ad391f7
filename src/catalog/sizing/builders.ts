/** The part of a cluster that no data needs: further nodes that build indexes. */
import { formatAmount } from "../../ir/quantity.ts";
import { isMilvus, workloadsOf } from "../../ir/queries.ts";
import type { Deployment } from "../../ir/schema.ts";
import { formatCores, sizeOf } from "../../ir/size.ts";
import { indexBuilder } from "../milvus/roles.ts";
import { lineOf } from "../version.ts";

export interface SpareBuilders {
  readonly role: string;
  /** The statement that does without them. */
  readonly statement: string;
  readonly cpuMillicores: number;
  readonly memoryBytes: number;
}

/** One would do. With two, flushed data is still indexed and compacted while a host is down. */
const keptBuilders = 2;

/** Returns undefined without a workload, or if the cluster has no more builders than it should keep. */
export function spareBuildersOf(deployment: Deployment): SpareBuilders | undefined {
  const role = indexBuilder(lineOf(deployment.milvusVersion));
  const builders = deployment.components.find(
    (component) => isMilvus(component) && component.role === role,
  );
  if (workloadsOf(deployment).length === 0 || !builders || builders.count <= keptBuilders)
    return undefined;

  const spare = sizeOf({ components: [{ ...builders, count: builders.count - keptBuilders }] });
  return {
    role,
    statement: `${role} x${keptBuilders}`,
    cpuMillicores: spare.cpuMillicores.request,
    memoryBytes: spare.memoryBytes.request,
  };
}

/** Such as `48 cores and 96Gi`. */
export function describeSaving({ cpuMillicores, memoryBytes }: SpareBuilders): string {
  return `${formatCores(cpuMillicores)} cores and ${formatAmount(memoryBytes)}`;
}
