/** Decides whether a run sets the password of root. README.md has the rules. */

import { hasFeature } from "../../../catalog/version.ts";
import { resolvedOf, variableNamesOf } from "../../../view/value.ts";
import { findPasswordSetting } from "../../cluster/root-password.ts";
import { identityOf, servesClients } from "../../cluster/system.ts";
import { Failure } from "../../cluster/tools.ts";
import { catchFailure, type Session } from "../flow/session.ts";
import type { Refusal } from "../installer.ts";
import type { Plan } from "../plan.ts";
import { acceptsDefaultPassword, connectAs } from "../procedures/login.ts";
import { openReader } from "../procedures/reader.ts";
import { mayFollowRestore } from "../record/history.ts";
import type { Step } from "../steps/step.ts";
import { hidePasswords, isRunByScript } from "./generation.ts";
import {
  defaultPassword,
  listFormerPasswords,
  setRootPassword,
  unknownPassword,
} from "./set-password.ts";
import { type Lookup, type Stored, secretKeyOf } from "./store.ts";
import { refuseWrongPassword } from "./wrong-password.ts";

export interface PasswordPlan {
  /** Milvus has the program's password, or the step or the refusal deals with it. */
  readonly isSettled: boolean;
  readonly step?: Step;
  /** The last step. It changes the password only if that turns out to be the default one. */
  readonly repair?: Step;
  readonly refusal?: Refusal;
  readonly note?: string;
}

const alreadySet: PasswordPlan = {
  isSettled: true,
  note: "Milvus already accepts the root password from the cluster file.",
};

const noPassword: Refusal = {
  code: "missing-secret",
  reason:
    "--set-root-password needs a root password, but the cluster file doesn't set one that you can read",
  remedy: ["Set it in the cluster file with `authorization on { root secret NAME }`."],
};

/** Returns the password that the program names for root, also one that this run has generated. */
export function findRootPassword({ built }: Session, lookUp: Lookup): Stored {
  const key = secretKeyOf(built.resolved.deployment.rootPassword);
  if (key !== undefined) return lookUp(key);

  const setting = findPasswordSetting(built.view);
  const [variable] = variableNamesOf(setting);
  const value = resolvedOf(setting);
  return {
    title: variable ? `the variable ${variable}` : "the cluster file",
    value,
    isUnreadable: value === undefined,
  };
}

/** Returns what the run does about the password. It only logs in, and only if the password is in question. */
export async function planRootPassword(
  session: Session,
  plan: Plan,
  password: Stored,
): Promise<PasswordPlan> {
  if (session.request.setsRootPassword)
    return password.isUnreadable
      ? { isSettled: true, refusal: noPassword }
      : await planRequested(session, plan, password);

  const refusal = await refuseWrongPassword(session, plan, password);
  if (refusal) return { isSettled: true, refusal };

  const { rootPassword, milvusVersion } = session.built.resolved.deployment;
  if (rootPassword !== undefined && !hasFeature(milvusVersion, "rootPassword"))
    return await planUnreadPassword(session, password);

  const differs = plan.difference.changes.some(({ code }) => code === "first-start-setting");
  if (!differs && plan.history && mayFollowRestore(plan.history) && password.value)
    return await planReplacement(session, password, afterRestore);

  const mayBeSettled = differs && !password.isUnreadable && !isRunByScript(session);
  if (!mayBeSettled) return { isSettled: false };

  const { kind } = await connectAs(session, undefined);
  const turnsLoginOn = kind === "connected" && session.built.resolved.deployment.authorization;
  if (turnsLoginOn)
    return { isSettled: true, step: passwordStep(session, password, [defaultPassword]) };

  return kind === "login" && (await isAccepted(session, password))
    ? alreadySet
    : { isSettled: false };
}

const afterStart =
  "check whether root still has the default password, which this version starts with, and replace it if so";
const afterRestore =
  "check whether a restore brought back the default root password, and replace it if so";

