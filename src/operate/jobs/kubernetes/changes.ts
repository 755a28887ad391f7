/** Creates, changes and deletes objects, in such a way that a run which has lost its lock can't. */

import type { Fields } from "../../../base/fields.ts";
import { describeWithFinalizers } from "../../apply/steps/kubernetes.ts";
import type { KubeObject } from "../../cluster/kubernetes/objects.ts";
import { parseObjects } from "../../cluster/kubernetes/reader.ts";
import {
  fieldManager,
  type Propagation,
  requestDeletion,
  requestPatch,
} from "../../cluster/kubernetes/requests.ts";
import { Failure, failureOf } from "../../cluster/tools.ts";
import { findObject, type Reference, type Site, stopIfInterrupted, waitUntil } from "./site.ts";

/** `null` removes an annotation. */
export type Annotations = Readonly<Record<string, string | null>>;

/** Controllers write to an object too, so a request can meet a newer version several times. */
const mostAttempts = 8;

/**
 * Makes `request` for the present version of the object, and returns the object as it was. It does nothing if the
 * object is missing. The lock names the object first. Whoever takes the lock over touches that object, and the server
 * then refuses the request, which must name the version that it was given.
 */
async function changeObject(
  site: Site,
  reference: Reference,
  uid: string | undefined,
  request: (live: KubeObject) => Promise<boolean>,
): Promise<KubeObject | undefined> {
  let expected = uid;
  for (let attempt = 0; attempt < mostAttempts; attempt++) {
    stopIfInterrupted(site);
    const live = await findObject(site, reference);
    if (live === undefined) return undefined;

    await site.lock.update({ changing: reference });
    expected ??= live.metadata.uid;
    if (live.metadata.uid !== expected)
      throw new Failure(`${reference} was replaced after milvusc checked it, so it wasn't changed`);
    if (await request(live)) return live;
  }
  throw new Failure(`couldn't change ${reference}, because something else keeps changing it`);
}

/** Merges annotations and other fields, such as `{ spec: { replicas: 0 } }`, into the object if it exists. */
export async function patchObject(
  site: Site,
  reference: Reference,
  annotations: Annotations,
  fields: Fields = {},
): Promise<void> {
  const options = [`--field-manager=${fieldManager}`, "--type=merge"];
  await changeObject(site, reference, undefined, ({ metadata: { resourceVersion } }) =>
    requestPatch(site.namespace, reference, options, {
      ...fields,
      metadata: { resourceVersion, annotations },
    }),
  );
}

/** Returns the object as the server has stored it. */
export async function createObject(
  site: Site,
  object: Fields | KubeObject,
  ...options: readonly string[]
): Promise<KubeObject> {
  const { namespace, lock } = site;
  stopIfInterrupted(site);
  await lock.check();

  const words = ["-f", "-", `--field-manager=${fieldManager}`, "--output=json", ...options];
  const command = namespace.kubectl("create", ...words);
  const ended = await namespace.tools.attempt(command, { input: JSON.stringify(object) });
  if (ended.status !== 0)
    throw new Failure(`couldn't create a ${object.kind}`, failureOf(command, ended).details);
  return parseObjects(command, ended.output)[0] as KubeObject;
}

interface Deletion {
  /** The object that was checked. A namesake is left alone, and ends the run. */
  readonly uid?: string | undefined;
  readonly propagation?: Propagation;
}

/** Deletes the object if it exists, and waits until it is gone. */
export async function deleteObject(
  site: Site,
  reference: Reference,
  { uid, propagation = "Background" }: Deletion = {},
): Promise<void> {
  const deleted = await changeObject(site, reference, uid, (live) =>
    requestDeletion(site.namespace, live, propagation),
  );
  if (deleted === undefined) return;

  const seconds = site.settings.waitSeconds;
  let left: KubeObject | undefined;
  const isGone = async (): Promise<boolean> => {
    left = await findObject(site, reference);
    return left?.metadata.uid !== deleted.metadata.uid;
  };
  await waitUntil(site, isGone, {
    seconds,
    onTimeout: () =>
      new Failure(
        `${describeWithFinalizers(left ?? deleted)} still exists after ${seconds} seconds`,
        ["A pod or a finalizer is blocking its deletion."],
      ),
  });
}

/** Gives up the fields that a procedure has set. Otherwise Helm 4 refuses to change them later. */
export async function handBack(site: Site, reference: Reference): Promise<void> {
  if (site.own.installer !== "helm" && site.own.installer !== "parent") return;

  await changeObject(site, reference, undefined, async ({ metadata }) => {
    const index =
      metadata.managedFields?.findIndex(({ manager }) => manager === fieldManager) ?? -1;
    if (index < 0) return true;

    // Our entry stays, with a field of its own. An object without any entry would conflict in all fields.
    const ownField = { "f:metadata": { "f:annotations": { "f:milvusc/run": {} } } };
    return await requestPatch(
      site.namespace,
      reference,
      ["--type=json"],
      [
        { op: "replace", path: "/metadata/resourceVersion", value: metadata.resourceVersion },
        { op: "replace", path: `/metadata/managedFields/${index}/fieldsV1`, value: ownField },
      ],
    );
  });
}

/** Keeps these keys in a ConfigMap, for later runs from any checkout. */
export async function writeRecord(
  site: Site,
  name: string,
  data: Readonly<Record<string, string>>,
): Promise<void> {
  const { namespace } = site;
  if (await findObject(site, `configmap/${name}`))
    return await patchObject(site, `configmap/${name}`, {}, { data });

  const metadata = { name, labels: { "milvusc/instance": namespace.instance } };
  const record = namespace.withLabels({ apiVersion: "v1", kind: "ConfigMap", metadata, data });
  await createObject(site, record);
}
