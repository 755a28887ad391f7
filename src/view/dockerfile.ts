/** Tells which instructions of a Dockerfile take part in building an image. */

export interface Instruction {
  /** In upper case, such as `COPY`. */
  readonly name: string;
  /** The arguments, on one line. */
  readonly text: string;
  /** The offset of the name. */
  readonly start: number;
}

interface Stage {
  /** Its number, and the name after `AS` in lower case. */
  readonly names: readonly string[];
  readonly instructions: Instruction[];
}

/**
 * Returns the instructions of the target stage, which is the last one by default, and of the stages that it uses. A
 * function can choose several targets by their instructions. If a variable names a stage, all of them count.
 */
export function instructionsFor(
  dockerfile: string,
  target?: string | ((instruction: Instruction) => boolean),
): readonly Instruction[] {
  const all = listInstructions(dockerfile);
  const stages: Stage[] = [];
  for (const instruction of all) {
    const alias = /\sAS\s+(\S+)$/i.exec(instruction.text)?.[1]?.toLowerCase();
    if (instruction.name === "FROM")
      stages.push({ names: [String(stages.length), ...(alias ? [alias] : [])], instructions: [] });
    stages.at(-1)?.instructions.push(instruction);
  }

  const used = new Set(findTargets(stages, target));
  for (const stage of used)
    for (const source of stage.instructions.flatMap(sourcesOf))
      for (const other of stages.slice(0, stages.indexOf(stage)))
        if (other.names.includes(source) || /^\$|^[^:/]*\$[^:/]*$/.test(source)) used.add(other);
  if (used.size === 0) return all;

  // An `ARG` before the first stage only reaches the instructions that name it.
  const own = new Set([...used].flatMap(({ instructions }) => instructions));
  const global = all.slice(0, all.indexOf(stages[0]?.instructions[0] as Instruction));
  for (const argument of global.toReversed()) {
    const names = argument.text.match(/(?<=^| )\w+/g) ?? [];
    if ([...own].some(({ text }) => names.some((name) => text.includes(name)))) own.add(argument);
  }
  return all.filter((instruction) => own.has(instruction));
}

function findTargets(
  stages: readonly Stage[],
  target: Parameters<typeof instructionsFor>[1],
): readonly Stage[] {
  if (target === undefined) return stages.slice(-1);
  if (typeof target === "string")
    return stages.filter(({ names }) => names.includes(target.toLowerCase()));

  // A stage that builds on a chosen one may be the real target.
  const chosen: Stage[] = [];
  for (const stage of stages) {
    const sources = stage.instructions.flatMap(sourcesOf);
    const buildsOnChosen = chosen.some(({ names }) => names.some((name) => sources.includes(name)));
    if (buildsOnChosen || stage.instructions.some(target)) chosen.push(stage);
  }
  return chosen;
}

/** Returns the images or stages in `FROM`, `COPY --from` and `RUN --mount`. */
function sourcesOf({ name, text }: Instruction): readonly string[] {
  const pattern = name === "FROM" ? /(?<=^(?:--\S+\s+)*)(?!--)\S+/ : /(?<=[-,=]from=)[^\s,]+/g;
  return text.toLowerCase().match(pattern) ?? [];
}

function listInstructions(dockerfile: string): readonly Instruction[] {
  // A here-document belongs to its instruction, although a line of it may begin with `from`.
  const pattern =
    /^([ \t]*)([A-Za-z]+)[ \t]+((?:.*<<-?["']?(\w+)["']?.*\r?\n(?:.*\r?\n)*?[ \t]*\4\b)|(?:.*\\\r?\n)*.*)/gm;
  return Array.from(
    dockerfile.matchAll(pattern),
    ({ index, 1: indent = "", 2: word = "", 3: rest = "" }) => ({
      name: word.toUpperCase(),
      text: rest.replace(/\s*\\?\r?\n\s*/g, " ").trim(),
      start: index + indent.length,
    }),
  );
}
