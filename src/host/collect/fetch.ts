/** HTTP requests from inside a container, with its own curl. */
import type { Container } from "../../doctor/observations.ts";
import type { Ended } from "../machine.ts";
import { filled, insideCommands } from "./commands.ts";
import { type Session, timeOf } from "./session.ts";

export type Exec = (container: Container, words: readonly string[]) => Promise<Ended>;

/** What the questions to a cluster's containers share. */
export interface Inside {
  readonly exec: Exec;
  readonly session: Session;
  /** The containers that can run a further process. */
  readonly running: readonly Container[];
}

export interface Reply {
  /**
   * `closed`: nothing listens. `silent`: no answer in time. `other`: the server reacted, but not in HTTP.
   * `unasked`: curl did not run.
   */
  readonly status: number | "closed" | "silent" | "other" | "unasked";
  readonly body: string;
  /** The server's clock. */
  readonly date?: number | undefined;
  readonly ended: Ended;
}

/** By the exit code of curl. */
const failures: Readonly<Record<string, Reply["status"]>> = {
  7: "closed",
  28: "silent",
  52: "other",
  56: "other",
};

export async function fetchFrom({ exec }: Inside, from: Container, url: string): Promise<Reply> {
  const ended = await exec(from, filled(insideCommands.fetch, [url]));
  const [head = "", code] = /^HTTP\/\S+ (\d{3}).*?\r\n\r\n/s.exec(ended.output) ?? [];
  if (ended.status !== 0 || code === undefined)
    return { status: failures[ended.status] ?? "unasked", body: "", ended };
  const date = timeOf(/^date: (.*)/im.exec(head)?.[1]);
  return { status: Number(code), body: ended.output.slice(head.length), date, ended };
}

/** Notes `what` as not looked at, because the reply says nothing about it. */
export function noteReply({ session }: Inside, what: string, { status, ended }: Reply): void {
  if (status === "unasked") {
    session.note(what, { ...ended, status: ended.status || 1 });
    return;
  }
  const reasons = {
    closed: "nothing listens on the expected port",
    silent: "no answer in time",
    other: "the port does not speak plain HTTP",
  };
  const why = typeof status === "number" ? `the answer has HTTP status ${status}` : reasons[status];
  session.gaps.push({ what, why });
}
