/** The revisions of a Helm release, as `helm history` prints them. */
import * as z from "zod/mini";

const revision = z.object({
  revision: z.number(),
  /** Such as `deployed`, `failed` or `pending-upgrade`. */
  status: z.string(),
  /** Such as `milvus-5.0.19`. */
  chart: z.string(),
  description: z.optional(z.string()),
  updated: z.optional(z.string()),
});

export type Revision = z.infer<typeof revision>;

export interface History {
  /** Those since the release was last installed. The objects of earlier ones were removed with it. */
  readonly revisions: readonly Revision[];
  readonly latest: Revision;
  /** The revision from which Helm computes an upgrade: the last one that was deployed, or else the latest. */
  readonly base: Revision;
}

export const history: z.ZodMiniType<History> = z.pipe(
  z.tuple([revision], revision),
  z.transform((all) => {
    const latest = all.at(-1) ?? all[0];
    const revisions = all.slice(all.slice(0, -1).findLastIndex(isReplaced) + 1);
    const base = revisions.findLast(({ status }) => status === "deployed") ?? latest;
    return { revisions, latest, base };
  }),
);

/** Helm gives an uninstalled revision this description when the release is installed again. */
function isReplaced({ description }: Revision): boolean {
  return description === "superseded by new release";
}

/** What `helm get values` prints. */
export const values = z.record(z.string(), z.unknown());

/** Returns the output of `helm get values` with `{}` for a release without values, which has `null`. */
export function withoutNullValues(output: string): string {
  return output.trim() === "null" ? "{}" : output;
}

/** Returns true only if Helm says that there is no such release. Any other failure says nothing about it. */
export function isReleaseAbsent({
  status,
  errors,
}: {
  readonly status: number | string;
  readonly errors: string;
}): boolean {
  return status === 1 && /^Error: release: not found$/m.test(errors);
}

/** Returns whether a helm is changing the release, or was killed while it did. */
export function isPending({ status }: Revision): boolean {
  return status.startsWith("pending");
}

export function hasMilvusChart({ chart }: Revision): boolean {
  return /^milvus-\d/.test(chart);
}

/** Returns the revision that a rollback went back to. Helm records that only in the description. */
export function findRollbackTarget(
  revision: Pick<Revision, "description"> | undefined,
): string | undefined {
  return /^Rollback to (\d+)/.exec(revision?.description ?? "")?.[1];
}
