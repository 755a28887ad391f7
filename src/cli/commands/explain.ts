/** `milvusc explain`: describes statements, diagnostic codes and the origins of values, and prints the manual. */

import type { Reading } from "../../base/host/host.ts";
import { productNames } from "../../catalog/products.ts";
import { unknownName } from "../arguments.ts";
import { type Call, type Command, exitCodes, rootOption, UsageError } from "../command.ts";
import { explainWithdrawnImage } from "../explain/image.ts";
import { explainLogLine } from "../explain/log-line.ts";
import { overview, pageText } from "../explain/page.ts";
import { reflow } from "../explain/reflow.ts";
import { isForeignWord, searchText } from "../explain/search.ts";
import { topicList, topicNames, topicText } from "../explain/topic.ts";
import { explainPath } from "../explain/value.ts";
import { choosePrograms, readClusters } from "../selection.ts";

export const explain: Command = {
  name: "explain",
  summary: "explain a statement, a code or a value, or print a page of the manual",
  usage: [
    "",
    "STATEMENT [SETTING…]",
    "CODE",
    "PAGE",
    "WORD…",
    "'LOG LINE'",
    "LOG-FILE",
    "[FILE] CLUSTER.COMPONENT.SETTING",
    "[FILE] CLUSTER.config.KEY",
    "[FILE] CLUSTER.SETTING",
  ],
  about: [
    "With no argument, lists the pages of the manual. If a name is both a statement and a page, such as " +
      "data-check, prints both. For any other words, lists the recipes, headings and settings that mention them " +
      "or a synonym. For a log line or a client error, explains the cause and what to do next. You can also " +
      "pass a file that contains the error, or - to read it from standard input.",
    "With a cluster file and a path, shows that value and where it comes from: the file itself, a default, or " +
      "other values.",
    "A component has these settings: replicas (or members), cpu, memory, disk, gpu, image, spread, alias, " +
      "variables, healthcheck, logging, stop-timeout, ports, restart. A cluster has these: mode, milvus, " +
      "environment, storage, expose, network, authorization, tls, registry, host, workload, config. A partial " +
      "path lists all values under it.",
  ],
  operands: { least: 0, most: Infinity, choices: "topics", what: "NAME" },
  options: [
    { name: "all", summary: "list all statements, diagnostic codes and pages" },
    rootOption,
  ],
  examples: {
    "show a statement's syntax, settings and default": "milvusc explain storage",
    "show what can be set for Docker Compose": "milvusc explain target compose",
    "explain one code, with examples": "milvusc explain duplicate-host-port",
    "search the manual for a word": "milvusc explain password",
    "look up a log line": "milvusc explain 'etcdserver: mvcc: database space exceeded'",
    "read a page of the manual": "milvusc explain backups | less",
    "show why a query node has this much memory":
      "milvusc explain cluster.mvs prod.querynode.memory",
    "list all values of a component": "milvusc explain cluster.mvs prod.querynode",
  },
  run: explainOperands,
};

/** In words. Anything longer is a pasted message. */
const longestName = 5;

async function explainOperands(call: Call): Promise<number> {
  const { host, operands } = call;
  const [first, second] = operands;
  const print = (text: string): number => {
    host.writeOutput(reflow(text, host.output), "report");
    return exitCodes.success;
  };
  if (first === undefined) return print(call.has("all") ? topicList() : overview());
  if (call.has("all"))
    throw new UsageError(
      "--all cannot be combined with a name",
      `Use \`milvusc explain ${first}\`.`,
    );
  const line = operands.join(" ");
  const ofLogLine = explainWithdrawnImage(line) ?? explainLogLine(line);
  if (ofLogLine !== undefined) return print(ofLogLine);
  const texts = [topicOrPhrase(operands), second === undefined ? pageText(first) : undefined];
  // All products share one statement, so the manual says what is special about each.
  if (second === undefined && productNames.includes(first)) texts.push(searchText(operands));
  if (texts.some(Boolean)) return print(texts.filter(Boolean).join("\n"));
  const isFile =
    first === "-" ||
    first.endsWith(".mvs") ||
    !["nothing", "directory"].includes(host.kindFollowingLinks(first));
  if (isFile && second !== undefined) return await explainPath(call, first, second);
  const log = isFile && !first.endsWith(".mvs") ? readLog(call, first) : undefined;
  const ofLogFile = log?.kind === "text" ? explainLogLine(log.text) : undefined;
  if (ofLogFile !== undefined) return print(ofLogFile);
  const program = isFile || second !== undefined ? undefined : await programWith(call, first);
  if (program !== undefined) return await explainPath(call, program, first);
  const found = first === "-" || first.endsWith(".mvs") ? undefined : searchText(operands);
  if (found !== undefined) return print(found);
  if (log !== undefined && log.kind !== "text")
    throw new UsageError(
      `cannot read ${first} as text`,
      "Save the traceback as a UTF-8 text file.",
    );
  if (log !== undefined)
    throw new UsageError(
      `found no known errors in ${first === "-" ? "standard input" : first}`,
      "Run `milvusc doctor` in the deployment's folder. To explain a value in a cluster file, add the value's " +
        `path, as in \`milvusc explain ${first} CLUSTER.COMPONENT.SETTING\`.`,
    );
  if (isFile)
    throw new UsageError(
      "missing path of the value to explain",
      `Use \`milvusc explain ${first} CLUSTER.COMPONENT.SETTING\`.`,
    );
  if (operands.join(" ").split(/\s+/).length > longestName)
    throw new UsageError(
      "this message isn't a known error, and the manual doesn't mention it",
      "Run `milvusc doctor` in the deployment's folder, or search with fewer words.",
    );
  throw unknownName(
    "name",
    operands.join(" "),
    topicNames(),
    "The manual doesn't mention it either. Run `milvusc explain --all` for a list of names.",
  );
}

function readLog({ host }: Call, path: string): Reading {
  return path === "-" ? host.readInput() : host.read(path);
}

/** `external secrets` starts with a statement, but is a subject of the manual. */
function topicOrPhrase(words: readonly string[]): string | undefined {
  try {
    return topicText(words);
  } catch (error) {
    const phrase = [words, words.slice(-1)].find((one) => isForeignWord(one.join(" ")));
    const found = error instanceof UsageError && phrase && searchText(phrase);
    if (found) return found;
    throw error;
  }
}

/** The program of this folder, if `path` starts with one of its clusters, as `dev.etcd.memory` does. */
async function programWith(call: Call, path: string): Promise<string | undefined> {
  const [cluster, setting] = path.split(".");
  if (setting === undefined) return undefined;

  // Most such words are keys of Milvus, for which no subfolder needs to be searched.
  const { programs, leftOut } = await choosePrograms(call.host, { isLive: true });
  return [...readClusters(call.host, programs), ...leftOut].find(({ name }) => name === cluster)
    ?.program;
}
