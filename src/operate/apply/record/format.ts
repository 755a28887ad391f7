/** Defines the record that `apply` and `destroy` leave beside the data. Later releases must read it: only add. */
import * as z from "zod/mini";
import { isNewerRelease, toolVersion } from "../../../base/version.ts";
import { storeKinds } from "../../../view/view.ts";
import { parsed } from "../../cluster/output.ts";
import { type Command, Failure } from "../../cluster/tools.ts";

export const recordFormat = 1;

const optionalText = z.optional(z.string());
const texts = z.array(z.string());
const textsByName = z.record(z.string(), z.string());

const disk = z.object({
  workload: z.string(),
  path: z.string(),
  kind: z.enum(["volume", "folder", "claim", "none"]),
  /** A volume, an absolute path, or a PVC without the number of its pod. */
  source: z.string(),
  below: z.string(),
  backing: optionalText,
  hasDevice: z.optional(z.boolean()),
  /** The absolute path to which a volume is bound. */
  folder: optionalText,
  isExternal: z.optional(z.boolean()),
});

const store = z.object({
  kind: z.enum(storeKinds),
  product: z.string(),
  placement: z.enum(["deployed", "inside", "external"]),
  members: z.number(),
  workloads: texts,
  addresses: texts,
  names: textsByName,
  identity: optionalText,
  disks: z.array(disk),
});

const claim = z.object({ source: z.string(), size: optionalText, storageClass: optionalText });

const workload = z.object({
  name: z.string(),
  component: z.string(),
  product: optionalText,
  image: optionalText,
  isInstalled: z.optional(z.boolean()),
  /** Set if there are several. Releases before 0.20 did not write it. */
  replicas: z.optional(z.number()),
  variables: textsByName,
  claims: z.array(claim),
});

const summary = z.object({
  name: z.string(),
  target: z.string(),
  place: textsByName,
  mode: z.optional(z.enum(["standalone", "distributed"])),
  milvus: optionalText,
  stores: z.array(store),
  workloads: z.array(workload),
  settings: textsByName,
});

const claimIds = z.array(z.object({ name: z.string(), uid: z.string() }));

const usedAllow = z.object({
  /** A hash of its code, its component and its reason. */
  id: z.string(),
  changes: texts,
  /** Set until its run has ended well: a hash of where that run leads. */
  goal: optionalText,
});

const checkout = z.object({
  /** The folder of the program, and the name of its file. */
  folder: z.string(),
  program: optionalText,
  /** The emitted Compose file. */
  file: optionalText,
  marks: texts,
  /** The folders from which Milvus' containers had been started. */
  origins: z.optional(texts),
});

const revision = z.object({
  /** When the run began, in ISO 8601. */
  time: z.string(),
  /** The Git commit that was checked out, and its date. Git gets this value, so it must be a plain hash. */
  commit: z.optional(z.string().check(z.regex(/^[\da-f]+$/))),
  commitTime: optionalText,
  /** Set if the cluster file, or a file that it imports, differed from that commit. */
  hasUncommittedChanges: z.optional(z.boolean()),
  /** Four hex digits of a hash of the computer and the path. That tells checkouts apart, but identifies nobody. */
  checkout: optionalText,
});

const savedRevision = z.object({
  /** It counts from 1, and is never used twice while the saved state exists. */
  number: z.number(),
  ...revision.shape,
  /** The release of milvusc that ran. */
  milvusc: z.string(),
  /** `revert` has undone a failed change automatically. `rollback` has restored a copy of the data. */
  action: z.enum(["apply", "revert", "stop", "upgrade", "rollback", "migration", "password"]),
  /** `unfinished`: the run is still going, was interrupted, or gave up waiting while Milvus made progress. */
  outcome: z.enum(["unfinished", "succeeded", "failed"]),
  /** One line, with no value that could be a secret. */
  summary: z.string(),
  /** The revision whose files a revert or `--revision` has applied again. The commit is that revision's too. */
  restores: z.optional(z.number()),
  /** The revision to revert to if this one fails. A run that continues this one reverts to it too. */
  fallback: z.optional(z.number()),
});

