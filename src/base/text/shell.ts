/** Keeps users' text as text in printed commands. */

const plainWord = /^[\w.:/-]+$/;

/** Quotes a string for the shell if it contains special characters. */
export function shellWord(text: string): string {
  return plainWord.test(text) ? text : `'${text.replaceAll("'", String.raw`'\''`)}'`;
}

/** Like `shellWord`, for a path that must not be taken for an option. */
export function pathWord(path: string): string {
  return shellWord(path.replace(/^-(?=.)/s, "./-"));
}

const contextOptions = new Map([
  ["helm", "--kube-context"],
  ["podman", "--connection"],
]);

/** Returns a command of kubectl, helm, docker or podman with the option that names the context, if there is one. */
export function inContext(
  command: readonly string[],
  context: string | undefined,
): readonly string[] {
  const [program, ...words] = command;
  if (program === undefined || context === undefined) return command;
  return [program, contextOptions.get(program) ?? "--context", context, ...words];
}

/** Returns the start of a printed command, such as `kubectl --context prod`. */
export function toolText(program: string, context: string | undefined): string {
  return inContext([program], context).map(shellWord).join(" ");
}
