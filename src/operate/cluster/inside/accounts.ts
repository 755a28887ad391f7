/** Reads the users, roles and databases of a Milvus, and compares them with the declared users. */

import * as z from "zod/mini";
import { isSame } from "../../../base/fields.ts";
import type { Access } from "../../../ir/users.ts";
import { Failure } from "../tools.ts";
import type { Request, Send } from "./rest.ts";

/** Each declared user has one role with this prefix. It marks the user as milvusc's, also in a backup. */
const rolePrefix = "milvusc_";

/** Milvus' built-in privilege groups. `DatabaseAdmin` is what creates and drops collections. */
const groups = { write: ["CollectionReadWrite", "DatabaseAdmin"], read: ["CollectionReadOnly"] };

const seconds = 15;
const names = z.nullish(z.array(z.string()));
const grant = z.object({
  privilege: z.string(),
  dbName: z.string(),
  objectType: z.string(),
  objectName: z.string(),
});

export type Grant = z.infer<typeof grant>;

/** What Milvus has under the name of one user. */
export interface Account {
  readonly name: string;
  readonly exists: boolean;
  /** The roles that the user is bound to. */
  readonly roles: readonly string[];
  /** The grants of the user's own role. Undefined if there is no such role. */
  readonly grants: readonly Grant[] | undefined;
}

export interface Accounts {
  readonly databases: readonly string[];
  /** One for each declared user, and for each role of milvusc. */
  readonly accounts: readonly Account[];
}

export function roleOf(user: string): string {
  return rolePrefix + user;
}

export function request(path: string, body: object = {}): Request {
  return { path: `/v2/vectordb/${path}`, body };
}

/** Returns Milvus' answers. Throws a `Failure` unless all requests succeed. */
export async function ask(send: Send, requests: readonly Request[]): Promise<readonly unknown[]> {
  return (await send(requests, seconds)).map(({ kind, text, data }, index) => {
    const call = requests[index]?.path.split("/").slice(-2).join("/");
    if (kind !== "done") throw new Failure(`the request ${call} to Milvus failed: ${text}`);
    return data;
  });
}

/** `send` must log in as an administrator. */
export async function readAccounts(send: Send, declared: readonly Access[]): Promise<Accounts> {
  const lists = ["users", "roles", "databases"].map((kind) => request(`${kind}/list`));
  const [users = [], roles = [], databases = []] = (await ask(send, lists)).map((data) =>
    listIn(names, data),
  );
  const owned = roles
    .filter((role) => role.startsWith(rolePrefix))
    .map((role) => role.slice(rolePrefix.length));

  const all = [...new Set([...declared.map(({ name }) => name), ...owned])].sort();
  const existing = all.filter((name) => users.includes(name));
  const answers = await ask(send, [
    ...existing.map((userName) => request("users/describe", { userName })),
    ...owned.map((name) => request("roles/describe", { roleName: roleOf(name), dbName: "*" })),
  ]);

  const accounts = all.map((name) => ({
    name,
    exists: existing.includes(name),
    roles: listIn(names, answers[existing.indexOf(name)]).filter((role) => role !== "public"),
    grants: owned.includes(name)
      ? listIn(z.nullish(z.array(grant)), answers[existing.length + owned.indexOf(name)])
      : undefined,
  }));
  return { databases, accounts };
}

function listIn<T>(schema: z.ZodMiniType<T[] | null | undefined>, data: unknown): readonly T[] {
  const result = schema.safeParse(data);
  if (!result.success) throw new Failure("Milvus described its users in an unknown format");
  return result.data ?? [];
}

/** Returns the grants that give this access. */
export function grantsFor(user: Access): readonly Pick<Grant, "privilege" | "dbName">[] {
  return (["write", "read"] as const).flatMap((level) =>
    user[level].flatMap((dbName) => groups[level].map((privilege) => ({ privilege, dbName }))),
  );
}

export function gives(
  { privilege, dbName, objectName }: Grant,
  wanted: Pick<Grant, "privilege" | "dbName">,
): boolean {
  return objectName === "*" && isSame({ privilege, dbName }, wanted);
}

/** Returns the levels that the account's grants add up to. */
export function accessOf({ name, grants = [] }: Account): Access {
  const databases = [...new Set(grants.map(({ dbName }) => dbName))].sort();
  const withLevel = (level: keyof typeof groups): string[] =>
    databases.filter((dbName) =>
      groups[level].every((privilege) => grants.some((one) => gives(one, { privilege, dbName }))),
    );
  return { name, write: withLevel("write"), read: withLevel("read") };
}

export function listExtraGrants({ grants = [] }: Account, user: Access): readonly Grant[] {
  return grants.filter((one) => !grantsFor(user).some((wanted) => gives(one, wanted)));
}

export function listExtraRoles({ name, roles }: Account): readonly string[] {
  return roles.filter((role) => role !== roleOf(name));
}

/** Returns a phrase for each role and each grant that the account has beyond this access. */
export function describeExtras(account: Account, user: Access): readonly string[] {
  return [
    ...listExtraRoles(account).map((role) => `the role "${role}"`),
    ...listExtraGrants(account, user).map(
      ({ privilege, dbName, objectName }) => `${privilege} on ${dbName}.${objectName}`,
    ),
  ];
}
