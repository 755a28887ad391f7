/** Opens a program so that an upgrade can edit it and compile it again. */
import { createCache } from "../../../base/text/once.ts";
import type { Load, SourceFile } from "../../../base/text/source.ts";
import { createCompiler } from "../../../review/programs.ts";
import type { Sources } from "../../../review/repository/files/sources.ts";
import type { Compile } from "./rewrite.ts";

/** Returns the files of a program. `load` adds each file that they import to `sources`. */
export function openProgram(
  opened: Sources,
  operands: readonly string[],
): { sources: readonly SourceFile[]; load: Load } {
  const sources = opened.open(operands);
  const load: Load = (file, from) => {
    const found = opened.load(file, from);
    if (!("problem" in found) && !sources.includes(found)) sources.push(found);
    return found;
  };
  return { sources, load };
}

/** Returns a function that checks `sources[0]` like `check --target`. The other sources override its imported files. */
export async function compilerFor(
  files: Load,
  targets: readonly string[],
  only: string | undefined,
): Promise<Compile> {
  const compile = await createCompiler({ files, targets, only });

  // Most steps of a plan edit nothing, and ask about the same sources again.
  const results = createCache<ReturnType<Compile>>();
  return (sources) => results(sources, () => compile(sources.slice(0, 1), sources.slice(1)));
}
