/** Picks one message out of what a command has printed, so that a snapshot can check its wording. */

/** Returns the lines that mention a value, such as a name, a code or a command. Fails if there is no such line. */
export function linesWith(text: string, value: string | RegExp): string {
  const lines = text
    .split("\n")
    .filter((line) => (typeof value === "string" ? line.includes(value) : value.test(line)));
  if (lines.length === 0) throw new Error(`No line contains ${value}:\n${text}`);
  return lines.map((line) => line.trim()).join("\n");
}

/** Returns the main file of a build, followed by the steps beside it as comments, as standard output has them. */
export function withSteps(files: readonly { path: string; text: string }[]): string {
  const steps = files.find(({ path }) => path.endsWith("install-milvus.txt"))?.text ?? "";
  return (files[0]?.text ?? "") + steps.replace(/^(?=[^#\n])/gm, "# ");
}

export function lastLineOf(text: string): string {
  return text.trimEnd().split("\n").at(-1) ?? "";
}

/** Returns the line of a plan that names the cluster and says what will happen to it. */
export function headingOf(plan: string): string {
  return linesWith(plan, /^\w+ "[^"]+" \([^)]+\):/);
}

/** Returns what a script has printed, without its progress and without the values that differ between runs. */
export function messagesOf(output: string): string {
  return output
    .replace(/^\[\d+:\d\d\] .*\n/gm, "")
    .replace(/\d{4}-\d\d-\d\dT[\d:]+Z/g, "TIME")
    .replace(/[\w.-]+@[\w.-]+/g, "USER@HOST")
    .replace(/(?<=process )\d+/g, "ID")
    .replace(/(?<=TAKE_OVER=)\w+/g, "ID")
    .trimEnd();
}
