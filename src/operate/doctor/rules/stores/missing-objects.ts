import { describe, logged } from "../../evidence/evidence.ts";
import { contentsOf } from "../../evidence/missing.ts";
import { describeUnsyncedObjects } from "../../evidence/power-cut.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

const pathPattern = /[\w./-]*(?:_log|index_files)(?:\/\d+)+/;

export const missingObjects = defineSystemRule({
  code: "missing-objects",
  severity: "error",
  effect: "replaces",
  mayBeEffect: true,
  summary: "etcd lists files that are missing from the object store",
  symptoms: ["a collection never finishes loading"],
  why:
    "Either Milvus is using a different bucket, prefix or volume than before, someone deleted files, or the " +
    "power failed before they reached the disk.",
  help:
    "Stop Milvus. Switch back to the previous bucket, prefix and volume, or restore a backup. If there was a " +
    "power failure, see `milvusc explain power-cuts` to recover the remaining rows.",
  source: "milvus-io/milvus#16997, milvus-io/milvus#29691",
  messages: { missing: message`Milvus data files are missing from the object store` },
  check(system, report) {
    const found = logged(system, "missing-objects").filter(({ entry }) =>
      /_log\/|index_files/.test(entry.text),
    );
    const lost = contentsOf(system)?.lost;
    if (found.length === 0 && lost === undefined) return;

    const paths = new Set(found.flatMap(({ entry }) => pathPattern.exec(entry.text)?.[0] ?? []));
    report("missing", {
      at: serviceSpanOf(
        system.members.find(({ role }) => role === "objects") ?? found[0]?.member,
        "volumes",
      ),
      seen: [
        ...(lost
          ? [
              `etcd lists files for the collection with ID ${lost}, but insert_log/${lost} doesn't exist in ` +
                "the object store",
            ]
          : []),
        ...[...paths].slice(0, 3).map((path) => `Milvus can't find the file ${path}`),
        ...describeUnsyncedObjects(system),
        ...describe(found, system),
      ],
    });
  },
});
