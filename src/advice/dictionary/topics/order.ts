/** The words for a start order: `proxy depends_on mixcoord`, `etcd before minio`, `order a -> b -> c`. */
import { componentNames } from "../../../catalog/products.ts";
import type { Answer } from "../advice.ts";
import { type Clause, findBlock, isStore, type Topic } from "./topic.ts";

export const orderNote =
  "`after` adds to the automatic startup order, in which Milvus waits until its data stores are ready.";

export const orderTopic: Topic = {
  words:
    "after depends_on depends dependencies dependency deps needs requires wait waitFor awaits links startAfter " +
    "startsAfter before order startOrder startupOrder bootOrder startup start boot sequence then first last →",
  takes: "after before then first last order depends needs storage condition → roles",
  takesComponents: true,
  answer: answerOrder,
};

/** After these words come the components that start earlier. */
const looksBack = /after|^dep|^need|^require|wait|^link|^last/i;
const looksAhead = /^(?:before|then|first|\u2192)$/;

function answerOrder(clause: Clause): Answer | undefined {
  const stages = readStages(clause);
  // `dependencies etcd, minio` lists the stores, and `start 90s` is a time.
  const isOtherMeaning = /^dependency$|^start$/.test(clause.word) && stages.length < 2;
  if (isOtherMeaning) return undefined;
  if (stages.length < 2) stages.push([clause.client]);

  const paths = stages.flatMap((stage, index) =>
    stage.flatMap((waiter) => {
      const isDerived = (name: string) => !isStore(waiter) && (isStore(name) || name === "storage");
      const awaited = (stages[index - 1] ?? []).filter(
        (name) => name !== waiter && !isDerived(name),
      );
      if (awaited.length === 0 || ["roles", "all", "storage"].includes(waiter)) return [];

      const block = waiter === clause.component ? clause.block : findBlock(waiter);
      return [[...block, `after ${awaited.join(", ")}`]];
    }),
  );
  if (paths.length > 0) return { paths, notes: [orderNote] };

  const derived =
    "milvusc works out the startup order automatically, so Milvus already waits until its data stores are ready.";
  return {
    paths,
    notes: [
      derived,
      `To wait for another component, add \`${clause.client} { after COMPONENT }\`.`,
    ],
  };
}

/** Returns the named components in the order of their start. */
function readStages({ word, values, component, client }: Clause): string[][] {
  const words = [component ?? [], word, values].flat();
  const lists: string[][] = [[]];
  for (const text of words) {
    if (looksBack.test(text) || looksAhead.test(text)) lists.push([]);
    else lists.at(-1)?.push(...nameComponent(text, client));
  }
  const stages = lists.filter((list) => list.length > 0);
  const [names = [], second] = stages;
  const isBackwards = words.some((text) => looksBack.test(text));

  if (second !== undefined) {
    // People draw an arrow in both directions.
    const isArrowBack = word === "→" && rankStart(names[0]) > rankStart(second[0]);
    return isBackwards || isArrowBack ? stages.reverse() : stages;
  }
  if (words.includes("last")) return [["roles"], names];
  if (!isBackwards) return names.map((name) => [name]);

  // In `depends_on proxy: mixcoord`, the first name is the one that waits.
  const [first, ...others] = names;
  const leads = others.length > 0 && others.every((name) => rankStart(name) < rankStart(first));
  return leads ? [others, names.slice(0, 1)] : stages;
}

function nameComponent(word: string, client: string): readonly string[] {
  if (componentNames.includes(word) || ["all", "roles", "storage"].includes(word)) return [word];
  if (word === "milvus") return [client];
  return /^coord/.test(word) ? ["mixcoord"] : [];
}

/** The usual order: stores, coordinators, workers, the proxy, and then tools. */
function rankStart(name = ""): number {
  return isStore(name)
    ? -1
    : [/coord$/, /node$/, /^proxy|^standalone/, /^/].findIndex((kind) => kind.test(name));
}
