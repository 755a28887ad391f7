import { hasFeature, isAtLeast, lines } from "../../catalog/version.ts";
import { defineRule, message } from "../rule.ts";

const to = 'to s3 "s3.example.com:443" { bucket "dumps" }';

export const unrestorableBackup = defineRule({
  code: "unrestorable-backup",
  severity: "warning",
  summary: "this Milvus version cannot restore its own backups",
  why: "milvus-backup restores data with import functions that are missing or broken in older releases.",
  help: "Upgrade Milvus, or plan to restore into a newer cluster.",
  source: "zilliztech/milvus-backup README.md, docs/FAQ.md; milvus-io/milvus#47762",
  messages: {
    older: message`backups of Milvus ${"version"} can only be restored into Milvus ${"first"} or newer`,
  },
  examples: {
    wrong: `milvus 2.3.22; allow known-vulnerability "old"; backup "0 2 * * *" { ${to} }`,
    right: `backup "0 2 * * *" { ${to} }`,
  },
  check({ deployment, report }) {
    const { backup, milvusVersion: version } = deployment;
    if (backup === undefined || hasFeature(version, "restore")) return;
    const [first = ""] = lines.flatMap(({ features: { restore = "" } }) =>
      restore !== "" && isAtLeast(restore, version) ? [restore] : [],
    );
    report("older", { at: ["components", "backup", "schedule"], params: { version, first } });
  },
});
