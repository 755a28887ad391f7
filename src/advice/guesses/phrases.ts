/** Groups the words of a guess: in `querynode x2 memory 8G`, the keyword `memory` with `8G` is about `querynode`. */
import { findKey } from "../../catalog/configuration.ts";
import { isUndeployable } from "../../catalog/products.ts";
import { stableVersion } from "../../catalog/version.ts";
import { plainWord } from "../../compiler/bind/surroundings.ts";
import { listInnerWords } from "../dictionary/elsewhere.ts";
import { findTopic } from "../dictionary/topics/index.ts";
import { isStore, shapes } from "../dictionary/topics/topic.ts";
import { findComponent, isKeyword, type Word } from "./words.ts";

export interface Phrase {
  readonly keyword: string;
  /** The keyword, or the value that implies it. */
  readonly first: Word;
  readonly values: string[];
  /** Empty if the phrase is about the whole cluster. */
  components: readonly string[];
}

export interface Reading {
  readonly phrases: Phrase[];
  /** The components that stand before a keyword, which the statement therefore declares. */
  readonly declared: string[];
  /** The words that belong to no phrase. */
  readonly unread: Word[];
}

const fillers =
  /^(?:with|and|on|at|to|for|from|in|as|of|is|has|each|via|using|uses?|enabled?|true|yes|deploy|run|add|set)$/;
/** Before anything else, these words only say that components follow. */
const openers =
  /^(?:milvus|roles|all|storage|stores?|queue|mq|metastore|objectstore|services|components?)$/;

/** Returns what the words say. `owner` is the component in whose block they stand. */
export function readPhrases(words: readonly Word[], owner: string | undefined): Reading {
  const reader = new PhraseReader(owner);
  const isOpener = (word: Word, index: number) =>
    index === 0 && owner === undefined && openers.test(word.text);
  for (const [index, word] of words.entries())
    if (!isOpener(word, index)) reader.read(word, words[index + 1]);

  // `s3` can only be external.
  const [first] = words;
  const cloud = reader.declared.find((name) => isStore(name) && isUndeployable(name));
  if (first && cloud && !reader.phrases.some(({ components }) => components.includes(cloud)))
    reader.phrases.push({ keyword: "external", first, values: [], components: [cloud] });
  return reader;
}

class PhraseReader implements Reading {
  readonly phrases: Phrase[] = [];
  readonly declared: string[] = [];
  readonly unread: Word[] = [];
  /** What the next phrase is about. */
  #subjects: readonly string[];
  /** The phrase that takes the next value. */
  #open: Phrase | undefined;

  constructor(owner: string | undefined) {
    this.#subjects = owner === undefined ? [] : [owner];
  }

  read(word: Word, next: Word | undefined): void {
    const isValue = word.isLiteral || this.#awaitsValueOfPair();
    if (!isValue && fillers.test(word.text)) return;

    const component = isValue ? undefined : findComponent(word.text);
    // In `storage pulsar after etcd, minio(4)`, the count shows that the list of stores goes on.
    if (isStore(component) && this.declared.length > 0 && next && shapes.count.test(next.text))
      this.#open = undefined;

    if (component !== undefined) this.#readComponent(component);
    else if (!isValue && this.#startsPhrase(word)) this.#start(word.text, word);
    else if (this.#open !== undefined && !this.#isLateCount(word))
      this.#open.values.push(word.text);
    else this.#readLoneValue(word);
  }

  #start(keyword: string, first: Word): Phrase {
    this.#open = { keyword, first, values: [], components: this.#subjects };
    this.phrases.push(this.#open);
    return this.#open;
  }

  /** After the name of a variable or a key of milvus.yaml, `true` and `kafka` are values. */
  #awaitsValueOfPair(): boolean {
    const { keyword, values } = this.#open ?? { keyword: "", values: [] };
    const hasPairs = [findTopic("env"), findTopic("config")].includes(findTopic(keyword));
    return hasPairs && values.filter((value) => !value.includes("=")).length % 2 === 1;
  }

  /** As in `querynode(cpu=4) x2` and `etcd:v3.5.5(3)`. Logs have a number of files. */
  #isLateCount({ text, isLiteral }: Word): boolean {
    const { keyword, values } = this.#open as Phrase;
    if (isLiteral || this.declared.length === 0 || values.length === 0) return false;
    return keyword === "image"
      ? shapes.count.test(text)
      : /^x\d+$/.test(text) && !/^log|^gpu/.test(keyword);
  }

  #readComponent(component: string): void {
    const open = this.#open;
    const keywordLeads = open !== undefined && this.declared.length === 0;

    if (open && findTopic(open.keyword)?.takesComponents) open.values.push(component);
    else if (keywordLeads && (open.components.length === 0 || open.values.length === 0)) {
      // `memory querynode, datanode 8Gi`
      this.#subjects = [...open.components, component];
      open.components = this.#subjects;
    } else if (keywordLeads) {
      // `ports proxy 19530, attu 8000`
      this.#subjects = [component];
      this.#start(open.keyword, open.first);
    } else {
      // Roles share what follows them. In a list of stores, it is about the last one.
      const isList = open === undefined && !isStore(component);
      this.#subjects = isList ? [...this.#subjects, component] : [component];
      this.#open = undefined;
      this.declared.push(component);
    }
  }

  #startsPhrase({ text }: Word): boolean {
    const open = this.#open;
    if (!isKeyword(text) || shapes.variable.test(text) || /^(?:milvus|all)$/.test(text))
      return false;
    if (open === undefined) return true;

    const topic = findTopic(open.keyword);
    const taken = topic ? (topic.takes?.split(" ") ?? []) : listInnerWords(open.keyword);
    if (taken.map(plainWord).includes(plainWord(text))) return false;
    if (shapes.off.test(text)) return false;
    if (open.keyword === "expose") return true;
    // The first value may be any name, as in `namespace monitoring`.
    return open.values.length > 0 || (topic !== undefined && findTopic(text) !== undefined);
  }

  #readLoneValue(word: Word): void {
    const keyword = implyKeyword(word.text, this.#subjects.at(-1));
    if (keyword === undefined) {
      this.unread.push(word);
      return;
    }

    const phrase = this.#start(keyword, word);
    phrase.values.push(word.text);
    if (keyword !== "replicas" || this.#subjects.length === 0) return;
    phrase.components = this.#subjects.slice(-1);
    this.#open = undefined;
  }
}

/** Returns the keyword that the shape of a value implies, as in `minio 100Gi` or `attu 8000`. */
function implyKeyword(value: string, component: string | undefined): string | undefined {
  if (shapes.count.test(value)) return "replicas";
  if (shapes.off.test(value) || value === "without") return "disable";
  if (shapes.size.test(value)) return component && !isStore(component) ? "memory" : "disk";
  if (/^[\d.]+(?:c|v?cpus?|cores?)\b/i.test(value)) return "resources";
  if (shapes.port.test(value)) return "port";
  if (shapes.version.test(value) || /^\w[\w.-]*\/.*:/.test(value)) return "image";
  if (/^[.~]*\//.test(value)) return "volume";
  if (component && /^(?:front|back)end$|.[-_]net$/.test(value)) return "network";
  if (value.includes("_") && shapes.variable.test(value)) return "env";
  if (value.includes(".") && findKey(stableVersion, value)) return "config";

  const isExternal =
    /:\d+$|:\/\//.test(value) || (component !== undefined && isUndeployable(component));
  return isStore(component) && isExternal ? "external" : undefined;
}
