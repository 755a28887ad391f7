/** Reads a Helm release: its history, its values and the objects that it has rendered. */

import type { Fields } from "../../read/fields.ts";
import { loadYaml } from "../../read/yaml.ts";
import { parsed } from "../../running/output.ts";
import { type Command, Failure, failureOf, jsonOf } from "../../running/tools.ts";
import { objectsOf } from "../kubernetes/applied.ts";
import type { Namespace } from "../kubernetes/namespace.ts";
import type { KubeObject } from "../kubernetes/objects.ts";

export interface Revision {
  readonly revision: number;
  /** Such as `deployed`, `failed` or `pending-upgrade`. */
  readonly status: string;
  /** Such as `milvus-5.0.19`. */
  readonly chart: string;
}

export interface Release {
  readonly latest: Revision;
  /** The revision that was deployed last, or else the latest. Values and objects are those of this one. */
  readonly base: Revision;
  readonly values: Fields;
  readonly objects: readonly KubeObject[];
  /** Whether Helm 4 applies it on the server. */
  readonly isServerSide: boolean;
}

export function helmCommand({ name, instance }: Namespace, ...verb: readonly string[]): Command {
  return ["helm", ...verb, instance, "--namespace", name];
}

/** Undefined only if Helm says that there is no such release. */
export async function readRelease(namespace: Namespace): Promise<Release | undefined> {
  const { tools } = namespace;
  const command = [...helmCommand(namespace, "history"), "--output=json"];
  const ended = await tools.attempt(command);
  if (ended.status === 1 && /^Error: release: not found$/m.test(ended.errors)) return undefined;
  if (ended.status !== 0) throw failureOf(command, ended);

  const history = jsonOf<readonly Revision[]>(command, ended.output);
  const latest = history.at(-1);
  if (latest === undefined || latest.status === "uninstalled") return undefined;
  const base = history.findLast(({ status }) => status === "deployed") ?? latest;

  const get = (what: string): Command => [
    ...helmCommand(namespace, "get", what),
    `--revision=${base.revision}`,
    "--output=json",
  ];
  const [values, metadata, objects] = await Promise.all([
    tools.read(get("values")),
    tools.readJson<{ applyMethod?: string }>(get("metadata")),
    renderedObjects(namespace, base.revision),
  ]);
  return {
    latest,
    base,
    // A release without values has `null`.
    values: parsed<Fields>(values) ?? jsonOf(get("values"), values.replace("null", "{}")),
    objects,
    isServerSide: metadata.applyMethod === "ssa",
  };
}

/** Those of the latest revision, if none is named. */
export async function renderedObjects(
  namespace: Namespace,
  revision?: number,
): Promise<readonly KubeObject[]> {
  const options = revision === undefined ? [] : [`--revision=${revision}`];
  const text = await namespace.tools.read([
    ...helmCommand(namespace, "get", "manifest"),
    ...options,
  ]);

  const { value, diagnostics } = loadYaml({ name: "manifest.yaml", text });
  const objects = value === undefined ? [] : objectsOf([value]);
  if (objects.length > 0) return objects;
  const why = diagnostics[0]?.message ?? "it has no objects";
  throw new Failure(`the manifest of the release ${namespace.instance} cannot be read: ${why}`);
}
