/** `doctor --write`: takes a scratch collection from its creation to a search, and drops it. */

import { fieldsOf } from "../../../../base/fields.ts";
import { errorCodes, type Request, type Result } from "../../../cluster/inside/rest.ts";
import {
  type Client,
  type Collection,
  defaultDatabase,
  fieldsIn,
  loadStateIn,
  namesIn,
  scratchFields,
  scratchName,
  scratchTimeOf,
} from "../../../cluster/inside/rest-api.ts";
import type { Write, WriteStep } from "../../../cluster/observations/observations.ts";
import type { ReadSession } from "../../../cluster/session.ts";

export const writeLimits = {
  requestSeconds: 30,
  /** For the end of a flush or a load, and for the row to be found. */
  waitSeconds: 60,
  /** No run takes this long, so an older scratch collection is in use by none. */
  leftoverSeconds: 600,
  leftovers: 20,
} as const;

type Ask = (request: Request) => Promise<Result>;

export async function tryWrite(client: Client, session: ReadSession): Promise<Write> {
  const { api, send } = client;
  const ask: Ask = async (request) => {
    session.extend(writeLimits.requestSeconds + 10);
    return (await send([request], writeLimits.requestSeconds))[0] as Result;
  };
  const list = await ask(api.list(defaultDatabase));
  // Milvus' clock is the same for everybody who runs the doctor.
  const now = list.date ?? session.machine.now();
  const dropped = await dropLeftovers(client, ask, namesIn(list.data), now);

  const collectionName = scratchName(now, crypto.randomUUID().slice(0, 8));
  const scratch = { dbName: defaultDatabase, collectionName };
  const steps: WriteStep[] = [];
  let mayAppear = false;
  for (const [name, run] of stepsFor(client, scratch, ask, session)) {
    const result = await run();
    const step = stepOf(name, result);
    steps.push(step);
    mayAppear = name === "create" && (result.isLate === true || result.kind === "unasked");
    if (step.outcome !== "passed" && step.outcome !== "skipped") break;
  }

  // In the first version of the API, a `create` that fails may have made the collection.
  const drop = await ask(api.drop(scratch));
  const wasCreated = steps[0]?.outcome === "passed";
  if (wasCreated) steps.push(stepOf("drop", drop));
  const isGone = drop.kind === "done" || drop.code === errorCodes.collectionNotFound;
  const mayBeLeft = mayAppear || (!isGone && (wasCreated || steps[0]?.outcome === "failed"));
  return { steps, dropped, leftover: mayBeLeft ? collectionName : undefined };
}

function stepsFor(
  { api }: Client,
  scratch: Collection,
  ask: Ask,
  { machine }: ReadSession,
): readonly (readonly [name: WriteStep["name"], run: () => Promise<Result>])[] {
  /** Repeats a request until its answer shows that Milvus has finished. `otherwise` says that it has not. */
  const until = async (
    request: Request,
    isFinished: (data: unknown) => boolean,
    otherwise: string,
  ): Promise<Result> => {
    const end = machine.now() + writeLimits.waitSeconds;
    for (;;) {
      const result = await ask(request);
      if (result.kind !== "done" || isFinished(result.data)) return result;
      if (machine.now() > end) {
        const text = `${otherwise} after ${writeLimits.waitSeconds} seconds`;
        return { kind: "failed", text: result.text ? `${text}: ${result.text}` : text };
      }
      await machine.wait(0.5);
    }
  };
  const flush = async (): Promise<Result> => {
    if (!api.flush || !api.statistics) return { kind: "absent", text: "" };
    const result = await ask(api.flush(scratch));
    if (result.kind !== "done") return result;
    // Before 3.0, the request returns before the row is stored. The statistics count stored rows.
    const isStored = (data: unknown): boolean => Number(fieldsOf(data).rowCount) > 0;
    return await until(api.statistics(scratch), isStored, "the test row still wasn't stored");
  };
  const load = async (): Promise<Result> => {
    for (const request of [api.index?.(scratch), api.load?.(scratch)]) {
      const result = request && (await ask(request));
      if (result && result.kind !== "done") return result;
    }
    const isLoaded = (data: unknown): boolean => loadStateIn(data) === "loaded";
    return await until(
      api.loadState(scratch),
      isLoaded,
      "the temporary collection still wasn't loaded",
    );
  };
  const hasHit = (data: unknown): boolean => Array.isArray(data) && data.length > 0;
  return [
    ["create", () => ask(api.create(scratch))],
    ["insert", () => ask(api.insert(scratch))],
    ["flush", flush],
    ["load", load],
    ["search", () => until(api.search(scratch), hasHit, "a search still didn't find the test row")],
  ];
}

/** How a standby refuses: `ErrNotPrimary` in internal/streamingcoord, which has no code, and the code 108 of 2.5. */
function isStandby({ text, code }: Result): boolean {
  return text.includes("cluster is not primary") || code === errorCodes.standby;
}

function stepOf(name: WriteStep["name"], result: Result): WriteStep {
  const { kind, text } = result;
  if (kind === "done") return { name, outcome: "passed" };
  // Without any other step, nothing would show that a client can work.
  if (kind === "absent" && name === "flush") return { name, outcome: "skipped" };
  if (name === "create" && isStandby(result)) return { name, outcome: "standby", text };
  const isUnknown = kind === "refused" || kind === "unasked" || kind === "absent";
  return { name, outcome: isUnknown ? "unknown" : "failed", text };
}

/** Drops what interrupted runs have left, and returns the names. */
async function dropLeftovers(
  { api }: Client,
  ask: Ask,
  names: readonly string[],
  now: number,
): Promise<string[]> {
  const old = names.filter(
    (name) => now - (scratchTimeOf(name) ?? now) >= writeLimits.leftoverSeconds,
  );
  const dropped: string[] = [];
  for (const collectionName of old.slice(0, writeLimits.leftovers)) {
    const collection = { dbName: defaultDatabase, collectionName };
    const schema = await ask(api.describe(collection));
    if (schema.isLate) break;
    if (!isScratchSchema(schema.data)) continue;
    if ((await ask(api.drop(collection))).kind !== "done") break;
    dropped.push(collectionName);
  }
  return dropped;
}

function isScratchSchema(data: unknown): boolean {
  const fields = fieldsIn(data).map(({ name, type }) => `${name} ${type}`);
  return fields.join() === `${scratchFields.key} Int64,${scratchFields.vector} FloatVector`;
}
