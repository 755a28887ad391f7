/**
 * Sends requests to the REST API of a Milvus, with the curl of its own container. curl reads them from its standard
 * input, so the token is in no argument, and one process serves several requests.
 */

import type { Ended } from "../../../base/host/machine.ts";
import { insideCommands } from "../commands.ts";
import type { Container } from "../observations/observations.ts";
import { parsed, whyOf } from "../output.ts";
import { httpReplyIn, type Inside } from "./fetch.ts";

export interface Request {
  readonly path: string;
  /** Without a body, the request is a GET. */
  readonly body?: object;
  /** Replaces POST. */
  readonly method?: string;
}

/**
 * `failed`: a client would get an error too. `refused`: Milvus works, but not for this request, user or rate. `absent`:
 * this version has no such route. `closed`: nothing listens. `foreign`: the port does not speak this protocol.
 * `unasked`: curl did not run, or the doctor's time was over.
 */
type Kind = "done" | "failed" | "refused" | "absent" | "closed" | "foreign" | "unasked";

export interface Result {
  readonly kind: Kind;
  /** Milvus' own message, or else what went wrong. */
  readonly text: string;
  readonly data?: unknown;
  /** Milvus' code of the error. */
  readonly code?: number | undefined;
  /** Milvus' clock. */
  readonly date?: number | undefined;
  /** Milvus may still carry out a request that it did not answer in time. */
  readonly isLate?: boolean;
}

/** Returns one result for each request. After a request without an answer, the others are `unasked`. */
export type Send = (requests: readonly Request[], seconds: number) => Promise<readonly Result[]>;

/** Follows each reply. JSON has no raw line break, so no reply contains it. */
export const endOfReply = "\n-- end of reply --\n";

/** The exit codes of curl if the server ends a connection before it answers. */
const cutConnection: readonly Ended["status"][] = [35, 52, 55, 56];

/** `origin` is such as `http://localhost:19530`. */
export function senderFor(
  { exec, token }: Pick<Inside, "exec" | "token">,
  milvus: Container,
  origin: string,
): Send {
  return async (requests, seconds) => {
    if (requests.length === 0) return [];
    const input = requests
      .map((request) => curlConfig(origin, request, token, seconds))
      .join("next\n");
    const run = (): Promise<Ended> =>
      exec(milvus, insideCommands.requests, { input, seconds: seconds + 10 });
    let ended = await run();
    // Milvus gives a connection one second to send its request, which a busy container can miss. To send any of the
    // doctor's requests again does no harm.
    for (let tries = 1; tries < 3 && cutConnection.includes(ended.status); tries += 1)
      ended = await run();
    const replies = ended.output.split(endOfReply).slice(0, -1);
    return requests.map((_, index): Result => {
      const reply = replies[index];
      if (reply === undefined) return { kind: "unasked", text: whyOf("curl", ended) };
      // curl ends at the first request that gets no whole reply, and its exit code says why.
      const isBroken = index === replies.length - 1 && typeof ended.status === "number";
      return isBroken && ended.status !== 0 ? curlFailure(ended.status, seconds) : resultOf(reply);
    });
  };
}

function curlConfig(
  origin: string,
  { path, body, method }: Request,
  token: string | undefined,
  seconds: number,
): string {
  const option = (name: string, value: string): string => `${name} = ${JSON.stringify(value)}`;
  const lines = [
    option("url", origin + path),
    "include",
    "no-buffer",
    // The certificate names the clients' address, and this request does not leave the container.
    "insecure",
    option("noproxy", "*"),
    option("max-time", String(seconds)),
    option("write-out", endOfReply),
  ];
  if (token !== undefined) lines.push(option("header", `Authorization: ${authorizationOf(token)}`));
  if (method !== undefined) lines.push(option("request", method));
  if (body !== undefined)
    lines.push(
      option("header", "Content-Type: application/json"),
      option("data-raw", JSON.stringify(body)),
    );
  return `${lines.join("\n")}\n`;
}

/** A header cannot end with a space or contain a line break, as a password can. */
function authorizationOf(token: string): string {
  const needsEncoding = token.includes(":") && /\s$|\p{Cc}/u.test(token);
  return needsEncoding ? `Basic ${Buffer.from(token).toString("base64")}` : `Bearer ${token}`;
}

function curlFailure(exitCode: number | string, seconds: number): Result {
  if (exitCode === 7) return { kind: "closed", text: "nothing listens on the REST API's port" };
  if (exitCode === 28)
    return { kind: "failed", text: `no response within ${seconds} seconds`, isLate: true };
  return { kind: "foreign", text: "the connection closed without a response" };
}

/** From milvus-io/milvus pkg/util/merr/errors.go. */
export const errorCodes = {
  tooManyRequests: 4,
  rateLimit: 8,
  collectionNotFound: 100,
  tooManyCollections: 102,
  standby: 108,
  generalCapacity: 250,
  replicaNotFound: 400,
  noReplicaNode: 401,
  databaseNotFound: 800,
  nodeNotFound: 901,
  invalidParameter: 1100,
  missingParameter: 1101,
  notAuthenticated: 1400,
  notPermitted: 1401,
  loginNeeded: 1800,
  limiter: 1807,
} as const;

/** Milvus dislikes the request itself, for example a query without the key that `proxy.mustUsePartitionKey` wants. */
export function isDisliked(code: number | undefined): boolean {
  return code === errorCodes.invalidParameter || code === errorCodes.missingParameter;
}

/** Returns whether the login is missing or wrong. A missing privilege or a rate limit is another refusal. */
export function isLoginRejected({ code }: Result): boolean {
  return code === errorCodes.loginNeeded || code === errorCodes.notAuthenticated;
}

function isRefusal(status: number, code: number, message: string): boolean {
  if (status === 401 || status === 403 || status === 429 || isDisliked(code)) return true;
  // REST gives this one code to a rate limit and to an exhausted quota.
  if (code === errorCodes.limiter) return message.includes("rate limit exceeded");
  const refusals: readonly number[] = [
    errorCodes.tooManyRequests,
    errorCodes.rateLimit,
    errorCodes.tooManyCollections,
    errorCodes.generalCapacity,
    errorCodes.notAuthenticated,
    errorCodes.notPermitted,
    errorCodes.loginNeeded,
  ];
  return refusals.includes(code);
}

/** Most errors come with HTTP 200. The `code` of a success is 0, or 200 in the first version of the API. */
function resultOf(output: string): Result {
  const { status = 0, body = "", date } = httpReplyIn(output) ?? {};
  if (status === 404)
    return { kind: "absent", text: "this version's REST API doesn't support the request" };
  const { code, message, data } =
    parsed<{ code?: unknown; message?: unknown; data?: unknown }>(body) ?? {};
  const text = withoutStackTrace(String(message ?? ""));
  // The management port leaves out a code of 0.
  if (status === 200 && (code === 0 || code === 200 || body.trim() === "{}"))
    return { kind: "done", text, data, date };
  const own = { text: text || `HTTP status ${status}`, code: Number(code) || undefined, date };
  if (isRefusal(status, Number(code), text)) return { kind: "refused", ...own };
  if (typeof code !== "number" && status < 500) return { kind: "foreign", ...own };
  return { kind: "failed", ...own, isLate: status === 408 };
}

/** Milvus puts a stack trace into some messages, between the context and the cause. */
function withoutStackTrace(message: string): string {
  const words = message.split(/\s+/).filter(Boolean);
  // Whole words only, because the part of a password would not be recognized and removed.
  const kept = words.length > 60 ? [...words.slice(0, 20), "…", ...words.slice(-30)] : words;
  return kept.join(" ");
}
