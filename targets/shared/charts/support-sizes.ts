/** Reports sizes and times that an installer gives the cluster otherwise than they are written. */

import { advising, toWrite } from "../../../src/base/diagnostics/advice.ts";
import type { Diagnostic } from "../../../src/base/diagnostics/diagnostic.ts";
import { textOfSpan } from "../../../src/base/text/source.ts";
import type { IrPath, Origins, Resolved } from "../../../src/ir/origins.ts";
import { formatBytes, parseBytes } from "../../../src/ir/quantity.ts";
import { partialEffectCodes } from "../kubernetes/effects/codes.ts";
import type { PartialEffects } from "../kubernetes/effects/partial-effects.ts";
import { progressDeadline } from "../kubernetes/pod.ts";
import { createLimits } from "../support.ts";
import { type Installation, slotsOf } from "./installation.ts";
import { claimSizes, type PulsarClaim } from "./pulsar.ts";

const disks = [
  { setting: "disk", part: "bookkeeper", claim: "ledgers" },
  { setting: "journal-disk", part: "bookkeeper", claim: "journal" },
  { setting: "zookeeper-disk", part: "zookeeper", claim: "zookeeper" },
] as const;

/** Returns a diagnostic for each such value. The output stays, because the PVCs of running clusters cannot change. */
export function checkSizes(input: Resolved, layout: Installation): readonly Diagnostic[] {
  const limits = createLimits(partialEffectCodes, input);
  for (const disk of disks) checkDisk(disk, input.origins, layout, limits);
  // The operator gives a rollout a month.
  if (layout.target === "helm") checkDeadline(layout, limits);
  return limits.diagnostics;
}

function checkDisk(
  { setting, part, claim }: (typeof disks)[number],
  origins: Origins,
  layout: Installation,
  limits: PartialEffects,
): void {
  const placed = slotsOf(layout, "messages").find(({ slot }) => slot.parts.includes(part));
  if (placed === undefined) return;

  const at: IrPath = ["components", placed.component.group, "volumes", setting];
  const span = origins.spanOf(at);
  const written = span && parseBytes(textOfSpan(span).replaceAll('"', ""));
  if (written === undefined) return;

  // A Pulsar with one replica has one disk for both.
  const claims: readonly PulsarClaim[] =
    placed.slot.parts.length > 1 ? ["ledgers", "journal"] : [claim];
  const sizes = claimSizes(placed, layout);
  const bytes = claims.reduce((sum, name) => sum + sizes[name], 0);
  if (bytes === written) return;

  const params = { setting, claims: claims.join(" and "), size: formatBytes(bytes) };
  const overriding = claims.find((name) => layout.claims[name] !== undefined);
  const resize = "To resize the PVCs of a running cluster, see `milvusc explain disks`.";
  if (overriding === undefined) {
    const statement = `claims { ${claim} ${formatBytes(written)} }`;
    const help = advising`For a new cluster, add ${toWrite(statement)} to the \`target ${layout.target}\` block.
      ${resize}`;
    limits.ignored("splitDisk", at, params, help);
  } else {
    const help = `Set the size in \`claims\` instead. ${resize}`;
    limits.dropped(
      "claimedDisk",
      [at, ["targets", layout.target, "claims", overriding]],
      params,
      help,
    );
  }
}

function checkDeadline(layout: Installation, { mentioned, isWritten }: PartialEffects): void {
  const help =
    "The pods still get their full startup time, and `milvusc apply` waits for them. `kubectl rollout status` " +
    "and Argo CD won't wait that long.";
  for (const { component } of slotsOf(layout, "role")) {
    const at: IrPath = ["components", component.name, "health"];
    if (isWritten(at) && progressDeadline(component.health) !== undefined)
      mentioned("deadline", at, {}, help);
  }
}
