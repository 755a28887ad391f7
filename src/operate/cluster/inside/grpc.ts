/**
 * Calls the gRPC API of a Milvus, for what REST does not tell. curl cannot read binary requests from its configuration,
 * so a shell feeds them to it. That shell reads its script from standard input, so the token is in no argument.
 */

import { shellWord } from "../../../base/text/shell.ts";
import { insideCommands } from "../commands.ts";
import type { Container } from "../observations/observations.ts";
import { whyOf } from "../output.ts";
import type { Inside } from "./fetch.ts";
import { decodeMessage, encodeMessage, type Fields, type Message } from "./protobuf.ts";

export interface Call {
  /** Of MilvusService, in milvus-io/milvus-proto proto/milvus.proto. */
  readonly method:
    | "ListDatabases"
    | "ShowCollections"
    | "DescribeCollection"
    | "Search"
    | "GetReplicas"
    | "GetQuerySegmentInfo";
  readonly fields: Fields;
}

export interface CallError {
  readonly error: string;
  /** Milvus' code of the error. */
  readonly code?: number;
  readonly isLate?: boolean;
  /** The shell didn't run, or Milvus rejected the login. So nothing is known about the call itself. */
  readonly isUnasked?: boolean;
}

export type Answer = { readonly message: Message } | CallError;

/** Returns one answer for each call. After a call without an answer, the others are not made. */
export type Caller = (calls: readonly Call[], seconds: number) => Promise<readonly Answer[]>;

const endMark = "-- end of call";
const curlTimeout = "28";

/** A message follows one byte for its compression, and four for its length. */
const prefixBytes = 5;

/** `origin` is such as `http://localhost:19530`. */
export function createCaller(
  { exec, token }: Pick<Inside, "exec" | "token">,
  milvus: Container,
  origin: string,
): Caller {
  return async (calls, seconds) => {
    const input = writeScript(calls, origin, token, seconds);
    const ended = await exec(milvus, insideCommands.calls, { input, seconds: seconds + 10 });
    const output = Buffer.from(ended.output, "base64").toString("latin1");
    const replies = [...output.matchAll(new RegExp(`(.*?)${endMark} (\\d+)\\n`, "gsy"))];

    return calls.map((_, index) => {
      const [, reply = "", status] = replies[index] ?? replies.at(-1) ?? [];
      if (status === "0" && index < replies.length) return parseReply(reply);
      if (status === curlTimeout)
        return { error: `no response within ${seconds} seconds`, isLate: true };
      if (ended.status !== 0)
        return { error: whyOf("sh", ended), isLate: ended.status === "late", isUnasked: true };
      return { error: "curl in the container got no gRPC response" };
    });
  };
}

function writeScript(
  calls: readonly Call[],
  origin: string,
  token: string | undefined,
  seconds: number,
): string {
  const login = token && `authorization: ${Buffer.from(token).toString("base64")}`;
  const curl =
    `curl --disable --silent --include --insecure --noproxy '*' --max-time ${seconds} --http2-prior-knowledge ` +
    "--header 'content-type: application/grpc' --header 'te: trailers' --header @/dev/fd/3 --data-binary @- " +
    `${shellWord(origin)}/milvus.proto.milvus.MilvusService/"$1"`;

  return `call() {
  echo ${shellWord(login ?? "")} | { printf "$2" | ${curl}; } 3<&0
  status=$?; echo "${endMark} $status"; [ $status = 0 ] || exit
}
{
${calls.map(({ method, fields }) => `  call ${method} '${frameInOctal(fields)}'`).join("\n")}
} | base64
`;
}

function frameInOctal(fields: Fields): string {
  const message = encodeMessage(fields);
  const prefix = Buffer.alloc(prefixBytes);
  prefix.writeUInt32BE(message.length, 1);
  return [...prefix, ...message].map((byte) => `\\${byte.toString(8)}`).join("");
}

const statusFields = { oldCode: 1, reason: 2, code: 3 } as const;

/** Reads what `curl --include` prints. Field 1 of each answer is its status. */
function parseReply(reply: string): Answer {
  const [head = ""] = /^.*?\r\n\r\n/s.exec(reply) ?? [];
  const body = Buffer.from(reply.slice(head.length), "latin1");
  const end = body.length < prefixBytes ? Infinity : prefixBytes + body.readUInt32BE(1);
  const message = end <= body.length ? decodeMessage(body.subarray(prefixBytes, end)) : undefined;
  if (message === undefined)
    return {
      error: /^grpc-message: (.*)/im.exec(reply)?.[1] ?? "the response wasn't gRPC",
      isUnasked: /^grpc-status: 16\b/im.test(reply),
    };

  const [status] = message.messages(1);
  const [code = 0n] = status?.numbers(statusFields.code) ?? [];
  const [reason] = status?.texts(statusFields.reason) ?? [];
  const hasFailed = code !== 0n || status?.numbers(statusFields.oldCode).some(Boolean);
  return hasFailed ? { error: reason ?? `error ${code}`, code: Number(code) } : { message };
}
