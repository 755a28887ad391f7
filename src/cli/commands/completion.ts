/** `milvusc completion`: completion scripts, generated from the command objects. */

import { shellWord } from "../../base/text/shell.ts";
import { targetEntries } from "../../review/targets.ts";
import { type Call, type Choices, type Command, exitCodes, shortOptions } from "../command.ts";
import { topicNames } from "../explain/topic.ts";

const shells = { bash, zsh, fish } as const;

/** `loadCommands` comes from the registry, in which this command is listed itself. */
export const completion = (loadCommands: () => Promise<readonly Command[]>): Command => ({
  name: "completion",
  summary: "print a completion script for bash, zsh or fish",
  usage: ["bash", "zsh", "fish"],
  about: ["The script completes commands, options, targets, environments, statements and codes."],
  operands: { least: 1, most: 1, choices: Object.keys(shells), what: "shell" },
  options: [],
  examples: {
    "bash, for the current session": "source <(milvusc completion bash)",
    zsh: "milvusc completion zsh > ~/.zfunc/_milvusc",
    fish: "milvusc completion fish > ~/.config/fish/completions/milvusc.fish",
  },
  run: async (call) => printScript(call, await loadCommands()),
});

function printScript({ host, operands: [shell] }: Call, all: readonly Command[]): number {
  const help = { name: "help", summary: "help for this command" };
  const completed = all.map((one) => ({ ...one, options: [...one.options, help] }));
  host.writeOutput(shells[shell as keyof typeof shells](completed));
  return exitCodes.success;
}

type Words = readonly string[] | "files" | "folders";

function wordsOf(choices: Choices | undefined): Words {
  if (choices === "targets") return targetEntries.map(({ name }) => name);
  if (choices === "topics") return topicNames();
  return choices ?? [];
}

function spellingsOf({ name }: { readonly name: string }): readonly string[] {
  return name in shortOptions ? [`-${shortOptions[name]}`, `--${name}`] : [`--${name}`];
}

function bash(all: readonly Command[]): string {
  const names = all.map(({ name }) => name).join(" ");
  const cases = all.map(({ name, operands, options }) => {
    const flags = options.map((option) => `--${option.name}`);
    const values = options
      .filter(({ value }) => value !== undefined)
      .map(
        (option) =>
          `        ${spellingsOf(option).join("|")}) ${bashReply(wordsOf(option.choices))}; return ;;`,
      );
    return [
      `    ${name})`,
      '      case "$previous" in',
      ...values,
      "      esac",
      `      if [[ $current == -* ]]; then ${bashReply(flags)}; return; fi`,
      `      ${bashReply(wordsOf(operands.choices))}`,
      "      ;;",
    ].join("\n");
  });
  return `# bash completion of milvusc
_milvusc() {
  local current=\${COMP_WORDS[COMP_CWORD]} previous=\${COMP_WORDS[COMP_CWORD-1]}
  COMPREPLY=()
  if (( COMP_CWORD == 1 )); then
    COMPREPLY=($(compgen -W "${names} --help --version" -- "$current"))
    return
  fi
  case "\${COMP_WORDS[1]}" in
${cases.join("\n")}
  esac
}
complete -o filenames -F _milvusc milvusc
`;
}

function bashReply(words: Words): string {
  const source =
    typeof words === "object" ? `-W "${words.join(" ")}"` : words === "files" ? "-f" : "-d";
  return `COMPREPLY=($(compgen ${source} -- "$current"))`;
}

function zsh(all: readonly Command[]): string {
  const names = all.map(({ name, summary }) => `    ${shellWord(`${name}:${summary}`)}`);
  const cases = all.map(({ name, operands, options }) => {
    const specs = options.flatMap((option) => {
      const value = option.value === undefined ? "" : `:value:${zshAction(option.choices)}`;
      return spellingsOf(option).map((flag) =>
        shellWord(`*${flag}[${option.summary.replace(/[[\]:\\]/g, "\\$&")}]${value}`),
      );
    });
    const lines = [...specs, shellWord(`*:argument:${zshAction(operands.choices)}`)];
    return `    ${name})\n      _arguments \\\n        ${lines.join(" \\\n        ")} ;;`;
  });
  return `#compdef milvusc
_milvusc() {
  local -a names
  names=(
${names.join("\n")}
  )
  if (( CURRENT == 2 )); then
    _describe command names
    return
  fi
  local command=$words[2]
  shift words
  (( CURRENT-- ))
  case $command in
${cases.join("\n")}
  esac
}
compdef _milvusc milvusc
`;
}

function zshAction(choices: Choices | undefined): string {
  const words = wordsOf(choices);
  if (typeof words === "object") return `(${words.join(" ")})`;
  return words === "files" ? "_files" : "_files -/";
}

function fish(all: readonly Command[]): string {
  const lines = all.flatMap(({ name, summary, operands, options }) => [
    `-n __fish_use_subcommand -a ${name} -d ${fishText(summary)}`,
    `-n '__fish_seen_subcommand_from ${name}' ${fishValues(operands.choices)}`,
    ...options.map((option) => {
      const value = option.value === undefined ? "" : ` -r ${fishValues(option.choices)}`;
      const short = option.name in shortOptions ? `-s ${shortOptions[option.name]} ` : "";
      const about = `${short}-l ${option.name} -d ${fishText(option.summary)}${value}`;
      return `-n '__fish_seen_subcommand_from ${name}' ${about}`;
    }),
  ]);
  const complete = ["-f", ...lines].map((line) => `complete -c milvusc ${line}`.trimEnd());
  return `# fish completion of milvusc\n${complete.join("\n")}\n`;
}

function fishValues(choices: Choices | undefined): string {
  const words = wordsOf(choices);
  if (typeof words !== "object") return "-F";
  return words.length === 0 ? "" : `-a ${fishText(words.join(" "))}`;
}

/** Quotes a text for Fish, which allows backslash escapes in single quotes. */
function fishText(text: string): string {
  return `'${text.replace(/[\\']/g, "\\$&")}'`;
}
