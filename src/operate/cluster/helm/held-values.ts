/**
 * When a count becomes a range, Helm removes `replicas`, and the server sets it to 1. Without server-side apply, only a
 * value prevents that. So each upgrade passes the present count, and a mark that the files have `replicas: -1`.
 */
import { type Fields, fieldsOf, without } from "../../../base/fields.ts";

/** Its value is the role. The chart ignores it, and held_replicas in release.sh sets it too. */
const markKey = "replicasHeldFor";

/** Returns the option of Helm that holds the count of a role, whose values are in `section`. */
export function holdOption(section: string, role: string, count: number): readonly string[] {
  return ["--set", `${section}.replicas=${count},${section}.${markKey}=${role}`];
}

export function listHeldRoles(values: Fields): readonly string[] {
  return Object.values(values)
    .map((section) => fieldsOf(section)[markKey])
    .filter((role) => typeof role === "string");
}

/** Returns the values of a release as the files had them. */
export function withoutHeldValues(values: Fields): Fields {
  const entries = Object.entries(values).map(([name, section]) => {
    const fields = fieldsOf(section);
    return [name, markKey in fields ? { ...without(fields, markKey), replicas: -1 } : section];
  });
  return Object.fromEntries(entries);
}
