/** Header comments for all formats. */
import { ignoresRootPassword } from "../../src/catalog/listeners.ts";
import { stepsFileName } from "../../src/compiler/artifact.ts";
import type { Form } from "../../src/compiler/target.ts";
import { noticeOf } from "../../src/ir/queries.ts";
import type { Deployment } from "../../src/ir/schema.ts";

/** Returns where the steps of a main file are, as its header says it. */
export function placeOfSteps(form: Form): string {
  return form === "files" ? `in ${stepsFileName}` : "at the end of this file";
}

/** Returns the header's line for a cluster that takes more than one command to start. */
export function startLine(form: Form, canApply = true): string {
  const apply = form === "files" && canApply ? "run `milvusc apply`, or " : "";
  return `Start:  ${apply}follow the steps ${placeOfSteps(form)}`;
}

/** Returns a warning if this Milvus can't read the root password that the cluster file gives it. */
export function defaultPasswordLines(deployment: Deployment): readonly string[] {
  if (!ignoresRootPassword(deployment)) return [];

  const { milvusVersion } = deployment;
  return [
    `Note:   Milvus ${milvusVersion} first starts with the root password "Milvus". \`milvusc apply\` changes it. ` +
      "If you start the cluster another way, log in as root and change it yourself.",
  ];
}

/** Warnings suppressed with `allow`, with their reasons. */
export function allowedLines({ allowances }: Deployment): readonly string[] {
  return allowances.map(
    ({ code, component, reason }) =>
      `Allowed: ${code}${component === undefined ? "" : ` for ${component}`}: ${reason}`,
  );
}

/** What the user must know about components before their first start. */
export function noticeLines({ components }: Deployment): readonly string[] {
  return components.flatMap((one) => noticeOf(one) ?? []).map((text) => `Note:   ${text}`);
}

/** Returns the line from which `readContext` takes the context. No format has a field for it. */
export function contextLines(context: string | undefined): readonly string[] {
  return context === undefined ? [] : [`milvusc:context ${context}`];
}
