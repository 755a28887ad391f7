/** Reads a Helm release: its history, its values and the objects that it has rendered. */
import * as z from "zod/mini";
import type { Fields } from "../../../base/fields.ts";
import { parseYaml, YamlProblem } from "../../../view/yaml.ts";
import type { KubeObject } from "../kubernetes/objects.ts";
import { forbiddenError } from "../kubernetes/reader.ts";
import { type Command, Failure, failureOf, parseOutput, type Tools } from "../tools.ts";
import { withoutHeldCount } from "./held-replicas.ts";
import { listHeldRoles, withoutHeldValues } from "./held-values.ts";
import {
  type History,
  hasMilvusChart,
  history,
  isPending,
  isReleaseAbsent,
  values,
  withoutNullValues,
} from "./history.ts";

/** A namespace, and the name of a release in it. */
export interface ReleasePlace {
  readonly tools: Tools;
  readonly name: string;
  readonly instance: string;
}

export interface Release extends History {
  /** The values and the objects are those of `base`. */
  readonly values: Fields;
  readonly objects: readonly KubeObject[];
  /** The roles whose count an upgrade has held. `values` and `objects` do not show that count. */
  readonly heldRoles: readonly string[];
  /** The other revisions that did not finish. Each may have applied a part of its objects. */
  readonly attempts: readonly Attempt[];
  /** Whether Helm 4 applies it on the server. */
  readonly isServerSide: boolean;
}

export interface Attempt {
  readonly revision: number;
  readonly objects: readonly KubeObject[];
}

const metadata = z.object({ applyMethod: z.optional(z.string()) });

/** Returns a command such as `helm get values shop --namespace apps`. */
export function helmCommand({ name, instance }: ReleasePlace, ...verb: readonly string[]): Command {
  return ["helm", ...verb, instance, "--namespace", name];
}

export interface FoundRelease {
  /** Undefined only if Helm says that there is no such release, or that it was uninstalled. */
  readonly release: Release | undefined;
  /** Only its history is left, as after `milvusc stop`. */
  readonly isUninstalled: boolean;
}

/** Returns the release, if it is installed. */
export async function readRelease(place: ReleasePlace): Promise<FoundRelease> {
  const known = await readHistory(place);
  const isUninstalled = known?.latest.status === "uninstalled";
  return {
    release: known && !isUninstalled ? await readRevisions(place, known) : undefined,
    isUninstalled,
  };
}

/** Returns what `readRelease` does, and also an uninstalled Milvus whose history Helm has kept. */
export async function readReleaseOrHistory(place: ReleasePlace): Promise<FoundRelease> {
  const known = await readHistory(place);
  const isUninstalled = known?.latest.status === "uninstalled";
  const isOurs = known !== undefined && (!isUninstalled || hasMilvusChart(known.latest));
  return { release: isOurs ? await readRevisions(place, known) : undefined, isUninstalled };
}

async function readRevisions(place: ReleasePlace, known: History): Promise<Release> {
  const { revisions, latest, base } = known;
  const get = (what: string): Command => [
    ...helmCommand(place, "get", what),
    `--revision=${base.revision}`,
    "--output=json",
  ];
  const attempts = revisions
    .filter(
      (other) =>
        other !== base && (other === latest || other.status === "failed" || isPending(other)),
    )
    .map(async ({ revision }) => ({ revision, objects: await readManifest(place, revision) }));
  const [valuesText, { applyMethod }, objects, ...attempted] = await Promise.all([
    place.tools.read(get("values")),
    place.tools.readAs(metadata, get("metadata")),
    readManifest(place, base.revision),
    ...attempts,
  ]);

  const passed = parseOutput(values, get("values"), withoutNullValues(valuesText));
  const heldRoles = listHeldRoles(passed);
  return {
    ...known,
    values: withoutHeldValues(passed),
    objects: objects.map((object) => withoutHeldCount(object, heldRoles)),
    heldRoles,
    attempts: attempted,
    isServerSide: applyMethod === "ssa",
  };
}

/** Returns the values of the release together with the defaults of its chart. */
export async function readComputedValues(place: ReleasePlace, { base }: History): Promise<Fields> {
  const options = ["--all", `--revision=${base.revision}`, "--output=json"];
  const command = [...helmCommand(place, "get", "values"), ...options];
  return parseOutput(values, command, withoutNullValues(await place.tools.read(command)));
}

async function readHistory(place: ReleasePlace): Promise<History | undefined> {
  const command = [...helmCommand(place, "history"), "--output=json"];
  const ended = await place.tools.attempt(command);
  if (ended.status === 0) return parseOutput(history, command, ended.output);
  if (isReleaseAbsent(ended)) return undefined;

  const [, verb, resource] = forbiddenError.exec(ended.errors) ?? [];
  if (verb === undefined) throw failureOf(command, ended);
  throw new Failure(
    `you don't have permission to ${verb} ${resource} in namespace "${place.name}"`,
    [
      "Helm stores its releases there, so milvusc needs that permission even to make a plan. The " +
        "`edit` role has it, but `view` doesn't.",
    ],
  );
}

/** Returns the objects of a revision, or of the latest if none is named. */
export async function readManifest(
  place: ReleasePlace,
  revision?: number,
): Promise<readonly KubeObject[]> {
  const options = revision === undefined ? [] : [`--revision=${revision}`];
  const objects = parseManifest(
    await place.tools.read([...helmCommand(place, "get", "manifest"), ...options]),
  );
  if (objects.length === 0) throw new Failure(`Helm release "${place.instance}" has no objects`);
  return objects;
}

/** The server has not seen these objects, and judges the rest of their fields. */
const renderedObject = z.looseObject({
  apiVersion: z.string(),
  kind: z.string(),
  metadata: z.looseObject({ name: z.string() }),
});

/** Returns the objects in what a chart has rendered, without the keys that its templates have left empty. */
export function parseManifest(text: string): readonly KubeObject[] {
  const json = JSON.stringify(parseDocuments(text), (_, value) => value ?? undefined);
  const documents: readonly unknown[] = JSON.parse(json);
  return documents.flatMap((document) => renderedObject.safeParse(document).data ?? []);
}

const emptyAnnotations = z.object({
  spec: z.object({ template: z.object({ metadata: z.object({ annotations: z.null() }) }) }),
});

/** Returns the workloads whose pod template has `annotations:` without a value, as that of the chart's etcd. */
export function selectUnannotated(text: string): readonly KubeObject[] {
  return parseDocuments(text)
    .filter((document) => emptyAnnotations.safeParse(document).success)
    .flatMap((document) => renderedObject.safeParse(document).data ?? []);
}

function parseDocuments(text: string): readonly unknown[] {
  // Kubernetes reads `defaultMode: 0755` as an octal number.
  const file = parseYaml({ name: "manifest.yaml", text }, "1.1");
  if (file instanceof YamlProblem)
    throw new Failure(`couldn't parse the manifests that the Helm chart rendered: ${file.message}`);
  return file.documents.map(({ value }) => value);
}