const record = z.object({
  format: z.literal(recordFormat),
  /** Set by a script that has moved the data without `apply`. Only `allows` and `revisions` still hold. */
  isOutdated: z.optional(z.boolean()),
  /** Set by `backup.sh restore`. The containers that it has created fit the data, although they have not started. */
  isRestored: z.optional(z.boolean()),
  /** Set from the first run after a restore until a run has ended well. */
  mayHaveDefaultPassword: z.optional(z.boolean()),
  /** The program that was applied last has `environment production`. */
  isProduction: z.optional(z.boolean()),
  /** The release of milvusc whose defaults the cluster has. Releases before 0.19 did not write it. */
  release: optionalText,
  /** What has run on the data last, or was about to. */
  cluster: summary,
  /** The last Milvus that was seen ready. */
  ready: optionalText,
  /** The PVCs that the stores had. Others of the same names hold other data. */
  claims: claimIds,
  /** All that the cluster has created for its data, also what it has left behind since. */
  owned: z.object({ claims: claimIds, volumes: texts, folders: texts }),
  allows: z.array(usedAllow),
  /** The times of the copies that are older than the data, because they have outlasted a deleted cluster. */
  orphanedCopies: z.optional(texts),
  /** On Compose: where it was started from. */
  checkout: z.optional(checkout),
  /** The last `apply` that began to change the cluster, and the last one whose workloads became ready. */
  applied: z.optional(revision),
  succeeded: z.optional(revision),
  /** The last runs that changed the cluster, oldest first. archive.ts has their files. Added in 0.20. */
  revisions: z.optional(z.array(savedRevision)),
  /** Set once users have been declared: the keys of their passwords, as `SECRET/KEY`. Added in 0.21. */
  userSecrets: z.optional(texts),
  /** The release of milvusc that wrote the record. An older one would drop the fields that it does not know. */
  writtenBy: optionalText,
});

export type DataRecord = z.infer<typeof record>;
export type Summary = z.infer<typeof summary>;
export type StoreSummary = z.infer<typeof store>;
export type DiskSummary = z.infer<typeof disk>;
export type ClaimSummary = z.infer<typeof claim>;
export type WorkloadSummary = z.infer<typeof workload>;
export type UsedAllow = z.infer<typeof usedAllow>;
export type Revision = z.infer<typeof revision>;
export type SavedRevision = z.infer<typeof savedRevision>;
export type Checkout = z.infer<typeof checkout>;

/** Returns the text that is stored. The schema orders the fields, so equal records have equal texts. */
export function printRecord(data: DataRecord): string {
  return JSON.stringify(record.parse({ ...data, writtenBy: toolVersion }));
}

/** Returns the record in this text. Undefined if it is damaged, or has another format. */
export function parseRecord(text: string | undefined): DataRecord | undefined {
  return text === undefined ? undefined : record.safeParse(parsed(text)).data;
}

/** The fields that the record of any release has in this form. */
const origin = z.object({ format: z.number(), writtenBy: optionalText });

/** Returns the record in this text, or throws: one that cannot be read must not pass for none. */
export function requireRecord(text: string | undefined, holder: Holder): DataRecord {
  const result = parseRecord(text);
  const { format = recordFormat, writtenBy } = origin.safeParse(text && parsed(text)).data ?? {};
  if (format > recordFormat || isNewerRelease(writtenBy)) {
    const writer = writtenBy === undefined ? "a newer milvusc" : `milvusc ${writtenBy}`;
    throw new Failure(`the saved state in ${holder.title} was written by ${writer}`, [
      `This is milvusc ${toolVersion}, which could undo changes made by the newer release.`,
      "Update milvusc, and run the command again.",
    ]);
  }
  if (result !== undefined) return result;

  throw new Failure(`the saved state in ${holder.title} is corrupted`, [
    "Make sure that your cluster file is the one that was last applied. Then delete the saved " +
      "state, which contains no Milvus data:",
    `  ${holder.deletion}`,
  ]);
}

/** The ConfigMap or the volume that has a record. */
export interface Holder {
  readonly title: string;
  /** The command that deletes it, and the same as the user pastes it. */
  readonly command: Command;
  /** What that command must also name to delete the files of the revisions. */
  readonly archive: readonly string[];
  readonly deletion: string;
}
