/** Names what others have added to the cluster: fields and autoscalers. Both stay. */
import { fieldsOf } from "../../../../base/fields.ts";
import type { Namespace } from "../../../cluster/kubernetes/namespace.ts";
import {
  findSame,
  type KubeObject,
  lastAppliedOf,
  titleOf,
} from "../../../cluster/kubernetes/objects.ts";
import type { Installed } from "../../installer.ts";
import { readAddedFields } from "./fields.ts";

/** Returns the plan with these additions. `own` are the cluster's live objects, and `written` what we give them. */
export async function withAdditions<T extends Installed>(
  installed: T,
  namespace: Namespace,
  own: readonly KubeObject[],
  written: readonly KubeObject[],
): Promise<T> {
  const staying = own.filter((object) => !installed.removed?.includes(titleOf(object)));
  // kubectl removes what its record has and the files lack.
  const records = own.flatMap((object) => lastAppliedOf(object) ?? []);
  const [fields, autoscalers] = await Promise.all([
    readAddedFields(namespace, staying, [...written, ...records]),
    readForeignAutoscalers(namespace, own),
  ]);

  const kept = [...(installed.kept ?? []), ...autoscalers, ...fields];
  return { ...installed, kept, addedFields: fields };
}

async function readForeignAutoscalers(
  namespace: Namespace,
  own: readonly KubeObject[],
): Promise<readonly string[]> {
  if (own.length === 0) return [];

  // The search for leftovers names a missing right to list them.
  const { objects } = await namespace.tryList("horizontalpodautoscalers");
  return objects
    .filter((autoscaler) => !findSame(own, autoscaler))
    .flatMap((autoscaler) => {
      const { kind, name } = fieldsOf(autoscaler.spec?.scaleTargetRef);
      const target = own.find((object) => object.kind === kind && object.metadata.name === name);
      if (target === undefined) return [];

      const advice =
        "Replace it with a range of replicas in the cluster file, or every apply will reset the replica count";
      return `${titleOf(autoscaler)}: scales ${titleOf(target)}, but wasn't created by milvusc. ${advice}`;
    });
}
