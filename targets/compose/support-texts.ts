/** Reports texts that Compose would read as variables, or cut at a brace. */

import type { Resolved } from "../../src/ir/origins.ts";
import { environmentUses, type Limits } from "../shared/support.ts";
import { partsInSettings } from "./hosts.ts";
import type { summary } from "./summary.ts";
import { isValidDefault } from "./text.ts";

type ComposeLimits = Limits<typeof summary.codes>;

export function checkTexts(input: Resolved, limits: ComposeLimits): void {
  const uses = environmentUses(
    input.deployment,
    "compose",
    input,
    (use) => !isValidDefault(use.default ?? ""),
  );
  for (const { variable, at } of uses) limits.unsupported("fallback", at, { variable });

  checkFileDefaults(input, limits);
  checkDevices(input, limits);
}

/** No GPU has `$` in its ID, so a variable is meant. */
function checkDevices({ deployment }: Resolved, limits: ComposeLimits): void {
  const help =
    "Use the literal device ID. To read it from an environment variable, set `device_ids` in compose.override.yaml.";
  for (const { name, requirements } of deployment.components) {
    const ids = requirements.gpu && "devices" in requirements.gpu ? requirements.gpu.devices : [];
    for (const id of ids.filter((text) => text.includes("$")))
      limits.unsupported("name", ["components", name, "requirements", "gpu"], { name: id }, help);
  }
}

/** Compose also replaces variables in the text of a file, such as Alertmanager's with the URL of `alert`. */
function checkFileDefaults({ deployment }: Resolved, limits: ComposeLimits): void {
  const parts = deployment.components.flatMap(({ files }) => partsInSettings(files));
  for (const part of parts)
    if (part.kind === "environment" && !isValidDefault(part.default ?? ""))
      limits.unsupported("fallback", ["monitoring", "alertVariable"], { variable: part.variable });
}
