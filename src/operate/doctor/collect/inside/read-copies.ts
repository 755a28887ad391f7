/** Asks over gRPC which collections are loaded, and whether each of their copies is whole. */

import { counted } from "../../../../base/text/lists.ts";
import type { Answer, Caller } from "../../../cluster/inside/grpc.ts";
import { errorCodes } from "../../../cluster/inside/rest.ts";
import { type Collection, fullName, readLimits } from "../../../cluster/inside/rest-api.ts";
import type { Copies } from "../../../cluster/observations/observations.ts";

/** The numbers of the fields, from milvus-io/milvus-proto proto/milvus.proto. */
const fields = {
  collections: { names: 2, percents: 6 },
  replica: { id: 1, leaders: 4, nodes: 5 },
  segment: { id: 1, nodes: 10, level: 11 },
  list: 2,
} as const;

const inMemory = 1;
/** Such a segment has only deletions, which a shard's leader keeps in its own way. */
const levelZero = 1n;

/** Returns those of the collections that are loaded or loading, or undefined if Milvus does not tell. */
export async function listLoads(
  call: Caller,
  byDatabase: readonly (readonly Collection[])[],
): Promise<readonly { collection: Collection; percent: number }[] | undefined> {
  const databases = byDatabase.filter(({ length }) => length > 0);
  const answers = await call(
    databases
      .flatMap(([first]) => first ?? [])
      .map(({ dbName }) => ({ method: "ShowCollections", fields: { 2: dbName, 4: inMemory } })),
    readLimits.requestSeconds,
  );
  const messages = answers.flatMap((answer) => ("message" in answer ? answer.message : []));
  if (messages.length < answers.length) return undefined;

  return messages.flatMap((message, index) => {
    const percents = message.numbers(fields.collections.percents);
    const names = message.texts(fields.collections.names);
    const percentOf = new Map(names.map((name, place) => [name, Number(percents[place] ?? 0)]));
    return (databases[index] ?? []).flatMap((collection) => {
      const percent = percentOf.get(collection.collectionName);
      return percent === undefined ? [] : { collection, percent };
    });
  });
}

/** What the copies of a collection lack. */
interface Lack {
  readonly collection: Collection;
  readonly why: string;
  /** Each names a copy, and a segment or its leader. */
  readonly parts: readonly string[];
}

/**
 * The copies load a new segment at their own pace, and meanwhile answer from the rows that it replaces. So only what a
 * copy lacks in each look counts. Unless `isRecovering`, neither do segments that are newer than all that it has.
 */
export async function readCopies(
  call: Caller,
  collections: readonly Collection[],
  isRecovering: boolean,
  wait: (seconds: number) => Promise<void>,
): Promise<Copies> {
  const copies: Copies = { asked: collections.length, incomplete: [] };

  const look = async (suspects: readonly Collection[]): Promise<readonly Lack[]> => {
    const answers = await call(
      suspects.flatMap(({ dbName, collectionName }) => [
        { method: "GetReplicas", fields: { 4: collectionName, 5: dbName } },
        { method: "GetQuerySegmentInfo", fields: { 2: dbName, 3: collectionName } },
      ]),
      readLimits.requestSeconds,
    );
    for (const answer of answers)
      if ("error" in answer && !isUnderstood(answer.code)) {
        copies.unknown ??= answer.error;
        if (answer.isLate) copies.isLate = true;
      }
    return suspects.flatMap((collection, index) => {
      const [replicas, segments] = answers.slice(2 * index) as [Answer, Answer];
      if ("message" in replicas)
        copies.most = Math.max(copies.most ?? 0, replicas.message.messages(fields.list).length);

      const lack = findLack(replicas, segments, isRecovering);
      return lack ? { collection, ...lack } : [];
    });
  };

  let lacks = await look(collections);
  for (let looks = 1; looks < readLimits.copyLooks && lacks.length > 0; looks += 1) {
    await wait(readLimits.loadingSeconds / readLimits.copyLooks);
    const earlier = new Set(lacks.flatMap(({ parts }) => parts));
    lacks = (await look(lacks.map(({ collection }) => collection)))
      .map((lack) => ({ ...lack, parts: lack.parts.filter((part) => earlier.has(part)) }))
      .filter(({ parts }) => parts.length > 0);
  }
  copies.incomplete = lacks.map(({ collection, why }) => ({ what: fullName(collection), why }));
  return copies;
}

/** Milvus 2.3 answers with these where later releases list a copy without leaders. */
const leaderlessCodes: readonly unknown[] = [errorCodes.noReplicaNode, errorCodes.nodeNotFound];
/** A client has released or dropped the collection since it was listed. */
const goneCodes: readonly unknown[] = [errorCodes.collectionNotFound, errorCodes.replicaNotFound];

function isUnderstood(code: number | undefined): boolean {
  return leaderlessCodes.includes(code) || goneCodes.includes(code);
}

function findLack(
  replicas: Answer,
  segments: Answer,
  isRecovering: boolean,
): Omit<Lack, "collection"> | undefined {
  const leaderless = { why: "an in-memory replica has a shard with no leader", parts: ["leader"] };
  if ("error" in replicas) return leaderlessCodes.includes(replicas.code) ? leaderless : undefined;
  const copies = replicas.message.messages(fields.list);
  if (copies.some((copy) => copy.messages(fields.replica.leaders).length === 0)) return leaderless;
  if ("error" in segments) return undefined;

  const oldestFirst = segments.message
    .messages(fields.list)
    .filter((segment) => !segment.numbers(fields.segment.level).includes(levelZero))
    .map((segment) => ({
      id: segment.numbers(fields.segment.id)[0] ?? 0n,
      holders: segment.numbers(fields.segment.nodes),
    }))
    .sort((segment, other) => Number(segment.id - other.id));

  const lacking = copies.map((copy) => {
    const nodes = new Set(copy.numbers(fields.replica.nodes));
    const held = oldestFirst.map(({ holders }) => holders.some((node) => nodes.has(node)));
    const isOnlyBehind = !isRecovering && held[0] && held.indexOf(false) > held.lastIndexOf(true);
    const missing = isOnlyBehind ? [] : oldestFirst.filter((_, index) => !held[index]);
    return missing.map(({ id }) => `${copy.numbers(fields.replica.id)} ${id}`);
  });
  const most = Math.max(0, ...lacking.map(({ length }) => length));
  if (most === 0) return undefined;
  return {
    why: `an in-memory replica is missing ${most} of ${counted(oldestFirst.length, "segment")}`,
    parts: lacking.flat(),
  };
}
