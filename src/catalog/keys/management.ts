/** The configuration key that protects the management API of Milvus on port 9091. */
import type { Deployment } from "../../ir/schema.ts";
import { normalizeKey } from "../configuration.ts";
import { valuesByKey } from "../data-names.ts";
import type { ManagementSwitch } from "../lines.ts";
import { managementSwitchOf } from "../version.ts";
import { isTrue } from "./values.ts";

/** Undefined unless the program certainly turns the key on. */
export function activeManagementSwitch(deployment: Deployment): ManagementSwitch | undefined {
  const found = managementSwitchOf(deployment.milvusVersion);
  const value = found && valuesByKey(deployment).get(normalizeKey(found.key));
  return typeof value === "string" && isTrue(value) ? found : undefined;
}

export function closesWebUi(deployment: Deployment): boolean {
  return activeManagementSwitch(deployment)?.effect === "closes";
}
