/** The labels for the objects that milvusc creates beside a cluster. A policy may require them of each object. */
import { fieldsOf } from "../../../base/fields.ts";
import type { View } from "../../../view/view.ts";

/** With these, Services, policies and pruning would take such an object for a part of the cluster. */
const selectingKey =
  /^app\.kubernetes\.io\/(?:name|instance|component|version|part-of|managed-by)$|^milvus(?:c|\.io)\//;

/** Returns the labels that the user has given to Milvus' workloads, and to its objects of this kind. */
export function readOwnLabels(view: View, kind: string): Readonly<Record<string, string>> {
  const entries = listLabelMaps(view, kind).flatMap((labels) => Object.entries(fieldsOf(labels)));
  return Object.fromEntries(
    entries.filter(([key]) => !selectingKey.test(key)).map(([key, value]) => [key, String(value)]),
  );
}

function listLabelMaps({ target, root, workloads, files }: View, kind: string): readonly unknown[] {
  const top = fieldsOf(root.value);
  if (target === "helm") return [top.labels];

  const readLabels = (object: unknown): unknown => fieldsOf(fieldsOf(object).metadata).labels;
  const role = fieldsOf(workloads.find(({ product }) => product === "milvus")?.node?.value);
  if (target === "operator") {
    const ofPods = [fieldsOf(fieldsOf(top.spec).components).podLabels, role.podLabels];
    return [readLabels(top), ...(kind === "Pod" ? ofPods : [])];
  }

  const objects = files.flatMap(({ documents }) => documents.map(({ value }) => fieldsOf(value)));
  const ofKind =
    kind === "Pod" ? fieldsOf(role.spec).template : objects.find((object) => object.kind === kind);
  return [role, ofKind].map(readLabels);
}
