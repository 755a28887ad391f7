/** Header comments for all formats. */
import { noticeOf } from "../model/queries.ts";
import type { Deployment } from "../model/schema.ts";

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
