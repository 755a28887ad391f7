/** All topics, by their words. */
import { plainWord } from "../../../compiler/bind/surroundings.ts";
import { accessTopics } from "./access.ts";
import { containerTopics } from "./containers.ts";
import { orderTopic } from "./order.ts";
import { serviceTopics } from "./services.ts";
import { sizeTopics } from "./sizes.ts";
import type { Topic } from "./topic.ts";

export const topics: readonly Topic[] = [
  orderTopic,
  ...accessTopics,
  ...sizeTopics,
  ...containerTopics,
  ...serviceTopics,
];

let topicsByWord: ReadonlyMap<string, Topic> | undefined;

/** Returns the topic that this word starts, in any spelling. */
export function findTopic(word: string): Topic | undefined {
  topicsByWord ??= new Map(
    topics.flatMap((topic) => topic.words.split(" ").map((one) => [plainWord(one), topic])),
  );
  return topicsByWord.get(plainWord(word));
}
