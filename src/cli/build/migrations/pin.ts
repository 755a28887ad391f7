/** Finds the pins that `build` needs over output of the first release, and writes them with `--fix`. */

import { hasErrors, invariant } from "../../../base/diagnostics/diagnostic.ts";
import type { SourceFile } from "../../../base/text/source.ts";
import type { Checked } from "../../../compiler/compile.ts";
import { createCompiler } from "../../../index.ts";
import type { YamlFolder } from "../../../review/changes/files/snapshot.ts";
import { migrate } from "../../../review/changes/migrations/migrate.ts";
import { phaseOf } from "../../../review/program-codes.ts";
import type { Sources } from "../../../review/repository/files/sources.ts";
import type { Call } from "../../command.ts";
import { optionsOf, report } from "../../compiler.ts";
import { writeAll } from "../../write.ts";

/** Reports missing pins. After `written`, the programs must be read again. */
export async function pin(
  call: Call,
  sources: Sources,
  files: readonly SourceFile[],
  folder: YamlFolder,
): Promise<"complete" | "missing" | "written"> {
  const { host } = call;
  const options = optionsOf(call, sources);
  const compile = await createCompiler(options);
  const first = compile(files);
  if (!isBound(first)) return "complete";
  const chosen = first.resolved.filter(
    ({ deployment: { name } }) => name === (options.cluster ?? name),
  );
  const { changed, diagnostics } = await migrate(folder, chosen, options.targets, (all) => {
    const next = compile(
      files.map((file) => all.find(({ name }) => name === file.name) ?? file),
      all,
    );
    invariant(isBound(next), "a pin is not valid");
    return next.resolved;
  });
  if (changed.length === 0) return "complete";
  if (!call.has("fix")) {
    await report(host, diagnostics);
    host.writeError("No files were written.\n");
    return "missing";
  }
  writeAll(
    host,
    changed.map(({ before, after }) => ({
      path: sources.pathOf(before) as string,
      before: before.text,
      after: after.text,
    })),
  );
  host.writeError(changed.map(({ after }) => `fixed ${after.name}\n`).join(""));
  return "written";
}

/** The new meaning can break rules, so their errors do not stop the migration. Those of syntax and binding do. */
function isBound({ diagnostics }: Checked): boolean {
  return !hasErrors(diagnostics.filter(({ code }) => phaseOf(code) < 2));
}
