/**
 * Facts about a random cluster, such as its mode and version. All other random values are generated independently of
 * them, as functions that take the facts and return statements that fit. So fast-check can shrink each value
 * separately, down to a small, readable program.
 */
import * as fc from "fast-check";
import type { TargetName } from "../../grammar/blocks.ts";
import type { MilvusLine, Mode } from "../../src/catalog/lines.ts";
import { lineOf, lines, stableVersion } from "../../src/catalog/version.ts";
import type { Environment } from "../../src/compiler/passes/rule.ts";
import type { Entry } from "./tree.ts";
import type { Turn } from "./turns.ts";

export interface Head {
  readonly name: string;
  readonly mode: Mode;
  readonly environment: Environment;
  /** Undefined if the program does not set it. */
  readonly written?: string;
  readonly milvusVersion: string;
  readonly line: MilvusLine;
  readonly targets: readonly TargetName[];
  /** Whether a target is a Kubernetes format. Then settings that such formats do not support are left out. */
  readonly onKubernetes: boolean;
}

/** A generated value that depends on the cluster: call it with the facts to get the value. */
export type Draw<F, T> = (params: F) => T;
export type Choice<F, T = readonly Entry[]> = fc.Arbitrary<Draw<F, T>>;

/** A random number with which `pick` chooses from a list that is only known later. */
export const die: fc.Arbitrary<number> = fc.nat({ max: 5039 });

export function pick<T>(list: readonly T[], thrown: number): T {
  const found = list[thrown % list.length];
  if (found === undefined) throw new RangeError("nothing to pick from");
  return found;
}

/** The name of a cluster as part of a variable's name. */
export function variableOf(name: string): string {
  return name.toUpperCase().replaceAll("-", "_");
}

/** A value in one of N cases, otherwise undefined. Shrinks to undefined. */
export function rarely<T>(arbitrary: fc.Arbitrary<T>, oneIn: number): fc.Arbitrary<T | undefined> {
  // fast-check does not shrink to a choice of weight 0, so "always" is a billion to one.
  return fc.oneof(
    { withCrossShrink: true },
    { weight: Math.max(1, oneIn - 1), arbitrary: fc.constant(undefined) },
    { weight: oneIn === 1 ? 1e9 : 1, arbitrary },
  );
}

/** Like `rarely`, for lists that depend on the cluster: the list is empty instead of undefined. */
export function maybe<F, T>(choice: Choice<F, readonly T[]>, oneIn = 2): Choice<F, readonly T[]> {
  return rarely(choice, oneIn).map((draw) => draw ?? (() => []));
}

export function all<F, T>(...desired: readonly Choice<F, readonly T[]>[]): Choice<F, readonly T[]> {
  return fc.tuple(...desired).map((draws) => (params: F) => draws.flatMap((draw) => draw(params)));
}

/** The first and last patches of each minor version, and patches at which something changes. */
const turningPoints = ["2.4.1", "2.4.7", "2.5.21", "2.6.7", "2.6.8", "2.6.13", stableVersion];
export const versions: readonly string[] = [
  ...new Set([
    stableVersion,
    ...lines.flatMap(({ oldest, newest }) => [newest, oldest]),
    ...lines.map(({ keysKnownUpTo }) => keysKnownUpTo),
    ...turningPoints,
  ]),
];

const targetSets: readonly (readonly TargetName[])[] = [
  [],
  ["compose"],
  ["k8s"],
  ["compose", "k8s"],
  ["k8s", "helm"],
  ["k8s", "operator"],
];

export function headOf(name: string, turn: Turn = { words: [] }): fc.Arbitrary<Head> {
  // Production refuses these.
  const isRisky = turn.words.includes("data-check") || turn.queue === "natsmq";
  const environments = ["development", "test", ...(isRisky ? [] : ["production"])];
  return fc
    .record({
      mode: turn.mode ? fc.constant(turn.mode) : fc.constantFrom<Mode>("standalone", "distributed"),
      environment: fc.constantFrom(...environments),
      written: turn.versions
        ? fc.constantFrom(...turn.versions)
        : fc.option(fc.constantFrom(...versions), { nil: undefined, freq: 6 }),
      targets: turn.targets ? fc.constant(turn.targets) : fc.constantFrom(...targetSets),
    })
    .map(({ mode, environment, written, targets }): Head => {
      // In production, the version must be written.
      const version = written ?? (environment === "production" ? stableVersion : undefined);
      const milvusVersion = version ?? stableVersion;
      return {
        name,
        mode,
        environment,
        ...(version === undefined ? {} : { written: version }),
        milvusVersion,
        line: lineOf(milvusVersion) as MilvusLine,
        targets,
        onKubernetes: targets.some((target) => target !== "compose"),
      };
    });
}
