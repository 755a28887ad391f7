/** The findings of `milvusc check` that may say why a cluster does not work. */

import { type Diagnostic, isError } from "../../base/diagnostics/diagnostic.ts";
import { textOfSpan } from "../../base/text/source.ts";
import { targetEntries } from "../../review/targets.ts";
import { givenOf } from "../cluster/files.ts";
import type { System } from "../cluster/system.ts";
import type { Diagnosis } from "./diagnosis.ts";
import { safeguarded } from "./safeguard.ts";

/** The doctor's findings that do not name the line which is wrong. */
const unexplained = ["unknown-failure", "unserved-request", "rejected-setting"];

/** The observations have no passwords, and the machine may have the image already. */
const undecidable = ["short-credentials", "unavailable-image"];

/** Empty if an earlier finding names the cause. Of the rest, only what keeps a cluster from starting counts. */
export async function findingsOfCheck(
  system: System,
  status: Diagnosis["status"],
  earlier: readonly Diagnostic[],
): Promise<readonly Diagnostic[]> {
  const { file, files } = system;
  const errors = earlier.filter(isError);
  if (file === undefined || files === undefined || files.builtFrom !== undefined) return [];
  if (status === "unseen" || errors.some(({ code }) => !unexplained.includes(code))) return [];
  // A Milvus that works refutes such findings, except about a file that has been broken since its start.
  const works = errors.length === 0 && (status === "ready" || status === "running");
  if (works && !file.unread.some(({ cause }) => cause?.kind === "file")) return [];
  const { lint } = await import("../../review/lint/lint.ts");
  const found = await lint(files.main, {
    entries: targetEntries.filter(({ name }) => name === files.target),
    optionsOf: () => ({}),
    merge: true,
    load: givenOf(files, undefined).load,
    knownCodes: [],
  });
  return found.flatMap((one) => {
    // Compose creates no container if it cannot pull one of the images.
    if (one.code === "unavailable-image" && status === "absent")
      return safeguarded(one, { effect: "replaces", steps: [] }, system);

    const isBrokenFile = one.code === "invalid-config-file";
    const isWanted = isBrokenFile || (!works && (isError(one) || errors.length > 0));
    const isUndecidable =
      undecidable.includes(one.code) || textOfSpan(one.primary).includes("HIDDEN");
    if (one.harm !== "start" || !isWanted || isUndecidable) return [];
    const severity = isBrokenFile ? "error" : one.severity;
    return safeguarded({ ...one, severity }, { effect: "replaces", steps: [] }, system);
  });
}
