/** The parts of the compiler that only some programs need. They are loaded late, so that the others start fast. */

import { argumentOf, type Body, entriesOf, textArgument } from "../compiler/bind/bound.ts";
import type { Adviser } from "../compiler/bind/scope.ts";
import type { BoundProgram, CheckMerged, ResolvePlan } from "../compiler/compile.ts";
import { hasOwnParts } from "../compiler/resolve/own-values.ts";
import { type Resolved, writtenVariables } from "../ir/origins.ts";
import { hasOwnSettings } from "../ir/own-values.ts";
import type { OwnLintPlan } from "./merged/findings.ts";
import { programCodes } from "./program-codes.ts";
import { targetEntries } from "./targets.ts";

export type Parts = Pick<ResolvePlan, "adviser" | "readKeys" | "readValues" | "knownCodes">;

/** Loads the YAML readers only if a cluster names a file or a value, and all codes only if an `allow` needs them. */
export async function partsFor(programs: readonly BoundProgram[]): Promise<Parts> {
  const bodies = programs.flatMap(({ value: clusters }) => clusters.map(({ body }) => body));
  const needsReaders = bodies.some((body) => namesConfigFile(body) || hasOwnParts(body));
  const needsCodes = bodies.some(allowsOtherCode);

  return {
    ...(needsReaders && (await loadReaders())),
    knownCodes: needsCodes ? await loadCodes() : programCodes,
  };
}

export async function allParts(): Promise<Parts> {
  return { ...(await loadReaders()), adviser: await loadAdviser(), knownCodes: await loadCodes() };
}

export function loadAdviser(): Promise<Adviser> {
  return import("../advice/adviser.ts");
}

function namesConfigFile(body: Body): boolean {
  return entriesOf(body, "config").some((config) => argumentOf(config, "file") !== undefined);
}

function allowsOtherCode(body: Body): boolean {
  return entriesOf(body, "allow").some(
    (allow) => !programCodes.includes(textArgument(allow, "code") ?? ""),
  );
}

async function loadReaders(): Promise<Pick<Parts, "readKeys" | "readValues">> {
  return {
    readKeys: (await import("../view/config-keys.ts")).readYamlKeys,
    readValues: (await import("../view/own-values.ts")).readOwnValues,
  };
}

/** The codes of programs, and those of the rules for YAML files. */
export async function loadCodes(): Promise<readonly string[]> {
  return (await import("./codes.ts")).knownCodes();
}

/** The step that checks merged output. Undefined if none of these clusters needs it. Without them, it serves any. */
export async function loadMergedCheck(
  plan: OwnLintPlan,
  clusters?: readonly Resolved[],
): Promise<CheckMerged | undefined> {
  const hasVariables = clusters?.some((cluster) => writtenVariables(cluster).length > 0) ?? true;
  const isNeeded = (name: string): boolean =>
    (hasVariables && ["compose", "k8s"].includes(name)) ||
    (clusters?.some(({ deployment }) => hasOwnSettings(deployment, name)) ?? true);
  const entries = targetEntries.filter(({ name }) => isNeeded(name));
  if (entries.length === 0) return undefined;

  const { createMergedCheck } = await import("./merged/step.ts");
  const installers = entries.map(async (entry) => ({
    target: await entry.load(),
    reader: await entry.reader(),
  }));
  return createMergedCheck(await Promise.all(installers), plan);
}
