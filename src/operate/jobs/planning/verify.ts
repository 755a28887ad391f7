/** Asks Milvus before and after a procedure, and decides whether its rows and its login are what they should be. */

import { listed } from "../../../base/text/lists.ts";
import type { Conclusion } from "../../apply/flow/conclusion.ts";
import { createRun } from "../../apply/flow/finding.ts";
import type { Session } from "../../apply/flow/session.ts";
import {
  acceptsDefaultPassword,
  connectAs,
  logIn,
  requireValidToken,
} from "../../apply/procedures/login.ts";
import { openReader } from "../../apply/procedures/reader.ts";
import type { Outcome } from "../../apply/report.ts";
import { unknownPassword } from "../../apply/secrets/set-password.ts";
import { Failure } from "../../cluster/tools.ts";
import type { Procedure } from "./cluster.ts";
import {
  type Count,
  type CountChange,
  compareCounts,
  countRows,
  describeCount,
  isLoss,
  nameCollection,
} from "./rows.ts";

/** For so long, a count waits for a busy Milvus, or for collections that are loading. `--timeout` replaces it. */
const patienceSeconds = 300;

/** A Milvus that is rolled back, or in which the doctor finds a fault, may never answer. */
const shortPatienceSeconds = 20;

/** What Milvus had before the procedure. */
export interface Baseline {
  readonly count: Count;
  readonly hadDefaultPassword?: boolean | undefined;
}

export function withoutCount(why: string): Baseline {
  return { count: { kind: "unknown", why, isPending: false } };
}

type Expectation = Partial<Pick<Procedure, "restores" | "afterwards" | "afterLoss">>;

export async function takeBaseline(
  session: Session,
  { restores }: Expectation = {},
): Promise<Baseline> {
  // Before a rollback, the login may be that of the copy.
  if (restores === undefined) await requireValidToken(session);

  const count = await countPatiently(session, restores === undefined);
  session.output.print(`Before: ${describeCount(count)}\n`);
  return { count, hadDefaultPassword: restores && (await acceptsDefaultPassword(session)) };
}

/** Returns `outcome`, which is the doctor's, unless rows or root's password are lost. Prints the last lines. */
export async function verifyResult(
  session: Session,
  { outcome, isLate }: Conclusion,
  baseline: Baseline,
  expectation: Expectation = {},
): Promise<Outcome> {
  const { output, report } = session;
  const { restores, afterwards = [] } = expectation;
  const before = baseline.count;
  const after = await countPatiently(session, outcome !== "failed", restores ? undefined : before);
  const { failure, lines } = restores
    ? await judgeLogin(session, baseline)
    : judgeRows(before, after, expectation);

  const counts = [`Before: ${describeCount(before)}`, `After:  ${describeCount(after)}`];
  if (report.plan)
    report.plan = { ...report.plan, notes: [...report.plan.notes, ...counts, ...lines] };
  if (failure === undefined) {
    const wayBack = isLate ? [] : (expectation.afterLoss ?? []);
    const advice = outcome === "failed" ? wayBack : afterwards;
    output.print(`\n${[...advice, ...counts, ...lines].join("\n")}\n`);
    return outcome;
  }

  report.failure = failure;
  output.print(`\n${counts.join("\n")}\n\n`);
  output.failure(new Failure(failure, lines));
  return "failed";
}

interface Verification {
  readonly failure?: string;
  readonly lines: readonly string[];
}

const restoreAdvice =
  "To go back, restore a backup into a new cluster. See `milvusc explain restore`.";

function judgeRows(
  before: Count,
  after: Count,
  { afterLoss = [restoreAdvice] }: Expectation,
): Verification {
  const advice = "Count them with a Milvus client to check that none are missing.";
  if (before.kind === "unknown" || after.kind === "unknown")
    return { lines: [`warning: couldn't compare the rows before and after. ${advice}`] };

  const changes = compareCounts(before, after);
  const losses = changes.filter(isLoss).map(describeChange);
  if (losses.length > 0)
    return {
      failure: `data is missing: ${listed(losses)}`,
      lines: ["If a client deleted that data in the meantime, nothing is wrong.", ...afterLoss],
    };

  const fewer = changes.filter(({ kind }) => kind === "fewer").map(describeChange);
  const uncompared = changes
    .filter(({ kind }) => kind === "uncompared")
    .map((change) => nameCollection(change.before));
  return {
    lines: [
      ...fewer.map(
        (change) => `warning: ${change}. Check that your clients deleted the missing rows.`,
      ),
      ...(uncompared.length > 0
        ? [`warning: couldn't compare the rows in ${listed(uncompared)}. ${advice}`]
        : []),
    ],
  };
}

function describeChange({ before, after }: CountChange): string {
  const fate = after ? `has ${after.rows} rows instead of ${before.rows}` : "no longer exists";
  return `collection "${nameCollection(before)}" ${fate}`;
}

/** The logins are in the metadata, so a rollback brings the old ones back. */
async function judgeLogin(
  session: Session,
  { hadDefaultPassword }: Baseline,
): Promise<Verification> {
  const { authorization, rootPassword } = session.built.resolved.deployment;
  const isDefault = await acceptsDefaultPassword(session);
  if (isDefault === undefined && authorization)
    return {
      lines: [
        "warning: couldn't check the root password. It's now the password from when the rollback copy was made.",
      ],
    };
  const reminder =
    "All passwords are back to what they were when the rollback copy was made. Repeat any password " +
    "changes since then.";
  if (!isDefault)
    return { lines: authorization ? [reminder, ...(await warnOfRejection(session))] : [] };
  if (hadDefaultPassword && rootPassword === undefined)
    return { lines: ["warning: the root password is still the default, `Milvus`."] };

  return {
    failure: "the rollback finished, but the root password is back to the default, `Milvus`",
    lines: [
      "Anyone who can reach Milvus can log in. Change the password now (see `milvusc explain passwords`).",
    ],
  };
}

async function warnOfRejection(session: Session): Promise<readonly string[]> {
  const password = await (await openReader(session)).readRootPassword();
  if (password?.value === undefined) return [];
  if ((await connectAs(session, `root:${password.value}`)).kind !== "login") return [];

  return [
    `warning: the root password from ${password.source} doesn't work, because the rollback ` +
      "restored an earlier one.",
    ...unknownPassword.remedy,
  ];
}

/** A loss against the `earlier` count is asked for again, because a new Milvus first replays its queue. */
async function countPatiently(
  session: Session,
  isHealthy: boolean,
  earlier?: Count,
): Promise<Count> {
  const { request, environment, output } = session;
  const began = environment.machine.now();
  const patience = request.hasOwnTimeout ? environment.seconds : patienceSeconds;

  for (;;) {
    output.activity("counting the rows");
    const connection = await logIn(session);
    const count: Count =
      connection.kind === "connected"
        ? await countRows(connection, earlier)
        : { kind: "unknown", why: connection.why, isPending: connection.kind === "busy" };

    const hasLoss = earlier !== undefined && compareCounts(earlier, count).some(isLoss);
    const limit = count.isPending && isHealthy ? patience : shortPatienceSeconds;
    if (!(count.isPending || hasLoss) || environment.machine.now() >= began + limit) return count;
    await createRun(session).pause();
  }
}
