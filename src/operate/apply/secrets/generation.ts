/** Plans the creation of the secrets that the program calls `generated`. Each is created only once. */

import { createPassword } from "../../../base/host/crypto.ts";
import { rootPasswordKey } from "../../../catalog/configuration.ts";
import type { Session } from "../flow/session.ts";
import type { Installed, Refusal } from "../installer.ts";
import type { History } from "../record/history.ts";
import { storePasswordKey } from "../record/passwords.ts";
import type { Step } from "../steps/step.ts";
import {
  includesKey,
  listGeneratedKeys,
  listUserKeys,
  type SecretKey,
  secretKeyOf,
} from "./store.ts";

/** Returns a step for each secret with `missing` keys, and one for recovered values, or why there is none. */
export function planGeneration(
  session: Session,
  history: History,
  missing: readonly SecretKey[],
): Pick<Installed, "steps" | "refusals"> {
  const recovery = session.installer.secrets.planRecovery?.();
  if (missing.length === 0 && recovery === undefined) return { steps: [], refusals: [] };

  const refusal =
    refuseLost(session, history, missing) ??
    session.installer.secrets.refuseAddition?.() ??
    refuseInProcedure(session, missing);
  if (refusal) return { steps: [], refusals: [refusal] };

  const steps = groupKeys(missing).map(([secret, keys]) => generationStep(session, secret, keys));
  return { steps: recovery ? [recovery, ...steps] : steps, refusals: [] };
}

function groupKeys(keys: readonly SecretKey[]): readonly (readonly [string, readonly string[]])[] {
  return [...Map.groupBy(keys, ({ secret }) => secret)].map(([secret, own]) => [
    secret,
    own.map(({ key }) => key),
  ]);
}

function describeKeys({ installer }: Session, keys: readonly SecretKey[]): string {
  return groupKeys(keys)
    .map((group) => installer.secrets.describe(...group))
    .join("; ");
}

/** Data without a record may use any secret. Earlier output without data proves nothing: `build` alone writes it. */
function refuseLost(
  session: Session,
  history: History,
  missing: readonly SecretKey[],
): Refusal | undefined {
  const { source, existing, last, wanted } = history;
  const hasRun = source === "workloads" || source === "record" || existing.length > 0;
  const { deployment } = session.built.resolved;
  const root = secretKeyOf(deployment.rootPassword);

  const lost = missing.filter((key) => {
    if (includesKey(listUserKeys(deployment), key)) return false;
    const setting = includesKey([key], root) ? rootPasswordKey : storePasswordKey;
    const saved = last.settings[setting];
    return hasRun && saved !== undefined && saved === wanted.settings[setting];
  });
  if (lost.length === 0) return undefined;

  const { secrets } = session.installer;
  const hasRoot = includesKey(missing, root);
  // No password may go into a file that Git tracks.
  const commands = secrets.refuseAddition?.() ? undefined : secrets.printReset?.(missing, hasRoot);
  const reset = commands
    ? [
        "If you can't get the old values back, run the commands below. They generate new random values" +
          (hasRoot ? ", stop Milvus, delete the old root password from etcd," : "") +
          " and start Milvus with the new values. Your collections and Milvus user accounts are kept:",
        ...commands.map((command) => `  ${command}`),
      ]
    : ["If the values are lost, run `milvusc explain passwords` to see how to reset them."];
  return {
    code: "lost-secret",
    reason:
      "milvusc generated credentials for this Milvus cluster earlier, " +
      `but can't find them now (${describeKeys(session, lost)})`,
    remedy: [secrets.recovery, ...reset],
  };
}

/** Returns whether a script makes the changes of this run. It starts Milvus before any step of the plan. */
export function isRunByScript({ request: { procedure } }: Session): boolean {
  return procedure !== undefined && procedure !== "--upgrade in-place";
}

function refuseInProcedure(session: Session, missing: readonly SecretKey[]): Refusal | undefined {
  if (!isRunByScript(session)) return undefined;
  if (missing.length === 0)
    return {
      code: "lost-secret",
      reason: `${session.request.procedure} needs passwords that now only exist in the containers`,
      remedy: [
        "First run `milvusc apply` with the cluster file that was last applied, which copies them into .env.",
      ],
    };
  return {
    code: "missing-secret",
    reason: `new secrets can't be generated during ${session.request.procedure} (${describeKeys(session, missing)})`,
    remedy: ["Add the secret as a separate change and run `milvusc apply` first."],
  };
}

function generationStep(session: Session, secret: string, keys: readonly string[]): Step {
  const { secrets } = session.installer;
  const run = async (): Promise<void> => {
    const values = Object.fromEntries(keys.map((key) => [key, createPassword()]));
    hidePasswords(session, Object.values(values));
    await secrets.add(secret, values);
  };
  return {
    action: "secret",
    description: `generate ${secrets.describe(secret, keys)}`,
    secret,
    run,
  };
}

/** Keeps passwords that are in none of the files out of all later output. */
export function hidePasswords({ output }: Session, passwords: readonly string[]): void {
  const text = passwords.map((password) => `password: ${JSON.stringify(password)}\n`).join("");
  output.hideSecretsOf([{ name: "passwords.yaml", text }]);
}

/** Prints how to read the password of root, if that is a generated one. */
export function printPasswordCommand({ built, installer, output, report }: Session): void {
  const { deployment } = built.resolved;
  const root = secretKeyOf(deployment.rootPassword);
  if (root === undefined || !includesKey(listGeneratedKeys(deployment), root)) return;

  const who = deployment.users ? "Administrators" : "Clients";
  const note = `${who} log in as user "root". To see the password, run:\n  ${installer.secrets.printReading(root)}`;
  if (report.plan) report.plan = { ...report.plan, notes: [...report.plan.notes, note] };
  output.print(`\n${note}\n`);
}
