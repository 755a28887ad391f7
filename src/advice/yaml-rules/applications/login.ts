/** Reads the login for Milvus from the variables of an application. */

import type { Variables } from "./settings.ts";

export interface Login {
  /** The variable that has the password, or else any part of the login. */
  readonly variable: string;
  /** Missing if it is not known. */
  readonly user?: string | undefined;
  /** Missing if it is not known. Never print it. */
  readonly password?: string | undefined;
  /** All its variables are empty. */
  readonly isEmpty: boolean;
}

const loginName = /MILVUS_(?:DB_|AUTH_)?(USER(?:NAME)?|PASS(?:WORD)?|TOKEN|API_?KEY)$/i;

export function isLoginVariable(name: string): boolean {
  return loginName.test(name);
}

/** Returns the login that a client library would send: the token, or else the user with the password. */
export function loginIn(variables: Variables): Login | undefined {
  const names = [...variables.keys()].filter(isLoginVariable);
  const filled = names.filter((name) => variables.get(name) !== "");
  const [first] = [...filled, ...names];
  if (first === undefined) return undefined;
  if (filled.length === 0) return { variable: first, isEmpty: true };

  const token = filled.find((name) => /(?:TOKEN|KEY)$/i.test(name));
  if (token !== undefined) {
    const [, user, password] = /^([^:]*):(.*)$/.exec(variables.get(token) ?? "") ?? [];
    return { variable: token, user, password, isEmpty: false };
  }

  const user = filled.find((name) => /USER(?:NAME)?$/i.test(name));
  const password = names.find((name) => /PASS(?:WORD)?$/i.test(name));
  return {
    variable: password ?? first,
    user: user && variables.get(user),
    password: password && variables.get(password),
    isEmpty: false,
  };
}

/** Whether a login may come from a variable that `loginIn` does not know, such as `VECTOR_DB_TOKEN`. */
export function mayHaveOtherLogin(variables: Variables): boolean {
  return [...variables.keys()].some((name) =>
    /(?:MILVUS|ZILLIZ|VECTOR|VDB).*(?:USER|PASS|PWD|TOKEN|KEY|SECRET|AUTH|CRED|CONF)/i.test(name),
  );
}
