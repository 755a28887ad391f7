/** The options with which `apply` upgrades a cluster, rolls it back, moves its data, or deletes a copy. */
import { type Call, type Option, UsageError } from "../command.ts";

export const procedureOptions: readonly Option[] = [
  {
    name: "upgrade",
    value: "METHOD",
    choices: ["copy", "rolling", "in-place"],
    summary: "go to the program's newer Milvus: copy (allows a rollback), rolling or in-place",
  },
  { name: "rollback", summary: "after the edit is undone, bring back the copy of an upgrade" },
  { name: "move", summary: "copy the data to where the edited program has it" },
  { name: "delete-copy", summary: "delete the copies that upgrades and moves have left" },
];

/** Returns the one of these options that was given, as in `--upgrade copy`. Throws a `UsageError` for several. */
export function chooseProcedure(call: Call): string | undefined {
  const [option, other] = procedureOptions.filter(({ name }) => call.has(name));
  if (option === undefined) return undefined;

  const rival = other?.name ?? (call.has("fail-on") ? "fail-on" : undefined);
  if (rival !== undefined) throw new UsageError(`--${option.name} does not work with --${rival}`);
  return option.value ? `--${option.name} ${call.value(option.name)}` : `--${option.name}`;
}
