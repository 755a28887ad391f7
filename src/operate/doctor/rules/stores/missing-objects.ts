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
  summary: "the metadata names files that the object store does not have",
  symptoms: ["a collection never finishes loading"],
  why:
    "Milvus has another bucket, prefix or volume than before, somebody deleted files, " +
    "or a power cut came before they were on disk.",
  help:
    "Stop Milvus. Give it the former bucket, prefix and volume again, or restore a backup. " +
    "After a power cut, see `milvusc explain power-cuts` to get the other rows back.",
  source: "milvus-io/milvus#16997, milvus-io/milvus#29691",
  messages: { missing: message`the object store lacks files of Milvus` },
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
              `etcd names files of the collection ${lost}, and the object store has no insert_log/${lost}`,
            ]
          : []),
        ...[...paths].slice(0, 3).map((path) => `Milvus cannot find the file ${path}`),
        ...describeUnsyncedObjects(system),
        ...describe(found, system),
      ],
    });
  },
});
