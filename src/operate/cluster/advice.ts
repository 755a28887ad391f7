/** Writes the commands that milvusc advises, so that they reach the same cluster. */

import { inContext, shellWord } from "../../base/text/shell.ts";
import { type Command, commandText } from "./tools.ts";

/** Returns a command for the user to paste. */
export function printCommand(command: Command, context?: string): string {
  return commandText(command[0] === "sudo" ? command : inContext(command, context));
}

const ofLive = ["cluster", "target", "out", "context", "root", "engine"];

/** The options with which each command chooses a cluster. */
const optionsByCommand = {
  apply: ofLive,
  stop: ofLive,
  destroy: ofLive,
  status: ofLive,
  history: ofLive,
  logs: ofLive,
  doctor: ["cluster", "project", "namespace", "release", "context", "root", "engine"],
  upgrade: ["cluster", "target", "out", "context", "root"],
  build: ["cluster", "target", "out", "root"],
  check: ["cluster", "target", "root"],
} as const;

type CommandName = keyof typeof optionsByCommand;

/** For each of milvusc's commands, the arguments with which it works on the user's cluster. */
export type Selection = Readonly<Partial<Record<CommandName, readonly string[]>>>;

/** The operands and options of a command line. */
export interface Choice {
  readonly operands: readonly string[];
  value(option: string): string | undefined;
}

/** Returns the arguments that repeat a choice, as far as the command has its options. */
export function repeatChoice(command: CommandName, { operands, value }: Choice): readonly string[] {
  const options = optionsByCommand[command].flatMap((name) => {
    const text = value(name);
    return text === undefined ? [] : [`--${name}`, notAnOption(text)];
  });
  return [...operands.map(notAnOption), ...options];
}

function notAnOption(path: string): string {
  return path.replace(/^-(?=.)/s, "./-");
}

/**
 * Returns the selection of a user who has typed `typed`. `resolved` also has the target and the folder that were found
 * on the disk, which `build` needs. `folder` is the output folder, if it exists.
 */
export function selectCluster(
  typed: Choice,
  resolved: Choice,
  folder: string | undefined,
): Selection {
  // `doctor` has neither `--target` nor `--out`, and takes the folder in their place.
  const needsFolder = folder !== undefined && typed.value("target") !== undefined;
  const value = (option: string) => (option === "cluster" ? undefined : typed.value(option));

  const names = Object.keys(optionsByCommand) as CommandName[];
  return {
    ...Object.fromEntries(names.map((name) => [name, repeatChoice(name, typed)])),
    build: repeatChoice("build", { operands: typed.operands, value: resolved.value }),
    doctor: repeatChoice("doctor", needsFolder ? { operands: [folder], value } : typed),
  };
}

/** Returns the selection of a user who has typed this after `doctor`. `program` leads `build` to the files. */
export function selectExamined(typed: Choice, program: readonly string[] = []): Selection {
  const value = (option: string) =>
    option === "context" || option === "engine" ? typed.value(option) : undefined;

  const names = [
    "apply",
    "stop",
    "destroy",
    "status",
    "history",
    "logs",
    "upgrade",
    "build",
  ] as const;
  const others = names.map((name) => [
    name,
    [...program, ...repeatChoice(name, { operands: [], value })],
  ]);
  return { ...Object.fromEntries(others), doctor: repeatChoice("doctor", typed) };
}

/** Returns one of milvusc's commands for the user's cluster. `words` follow, and must be quoted already. */
export function adviseCommand(
  selection: Selection,
  command: CommandName,
  ...words: readonly string[]
): string {
  const chosen = (selection[command] ?? []).map(shellWord);
  return ["milvusc", command, ...chosen, ...words].filter(Boolean).join(" ");
}

const anyCommand = Object.keys(optionsByCommand).join("|");
const choosing = [...new Set(Object.values(optionsByCommand).flat()), "from"].join("|");
const otherOption = `--(?!(?:${choosing})\\b)`;

/** A command that chooses no cluster. In backticks, it may have been wrapped. Without them, it ends its line. */
const bareCommand = new RegExp(
  `(?<=\`)milvusc\\s+(${anyCommand})(?=\`|\\s+${otherOption})|` +
    `(?<![\`\\w-])milvusc (${anyCommand})(?=$| +#| &&| ${otherOption})`,
  "gm",
);

/**
 * Returns the text with the selection in each bare command. Messages are shared with `milvusc explain`, where no
 * cluster is chosen, so they're written with bare commands, and all that a live command prints passes through here.
 */
export function withSelection(text: string, selection: Selection): string {
  return text.replace(bareCommand, (command, quoted?: CommandName, plain?: CommandName) => {
    const chosen = selection[(quoted ?? plain) as CommandName] ?? [];
    return [command, ...chosen.map(shellWord)].join(" ");
  });
}
