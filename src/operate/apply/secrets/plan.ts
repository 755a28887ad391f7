/** Adds the secrets to a plan: those to generate, the password of root, and the values that cannot work. */

import type { Change } from "../../../review/changes/kind.ts";
import { topic } from "../../../review/changes/subject.ts";
import type { Session } from "../flow/session.ts";
import type { Installed } from "../installer.ts";
import { type Plan, planOf } from "../plan.ts";
import {
  checkCertificates,
  refusePassword,
  refusePublicLogins,
  refuseShortLogins,
} from "./checks.ts";
import { hidePasswords, planGeneration } from "./generation.ts";
import { findRootPassword, type PasswordPlan, planRootPassword } from "./root-password.ts";
import { defaultPassword } from "./set-password.ts";
import { hasUsers, listGeneratedKeys } from "./store.ts";

const newPassword: Change = {
  code: "changed-login",
  rank: "outage",
  subjects: topic("root password"),
  message: "the root password will be changed",
  why: "Clients will need the new password.",
  source: "milvusc explain passwords",
  causes: [],
};

/** Their help is about a password that stays as it was. */
const passwordCodes = ["first-start-setting", "changed-login"];

/** Returns what the installer has read with the steps and refusals for the secrets, and the plan of that. */
export async function planWithSecrets(
  session: Session,
  read: Installed,
): Promise<{ installed: Installed; plan: Plan }> {
  const { built, installer, environment, request } = session;
  const { deployment } = built.resolved;
  const plan = await planOf(built, read);
  const hasSecrets =
    deployment.secrets.length > 0 ||
    deployment.authorization ||
    request.setsRootPassword ||
    installer.secrets.planRecovery?.();
  if (!hasSecrets || plan.history === undefined) return { installed: read, plan };

  const lookUp = await installer.secrets.read();
  const password = findRootPassword(session, lookUp);
  if (password.value && password.value !== defaultPassword)
    hidePasswords(session, [password.value]);

  const missing = listGeneratedKeys(deployment).filter((key) => {
    const { value, isUnreadable } = lookUp(key);
    return value === undefined && !isUnreadable;
  });
  const generation = planGeneration(session, plan.history, missing);
  const root: PasswordPlan =
    generation.refusals.length > 0
      ? { isSettled: true }
      : await planRootPassword(session, plan, password);

  const ofRoot = root.step ? [root.step] : [];
  const users = hasUsers(deployment, plan.history.record)
    ? await (await import("../users/plan.ts")).planUsers(session, plan, lookUp)
    : { steps: [], changes: [], refusals: [] };
  const steps = root.step?.needsReadyCluster
    ? [...generation.steps, ...read.steps, ...ofRoot, ...users.steps]
    : [...generation.steps, ...ofRoot, ...read.steps].concat(root.repair ?? [], users.steps);

  const certificates = checkCertificates(deployment, lookUp, environment.machine.now());
  const unusable = [
    ...certificates.refusals,
    ...refusePublicLogins(deployment, lookUp),
    ...refuseShortLogins(deployment, lookUp),
    ...refusePassword(password, built.view, root.step !== undefined),
  ];
  // A run without steps stops nothing, but the next restart would fail.
  const warnings = steps.length > 0 ? [] : unusable.map(({ reason }) => `warning: ${reason}`);

  const installed: Installed = {
    ...read,
    steps,
    changes: read.changes.concat(root.step ? newPassword : [], users.changes),
    notes: read.notes.concat(root.note ?? [], warnings),
    unchecked: certificates.unchecked.concat(read.unchecked ?? []),
    refusals: read.refusals.concat(
      generation.refusals,
      root.refusal ?? [],
      users.refusals,
      steps.length > 0 ? unusable : [],
    ),
    isSettled: (change) =>
      (root.isSettled && passwordCodes.includes(change.code)) || read.isSettled?.(change) === true,
  };
  return { installed, plan: await planOf(built, installed) };
}
