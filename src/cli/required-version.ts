/** Stops a command if the project file asks for another release of milvusc. */
import type { Call } from "./command.ts";

/** These write files or change a cluster. `check` and `diff` report the error with the others of the project file. */
const boundCommands = ["build", "fmt", "import", "upgrade", "apply", "stop", "destroy"];

/** Returns whether this release may run the command, and prints the errors if it may not. */
export async function hasRequiredVersion(command: string, call: Call): Promise<boolean> {
  if (!boundCommands.includes(command)) return true;

  const { host, operands } = call;
  const { Projects } = await import("../review/repository/files/projects.ts");
  const projects = new Projects(host);
  for (const path of operands.length > 0 ? operands : ["."])
    await projects.load(host.kindOf(path) === "directory" ? path : host.paths.dirname(path));

  // Any mistake in a file that has the key could hide the requirement. These commands ignore other files' mistakes.
  const errors = projects.diagnostics.filter(({ primary }) =>
    /^[^#\n]*required-version/m.test(primary.source.text),
  );
  if (errors.length === 0) return true;

  await (await import("./compiler.ts")).report(host, errors);
  return false;
}
