/** Helps that tell the user to write a statement. They carry that statement as a field, so no code has to find it. */

export interface Advice {
  readonly help: string;
  /** The statements that `help` tells the user to write. Each appears in it between backticks. */
  readonly advises?: readonly string[] | undefined;
}

/** Marks a statement for `advising`. */
export function toWrite(statement: string): Advice {
  return { help: `\`${statement}\``, advises: [statement] };
}

/**
 * Template tag for a help with `toWrite(…)` or other advice among its values. As in a `message`, a line break and the
 * indentation after it become one space.
 */
export function advising(
  parts: TemplateStringsArray,
  ...values: readonly (Advice | string | number)[]
): Advice {
  const pieces = values.map(asAdvice);
  return {
    help: parts
      .map((part, index) => part.replace(/\n +/g, " ") + (pieces[index]?.help ?? ""))
      .join(""),
    advises: pieces.flatMap(({ advises = [] }) => advises),
  };
}

export function asAdvice(help: Advice | string | number): Advice {
  return typeof help === "object" ? help : { help: String(help) };
}
