/** HTTP requests from inside a container, with its own curl. */

import type { Ended } from "../../../base/host/machine.ts";
import { filled, insideCommands } from "../commands.ts";
import type { Container } from "../observations/observations.ts";
import { type Subject, skipped } from "../observations/skipped-checks.ts";
import type { RootPassword } from "../root-password.ts";
import { type ReadSession, type RunOptions, timeOf } from "../session.ts";

export type Exec = (
  container: Container,
  words: readonly string[],
  options?: RunOptions,
) => Promise<Ended>;

/** What the questions to a cluster's containers share. */
export interface Inside {
  readonly exec: Exec;
  readonly session: ReadSession;
  /** The containers that can run a further process. */
  readonly running: readonly Container[];
  /** The login that the user has given. */
  readonly token: string | undefined;
  /** Undefined for a container of another cluster, which must not get the program's password. */
  readonly rootPasswordOf: (milvus: Container) => RootPassword | undefined;
}

export interface Reply {
  /**
   * `closed`: nothing listens. `silent`: no answer in time. `other`: the server reacted, but not in HTTP.
   * `unresolved`: the name has no address. `unasked`: curl did not run.
   */
  readonly status: number | "closed" | "silent" | "other" | "unresolved" | "unasked";
  readonly body: string;
  /** The server's clock. */
  readonly date?: number | undefined;
  readonly ended: Ended;
}

/** By the exit code of curl. */
const failures: Readonly<Record<string, Reply["status"]>> = {
  6: "unresolved",
  7: "closed",
  28: "silent",
  52: "other",
  56: "other",
};

export async function fetchFrom({ exec }: Inside, from: Container, url: string): Promise<Reply> {
  const ended = await exec(from, filled(insideCommands.fetch, [url]));
  const reply = ended.status === 0 ? httpReplyIn(ended.output) : undefined;
  return { ...(reply ?? { status: failures[ended.status] ?? "unasked", body: "" }), ended };
}

/** Reads what `curl --include` prints. */
export function httpReplyIn(
  output: string,
): { status: number; body: string; date: number | undefined } | undefined {
  const [head = "", code] = /^HTTP\/\S+ (\d{3}).*?\r\n\r\n/s.exec(output) ?? [];
  if (code === undefined) return undefined;
  const date = timeOf(/^date: (.*)/im.exec(head)?.[1]);
  return { status: Number(code), body: output.slice(head.length), date };
}

/** Notes `what` as not looked at, because the reply says nothing about it. */
export function noteReply({ session }: Inside, what: Subject, { status, ended }: Reply): void {
  if (status === "unasked") {
    session.note(what, { ...ended, status: ended.status || 1 });
    return;
  }
  const reasons = {
    closed: "nothing listens on the expected port",
    silent: "the request timed out",
    unresolved: "its host name doesn't resolve",
    other: "the port doesn't speak plain HTTP",
  };
  const why =
    typeof status === "number" ? `the response had HTTP status ${status}` : reasons[status];
  session.gaps.push(skipped(what, why));
}
