/** Tells from its image and command what a container runs. */

import { once } from "../../base/text/once.ts";
import { variableOfFlag } from "../../catalog/options.ts";
import { isSameFamily, productNames, roleNames } from "../../catalog/products.ts";
import { currentText, known, type Value } from "../value.ts";
import type { Workload } from "../view.ts";

/** Splits a command line at spaces, as a shell does. `${…}` stays one piece. */
export function splitWords(line: string): string[] {
  const words = line
    .replaceAll("\\\n", " ")
    .match(/(?:"(?:\\.|[^"\\])*"|'[^']*'|\$\{[^{}]*\}|\\.|\S)+/gs);
  return (words ?? []).map((word) =>
    word.replace(
      /"((?:\\.|[^"\\])*)"|'([^']*)'|\\(.)/gs,
      (_, double?: string, single?: string, escaped = "") =>
        double?.replace(/\\(["\\])/g, "$1") ?? single ?? escaped,
    ),
  );
}

/** What tells how a server is started. The doctor has this of a container too. */
export interface Process extends Pick<Workload, "product" | "command"> {
  readonly variables: ReadonlyMap<string, { readonly value: Value }>;
}

export interface Program {
  readonly words: readonly Value[];
  /** Set if a script runs first that may change files or variables. */
  readonly script?: Value | undefined;
}

const harmlessCommand =
  /^(?:sleep|echo|mkdir|(?:timeout \d+ )?chattr|chmod|chown|set|ulimit|done|true|:)(?:\s|$)/;
