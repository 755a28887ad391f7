import { shellWord } from "../../../../base/text/shell.ts";
import { ago } from "../../evidence/evidence.ts";
import { toolStep } from "../../remedies.ts";
import { defineSystemRule, message } from "../../rule.ts";

const retain = shellWord(JSON.stringify({ spec: { persistentVolumeReclaimPolicy: "Retain" } }));

export const deletedNamespace = defineSystemRule({
  code: "deleted-namespace",
  severity: "error",
  harm: "data",
  effect: "none",
  summary: "the namespace is being deleted",
  symptoms: ["the namespace stays `Terminating`", "the pods are gone, and no new ones start"],
  why:
    "Kubernetes will delete everything in the namespace, and this can't be stopped. Each volume is deleted " +
    "with its PVC, unless its reclaim policy is `Retain`.",
  help:
    "To keep your data, set the volumes' reclaim policy to `Retain` right now, and copy any Secrets that are " +
    "left. The namespace can remain for five minutes after its pods are gone. If you run `milvusc apply` " +
    "later, it will start with new, empty volumes.",
  source: "kubernetes/kubernetes pkg/controller/namespace/deletion",
  messages: {
    deleted: message`namespace "${"name"}" is being deleted, along with its PVCs and Secrets`,
  },
  check(system, report) {
    const { deletion, place = "" } = system;
    if (deletion === undefined) return;

    const { since, volumes } = deletion;
    const names = volumes.map(({ name }) => shellWord(name)).join(" ");
    report("deleted", {
      at: undefined,
      seen: [
        `the deletion started ${ago(since, system)}`,
        ...volumes.map(({ name, claim }) => `PVC "${claim}" is still bound to volume "${name}"`),
      ],
      ...(volumes.length > 0
        ? { commands: [toolStep(system, `patch persistentvolume ${names} -p ${retain}`)] }
        : {
            help:
              "milvusc found no PVCs left in the namespace. To see which volumes were retained, run " +
              "`kubectl get persistentvolumes`. Once the namespace is gone, `milvusc apply` will start with " +
              "new, empty volumes.",
          }),
      params: { name: place },
    });
  },
});
