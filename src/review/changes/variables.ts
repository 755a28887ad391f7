/** Finds the variables of Compose that decide where a cluster's data is, such as `DATA` in `$DATA/etcd:/etcd`. */

import { uniqueBy } from "../../base/text/lists.ts";
import { resolvedOf, type Value } from "../../view/value.ts";
import type { View } from "../../view/view.ts";
import { type Comparison, placeNames } from "./pair.ts";

/** The variables that decide where the data is, each with one value that it is part of. */
export function variablesOf({ place, stores }: View): readonly { name: string; value: Value }[] {
  const values = stores.flatMap(({ names, addresses, disks }) => [
    ...Object.values(names),
    ...addresses,
    ...disks.map(({ source }) => source),
  ]);
  const all = [...placeNames.flatMap((name) => place[name] ?? []), ...values].flatMap((value) =>
    (value.kind === "symbolic" ? value.parts : []).flatMap((part) =>
      typeof part !== "string" && part.kind === "variable" ? { name: part.name, value } : [],
    ),
  );
  return uniqueBy(all, ({ name }) => name);
}

export interface VariableChange {
  readonly name: string;
  readonly message: string;
  /** This checkout has no `.env`, but the server's may set the variable: see `MissingEnv`. */
  readonly isUnknown: boolean;
}

/** The variables that decide where the data is on only one of the two sides, and that have a value or a default. */
export function changedVariables({ before, after }: Comparison): readonly VariableChange[] {
  const missing = [before.missingEnv, after.missingEnv];
  const variablesOnlyIn = (one: View, other: View): readonly string[] =>
    variablesOf(one)
      .filter(({ name }) => !variablesOf(other).some((each) => each.name === name))
      .flatMap(({ name, value }) => (resolvedOf(value) === undefined ? [] : name));
  const isExpected = (name: string) => missing.some((one) => one?.expected.includes(name));
  return [
    ...variablesOnlyIn(after, before).map((name) => ({
      name,
      message: `the location of the data will depend on the environment variable ${name}`,
      isUnknown: after.missingEnv !== undefined && isExpected(name),
    })),
    ...variablesOnlyIn(before, after).map((name) => ({
      name,
      message: `the location of the data will no longer depend on the environment variable ${name}`,
      isUnknown:
        before.missingEnv !== undefined && (before.missingEnv.isIgnored || isExpected(name)),
    })),
  ];
}
