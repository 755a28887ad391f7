/** Sends questions to the compiler, which runs in a web worker. */
import type { Answers } from "./worker.ts";

type Answer<Q extends keyof Answers> = Awaited<ReturnType<Answers[Q]>>;

interface Waiting {
  resolve(answer: unknown): void;
  reject(error: Error): void;
}

const worker = new Worker(new URL("worker.js", import.meta.url), { type: "module" });
const waiting = new Map<number, Waiting>();
let last = 0;
let failure: Error | undefined;

worker.onmessage = ({ data: { id, answer, error } }) => {
  const { resolve, reject } = waiting.get(id) as Waiting;
  waiting.delete(id);
  if (error === undefined) resolve(answer);
  else reject(new Error(error));
};

worker.onerror = ({ message }) => {
  // The event has no message if the script could not be downloaded.
  failure = new Error(message || "failed to fetch the module worker.js");
  for (const { reject } of waiting.values()) reject(failure);
  waiting.clear();
};

/** Whether an error says that a script could not be downloaded, in the words of Chrome, Firefox or Safari. */
export function isFailedDownload(error: unknown): boolean {
  return /(?:failed to fetch|error loading|importing) .*module/i.test(String(error));
}

export function ask<Q extends keyof Answers>(
  question: Q,
  ...words: Parameters<Answers[Q]>
): Promise<Answer<Q>> {
  if (failure !== undefined) return Promise.reject(failure);
  last += 1;
  worker.postMessage({ id: last, question, words });
  return new Promise((resolve, reject) => {
    waiting.set(last, { resolve: resolve as (answer: unknown) => void, reject });
  });
}
