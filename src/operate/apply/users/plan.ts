/** Adds the declared users to a plan. */

import { listed } from "../../../base/text/lists.ts";
import type { User } from "../../../ir/schema.ts";
import { describeAccess } from "../../../ir/users.ts";
import { changeOf } from "../../../review/changes/compare.ts";
import type { Change, FoundChange } from "../../../review/changes/kind.ts";
import { changedUser, compareAccess } from "../../../review/changes/kinds/users.ts";
import { topic } from "../../../review/changes/subject.ts";
import { accessOf, describeExtras, roleOf } from "../../cluster/inside/accounts.ts";
import { Failure } from "../../cluster/tools.ts";
import type { Session } from "../flow/session.ts";
import type { Installed, Refusal } from "../installer.ts";
import type { Plan } from "../plan.ts";
import { refusePassword } from "../secrets/checks.ts";
import { isRunByScript } from "../secrets/generation.ts";
import { includesKey, type Lookup, listGeneratedKeys, nameKey } from "../secrets/store.ts";
import type { Step } from "../steps/step.ts";
import { isForeign, listRequests, type Match } from "./requests.ts";
import { compareUsers, passwordKeyOf, refuseForeignUsers, updateUsers } from "./update.ts";

export type UserPlan = Pick<Installed, "steps" | "changes" | "refusals">;

/** Returns one step that makes all users match, unless they already do. */
export async function planUsers(session: Session, plan: Plan, lookUp: Lookup): Promise<UserPlan> {
  const { users = [] } = session.built.resolved.deployment;
  const refusals = users.flatMap((user) => refuseUnusable(session, plan, user, lookUp));
  // A job updates the users when Milvus is ready again.
  if (refusals.length > 0 || isRunByScript(session)) return { steps: [], changes: [], refusals };

  const step: Step = {
    action: "secret",
    description: "update the users in Milvus",
    needsReadyCluster: true,
    run: () => updateUsers(session),
  };
  try {
    const { matches, newDatabases } = await compareUsers(session, lookUp);
    const changes = [
      ...newDatabases.map((name) =>
        change(`database ${name}`, `database "${name}" will be created`),
      ),
      ...matches.flatMap(describeMatch),
    ];
    const steps = changes.length > 0 ? [step] : [];
    return { steps, changes, refusals: refuseForeignUsers(session, matches) };
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    const isNew = plan.history?.source === "nothing" && plan.history.existing.length === 0;
    const declared = listed(users.map((user) => `${user.name} (${describeAccess(user)})`));
    const message = isNew
      ? `these users and their databases will be created: ${declared}`
      : `milvusc couldn't read Milvus' users (${error.message}), and will make them match these: ${declared || "none"}`;
    const changes = [change("users", message, { opensAccess: users.length > 0 })];
    return { steps: [step], changes, refusals: [] };
  }
}

function change(subject: string, message: string, more: Partial<FoundChange> = {}): Change {
  const why = "This needs no restart.";
  return changeOf(changedUser, { subjects: topic(subject), message, why, causes: [], ...more });
}

function describeMatch(match: Match): readonly Change[] {
  if (listRequests(match).length === 0) return [];
  const { account, user, canLogIn } = match;
  const { name, exists } = account;
  const about = (effect: string, more?: Partial<FoundChange>): Change =>
    change(`user ${name}`, `user "${name}" ${effect}`, more);
  if (user === undefined && (!exists || isForeign(match)))
    return [change(`user ${name}`, `the unused role "${roleOf(name)}" will be removed`)];

  const isBound = account.roles.includes(roleOf(name));
  const present = isBound ? accessOf(account) : { name, write: [], read: [] };
  const access = compareAccess(name, exists ? present : undefined, user);
  const extras = user && exists ? describeExtras(account, accessOf(account)) : [];
  const cutsOff = {
    rank: "outage",
    why: "Clients that rely on the old state will be refused.",
  } as const;

  const changes = [
    isForeign(match) && about("will be taken over"),
    access && change(`user ${name}`, access.message, access),
    user && exists && !canLogIn && about("will get a new password", cutsOff),
    extras.length > 0 && about(`will lose what was granted by hand: ${listed(extras)}`, cutsOff),
  ].filter((found) => typeof found === "object");
  return changes.length > 0 ? changes : [about("will get exactly its declared role and grants")];
}

function refuseUnusable(
  { built }: Session,
  { history }: Plan,
  user: User,
  lookUp: Lookup,
): readonly Refusal[] {
  const key = passwordKeyOf(user);
  const password = lookUp(key);
  const whose = `password of user "${user.name}"`;
  if (password.value !== undefined) return refusePassword(password, built.view, true, whose);

  const isGenerated = includesKey(listGeneratedKeys(built.resolved.deployment), key);
  if (!isGenerated || password.isUnreadable)
    return [
      {
        code: "missing-secret",
        reason: `the ${whose} belongs in ${password.title}, which is missing or can't be read`,
        remedy: [
          "Put the password there, or let milvusc create one with `password generated secret NAME`.",
        ],
      },
    ];
  if (!history?.record?.userSecrets?.includes(nameKey(key))) return [];

  return [
    {
      code: "lost-secret",
      reason: `milvusc generated the ${whose} earlier, but can't find it now (${password.title})`,
      remedy: [
        "Put back the password that the application uses. To give the user a new one instead, change the " +
          "secret's name in the cluster file.",
      ],
    },
  ];
}
