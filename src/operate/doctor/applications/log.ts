/**
 * Reduces an application's log to its errors about Milvus. Any part of a line can hold its users' data, so an error is
 * kept as the phrase from our own table, with Milvus' address if the line names it.
 */

import type { Dial } from "../../../advice/yaml-rules/applications/dials.ts";
import { type ClientMatch, findClientError } from "../../../catalog/clients/match.ts";
import { clientPort } from "../../../catalog/milvus/roles.ts";
import type { ApplicationFacts } from "../../cluster/observations/applications.ts";
import type { LogEntry } from "../../cluster/observations/observations.ts";

/** How many lines are read, from the end. */
export const applicationLines = 500;

const mostEntries = 8;
const longestLead = 200;
const longestTail = 200;

type Library = ApplicationFacts["library"];

/** What a frame or a message of each SDK has. `pymilvus.model` calls embedding services. C# has no peculiarity. */
const sdkMarks: readonly (readonly [RegExp, Library])[] = [
  [/\bpymilvus[./](?!model)|<MilvusException: /, "python"],
  [/milvus2-sdk-node|\(retried \d+ times, \d+ms\)/, "node"],
  [/\bio\.milvus\./, "java"],
  [/milvus-io\/milvus|\bmilvusclient\./, "go"],
  [/\bMilvus\.Client\./, undefined],
];

const continuation = /^(?:\s|$|[>}\]]|Caused by|for call at|The above exception|During handling)/;
const grpcWords = /details ?[=:]|UNAVAILABLE|rpc ?error|RpcException|StatusRuntimeException/i;
const otherServers =
  /postgres|psycopg|mysql|redis|mongo|elastic|qdrant|weaviate|chroma|amqp|kafka|minio|etcd|ollama|openai|otlp/i;

/** An application logs its users' questions at these levels, and a question may quote an error. */
const routineLevel = /^.{0,60}?\b(?:INFO|DEBUG)\b|"?level"?[=:] ?"?(?:info|debug)\b/;

interface Line {
  readonly at: number;
  readonly text: string;
  readonly match: ClientMatch;
}

/** A message with its frames and the errors that have caused it. */
interface Traceback {
  readonly errors: Line[];
  hasSdk: boolean;
}

export interface ApplicationLog {
  /** Takes a line that starts with the time, as `logs --timestamps` prints it. */
  add(line: string): void;
  result(): { readonly log: LogEntry[] } & Pick<ApplicationFacts, "library" | "lastLineAt">;
}

/** `dials` are the addresses of Milvus in its variables. */
export function createApplicationLog(dials: readonly Dial[]): ApplicationLog {
  const tracebacks: Traceback[] = [];
  let current: Traceback = { errors: [], hasSdk: false };
  let previous = "";
  let isInPythonFrames = false;
  let library: Library;
  let lastLineAt: number | undefined;

  return {
    add(line) {
      const gap = line.indexOf(" ");
      const text = line.slice(gap + 1).replace(/\p{Cc}\[[\d;]*m/gu, "");

      // Python prints the error after its frames, and the other languages before them.
      const isChained = /^(?:The above exception|During handling)/.test(previous);
      const isContinued = continuation.test(text);
      if (!isContinued && !isChained && !isInPythonFrames) current = { errors: [], hasSdk: false };
      if (!isContinued) isInPythonFrames = text.endsWith("Traceback (most recent call last):");
      if (text !== "") previous = text;

      const sdk = sdkMarks.find(([mark]) => mark.test(text));
      current.hasSdk ||= sdk !== undefined;
      library = sdk?.[1] ?? library;

      const at = Date.parse(line.slice(0, gap)) / 1000;
      if (Number.isNaN(at)) return;
      lastLineAt = Math.max(lastLineAt ?? 0, at);

      const match = findClientError(text);
      if (match && current.errors.push({ at, text, match }) === 1) tracebacks.push(current);
    },
    result() {
      const lines = tracebacks.flatMap(({ errors, hasSdk }) =>
        errors.filter((line) => isAboutMilvus(line, hasSdk, dials)),
      );
      return { log: groupLines(lines, dials), library, lastLineAt };
    },
  };
}

/** `Connection refused` may be about any server, so it counts only with an SDK's frames or with Milvus' address. */
function isAboutMilvus({ text, match }: Line, hasSdk: boolean, dials: readonly Dial[]): boolean {
  if (!hasSdk && routineLevel.test(text)) return false;
  if (match.isOwn || (hasSdk && grpcWords.test(text))) return true;

  const error = text.slice(Math.max(0, match.start - longestLead), match.end + longestTail);
  const ports = [...error.matchAll(/(?:[a-z\]][\w.-]*:|\.\d+:|\bport[ =]'?)(\d{4,5})\b/gi)];
  const isDialled = dials.some(({ host, port }) => port && error.includes(`${host}:${port}`));
  if (isDialled || ports.some(([, port]) => Number(port) === clientPort)) return true;
  if (ports.length > 0 || otherServers.test(error)) return false;

  const unresolved = /(?:host:?|HostException:|getaddrinfo \w+|lookup) '?([\w.-]*\w)/.exec(
    error,
  )?.[1];
  return hasSdk || (match.kind === "unknown-host" && dials.some(({ host }) => host === unresolved));
}

function groupLines(lines: readonly Line[], dials: readonly Dial[]): LogEntry[] {
  const groups = new Map<string, LogEntry>();
  for (const line of lines) {
    const dial = findDial(line.text);
    const isOfMilvus = dial?.port === clientPort || dials.some(({ host }) => host === dial?.host);
    const text = describeError(line.match.text, isOfMilvus ? dial : undefined);
    const { count = 0, first = line.at } = groups.get(text) ?? {};
    groups.delete(text);
    groups.set(text, { level: "error", text, count: count + 1, first, last: line.at });
  }
  return [...groups.values()].slice(-mostEntries);
}

/** Returns the text in which an error is saved and shown. `findClientError` and `findDial` can read it again. */
export function describeError(phrase: string, dial: Dial | undefined): string {
  return dial === undefined ? phrase : `${phrase} (server on ${dial.host}:${dial.port})`;
}

/** Returns the address that the client was given. gRPC also names the one that it has tried, which may be a proxy's. */
export function findDial(text: string): Dial | undefined {
  const [, host, port] =
    /(?:server on |errors resolving |target dns:|resolution failed for )([\w.-]+):(\d{1,5})\b/.exec(
      text,
    ) ??
    /\b(127\.0\.0\.1|localhost):(19530)\b/.exec(text) ??
    [];
  return host === undefined ? undefined : { host: host.toLowerCase(), port: Number(port) };
}
