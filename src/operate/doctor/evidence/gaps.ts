/** Finds the skipped checks that keep `--strict` and `--before-drain` from passing. */

import { renderSubject } from "../../../base/diagnostics/notice.ts";
import { uniqueBy } from "../../../base/text/lists.ts";
import { type SkippedCheck, subjectOfSkipped } from "../../cluster/observations/skipped-checks.ts";
import type { System } from "../../cluster/system.ts";
import type { Check, Gap } from "../diagnosis.ts";

const questions: Readonly<Record<Check["name"], string>> = {
  health: "the health of each Milvus role",
  address: "the address that clients use",
  certificate: "the TLS certificate",
  request: "client requests",
  collections: "the collections",
  copies: "in-memory replicas",
  quota: "write quotas",
  metadata: "etcd",
  objects: "the object store",
  queue: "the message queue",
  channels: "the write-ahead log",
  reboot: "startup after a reboot",
  write: "writes",
};

/** Returns each check whose outcome is `unknown`, and each skipped check that blocks the gates. */
export function listGaps(
  system: System,
  checks: readonly Check[],
  notLookedAt: readonly SkippedCheck[],
): readonly Gap[] {
  const unanswered = checks
    .filter(({ outcome }) => outcome === "unknown")
    .map(({ name, text, gap = questions[name] }) => ({
      code: `unknown-${name}`,
      what: gap,
      why: text,
    }));
  const blocking = notLookedAt.filter((check) => blocksGates(check, system));
  const distinct = uniqueBy(blocking, ({ code, params }) => JSON.stringify([code, params]));
  return [...unanswered, ...distinct.map(describeSkipped)];
}

/** Returns a skipped check as reports and the API show it. */
export function describeSkipped(check: SkippedCheck): Gap {
  const subject = subjectOfSkipped(check);
  return { code: subject.code, what: renderSubject(subject), why: check.why };
}

function blocksGates(check: SkippedCheck, { members }: System): boolean {
  const { code, effect } = subjectOfSkipped(check);

  // An object store can be too large to compare. It still passes if each server reports that it has healed itself.
  const isAboutHealing = code === "object-parts" || code === "object-healing";
  const isHealed = members
    .filter(({ role }) => role === "objects")
    .every(({ healStatus }) => healStatus?.startsWith("done"));
  return effect === "blocks" && !(isAboutHealing && isHealed);
}
