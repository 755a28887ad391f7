/** Finds the clusters that `standby-of` pairs. */
import type { IrPath, Resolved } from "../../../ir/origins.ts";
import type { Site } from "../../../ir/schema.ts";

export interface Side extends Resolved {
  readonly site: Site;
  /** The cluster itself, for the `in` of a report. */
  readonly resolved: Resolved;
}

/** Each primary with its standby. An IR file may hold only one of the two, which is then left out. */
export function pairsIn(all: readonly Resolved[]): readonly (readonly [Side, Side])[] {
  return all.flatMap((standby) => {
    const { replication, name } = standby.deployment;
    if (replication?.standby.name !== name) return [];
    const primary = all.find(
      ({ deployment }) =>
        deployment.name === replication.primary.name &&
        JSON.stringify(deployment.replication) === JSON.stringify(replication),
    );
    if (primary === undefined) return [];
    const side = (resolved: Resolved, site: Site): Side => ({ ...resolved, resolved, site });
    return [[side(primary, replication.primary), side(standby, replication.standby)] as const];
  });
}

/** Where the address of a cluster is written: in the block of `standby-of`, or as its `host`. */
export function addressPath({ origins, site }: Side): IrPath {
  const path = ["replication", `address ${site.name}`] as const;
  return origins.get(path) ? path : ["host"];
}

export function pairExample(primary: string, standby: string, block = ""): string {
  const open = "authorization off; expose client 19530";
  return `cluster east standalone < milvus 2.6.27; host "east.example.com"; ${open}${primary} >
cluster west standalone < milvus 2.6.27; host "west.example.com"${standby}; standby-of east${block} >`;
}
