/** Counts the rows before and after an upgrade or a move. */

import { HostError, UsageError } from "../../../base/host/host.ts";
import {
  countRows,
  countSeconds,
  explainMissingClient,
} from "../../../operate/apply/procedures/rows.ts";
import type { Session } from "./session.ts";

/** Returns the numbers of collections and rows as a phrase, or why they are unknown. */
export async function describeRows({ doctor, output }: Session): Promise<string> {
  output.activity("counting the rows");
  const collected = await doctor.collect().catch((error: unknown) => {
    if (error instanceof UsageError || error instanceof HostError) return error;
    throw error;
  });
  if (collected instanceof Error) return `not counted: ${collected.message}`;

  const { client, session, seen } = collected;
  if (client === undefined)
    return `not counted, because ${explainMissingClient(seen.containers ?? [])}`;

  session.extend(4 * countSeconds);
  return await countRows(client);
}

/** Counts the rows again, and adds both counts to the output and to the report. */
export async function reportRows(session: Session, before: string): Promise<void> {
  const { output, report } = session;
  const lines = [`Before: ${before}`, `After:  ${await describeRows(session)}`];

  output.print(`\n${lines.join("\n")}\n`);
  if (report.plan) report.plan = { ...report.plan, notes: [...report.plan.notes, ...lines] };
}
