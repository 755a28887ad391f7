/** Reads the file of `apply --plan`, which `apply --dry-run --format json` has printed. */
import * as z from "zod/mini";
import { UsageError } from "../../../base/host/host.ts";
import type { SourceFile } from "../../../base/text/source.ts";
import { parsed } from "../../cluster/output.ts";
import { basisSchema } from "./basis.ts";

const texts = z.array(z.string());

export const planSchema = z.object({
  subject: z.string(),
  differences: z.array(
    z.object({ changes: z.array(z.object({ rank: z.string(), message: z.string() })) }),
  ),
  fields: texts,
  removed: texts,
  steps: texts,
  basis: basisSchema,
});

export type SavedPlan = z.infer<typeof planSchema>;

export interface ReviewedPlan extends SavedPlan {
  /** The file, as the user has named it. */
  readonly name: string;
}

const howToSave = "To save a plan, run `milvusc apply --dry-run --format json > plan.json`.";

/** Returns the plan in this file. Throws a `UsageError` for anything else, also for the report of a refused run. */
export function parseReviewedPlan({ name, text }: SourceFile): ReviewedPlan {
  const document = parsed(text);
  const { outcome } = z.object({ outcome: z.string() }).safeParse(document).data ?? {};
  if (outcome !== undefined && outcome !== "planned")
    throw new UsageError(
      `${name} has no plan to apply, because its outcome is "${outcome}" instead of "planned"`,
      howToSave,
    );

  const plan = planSchema.safeParse(document).data;
  if (outcome === undefined || plan === undefined)
    throw new UsageError(`${name} isn't a plan that this release of milvusc can apply`, howToSave);
  return { ...plan, name };
}
