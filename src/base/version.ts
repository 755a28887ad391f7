/** The release of milvusc. */
import packageJson from "../../package.json" with { type: "json" };

export const toolVersion: string = packageJson.version;

/** Returns whether a release of milvusc, as a file or a saved state names it, came after this one. */
export function isNewerRelease(version: string | undefined): boolean {
  const numbersOf = (text: string) => /^(\d+)\.(\d+)\.(\d+)/.exec(text)?.slice(1).map(Number) ?? [];
  const own = numbersOf(toolVersion);
  const differences = numbersOf(version ?? "").map((number, index) => number - (own[index] ?? 0));
  return (differences.find((difference) => difference !== 0) ?? 0) > 0;
}
