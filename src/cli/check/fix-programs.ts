/** `check --fix`: applies the fixes of programs, and says what they did. */
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { counted } from "../../base/text/lists.ts";
import type { SourceFile } from "../../base/text/source.ts";
import { type CheckOptions, type Fixed, fix } from "../../index.ts";
import type { Sources } from "../../review/repository/files/sources.ts";
import type { Call } from "../command.ts";
import type { FileWrite } from "../write.ts";

export type Write = (changes: readonly FileWrite[]) => void;

export async function fixProgramFiles(
  call: Call,
  files: readonly SourceFile[],
  options: CheckOptions,
): Promise<Fixed> {
  if (!call.has("unsafe-fixes")) return await fix(files, options);

  const { createProgramGuard } = await import("../../review/fix/program-guards.ts");
  const guard = createProgramGuard(call.host, call.value("root"));
  return await fix(files, { ...options, unsafeFixes: true, guard });
}

export function writeFixed(
  call: Call,
  sources: Sources,
  files: readonly SourceFile[],
  fixed: Fixed,
  write: Write,
): readonly Diagnostic[] {
  const { host } = call;
  const changes = fixed.sources.flatMap((source, index): FileWrite[] => {
    const [file, path] = [files[index], sources.pathOf(source)];
    if (source === file || path === undefined) return [];
    return [{ path, before: file?.text, after: source.text }];
  });
  write(changes);
  for (const warning of fixed.warnings) host.writeError(`warning: ${warning}\n`);
  const [problems, places] = [counted(fixed.count, "problem"), counted(changes.length, "file")];
  const verb = call.has("diff") ? "would fix" : "fixed";
  if (fixed.count > 0) host.writeError(`${verb} ${problems} in ${places}\n`);
  if (fixed.warnings.length > 0)
    host.writeError(
      "After the fixes are applied, run `milvusc diff` to see how they will affect a running cluster.\n",
    );
  return fixed.diagnostics;
}
