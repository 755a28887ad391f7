/** Parses the command line. Errors for unknown names suggest the nearest one. */

import { parseArgs } from "node:util";
import { suggest } from "../base/diagnostics/suggest.ts";
import type { Host } from "../base/host/host.ts";
import { targetEntries } from "../review/targets.ts";
import {
  type Call,
  type Choices,
  type Command,
  isInHook,
  type Option,
  shortOptions,
  UsageError,
} from "./command.ts";

/** Returns undefined if the arguments include `--help` or `-h`. */
export function parseArguments(
  command: Command,
  args: readonly string[],
  host: Host,
): Call | undefined {
  const types = command.options.map(({ name, value }) => {
    const short = shortOptions[name];
    return [
      name,
      { type: value === undefined ? "boolean" : "string", ...(short && { short }) },
    ] as const;
  });
  const { tokens, positionals: operands } = parseArgs({
    args: isInHook(host) ? args.map((word) => escapeFileName(word, host)) : [...args],
    options: { ...Object.fromEntries(types), help: { type: "boolean", short: "h" } },
    allowPositionals: true,
    // Strict mode would make Node report unknown options itself, without suggesting a similar name.
    strict: false,
    tokens: true,
  });
  const options = new Map<string, string[]>();
  for (const token of tokens) {
    if (token.kind !== "option") continue;
    if (token.name === "help") return undefined;
    const option = findOption(command, token.name, token.rawName);
    const values = options.get(option.name) ?? [];
    // Node would read `-o=deploy` as the folder `=deploy`.
    const isJoined = token.inlineValue && !token.rawName.startsWith("--");
    const value = isJoined ? token.value.replace(/^=/, "") : token.value;
    const parts = option.isList && value ? value.split(",").map((part) => part.trim()) : [value];
    const checked = parts.map((part) => checkedValue(command, option, part, values.length > 0));
    options.set(option.name, [...values, ...checked]);
  }
  checkOperands(command, operands);
  return {
    host,
    operands,
    has: (option) => options.has(option),
    value: (option) => options.get(option)?.at(-1),
    values: (option) => options.get(option) ?? [],
  };
}

/** pre-commit appends the changed files to the user's options, with no `--` between them. */
function escapeFileName(word: string, host: Host): string {
  return word.startsWith("-") && host.kindOf(word) !== "nothing" ? `./${word}` : word;
}

/** What other tools call our options and values. */
const synonyms: Readonly<Record<string, readonly string[]>> = {
  k8s: ["kubernetes", "kubectl", "manifests"],
  compose: ["docker", "docker-compose"],
  "--out": ["--output", "--output-dir", "--outdir"],
  "--yes": ["--auto-approve", "-auto-approve"],
  "--check": ["--dry-run"],
  "--tail": ["-n", "--lines"],
  "--as": ["--env", "--environment"],
};

const rewritesByDefault = "Remove it. `milvusc fmt` rewrites the files by default.";

const takesFile = (command: string): string =>
  `Pass the file without an option, as in \`milvusc ${command} cluster.mvs\`.`;

const setsNamespace =
  "The namespace comes from the cluster file. Set it there with `target k8s { namespace NAME }`.";

const keepsVolumes =
  "`milvusc destroy` never deletes data. Run it without this option, and it will print the command that does.";

const namesCluster =
  "`milvusc init` doesn't take a name. Run it, and then change the name after `cluster` in cluster.mvs.";

const runsDetached = "Remove it. The containers always run in the background.";

const printsGraph =
  "`milvusc graph` prints to standard output. To save the graph, redirect it, as in " +
  "`milvusc graph --format svg > cluster.svg`.";

/** The help for options of other tools that none of ours replaces, and for values. */
const foreignOptions: Readonly<Record<string, string>> = {
  "fmt --write": rewritesByDefault,
  "fmt -w": rewritesByDefault,
  "graph --out": printsGraph,
  "graph --output": printsGraph,
  "graph -o": printsGraph,
  "apply --force":
    "To skip the confirmation, use --yes. If `milvusc apply` refuses a change, its error says how to accept it.",
  "apply -d": runsDetached,
  "apply --detach": runsDetached,
  "apply --wait": "Remove it. `milvusc apply` always waits until Milvus is ready.",
  "destroy -v": keepsVolumes,
  "destroy --volumes": keepsVolumes,
  "init --name": namesCluster,
  "check --fail-on warning": "To fail on every warning, use --strict instead.",
  "doctor --fix":
    "Remove it. `milvusc doctor` repairs nothing, but tells you how to fix each problem.",
};

