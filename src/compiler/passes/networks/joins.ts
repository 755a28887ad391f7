/** Reads the `join` and `network` settings of `target compose`, which put components beside other containers. */

import type { IrPath } from "../../../ir/origins.ts";
import type { Exposure, Reach } from "../../../ir/reach.ts";
import type { Component, Deployment } from "../../../ir/schema.ts";
import { dockerNetworksOf, isForeignNetwork, projectOf } from "../../../ir/target-settings.ts";
import { componentsByName } from "../queries.ts";

export interface Join {
  readonly path: IrPath;
  readonly membersPath: IrPath;
  /** The network's name on the machine. Empty if it comes from a variable. */
  readonly network: string;
  /** What messages call the network. */
  readonly label: string;
  readonly members: readonly Component[];
  /** Its members then connect to aliases that only the cluster's own network has. */
  readonly isForeign: boolean;
}

export function joinsOf(deployment: Deployment): readonly Join[] {
  const byName = componentsByName(deployment);
  const project = projectOf(deployment);

  return dockerNetworksOf(deployment).map((setting) => {
    const { path, key, name, members } = setting;
    const nameOnMachine = name ?? (typeof project === "string" ? `${project}_${key}` : undefined);
    return {
      path,
      membersPath: [...path, "members"] as IrPath,
      network: typeof nameOnMachine === "string" ? nameOnMachine : "",
      label: typeof name === "object" ? name.variable : (name ?? key ?? ""),
      members: members.flatMap((one) => byName.get(one) ?? []),
      isForeign: isForeignNetwork(setting, deployment),
    };
  });
}

/** Returns the setting that lets the containers of a row in. */
export function joinBehind({ origin }: Reach, deployment: Deployment): Join | undefined {
  return joinsOf(deployment).find(({ path }) => path.join() === origin.at?.join());
}

/** Whether a store without a login is open because it is among the `members` of this setting. */
export function isJoinedStore({ listener, row }: Exposure, { path, members }: Join): boolean {
  return (
    listener.kind === "store" &&
    listener.protection === "none" &&
    path.join() === row.origin.at?.join() &&
    members.some(({ name }) => name === listener.name)
  );
}
