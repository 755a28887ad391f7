/** Reads the `join` settings of `target compose`, which attach components to networks of other projects. */

import type { IrPath } from "../../model/origins.ts";
import type { Component, Deployment } from "../../model/schema.ts";
import { componentsByName } from "../queries.ts";

export interface Join {
  readonly path: IrPath;
  readonly membersPath: IrPath;
  /** The network's name. Empty if the name comes from the environment variable in `variable`. */
  readonly network: string;
  readonly variable: string;
  readonly members: readonly Component[];
}

export function joinsOf(deployment: Deployment): readonly Join[] {
  const byName = componentsByName(deployment);
  const { compose = [] } = deployment.targets;
  return compose.flatMap(({ name, arguments: { network: written }, settings }) => {
    if (name !== "join") return [];
    const isReference = typeof written === "object" && "variable" in written;
    const network = typeof written === "string" ? written : "";
    const variable = isReference ? written.variable : "";
    const names = settings.flatMap(({ arguments: { members } }) => members ?? []);
    const members = names.flatMap((one) => byName.get(String(one)) ?? []);
    const key = `join:${network}:${variable}`;
    const membersPath = ["targets", "compose", key, "members"] as const;
    return [{ path: ["targets", "compose", key], membersPath, network, variable, members }];
  });
}
