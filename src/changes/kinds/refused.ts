/** Changes that Kubernetes or a server rejects: the old definition stays, and may not fit the rest of the change. */
import { isKubernetes } from "../../model/queries.ts";
import { type Comparison, storeKinds } from "../comparison.ts";
import { defineChange, type Found } from "../kind.ts";
import { differences, fieldsOf, isSame } from "../view.ts";

const enlarging =
  "Enlarge the claims with `kubectl edit pvc`, if their storage class allows it. Then run `kubectl delete " +
  "statefulset NAME --cascade=orphan`, which keeps the pods, and apply the new files.";

const mixing = "Do not delete the object to force the change: old and new data would be mixed.";

const immutableField = defineChange({
  code: "immutable-field",
  rank: "refused",
  summary: "Kubernetes does not allow changes of this field",
  why: "Kubernetes rejects this object but updates the others, so the change is only partly applied.",
  help: "Undo the change.",
  source:
    "kubernetes/kubernetes pkg/apis/apps/validation/validation.go; measured: test/live/README.md",
  example: {
    target: "k8s",
    before: "standalone < milvus 2.6.27 >",
    after: "standalone < milvus 2.6.27; storage etcd { disk 20Gi } >",
  },
  find: (comparison) =>
    comparison.isElsewhere ? [] : [...changedRecords(comparison), ...changedFields(comparison)],
});

/** Kubernetes rejects changes to an object that has `immutable: true`. */
export function isImmutable(object: unknown): boolean {
  return fieldsOf(object).immutable === true;
}

function changedRecords({ before, after }: Comparison): readonly Found[] {
  return Object.entries(before.others)
    .filter(([name, object]) => isImmutable(object) && Object.hasOwn(after.others, name))
    .filter(([name, object]) => !isSame(object, after.others[name]))
    .map(([name]) => ({
      object: name,
      message: "cannot change",
      help:
        "Undo the change, or copy the data first. The object records where the data is, so that Milvus does not " +
        "start without it.",
      causes: storeKinds.map((kind) => ["dependencies", kind, "members"] as const),
    }));
}

function changedFields({ before, after, stores }: Comparison): readonly Found[] {
  return before.workloads.flatMap(({ name, component, fixed }): Found[] => {
    const now = after.workloads.find((one) => one.name === name);
    if (now === undefined || isSame(fixed, now.fixed)) return [];
    const fields = differences(fixed, now.fixed);
    const isSize = fields.every((path) => /^(?:size|storage)$/.test(path.at(-1) ?? ""));
    const isMoved = stores.some((one) => one.before.product === component);
    return [
      {
        object: name,
        message: `${[...new Set(fields.map(([first]) => first))].join(", ")} cannot change`,
        ...(isSize ? { help: enlarging } : {}),
        ...(isMoved ? { help: mixing } : {}),
        causes: [
          ...(isSize ? [["components", component, "volumes"] as const] : []),
          ...storeKinds.map((kind) => ["dependencies", kind, "members"] as const),
          ["components", component],
        ],
      },
    ];
  });
}

const missingSecret = defineChange({
  code: "missing-secret",
  rank: "refused",
  summary: "a variable or a Secret must exist before the start",
  why: "The new containers cannot start without it.",
  help: "Set the variable or create the Secret first. The comments at the top of the files say how.",
  source: "measured: test/live/README.md",
  example: {
    target: "compose",
    before: "standalone < milvus 2.6.27 >",
    after: 'standalone < milvus 2.6.27; storage minio { credentials secret "keys" } >',
  },
  find: ({ before, after }) =>
    after.required
      .filter((name) => !before.required.includes(name))
      .map((name) => ({
        object: name,
        message: isKubernetes(after.emitted.target) ? "must exist" : "must be set",
        causes: [["dependencies", "objects", "credentials"], ["authorization"]],
      })),
});

export const refusals = [immutableField, missingSecret];
