/** Takes the command of a server apart. */
import { programOf } from "../../view/cluster/commands.ts";
import { known, type Value } from "../../view/value.ts";

export interface CommandParts {
  readonly operands: readonly Value[];
  /** The names have two dashes, also if the command has one. A switch has an empty value. */
  readonly options: readonly { readonly name: string; readonly value: Value }[];
}

export function commandParts(command: readonly Value[]): CommandParts {
  const words = [...programOf(command).words];
  const operands: Value[] = [];
  const options: CommandParts["options"][number][] = [];
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    const [, name, inline] = /^--?([a-z][\w.-]*)(?:=(.*))?$/is.exec(word.text) ?? [];
    if (name === undefined) operands.push(word);
    else {
      const text = inline ?? (words[0]?.text.startsWith("-") ? "" : words.shift()?.text);
      options.push({ name: `--${name}`, value: known(text ?? "", word.at) });
    }
  }
  return { operands, options };
}

/** `ETCD_DATA_DIR` for `--data-dir`. */
export function etcdVariable(option: string): string {
  return `ETCD_${option.slice(2).toUpperCase().replaceAll("-", "_")}`;
}
