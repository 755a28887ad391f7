import { hasFeature, isAtLeast, lines } from "../../../catalog/version.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { usesStorageV3 } from "./unsupported-backup.ts";

const to = 'to s3 "s3.example.com:443" { bucket "dumps"; credentials secret dumps }';

export const unrestorableBackup = defineRule({
  code: "unrestorable-backup",
  severity: "warning",
  summary: "this Milvus version can't restore its own backups",
  why: "milvus-backup restores data through import functions that are missing or broken in older Milvus versions.",
  help: "Upgrade Milvus (see `milvusc explain upgrades`), or plan to restore into a newer cluster.",
  source:
    "zilliztech/milvus-backup README.md, docs/FAQ.md; milvus-io/milvus#47762; zilliztech/milvus-backup#1224, #1241",
  messages: {
    older: message`backups of Milvus ${"version"} can only be restored into Milvus ${"first"} or later`,
    unproven: message`it hasn't been verified that backups of Milvus ${"version"} can be restored`,
  },
  examples: {
    wrong: `milvus 2.3.22; allow known-vulnerability "old"; backup "0 2 * * *" { ${to} }`,
    right: `milvus 2.5.27; backup "0 2 * * *" { ${to} }`,
  },
  check({ deployment, report }) {
    const { backup, milvusVersion: version } = deployment;
    // `unsupported-backup` reports Storage V3, and the releases that milvus-backup cannot read.
    if (backup === undefined || usesStorageV3(deployment) || !hasFeature(version, "backup")) return;
    if (hasFeature(version, "restore")) {
      if (isAtLeast(version, "3.0.0"))
        report("unproven", {
          at: ["components", "backup", "schedule"],
          params: { version },
          why:
            "These backups use the binlog format. milvus-backup still accepts that format for Milvus 3, but " +
            "defaults to the snapshot format there. It may refuse to restore a collection from " +
            "which a field was dropped.",
          help:
            "Test a restore (see `milvusc explain restore`), and then add `allow " +
            'unrestorable-backup "restored on DATE"`.',
        });
      return;
    }
    const [first = ""] = lines.flatMap(({ features: { restore = "" } }) =>
      restore !== "" && isAtLeast(restore, version) ? [restore] : [],
    );
    report("older", { at: ["components", "backup", "schedule"], params: { version, first } });
  },
  yaml: {
    via: "never",
    reason:
      "It checks the `backup` statement. milvusc doesn't read the configuration of a " +
      "milvus-backup that you set up yourself.",
  },
});
