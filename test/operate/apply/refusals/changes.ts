/** Examples of the refusals that have the code of a kind of change. */
import { program } from "../world.ts";
import type { Example } from "./example.ts";

export const changeExamples: readonly Example[] = [
  {
    code: "first-start-setting",
    when: "the Secret has another password than root",
    installed: program("k8s", "authorization on { root generated secret root }"),
    program: program("k8s", "authorization on { root secret other }"),
    prepare: ({ kubernetes }) =>
      kubernetes.put({
        kind: "Secret",
        metadata: { name: "other" },
        data: { password: btoa("correct-horse-7") },
      }),
  },
  {
    code: "immutable-field",
    when: "all disks get another storage class",
    installed: program("k8s"),
    program: program("k8s", "", { block: "storage-class all fast" }),
  },
  {
    code: "immutable-field",
    when: "an `allow` accepts another bucket, and the data check remembers the old one",
    installed: program("k8s"),
    program: program("k8s", 'config { minio.bucketName other }; allow data-left-behind "copied"'),
  },
];
