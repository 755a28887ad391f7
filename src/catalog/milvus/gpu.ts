/** Which roles use a GPU, and which need the GPU image although they have no device. */

import type { Variable } from "../../ir/schema.ts";
import type { ClusterContext, PlannedRole } from "../catalog.ts";
import { environmentName, findKey } from "../configuration.ts";
import { unlessConfigured } from "../variables.ts";
import { hasFeature, lineOf } from "../version.ts";
import { indexBuilder } from "./roles.ts";

export const autoIndexKey = "autoIndex.params.build";
export const devicesVariable = "NVIDIA_VISIBLE_DEVICES";

/** Returns the roles that build or search indexes. */
export function gpuUsers(version: string): readonly string[] {
  return ["querynode", indexBuilder(lineOf(version)), "standalone"];
}

/**
 * Returns whether a role knows only the index types of its own image. These roles call internal/util/vecindexmgr in
 * 2.5.0 to 3.0.0, a streaming node through its own query node.
 * The GPU image starts without a driver (milvus-io/milvus#45597).
 */
export function readsIndexTypes(version: string, role: string): boolean {
  const readers = ["proxy", "mixcoord", "datacoord", "streamingnode", ...gpuUsers(version)];
  return hasFeature(version, "indexTypesOfImage") && readers.includes(role);
}

const hasGpu = ({ sizes }: PlannedRole): boolean => sizes.requirements.gpu !== undefined;

/** Returns whether a role gets the GPU image for the GPUs of other roles. A written `image` stays as it is. */
export function followsGpus(
  { milvusVersion: version }: ClusterContext,
  role: PlannedRole,
  roles: readonly PlannedRole[],
): boolean {
  const usesGpu = roles.some((other) => hasGpu(other) && gpuUsers(version).includes(other.name));
  const isChosen = hasGpu(role) || role.sizes.image !== undefined;
  return usesGpu && !isChosen && readsIndexTypes(version, role.name);
}

/** Returns the variables that undo what else the GPU image does to a role without a device. */
export function gpuImageVariables(
  context: ClusterContext,
  role: PlannedRole,
  roles: readonly PlannedRole[],
): readonly Variable[] {
  if (!followsGpus(context, role, roles)) return [];
  const { milvusVersion: version } = context;

  // The image sets `all`. Where NVIDIA's runtime is the default, the role would see each GPU of its host.
  const noDevices = { name: devicesVariable, value: "void" };

  // The proxy would turn AUTOINDEX into GPU_CAGRA, which a node without a GPU can neither build nor search.
  const lacksGpus = roles.some((other) => !hasGpu(other) && gpuUsers(version).includes(other.name));
  if (role.name !== "proxy" || !lacksGpus || !hasFeature(version, "gpuAutoIndex"))
    return [noDevices];
  const cpuIndex = String(findKey(version, autoIndexKey)?.key.default);
  return [noDevices, ...unlessConfigured(context, environmentName(autoIndexKey), cpuIndex)];
}