/** Creates the error for an unknown name. Its help suggests a similar name, or falls back to `list`. */
export function unknownName(
  what: string,
  word: string,
  names: readonly string[],
  list = `Use one of: ${names.join(", ")}.`,
): UsageError {
  const near = names.find((name) => synonyms[name]?.includes(word)) ?? suggest(word, names)?.name;
  const help = near === undefined ? list : `Did you mean "${near}"?`;
  return new UsageError(`unknown ${what} "${word}"`, help);
}

function findOption(command: Command, name: string, written: string): Option {
  const found = command.options.find((option) => option.name === name);
  if (found !== undefined) return found;
  const names = [...command.options, { name: "help" }].map((option) => `--${option.name}`);
  // With their dashes, short names such as --out and --root would count as similar.
  const similar = suggest(
    written.replace(/^-+/, ""),
    names.map((known) => known.slice(2)),
  );
  const near =
    names.find((known) => synonyms[known]?.includes(written)) ?? (similar && `--${similar.name}`);
  throw new UsageError(
    `\`milvusc ${command.name}\` has no option ${written}`,
    foreignOptions[`${command.name} ${written}`] ??
      (near === undefined ? helpWithoutMatch(command, written, names) : `Did you mean ${near}?`),
  );
}

function helpWithoutMatch(command: Command, written: string, names: readonly string[]): string {
  const readsClusterFile = command.options.some(({ name }) => name === "cluster");
  if (readsClusterFile && ["-f", "--file"].includes(written)) return takesFile(command.name);
  if (readsClusterFile && ["-n", "--namespace"].includes(written)) return setsNamespace;
  return `Remove it, or use one of these, which \`milvusc ${command.name} --help\` explains: ${names.join(", ")}.`;
}

function checkedValue(
  command: Command,
  option: Option,
  value: string | undefined,
  isRepeated: boolean,
): string {
  const { name, value: placeholder, many, choices } = option;
  if (placeholder === undefined) {
    if (value !== undefined) throw new UsageError(`--${name} does not take a value`);
    return "";
  }
  if (!value) {
    const known = choices === "targets" ? targetEntries.map((target) => target.name) : choices;
    const help =
      typeof known === "object"
        ? `Use one of: ${known.join(", ")}. See \`milvusc ${command.name} --help\`.`
        : undefined;
    throw new UsageError(`missing value: --${name} ${placeholder}`, help);
  }
  if (isRepeated && !many) throw new UsageError(`--${name} may be used only once`);
  const meant = option.aliases?.get(value) ?? value;
  if (typeof choices === "object" && !choices.includes(meant)) {
    const help =
      foreignOptions[`${command.name} --${name} ${meant}`] ??
      unknownName("value", meant, choices).help;
    throw new UsageError(`--${name} doesn't accept "${meant}"`, help);
  }
  return meant;
}

function checkOperands(command: Command, given: readonly string[]): void {
  const { name, operands, options, usage } = command;
  const form = `Use \`milvusc ${name} ${usage[0]}\`.`;
  const missing = given.length === 0 ? operands.what : `a second ${operands.what}`;
  if (given.length < operands.least) throw new UsageError(`missing ${missing}`, form);
  if (given.length > operands.most)
    throw new UsageError(`unexpected argument "${given[operands.most]}"`, form);
  const lists = (choices: Choices | undefined, word: string) =>
    choices === "targets"
      ? targetEntries.some((target) => target.name === word)
      : typeof choices === "object" && choices.includes(word);
  for (const word of given) {
    const option = options.find(({ choices }) => lists(choices, word));
    if (option && typeof operands.choices === "object" && !lists(operands.choices, word))
      throw new UsageError(`unexpected argument "${word}"`, `Use --${option.name} ${word}.`);
    checkChoice(operands.what, word, operands.choices);
  }
}

/** Throws if `choices` is a list that does not contain `word`. */
function checkChoice(what: string, word: string, choices: Choices | undefined): void {
  if (typeof choices === "object" && !choices.includes(word))
    throw unknownName(what, word, choices);
}
