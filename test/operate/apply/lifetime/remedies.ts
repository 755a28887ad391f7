/** Reads the remedies in what a command has printed, as a user would. A code alone leads nowhere. */
import { isOlder, type Model } from "./model.ts";
import type { Program, Result } from "./site.ts";

export interface Remedy {
  readonly name: string;
  /** Each edit is one of the refused program. */
  readonly steps: readonly {
    line: string;
    edit?: Partial<Program>;
    takeOver?: string;
    project?: string;
    dropsOutput?: boolean;
  }[];
}

const optionPattern = /--(?:upgrade (?:copy|rolling|in-place)|rollback|move|delete-copy)/g;

/** Returns what follows the cause of a refusal. */
export function readAdvice(said: string): string {
  return said.slice(said.search(/^(?:refused|error)\b/m)).replace(/^refused.*/gm, "");
}

/** Returns the ways on from the command `line`. A failure has none, unless a kill came before it. */
export function readRemedies(
  { outcome, said }: Result,
  line: string,
  model: Model,
  target: string,
): readonly Remedy[] {
  // A script refuses these itself, before any change, and `apply` reports a failure.
  const isDeclined =
    /because a new location already contains files|Milvus isn't running, so the /.test(said);
  if (outcome === "failed" && !isDeclined) throw new Error(`\`${line}\` has failed`);

  const text = readAdvice(said);
  const ran = model.installed?.program;
  const remedies: Remedy[] = [];
  const offer = (name: string, ...steps: Remedy["steps"]) => remedies.push({ name, steps });

  const project = /`name: (.*?)`/.exec(text)?.[1];
  if (project) return [{ name: "name the project", steps: [{ line, project }] }];

  const [, newest, start] =
    /If Milvus (\S+) has used the data.*`milvusc (apply.*?)`/.exec(text) ?? [];
  if (newest) {
    offer("start the newest", { line: start, edit: { version: newest } });
    if (/--new-cluster/.test(text) && isOlder(ran.version, newest))
      offer("take the output back", { line, dropsOutput: true });
    return remedies;
  }

  if (
    /cluster file that was last applied|apply the previous cluster file|Revert your change and run `milvusc apply`/.test(
      text,
    )
  )
    return [{ name: "apply what ran last", steps: [{ line: "apply", edit: ran }, { line }] }];

  if (/`service-name/.test(text))
    return [{ name: "keep the name", steps: [{ line, edit: { service: ran.service } }] }];

  const takeOver = /TAKE_OVER=(\w+)/.exec(text)?.[1];
  if (takeOver) offer("take the lock over", { line, takeOver });

  for (const option of new Set(text.match(optionPattern))) {
    const step = { line: `apply ${option}` };
    if (!model.abilities.includes("scripts") && !option.endsWith("in-place"))
      offer("do without the script", { line: "apply", edit: ran });
    else if (step.line !== line)
      offer(option, step, ...(option === "--delete-copy" ? [{ line }] : []));
  }

  if (/explain other-milvus-line/.test(text))
    offer("--upgrade in-place", { line: "apply --upgrade in-place" });

  for (const [, version] of text.matchAll(/`milvus ([\d.]+)`/g))
    offer("write the named version", { line, edit: { version } });
  if (/to the installed version/.test(text))
    offer("write the installed version", { line, edit: { version: ran.version } });
  if (
    /explain data-left-behind|Revert th(?:e|is) change(?:\.|, because)|commit that has the new location|Change only the version/.test(
      text,
    )
  )
    offer("write the installed location", { line, edit: { place: ran.place } });

  if (/`milvusc apply`/.test(text) && line !== "apply") offer("apply", { line: "apply" });

  // The model knows no rows but the present ones, so it gives them up only for an empty location.
  const isEmpty = target === "compose" && model.program.place >= model.newPlace;
  if (/(?:allow|explain) data-left-behind|explain outdated-data/.test(text) && isEmpty)
    offer("allow", { line: "apply", edit: { allow: `reason ${model.nextNumber()}` } });

  // A second cluster is beyond the model. The first one must still be usable.
  if (
    /Restore a backup into a new cluster|only return to an older Milvus version by restoring/.test(
      text,
    ) ||
    isDeclined
  )
    offer("give up", { line: "apply", edit: ran });
  return remedies;
}
