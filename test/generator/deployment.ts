/** Valid IRs: what valid programs resolve to. */

import * as fc from "fast-check";
import type { Resolved } from "../../src/ir/origins.ts";
import { compileProgram, isAccepted } from "./compiled.ts";
import { site } from "./program.ts";
import { printProgram } from "./tree.ts";

/** Valid IRs with the origins of their values. */
export const resolved: fc.Arbitrary<Resolved> = site
  .map((program) => compileProgram(printProgram(program)))
  .filter(isAccepted)
  .map((checked) => printedAsProgram(checked.resolved[0] as Resolved));

/** A property that fails then prints the program, and not its IR. */
function printedAsProgram(one: Resolved): Resolved {
  const value = () => one.origins.placeOf([]).source.text;
  for (const part of [one, one.deployment])
    Object.defineProperty(part, fc.toStringMethod, { value, configurable: true });
  return one;
}

export const deployment = resolved.map((one) => one.deployment);
