/** Reads the file of `milvusc doctor --save`, whichever release wrote it. */

import * as z from "zod/mini";
import { Observations } from "../cluster/observations/observations.ts";
import { Format1, migrateFormat1 } from "./migrations/format-1.ts";

/** Returns the observations of a saved file, or a clause that says why it has none. */
export function parseObservations(saved: string): Observations | string {
  let value: { readonly observationsVersion?: unknown } | null;
  try {
    value = JSON.parse(saved);
  } catch {
    return "it isn't valid JSON";
  }
  const version = value?.observationsVersion;
  if (typeof version !== "number") return "it wasn't written by `milvusc doctor --save`";
  if (version > 2)
    return `it uses format version ${version}, which needs a newer version of milvusc`;
  const { data, error } = z.safeParse(
    z.discriminatedUnion("observationsVersion", [Observations, Format1]),
    value,
  );
  if (data === undefined)
    return `the field ${error.issues[0]?.path.join(".")} is missing or invalid`;
  return data.observationsVersion === 1 ? migrateFormat1(data) : data;
}
