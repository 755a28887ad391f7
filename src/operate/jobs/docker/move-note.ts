/**
 * The progress of a migration on Compose, as its marker stores it. A line for each copy has the new service, the old
 * location, the new one and perhaps a percentage, with tabs between them. Once all is copied, a last line says
 * `copied HASH_OF_THE_NEW_FILE FINGERPRINT_OF_THE_OLD_DATA FINGERPRINT_OF_THE_COPY`.
 */

import { cksum } from "../cksum.ts";
import { fingerprintOf, type PlannedCopy } from "./locations.ts";
import type { Site } from "./site.ts";

export interface Fingerprints {
  readonly ofOld: string;
  readonly ofNew: string;
}

export interface MoveNote {
  readonly copies: readonly PlannedCopy[];
  /** Set once the copy is complete. */
  readonly copied?: (Fingerprints & { readonly hash: string }) | undefined;
}

export function parseNote(text: string): MoveNote {
  const [, hash, ofOld = "", ofNew = ""] = /^copied (\S*) (\S+) (\S+)$/m.exec(text) ?? [];
  const copies = [...text.matchAll(/^(.+)\t(.+)\t(.+)\t(\d*)$/gm)].map(
    ([, name = "", from = "", to = "", percent]) => ({
      name,
      from,
      to,
      percent: percent ? Number(percent) : undefined,
    }),
  );
  return { copies, copied: hash === undefined ? undefined : { hash, ofOld, ofNew } };
}

export function printNote({ copies, copied }: MoveNote): string {
  return [
    ...copies.map(({ name, from, to, percent = "" }) => [name, from, to, percent].join("\t")),
    ...(copied ? [`copied ${copied.hash} ${copied.ofOld} ${copied.ofNew}`] : []),
  ].join("\n");
}

/** Returns the copies whose location changes. */
export function selectMoved(copies: readonly PlannedCopy[]): readonly PlannedCopy[] {
  return copies.filter(({ from, to }) => from !== to);
}

export async function readFingerprints(
  site: Site,
  copies: readonly PlannedCopy[],
): Promise<Fingerprints> {
  const read = async (side: "from" | "to"): Promise<string> => {
    const lines: string[] = [];
    for (const copy of selectMoved(copies)) lines.push(await fingerprintOf(site, copy[side]));
    return String(cksum(`${lines.join("\n")}\n`));
  };
  return { ofOld: await read("from"), ofNew: await read("to") };
}
