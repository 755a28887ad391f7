/** `build` without `--out`: one file to standard output. */
import { wrapLine } from "../../base/diagnostics/render/wrap.ts";
import type { Host } from "../../base/host/host.ts";
import { listed } from "../../base/text/lists.ts";
import type { Built } from "../../index.ts";
import { exitCodes, UsageError } from "../command.ts";

export async function writeOutput(
  host: Host,
  { files: [main, ...rest], outputs: [output] }: Built,
  names: readonly string[],
  targetCount: number,
): Promise<number> {
  if (main === undefined || output === undefined || names.length > 1 || targetCount > 1)
    throw new UsageError(
      names.length > 1
        ? `cannot write ${names.length} clusters to standard output: ${names.join(", ")}`
        : `cannot write ${targetCount} targets to standard output`,
      `Select one with ${names.length > 1 ? "--cluster" : "--target"} NAME, ` +
        "or write them all to a folder with --out DIR.",
    );
  if (rest.length > 0)
    throw new UsageError(
      `this cluster also needs ${listed(rest.map(({ path }) => path))}, which can't go to standard output`,
      "Add --out DIR to write all files to a folder.",
    );
  host.writeOutput(main.text, "file");

  // The header has scrolled away, or gone into a pipe.
  const { accessLine } = await import("../../../targets/shared/reach/lines.ts");
  const { resolved, target } = output;
  const wrap = (line: string): string => wrapLine(line, host.errors, 8);
  const lines = [
    wrap(accessLine(target.reach(resolved), resolved.deployment)),
    ...(target.prerequisites?.(resolved) ?? []),
    wrap(
      "Files:  to write the files into a folder and see how to start the cluster, add --out DIR.",
    ),
  ];
  host.writeError(`${lines.join("\n")}\n`);
  return exitCodes.success;
}
