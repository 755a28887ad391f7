/** The releases of Milvus that the journeys start, and what a program must give up to run on an older one. */
import { isAtLeast, managementSwitchOf, stableVersion } from "../../src/catalog/version.ts";

export const milvusVersion = process.env.MILVUSC_LIVE_MILVUS ?? stableVersion;

/** An upgrade starts here, because the patch after the newest one does not exist. */
export const previousPatch = (version) => version.replace(/\d+$/, (patch) => patch - 1);

/** For a journey that is about a feature of 2.6. */
export const recent = (version) => (isAtLeast(version, "2.6.0") ? version : stableVersion);

/** The queue of a standalone that the release's users run most. */
export const usualQueue = (version) => (isAtLeast(version, "2.6.0") ? "woodpecker" : "rocksmq");

/** Returns a program of the manual or of `init`, with this version, and without what that release lacks. */
export function forRelease(program, version, olderQueue = "rocksmq") {
  let text = /\bmilvus \d/.test(program)
    ? program.replace(/\bmilvus \d[\d.]+/, `milvus ${version}`)
    : program.replace("<", `< milvus ${version};`);

  if (!isAtLeast(version, "2.6.0"))
    text = text
      .replaceAll("storage woodpecker", `storage ${olderQueue}`)
      .replace(/^ *streamingnode .*\n/m, "");
  if (!managementSwitchOf(version))
    text = text.replace(
      /(authorization on \{ root [^;}]*?)(?:; management closed)? \}/,
      "$1; management open }",
    );
  if (!isAtLeast(version, "2.4.7")) text = text.replace(/copies 2;?/, "");
  return text;
}
