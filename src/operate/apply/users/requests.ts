/** Works out the requests that turn an account into a declared user. Any prefix of them can be run again. */

import type { Access } from "../../../ir/users.ts";
import {
  type Account,
  gives,
  grantsFor,
  listExtraGrants,
  listExtraRoles,
  request,
  roleOf,
} from "../../cluster/inside/accounts.ts";
import type { Request } from "../../cluster/inside/rest.ts";

/** An account, and what the cluster file wants of it. */
export interface Match {
  readonly account: Account;
  /** Undefined if the user isn't declared any more. */
  readonly user: Access | undefined;
  readonly password: string | undefined;
  /** Whether Milvus takes that password. */
  readonly canLogIn: boolean;
}

/** A run that was killed before it bound a new user to its role has left a user with the declared password. */
export function isForeign({ account, canLogIn }: Match): boolean {
  const { name, exists, roles, grants } = account;
  return exists && !roles.includes(roleOf(name)) && !(grants !== undefined && canLogIn);
}

/** The role is created first and dropped last, so that a later run still knows whose the user is. */
export function listRequests(match: Match): readonly Request[] {
  const { account, user, password, canLogIn } = match;
  const { name: userName, exists, grants } = account;
  const roleName = roleOf(userName);

  // The first version of this call rejects privilege groups, and the second only finds grants of the type Global.
  const revocations = (user ? listExtraGrants(account, user) : (grants ?? [])).map((grant) => {
    const { privilege, dbName, objectName: collectionName } = grant;
    return grant.objectType === "Global"
      ? request("roles/revoke_privilege_v2", { roleName, privilege, dbName, collectionName })
      : request("roles/revoke_privilege", { roleName, ...grant });
  });
  const dropUser = request("users/drop", { userName });
  if (user === undefined)
    return [
      ...(exists && !isForeign(match) ? [dropUser] : []),
      ...revocations,
      request("roles/drop", { roleName }),
    ];

  const additions = grantsFor(user)
    .filter((wanted) => !grants?.some((grant) => gives(grant, wanted)))
    .map((grant) =>
      request("roles/grant_privilege_v2", { roleName, collectionName: "*", ...grant }),
    );
  // Even root can't set a password without the old one. Dropping a user also removes its bindings.
  const creation = canLogIn
    ? []
    : [...(exists ? [dropUser] : []), request("users/create", { userName, password })];
  const isBound = canLogIn && account.roles.includes(roleName);
  return [
    ...(grants === undefined ? [request("roles/create", { roleName })] : []),
    ...additions,
    ...creation,
    ...(isBound ? [] : [request("users/grant_role", { userName, roleName })]),
    ...(canLogIn ? listExtraRoles(account) : []).map((role) =>
      request("users/revoke_role", { userName, roleName: role }),
    ),
    ...revocations,
  ];
}
