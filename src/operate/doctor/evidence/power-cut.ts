/** Whether a power cut can explain files that the object store lacks. */
import { durabilityOf, findWrongSwitch } from "../../../catalog/stores/durability.ts";
import type { Member, System } from "../../cluster/system.ts";

/** Returns a line of evidence, or none if the store was seen to sync. No container tells how its host went down. */
export function describeUnsyncedObjects({ members }: System): readonly string[] {
  const store = members.find((member) => member.role === "objects" && !isSeenToSync(member));
  if (store === undefined) return [];
  return [
    `milvusc couldn't confirm that ${store.component} syncs writes to disk before acknowledging them, so a ` +
      "power failure may have lost its newest files",
  ];
}

function isSeenToSync({ product = "", variables, unsyncedFolders }: Member): boolean {
  if (durabilityOf(product)?.folder !== undefined) return unsyncedFolders?.length === 0;

  const readVariable = (name: string): string | undefined => variables[name];
  return findWrongSwitch({ product, isStandalone: false, readVariable }) === undefined;
}
