/** `build` without `--out`: one file to standard output. */
import { wrapLine } from "../../base/diagnostics/render/wrap.ts";
import type { Host } from "../../base/host/host.ts";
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
  host.writeOutput(main.text, "file");

  // The header has scrolled away, or gone into a pipe.
  const { accessLine } = await import("../../../targets/shared/reach/lines.ts");
  const { resolved, target } = output;
  const others = rest.map(({ path }) => path).join(", ");
  const files =
    rest.length > 0
      ? `${others} ${rest.length === 1 ? "was" : "were"} not written. Use --out DIR to write all files.`
      : "to write the files into a folder and see how to start the cluster, add --out DIR.";
  const wrap = (line: string): string => wrapLine(line, host.errors, 8);
  const lines = [
    wrap(accessLine(target.reach(resolved, "stream"), resolved.deployment)),
    ...(target.prerequisites?.(resolved) ?? []),
    main.leftOut ?? wrap(`Files:  ${files}`),
  ];
  host.writeError(`${lines.join("\n")}\n`);
  return exitCodes.success;
}
