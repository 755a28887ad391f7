/** Reads the objects that `kubectl apply` installs: all manifests, or those beside a release or a resource. */
import type { Change } from "../../changes/kind.ts";
import { isSame } from "../../read/fields.ts";
import { fileOf, type YamlFile } from "../../read/node.ts";
import { listed } from "../../text/lists.ts";
import { changedFields } from "../fields.ts";
import { objectChange, type Refusal } from "../installer.ts";
import { instanceLabel, milvusIn, type Namespace } from "./namespace.ts";
import {
  asWritten,
  findSame,
  isWorkload,
  type KubeObject,
  lastAppliedOf,
  titleOf,
} from "./objects.ts";
import { managedRefusals } from "./refusals.ts";

export interface Applied {
  /** The live objects that the files name. */
  readonly live: readonly KubeObject[];
  /** The same as files would have them, and the objects that only earlier files had. */
  readonly before: readonly KubeObject[];
  /** Whether applying the files would change something. */
  readonly differs: boolean;
  /** A change for each missing object. */
  readonly changes: readonly Change[];
  readonly fields: readonly string[];
  readonly refusals: readonly Refusal[];
}

const managerLabel = "app.kubernetes.io/managed-by";

/** The kinds that go on acting after they have left the files. */
const actingKinds =
  "deployments,statefulsets,cronjobs,services,ingresses,networkpolicies,horizontalpodautoscalers,poddisruptionbudgets";

export function objectsOf(files: readonly YamlFile[]): readonly KubeObject[] {
  return files
    .flatMap(({ documents }) => documents.map(({ value }) => value as KubeObject))
    .filter(({ kind, metadata }) => kind !== undefined && metadata?.name !== undefined);
}

export function installedFile(documents: readonly unknown[], header = ""): YamlFile {
  return fileOf({ name: "the installed cluster", text: header }, documents);
}

export async function readApplied(
  namespace: Namespace,
  wanted: readonly KubeObject[],
): Promise<Applied> {
  const selector = `--selector=${managerLabel}=milvusc,${instanceLabel}=${namespace.instance}`;
  const [live, labelled] = await Promise.all([
    namespace.find(wanted),
    namespace.list(actingKinds, selector),
  ]);

  const pairs = wanted.flatMap((object) => {
    const current = findSame(live, object);
    return current ? [{ object, written: asWritten(current, object) }] : [];
  });
  const changed = pairs.filter(({ object, written }) => !isSame(written, object));
  const left = labelled
    .filter((object) => !findSame(wanted, object) && wasEmitted(object))
    .map((object) => asWritten(object, undefined));
  const present = [...pairs.map(({ written }) => written), ...left];

  // A finished Job may be deleted. `kubectl apply` creates it again with the next change.
  const missing = wanted.filter((object) => !findSame(live, object));
  const lacking = missing.filter(({ kind }) => kind !== "Job");

  return {
    live,
    before: [...present, ...standIns(missing, present)],
    differs: changed.length + lacking.length > 0,
    changes: lacking.map((object) => objectChange(titleOf(object), "new")),
    fields: changed.flatMap(({ object, written }) =>
      changedFields(written, object).map((line) => `${titleOf(object)}, ${line}`),
    ),
    refusals: [...managedRefusals(live), ...foreignRefusals(wanted, live)],
  };
}

/** Such an object is compared and reported, but never changed: labels can be copied. */
function wasEmitted(object: KubeObject): boolean {
  const labels = lastAppliedOf(object)?.metadata?.labels ?? {};
  return labels[managerLabel] === "milvusc" && "app.kubernetes.io/part-of" in labels;
}

/**
 * After an interrupted run, a store or its Service may be missing, and would be read as an external store. So missing
 * objects are taken to be as the files say. Where the data is, the installed Milvus says.
 */
function standIns(
  missing: readonly KubeObject[],
  present: readonly KubeObject[],
): readonly KubeObject[] {
  const isMilvus = (object: KubeObject) => isWorkload(object) && milvusIn(object) !== undefined;
  return present.some(isMilvus) ? missing.filter((object) => !isMilvus(object)) : missing;
}

/** The objects have plain names such as `minio`, which a neighbour in the namespace may have taken. */
function foreignRefusals(
  wanted: readonly KubeObject[],
  live: readonly KubeObject[],
): readonly Refusal[] {
  const foreign = live.filter((object) => {
    if (["Namespace", "Milvus", "PersistentVolumeClaim"].includes(object.kind)) return false;
    const ours = findSame(wanted, object)?.metadata.labels;
    return [managerLabel, instanceLabel].some(
      (label) => ours?.[label] !== undefined && object.metadata.labels?.[label] !== ours[label],
    );
  });
  if (foreign.length === 0) return [];

  return [
    {
      reason: `the files would overwrite what is not of this cluster: ${listed(foreign.map(titleOf))}`,
      remedy: [
        "Give the cluster a namespace of its own, or delete these objects if nobody needs them.",
      ],
    },
  ];
}
