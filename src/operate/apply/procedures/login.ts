/** Logs `apply` in to the cluster's Milvus. */

import { defaultLogin } from "../../cluster/root-password.ts";
import { Failure } from "../../cluster/tools.ts";
import type { Session } from "../flow/session.ts";
import { type Connection, connect, type NoConnection } from "./client.ts";
import { openReader } from "./reader.ts";

/** Returns a client with the login of `--token-env`, or else with the password that the program names. */
export async function logIn(session: Session): Promise<Connection | NoConnection> {
  const { token } = session.request;
  if (token !== undefined) return await connectAs(session, token);

  const password = await (await openReader(session)).readRootPassword();
  const connection = await connectAs(session, password?.value && `root:${password.value}`);
  if (connection.kind !== "login" || password === undefined) return connection;

  const rejection = `Milvus rejected the root password from ${password.source}`;
  return { kind: "login", why: password.problem ?? rejection };
}

/** Throws a `Failure` if Milvus rejects the login of `--token-env`. */
export async function requireValidToken(session: Session): Promise<void> {
  const { token } = session.request;
  if (token === undefined || (await connectAs(session, token)).kind !== "login") return;

  throw new Failure("Milvus rejected the credentials from --token-env", [
    "Set that variable to a valid USER:PASSWORD, or leave out the option.",
  ]);
}

/** Returns whether Milvus needs a login, and takes the public one. Undefined if it does not tell. */
export async function acceptsDefaultPassword(session: Session): Promise<boolean | undefined> {
  const anonymous = await connectAs(session, undefined);
  if (anonymous.kind !== "login") return anonymous.kind === "connected" ? false : undefined;

  const { kind } = await connectAs(session, defaultLogin);
  return kind === "connected" || kind === "login" ? kind === "connected" : undefined;
}

/** Returns a client with this login. It tries twice, because one request can fail on a busy host. */
export async function connectAs(
  session: Session,
  token: string | undefined,
): Promise<Connection | NoConnection> {
  const reader = await openReader(session);
  const first = await connect(reader, session.built.view, token);
  const hasAnswered = first.kind === "connected" || first.kind === "login";
  return hasAnswered ? first : await connect(reader, session.built.view, token);
}
