/** Keeps the hooks from printing one error several times. */
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import type { Host } from "../../base/host/host.ts";
import { pathWord } from "../../base/text/shell.ts";
import { runsHook } from "../../review/check/hook-config.ts";
import { report } from "../compiler.ts";

/** Prints the diagnostics. A file whose errors one of the check hooks prints gets only a line. */
export async function reportOnce(host: Host, diagnostics: readonly Diagnostic[]): Promise<void> {
  const fileOf = ({ primary }: Diagnostic): string => primary.source.name;
  const errors = diagnostics.filter(({ severity }) => severity === "error");
  const checkedFiles = [...new Set(errors.map(fileOf))].filter((name) =>
    runsHook(host, name.endsWith(".mvs") ? "milvusc-check" : "milvusc-check-yaml"),
  );

  await report(
    host,
    diagnostics.filter((finding) => !checkedFiles.includes(fileOf(finding))),
  );
  for (const name of checkedFiles)
    host.writeError(`${name} has errors. Run \`milvusc check ${pathWord(name)}\` to see them.\n`);
}
