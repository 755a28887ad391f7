/** What `import` does with a program that exists already, and may have been edited. */

import type { Host } from "../../base/host/host.ts";
import type { SourceFile } from "../../base/text/source.ts";
import { destinationsOf, realFolder } from "../../review/guard/destinations.ts";
import type { EditedProgram, ImportPlan } from "../../review/import/plan.ts";
import { recheckProgram } from "../../review/import/recheck.ts";
import { compiled } from "../../review/repository/deployments/side.ts";
import { Sources } from "../../review/repository/files/sources.ts";
import { exitCodes, UsageError } from "../command.ts";
import { report } from "../compiler.ts";

/** Returns the cluster of a program, or prints its errors. `home` is the folder of the Compose files. */
export async function readProgram(
  host: Host,
  program: string,
  home: string,
): Promise<EditedProgram | undefined> {
  const sources = new Sources(host, undefined);
  const { side } = await compiled(sources.open([program]), sources, false);
  if ("errors" in side) {
    await report(host, side.errors);
    return undefined;
  }

  const [resolved, another] = side;
  if (resolved === undefined || another !== undefined)
    throw new UsageError(
      `${program} must contain exactly one cluster until you've switched to the generated files`,
    );

  const out = destinationsOf(host, [resolved]).find(({ target }) => target.name === "compose");
  const way = host.paths.relative(realFolder(host, home), realFolder(host, out?.folder ?? home));
  return { resolved, folder: /^\w[\w.-]*$/.test(way) ? way : "." };
}

export async function checkProgram(
  host: Host,
  program: EditedProgram,
  oldFiles: readonly SourceFile[],
  plan: ImportPlan,
): Promise<number> {
  const recheck = await recheckProgram(oldFiles, program, plan);
  await report(host, recheck.errors);
  host.writeError(recheck.report);
  return recheck.isSafe ? exitCodes.success : exitCodes.errors;
}

/** Throws unless the program's `out` suits the switch, because its relative data folders count from there. */
export function requireLayout(name: string, { folder }: EditedProgram, isInPlace: boolean): void {
  if (isInPlace === (folder !== ".")) return;

  const need = isInPlace
    ? "--in-place needs it to be a subfolder next to"
    : "--script needs it to be the folder of";
  throw new UsageError(
    `${name} already exists with a different \`out\`, but ${need} your Compose file`,
    "Rename the cluster file, import again, and then redo your changes.",
  );
}