const probe = /^(?:\[\[?|test|nc|curl|wget|getent|nslookup|ping|grep|mc|etcdctl)\s/;

/** Whether a step of a script surely writes no file and starts no server. The condition of a loop is a command too. */
function isHarmlessStep(step: string): boolean {
  if (step.startsWith("#")) return true;
  if (step.includes(">")) return false;

  const isCondition = /^(?:until|while)\s/.test(step);
  return step
    .replace(/^(?:until|while|do)\s+(?:!\s*)?/, "")
    .replace(/"[^"`$]*"|'[^']*'/g, "")
    .split(/\|\|?|&/)
    .map((command) => command.trim())
    .every((command) => harmlessCommand.test(command) || (isCondition && probe.test(command)));
}

/** The program that keeps running: the command itself, or the last line of `sh -c SCRIPT`. */
export const programOf = once((command: readonly Value[]): Program => {
  const shell = command.findIndex(({ text }) => /(?:^|\/)(?:ba|a|da)?sh$/.test(text));
  const script = command.slice(shell + 1).find(({ text }) => !text.startsWith("-"));
  if (shell === -1 || script === undefined) return { words: command };
  const lines = currentText(script)
    .replaceAll("\\\n", " ")
    .split(/&&|[;\n]/);
  const steps = lines.map((line) => line.trim()).filter(Boolean);
  const last = steps.pop() ?? "";
  const isPlain = steps.every(isHarmlessStep) && !/^\w+=/.test(last);
  return {
    words: splitWords(last.replace(/^exec /, "")).map((word) => known(word, script.at)),
    script: isPlain ? undefined : script,
  };
});

const idling = String.raw`(?:exec )?(?:[\w/]*/)?(?:sleep \w+|tail -[fF] /dev/null)`;
const wrapper = String.raw`(?:/tini -- )?(?:(?:[\w/]*/)?(?:ba)?sh -c (?:-- )?)?`;
const idleCommand = new RegExp(`^${wrapper}(?:${idling}|while (?:true|:); do ${idling}; done);?$`);

/** Whether a container starts no server, and only stays up for `docker exec`. The whole command must be known. */
export function onlySleeps({ command }: Pick<Workload, "command">): boolean {
  return idleCommand.test(command.map(currentText).join(" ").trim());
}

/** The command without its script: the words that start the server, or none if they stand in another file. */
export function withoutScript(command: readonly Value[]): readonly Value[] {
  const { words, script } = programOf(command);
  const start =
    /(?<![\w.-])(?:milvus"? +run|minio +server|rustfs +|weed +(?:server|mini)|etcd +-)[^&;|>)\n]*/;
  const text = script ? currentText(script).replaceAll("\\\n", " ") : "";
  const [line] = start.exec(text) ?? start.exec(words.map(currentText).join(" ")) ?? [];
  const at = script?.at ?? words[0]?.at;
  return splitWords(line?.replace(/ \d$/, "") ?? "").map((word) => known(word, at));
}

/** The value of `--name VALUE` or `--name=VALUE`, also with one dash. The last one counts. */
export function flagOf({ command }: Pick<Workload, "command">, name: string): Value | undefined {
  const { words } = programOf(command);
  const flag = /^--?([^=]*)=?/;
  const index = words.findLastIndex(({ text }) => flag.exec(text)?.[1] === name);
  const word = words[index];
  if (word === undefined) return undefined;
  return word.text.includes("=")
    ? known(currentText(word).replace(flag, ""), word.at)
    : words[index + 1];
}

/** A setting of etcd, which is a flag or a variable. */
export function etcdOption(workload: Workload, name: string): Value | undefined {
  return flagOf(workload, name) ?? workload.variables.get(variableOfFlag(name))?.value;
}

const otherNames: ReadonlyMap<string, string> = new Map([
  ["milvus", "milvus"],
  ["milvus-standalone", "milvus"],
  ["milvus-backup", "backup"],
  ["pulsar-all", "pulsar"],
  ["weed", "seaweedfs"],
  ["cp-kafka", "kafka"],
  ["zookeeper", "zookeeper"],
  ["cp-zookeeper", "zookeeper"],
]);

function productNamed(path: string): string | undefined {
  const name = path.slice(path.lastIndexOf("/") + 1).replace(/[:@].*/, "");
  return otherNames.get(name) ?? (productNames.includes(name) ? name : undefined);
}

/** The role in `milvus run ROLE`. */
export function roleOf(command: readonly Value[]): string | undefined {
  const [, word = ""] = /\bmilvus"? +run +(\w+)/.exec(command.map(currentText).join(" ")) ?? [];
  const role = word === "mixture" ? "mixcoord" : word;
  return roleNames.includes(role) ? role : undefined;
}

const weedServers = "server|mini|master|volume|filer|s3|webdav|admin";
/** After `weed`, or first among the arguments of the image's entry point. Flags of the logger may come before it. */
const weedCommand = new RegExp(
  String.raw`(?:^|\b(?:weed|entrypoint\.sh) +)(?:-\S+ +(?:\d +)?)*(${weedServers})(?!\S)`,
);

/** The subcommand with which SeaweedFS starts its servers. Undefined for a client, such as `weed shell`. */
export function weedCommandOf(command: readonly Value[]): string | undefined {
  // Newer images run `mini` by default.
  if (command.length === 0) return "mini";
  return weedCommand.exec(command.map(currentText).join(" ").replaceAll("\\\n", " "))?.[1];
}

/** `name` is the service or object. It decides what image and command leave open, unless `service-name` gave it. */
export function identify(
  name: string,
  { image, command, isTask }: Pick<Workload, "image" | "command" | "isTask">,
  isRenamed = false,
): Pick<Workload, "product" | "component"> {
  const own = name.replace(/-\d+$/, "");
  const role = roleOf(command);
  if (role !== undefined) return { product: "milvus", component: role };
  const [program = "", process = ""] = programOf(command).words.map(currentText);
  const byProgram = productNamed(program);
  const byImage = productNamed(currentText(image));
  const byName = productNames.includes(own) ? own : undefined;
  const byVariable = /^\$\{MILVUS_IMAGE\}(?::|$)/.test(currentText(image)) ? "milvus" : undefined;
  const running = byImage ?? byProgram ?? byVariable ?? byName;
  // `storage minio` may have Silo's image, and `storage silo` has MinIO's command.
  const product = isSameFamily(byName, running) && !isRenamed ? byName : running;
  const isServer = byProgram !== undefined && /^(?:-|server$|standalone$)/.test(process);
  if (product === undefined || (isTask && !isServer)) return { component: own };
  if (product === "seaweedfs" && weedCommandOf(command) === undefined && !isScriptFile(command))
    return { component: own };
  if (product === "milvus")
    return { product, component: roleNames.includes(own) ? own : "standalone" };
  const [, part] =
    /\b(?:pulsar|bookkeeper) (zookeeper|bookie|broker|proxy|autorecovery)(?![\w-])/.exec(
      command.map(currentText).join(" "),
    ) ?? [];
  return { product, component: product === "pulsar" && part ? `pulsar-${part}` : product };
}

/** Whether a container may run the server of its image: by the image's own command, or for Milvus by a script. */
export function mayRunServer(image: Value | undefined, command: readonly Value[]): boolean {
  const product = productNamed(currentText(image));
  if (product === undefined || product === "backup") return false;
  return command.length === 0 || (product === "milvus" && isScriptFile(command));
}

/** Whether the command runs a file of the user, which may start anything. */
function isScriptFile(command: readonly Value[]): boolean {
  return command.slice(0, 2).some(({ text }) => /^\S+\.sh$/.test(text));
}

/** Expands MinIO's notation for several hosts or drives, `minio-{0...3}`. */
export function expandRanges(text: string): readonly string[] {
  let texts = [text];
  for (const [range, first, last] of [...text.matchAll(/\{(\d{1,2})\.\.\.(\d{1,2})\}/g)].slice(
    0,
    2,
  )) {
    const length = Number(last) - Number(first) + 1;
    const numbers = Array.from({ length }, (_, index) => String(Number(first) + index));
    texts = texts.flatMap((one) => numbers.map((number) => one.replace(range, number)));
  }
  return texts;
}
