/** Puts users' text, such as file names, into Markdown so that it stays text. */

export function escaped(text: string): string {
  return text.replace(/[<>*_[\]|\\`&~$#]/g, "\\$&").replace(/\s+/g, " ");
}

/** The lines of a code block. Its fence is longer than any run of backticks inside. */
export function fenced(language: string, lines: readonly string[]): readonly string[] {
  const runs = lines.flatMap((line) => line.match(/`{3,}/g) ?? []);
  const fence = runs.reduce((longest, run) => (run >= longest ? `${run}\`` : longest), "```");
  return [fence + language, ...lines, fence];
}
