/** The ConfigMap that lists a rollback copy and has its state, so that any checkout can go on with the upgrade. */

import { compareVersions } from "../../../../catalog/version.ts";
import { findCopies } from "../../../apply/procedures/kubernetes.ts";
import { Failure } from "../../../cluster/tools.ts";
import { deleteObject, patchObject, writeRecord } from "../changes.ts";
import { findObject, type Reference, type Site } from "../site.ts";
import { nameSpare, stateKey } from "../spares.ts";

/** src/operate/jobs/planning/README.md says what each of these means. */
export type StoredState = "copied" | "changed" | "restoring" | "restored";

export interface CopiedClaim {
  readonly claim: string;
  /** The kind of its copy, as kubectl names it. */
  readonly method: "pvc" | "volumesnapshot";
}

export interface CopyRecord {
  readonly claims: readonly CopiedClaim[];
  /** What `readCopyIds` returned when the copy was made. */
  readonly ids: string;
  /** What `readGeneration` returned while Milvus was stopped for the copy. */
  readonly generation: string | undefined;
  /** Undefined until the user has also copied the external data stores. */
  readonly state: string | undefined;
}

export function toSuffix(version: string): string {
  return version.replaceAll(".", "-");
}

export function toVersion(suffix: string): string {
  return suffix.replaceAll("-", ".");
}

export function nameRecord({ namespace, suffix }: Site): string {
  return `milvusc-upgrade-${namespace.instance}-${suffix}`;
}

export async function readRecord(site: Site): Promise<CopyRecord> {
  const { data = {} } = (await findObject(site, `configmap/${nameRecord(site)}`)) ?? {};
  const claims = [...(data.methods ?? "").matchAll(/^(\S+) (\S+)$/gm)].map(
    ([, claim = "", method]): CopiedClaim => ({
      claim,
      method: method === "pvc" ? "pvc" : "volumesnapshot",
    }),
  );
  return {
    claims,
    ids: data.copies ?? "",
    generation: data.generation || undefined,
    state: data.state || undefined,
  };
}

/** Records a complete copy. It has no state yet. */
export async function recordCopy(site: Site, claims: readonly CopiedClaim[]): Promise<void> {
  await writeRecord(site, nameRecord(site), {
    methods: claims.map(({ claim, method }) => `${claim} ${method}`).join("\n"),
    copies: await readCopyIds(site, claims),
    generation: site.notes.stopped ?? "",
  });
}

export function recordState(site: Site, state: StoredState): Promise<void> {
  return writeRecord(site, nameRecord(site), { state });
}

/** From here on, no stage takes the copy for complete. */
export function deleteRecord(site: Site): Promise<void> {
  return deleteObject(site, `configmap/${nameRecord(site)}`);
}

export function selectClaims(
  claims: readonly CopiedClaim[],
  method: CopiedClaim["method"],
): readonly string[] {
  return claims.filter((copied) => copied.method === method).map(({ claim }) => claim);
}

function referToCopy(site: Site, { claim, method }: CopiedClaim): Reference {
  return `${method}/${nameSpare(site, claim)}`;
}

/** Returns a text that changes when one of the copies is deleted or replaced. */
async function readCopyIds(site: Site, claims: readonly CopiedClaim[]): Promise<string> {
  const lines: string[] = [];
  for (const claim of claims) {
    const { metadata } = (await findObject(site, referToCopy(site, claim))) ?? {};
    if (metadata)
      lines.push(`${metadata.name} ${metadata.uid} ${metadata.deletionTimestamp ?? ""}`);
  }
  return lines.join("\n");
}

/** Throws unless all copies are there. Another cluster may have copies of the same names, but not of the same UIDs. */
export async function requireCopies(site: Site, record: CopyRecord): Promise<void> {
  const { subject } = site.namespace;
  if (record.generation === undefined)
    throw new Failure(`there is no complete rollback copy in ${subject}`);
  if ((await readCopyIds(site, record.claims)) !== record.ids)
    throw new Failure(`a part of the rollback copy is missing from ${subject}, or was replaced`);
}

/** From here on, only the user's `--delete-copy` deletes the copies. */
export async function keepCopies(site: Site, { claims }: CopyRecord): Promise<void> {
  for (const claim of claims)
    await patchObject(site, referToCopy(site, claim), { [stateKey]: "kept" });
}

/** The copies of later upgrades have only data that this rollback gives up. */
export async function useUpLaterCopies(site: Site): Promise<void> {
  const { namespace } = site;
  const records = await namespace.list(
    "configmaps",
    `--selector=milvusc/instance=${namespace.instance}`,
  );
  const ready = records.filter(({ data }) => data?.state === "changed");
  for (const { version } of findCopies(ready, namespace.instance))
    if (version !== undefined && compareVersions(version, toVersion(site.suffix)) > 0)
      await recordState({ ...site, suffix: toSuffix(version) }, "restored");
}