/** Milvus before 2.4.7 always starts with the default password, so every run looks whether root still has it. */
async function planUnreadPassword(session: Session, password: Stored): Promise<PasswordPlan> {
  const canSet = !password.isUnreadable && !isRunByScript(session);
  const turnsLoginOn = canSet && (await connectAs(session, undefined)).kind === "connected";
  return turnsLoginOn
    ? { isSettled: true, step: passwordStep(session, password, [defaultPassword]) }
    : await planReplacement(session, password, afterStart);
}

/** Replaces the default password now, or with a last step of this description if Milvus does not answer yet. */
async function planReplacement(
  session: Session,
  password: Stored,
  description: string,
): Promise<PasswordPlan> {
  const hasOwnPassword = !password.isUnreadable && password.value !== defaultPassword;
  if (!hasOwnPassword || isRunByScript(session)) return { isSettled: false };

  const isDefault = await acceptsDefaultPassword(session);
  if (isDefault)
    return { isSettled: true, step: passwordStep(session, password, [defaultPassword]) };
  if (isDefault === false) return { isSettled: false };

  const repair: Step = {
    action: "secret",
    description,
    needsReadyCluster: true,
    run: () => replaceDefaultPassword(session),
  };
  return { isSettled: false, repair };
}

async function planRequested(
  session: Session,
  plan: Plan,
  password: Stored,
): Promise<PasswordPlan> {
  const former = await listFormerPasswords(session, plan.installedView);
  const step = passwordStep(session, password, former);

  const { running } = await (await openReader(session)).openContainers();
  if (!running.some((container) => servesClients(identityOf(container))))
    return { isSettled: true, step: { ...step, needsReadyCluster: true } };

  // Without authentication, only the change itself can test a password.
  if ((await connectAs(session, undefined)).kind !== "login") return { isSettled: true, step };

  if (await isAccepted(session, password)) {
    // A killed run may have set the password, but not kept it for the next change.
    const isKept =
      !session.installer.secrets.lastPassword || former.some((known) => known === password.value);
    return isKept ? alreadySet : { isSettled: true, step };
  }

  for (const present of former)
    if ((await connectAs(session, `root:${present}`)).kind !== "login")
      return { isSettled: true, step };
  return { isSettled: true, refusal: refuseUnknownPassword(session) };
}

function refuseUnknownPassword({ installer }: Session): Refusal {
  const commands = installer.secrets.printReset?.([], true);
  if (commands === undefined) return unknownPassword;

  const reset = [
    "If the current password is lost, reset it with these commands. Your data and other users will be kept:",
    ...commands.map((command) => `  ${command}`),
  ];
  return { ...unknownPassword, remedy: [unknownPassword.remedy[0], ...reset] };
}

async function isAccepted(session: Session, { value }: Stored): Promise<boolean> {
  return value !== undefined && (await connectAs(session, `root:${value}`)).kind === "connected";
}

/** The step reads the value when it runs, so Milvus gets only a password that is stored. */
function passwordStep(session: Session, { title }: Stored, former: readonly string[]): Step {
  const { installer, request, output } = session;
  const run = async (): Promise<void> => {
    const { value } = findRootPassword(session, await installer.secrets.read());
    if (value === undefined) throw new Failure(`${title} is missing`);
    await setRootPassword(session, value, former);

    const { lastPassword } = installer.secrets;
    const failure =
      request.setsRootPassword && lastPassword && (await catchFailure(lastPassword.write(value)));
    if (failure)
      output.error(
        "warning: couldn't save the root password, so you'll need --token-env the next time you " +
          `change it: ${failure.message}\n`,
      );
  };
  return { action: "secret", description: `set the root password from ${title}`, run };
}

/** Replaces the default password that a rollback or a restore has brought back. The doctor reports it if that fails. */
export async function replaceDefaultPassword(session: Session): Promise<void> {
  if (findPasswordSetting(session.built.view) === undefined) return;

  const { title, value } = findRootPassword(session, await session.installer.secrets.read());
  if (value === undefined || !(await acceptsDefaultPassword(session))) return;

  hidePasswords(session, [value]);
  session.output.print(`+ set the root password from ${title}\n`);
  const failure = await catchFailure(setRootPassword(session, value, [defaultPassword]));
  if (failure) session.output.error(`warning: ${failure.message}\n`);
}
