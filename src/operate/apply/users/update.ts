/** Makes the users in Milvus match the cluster file. It reads them again first, so it can run at any time. */

import type { User } from "../../../ir/schema.ts";
import { ask, readAccounts, request } from "../../cluster/inside/accounts.ts";
import type { Send } from "../../cluster/inside/rest.ts";
import { Failure } from "../../cluster/tools.ts";
import type { Session } from "../flow/session.ts";
import type { Refusal } from "../installer.ts";
import { connectAs } from "../procedures/login.ts";
import { hidePasswords } from "../secrets/generation.ts";
import { findRootPassword } from "../secrets/root-password.ts";
import { type Lookup, type SecretKey, secretKeyOf } from "../secrets/store.ts";
import { isForeign, listRequests, type Match } from "./requests.ts";

const loginTries = 10;

export interface Comparison {
  readonly send: Send;
  readonly matches: readonly Match[];
  readonly newDatabases: readonly string[];
}

/** Returns where a user's password is stored. */
export function passwordKeyOf({ password }: User): SecretKey {
  const [part] = typeof password === "object" ? password : [];
  const isVariable = typeof part === "object" && part.kind === "environment";
  return isVariable
    ? { secret: "", key: "", variable: part.variable }
    : (secretKeyOf(password) as SecretKey);
}

/** Changes nothing. Throws a `Failure` if Milvus can't be asked. */
export async function compareUsers(session: Session, lookUp: Lookup): Promise<Comparison> {
  const { users = [] } = session.built.resolved.deployment;
  const root = `root:${findRootPassword(session, lookUp).value}`;
  const connection = await connectAs(session, session.request.token ?? root);
  if (connection.kind !== "connected") throw new Failure(connection.why);

  const { send } = connection;
  const { accounts, databases } = await readAccounts(send, users);
  const matches = accounts.map(async (account): Promise<Match> => {
    const user = users.find(({ name }) => name === account.name);
    const password = user && lookUp(passwordKeyOf(user)).value;
    if (password === undefined) return { account, user, password, canLogIn: false };

    hidePasswords(session, [password]);
    const canLogIn = account.exists && (await logsIn(session, account.name, password));
    return { account, user, password, canLogIn };
  });

  const wanted = new Set(users.flatMap(({ write, read }) => write.concat(read)));
  const newDatabases = [...wanted.difference(new Set(databases))].sort();
  return { send, matches: await Promise.all(matches), newDatabases };
}

/** Only Milvus' own rejection counts, because a wrong password makes `apply` replace the user. */
async function logsIn(session: Session, name: string, password: string): Promise<boolean> {
  const connection = await connectAs(session, `${name}:${password}`);
  if (connection.kind === "connected" || connection.kind === "login")
    return connection.kind === "connected";
  throw new Failure(`couldn't test the password of user "${name}": ${connection.why}`);
}

export function refuseForeignUsers({ request }: Session, matches: readonly Match[]): Refusal[] {
  if (request.allowed.includes("foreign-user")) return [];
  return matches
    .filter((match) => match.user && isForeign(match))
    .map(({ account: { name } }) => ({
      code: "foreign-user",
      reason: `Milvus already has a user "${name}", which milvusc didn't create`,
      remedy: [
        "Choose another name, or take that user over with `milvusc apply --allow foreign-user`. It will " +
          "then have only the password and the access in the cluster file.",
      ],
    }));
}

/** Throws a `Failure` at the first request that fails. */
export async function updateUsers(session: Session): Promise<void> {
  const { installer, output } = session;
  const { send, matches, newDatabases } = await compareUsers(
    session,
    await installer.secrets.read(),
  );
  const [foreign] = refuseForeignUsers(session, matches);
  if (foreign) throw new Failure(foreign.reason, foreign.remedy);
  const unknown = matches.find(({ user, password }) => user && password === undefined);
  if (unknown) throw new Failure(`the password of user "${unknown.account.name}" is missing`);

  // Removals come first, because Milvus has few roles.
  const requests = [
    ...matches.filter(({ user }) => !user).flatMap(listRequests),
    ...newDatabases.map((dbName) => request("databases/create", { dbName })),
    ...matches.filter(({ user }) => user).flatMap(listRequests),
  ];
  for (const one of requests) await ask(send, [one]);

  for (const user of session.built.resolved.deployment.users ?? []) {
    const { password = "", canLogIn } = matches.find((match) => match.user === user) ?? {};
    if (canLogIn) continue;

    await awaitLogin(session, user.name, password);
    const command = installer.secrets.printReading(passwordKeyOf(user));
    output.print(`  User "${user.name}" can log in. To see its password, run:\n    ${command}\n`);
  }
}

/** Each proxy has a cache of the passwords. */
async function awaitLogin(session: Session, name: string, password: string): Promise<void> {
  for (let tries = 1; !(await logsIn(session, name, password)); tries += 1) {
    if (tries === loginTries)
      throw new Failure(`Milvus rejects the new password of user "${name}"`);
    await session.environment.machine.wait(1);
  }
}
