/** Chooses the doctor's login, and finds out what Milvus makes of it. */

import { readStamp } from "../../../../../targets/shared/stamp.ts";
import type { Inside } from "../../../cluster/inside/fetch.ts";
import { isDisliked, isLoginRejected, type Result } from "../../../cluster/inside/rest.ts";
import type { ClientRequest } from "../../../cluster/observations/client-request.ts";
import type { Container, Files } from "../../../cluster/observations/observations.ts";
import { defaultLogin, type RootPassword } from "../../../cluster/root-password.ts";

export interface Login {
  readonly token: string | undefined;
  /** Set if the token comes from the program, or should have. */
  readonly password?: RootPassword | undefined;
}

/** Returns whether milvusc has emitted the files. The doctor takes no password from hand-written ones. */
export function isFromProgram(files: Files | undefined): boolean {
  return files?.main.some(({ text }) => readStamp(text) !== undefined) === true;
}

/** Returns the login of `--token-env`, or else that of the program. */
export function chooseLogin({ token, rootPasswordOf }: Inside, milvus: Container): Login {
  if (token !== undefined) return { token };

  const password = rootPasswordOf(milvus);
  return { token: password?.value && `root:${password.value}`, password };
}

/** Returns what to record of a list of collections that Milvus has refused. */
export function describeRefusal({ token, password }: Login, list: Result): ClientRequest {
  const text = token === undefined && !isDisliked(list.code) ? undefined : list.text;
  const refusal = { outcome: "login", text } as const;
  if (!isLoginRejected(list)) return refusal;

  if (password !== undefined) {
    const rejection = `Milvus rejects the root password stored in ${password.source}`;
    return { outcome: "login", loginProblem: password.problem ?? rejection };
  }
  return token === undefined ? refusal : { ...refusal, isFlagRejected: true };
}

/** Returns whether Milvus needs a login, and takes the public one. `list` is its answer to `token`. */
export async function takesDefaultLogin(
  token: string | undefined,
  list: Result,
  listAs: (token: string | undefined) => Promise<Result>,
): Promise<boolean> {
  // Root has only one password. So a cluster that is in order gets no failed login into its log.
  const isAnonymousOrRoot = token === undefined || token.startsWith("root:");
  if (list.kind === "done" && isAnonymousOrRoot && token !== defaultLogin) return false;

  const asDefault = token === defaultLogin ? list : await listAs(defaultLogin);
  if (asDefault.kind !== "done") return false;

  return isLoginRejected(list) || isLoginRejected(await listAs(undefined));
}
