/** Defines the basis of a plan: the files and the revision that it was made from. `apply --plan` compares it. */

import * as z from "zod/mini";
import { hideValue } from "../../../base/diagnostics/secrets/hide.ts";
import { surelyNamesSecret } from "../../../base/diagnostics/secrets/names.ts";
import { contentHash } from "../../../base/text/hash.ts";
import { toolVersion } from "../../../base/version.ts";
import { isKnownSetting, settingAt } from "../../../catalog/public-values.ts";
import type { OutputFile } from "../../../compiler/artifact.ts";
import type { KeyPath } from "../../../ir/value-keys.ts";
import { loadYaml } from "../../../view/yaml.ts";
import { listChangedValues } from "../fields.ts";
import type { SavedRevision } from "../record/format.ts";
import { printStep } from "../steps/print.ts";
import { changesCluster, type Step } from "../steps/step.ts";

export const basisSchema = z.object({
  milvusc: z.string(),
  revision: z.nullable(z.object({ number: z.number(), time: z.string() })),
  files: z.record(z.string(), z.string()),
  /** The steps that only this checkout needs, such as copying a password into `.env`. */
  localSteps: z.array(z.string()),
});

export type Basis = z.infer<typeof basisSchema>;

export interface PlanInputs {
  readonly files: readonly OutputFile[];
  readonly revisions: readonly SavedRevision[];
}

/** Returns the basis as the JSON plan has it. `hide` takes the known secrets out of a text. */
export function describeBasis(
  { files, revisions }: PlanInputs,
  steps: readonly Step[],
  hide: (text: string) => string,
): Basis {
  const last = revisions.at(-1);
  const hashes = files.map((file) => [file.path, contentHash(hide(selectPublicContent(file)))]);
  return {
    milvusc: toolVersion,
    revision: last ? { number: last.number, time: last.time } : null,
    files: Object.fromEntries(hashes),
    localSteps: steps.filter((step) => !changesCluster([step])).map((step) => printStep(step)),
  };
}

/**
 * Returns all values of a file that aren't secrets. People attach plans to pull requests, and anyone could test guesses
 * against a hash of a password, or of a checksum that depends on one, such as that in the file's header.
 */
function selectPublicContent({ path, text }: OutputFile): string {
  if (!/\.ya?ml$/.test(path)) return text.replaceAll(/^#.*\n/gm, "");

  const documents = loadYaml({ name: path, text }).value?.documents ?? [];
  return documents
    .flatMap(({ value }) => listChangedValues(undefined, value))
    .map(({ path, after }) => `${path.join(".")} ${selectPublicValue(path, after)}`)
    .join("\n");
}

function selectPublicValue(path: KeyPath, value: unknown): string {
  const keys = path.at(-1) === "value" ? path.slice(0, -1) : path;
  // A variable or a key that milvusc doesn't know may hold anything.
  const setting = settingAt(keys);
  const isUnknown = setting !== undefined && !isKnownSetting(setting, String(value));
  const isSecret = isUnknown || isDerived(path) || path.slice(0, -1).some(surelyNamesSecret);
  return isSecret ? "" : JSON.stringify(hideValue(keys.join("."), value));
}

/** A checksum changes with every setting, and so does the text that has them all. Each has its own path too. */
export function isDerived(path: readonly string[]): boolean {
  return /checksum\/|milvusc\/config$|x-user-yaml|\.yaml\.content$/.test(path.join("."));
}
