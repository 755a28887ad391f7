/** `build` without `--out`: one file to standard output. */
import type { Host } from "../../base/host/host.ts";
import type { Built } from "../../index.ts";
import { exitCodes, UsageError } from "../command.ts";

export function writeOutput(
  host: Host,
  { files: [main, ...rest] }: Built,
  names: readonly string[],
  targetCount: number,
): number {
  if (main === undefined || names.length > 1 || targetCount > 1)
    throw new UsageError(
      names.length > 1
        ? `cannot write ${names.length} clusters to standard output: ${names.join(", ")}`
        : `cannot write ${targetCount} targets to standard output`,
      "Select one with --cluster NAME and --target NAME, or write all with --out DIR.",
    );
  host.writeOutput(main.text);
  // Nobody sees the header of piped output.
  if (main.leftOut !== undefined) host.writeError(`milvusc: ${main.leftOut}\n`);
  if (rest.length > 0) {
    const others = rest.map(({ path }) => path).join(", ");
    host.writeError(`milvusc: not written: ${others}. Use --out DIR to write all files.\n`);
  }
  return exitCodes.success;
}
