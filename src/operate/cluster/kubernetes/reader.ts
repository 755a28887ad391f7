/** Reads objects with `kubectl get`. What the user may not see is named, and is never taken to be absent. */
import * as z from "zod/mini";
import type { Ended } from "../../../base/host/machine.ts";
import { type Command, failureOf, parseOutput, type Tools } from "../tools.ts";
import { type KubeObject, kubeObject } from "./objects.ts";

export interface Reading {
  readonly objects: readonly KubeObject[];
  /** The resources that the user may not read, such as `secrets`. */
  readonly forbidden: readonly string[];
  /** The kinds whose CRD is not installed, such as `PodMonitor`. */
  readonly unknownKinds: readonly string[];
}

/** Returns the schema of what kubectl prints: a list, or an object alone if it was asked for one. */
export function oneOrList<T>(item: z.ZodMiniType<T>): z.ZodMiniType<T[]> {
  const list = z.pipe(
    z.object({ items: z.array(item) }),
    z.transform(({ items }) => items),
  );
  const single = z.pipe(
    item,
    z.transform((object: T) => [object]),
  );
  return z.union([list, single]);
}

const objectList = oneOrList(kubeObject);

/** Returns the objects that kubectl has printed. With `--ignore-not-found`, it may print nothing. */
export function parseObjects(command: Command, output: string): readonly KubeObject[] {
  if (output.trim() === "" && command.includes("--ignore-not-found")) return [];
  return parseOutput(objectList, command, output);
}

/** Returns the objects as the input of `kubectl -f -`. */
export function printObjects(objects: readonly KubeObject[], namespace: string): string {
  const items = objects.map((object) => ({
    ...object,
    metadata: { namespace, ...object.metadata },
  }));
  return JSON.stringify({ apiVersion: "v1", kind: "List", items });
}

export const forbiddenError = /cannot (\w+) resource "([^"]+)"/;
export const unknownKindError = /no matches for kind "([^"]+)"/;

/** How kubectl and Helm begin an error. In a list of several, kubectl leaves its `error:` out. */
const errorStarts = [
  /^(?:Error from server|[Ee]rror: |error (?:when|validating|parsing) |resource mapping not found)/,
  /^The (?:\S+ "[^"]*" is invalid|request is invalid|connection to the server)/,
  /^(?:[Uu]nable to (?:connect to the server|recognize|decode)|\w+ error when reading response)/,
];

export function startsError(line: string): boolean {
  return errorStarts.some((start) => start.test(line));
}

/** Returns the tool's errors. It prints them when it ends, so the lines of a login helper come before. */
export function errorLines({ errors }: Ended): readonly string[] {
  const lines = errors.split("\n");
  const noise = /^(?:Warning: |[EWI]\d{4} |ensure CRDs are installed|\s*$)/;
  return lines.slice(Math.max(0, lines.findIndex(startsError))).filter((line) => !noise.test(line));
}

/** Returns whether kubectl, the server or a proxy has given up waiting. kubectl prints a 504 as `Timeout`. */
export function hasTimedOut(ended: Ended): boolean {
  const timeout = /\((?:Server)?Timeout\)|Gateway Time-?out|deadline exceeded|request timed out/;
  return (
    ended.status === "late" ||
    (ended.status !== 0 && errorLines(ended).some((line) => timeout.test(line)))
  );
}

/** Returns what a `kubectl get` has found. It goes on after a missing right or CRD. Any other error throws. */
export function parseReading(command: Command, ended: Ended): Reading {
  if (ended.status === 0)
    return { objects: parseObjects(command, ended.output), forbidden: [], unknownKinds: [] };

  const lines = errorLines(ended);
  const forbidden = lines.flatMap((line) => forbiddenError.exec(line)?.[2] ?? []);
  const unknownKinds = lines.flatMap((line) => unknownKindError.exec(line)?.[1] ?? []);
  const isExplained = lines.length > 0 && forbidden.length + unknownKinds.length === lines.length;
  if (ended.status !== 1 || !isExplained) throw failureOf(command, ended);

  return {
    objects: ended.output.trim() === "" ? [] : parseObjects(command, ended.output),
    forbidden: [...new Set(forbidden)],
    unknownKinds: [...new Set(unknownKinds)],
  };
}

/** Returns those of the resources that the server has. `kubectl get` lists nothing if it is asked for another. */
export async function selectServed(
  tools: Tools,
  resources: readonly string[],
): Promise<readonly string[]> {
  const command = ["kubectl", "api-resources", "--namespaced", "--output=name"];
  const ended = await tools.attempt(command);
  const names = ended.output.split(/\s+/);

  // The command also fails if an API that we do not need is down, as that of the metrics often is.
  const isAffected = (resource: string): boolean =>
    ended.errors.includes(` ${resource.replace(/^\w+\./, "")}/`);
  if (!names.includes("services") || (ended.status !== 0 && resources.some(isAffected)))
    throw failureOf(command, ended);
  return resources.filter((resource) => names.includes(resource));
}
