/**
 * Continues under a newer Node.js on the PATH. pre-commit puts the first `nodejs` that it finds in front of `node`,
 * and on Debian that is the distribution's old one. Everything here must work on such an old version.
 */
import { delimiter, isAbsolute, join } from "node:path";

/** Returns the exit code of milvusc under the first Node.js of at least this version, or undefined if there is none. */
export function runWithNewerNode(minimum: number): number | undefined {
  const { spawnSync } = require("node:child_process") as typeof import("node:child_process");
  const isNewEnough = (node: string): boolean => {
    const { stdout } = spawnSync(node, ["--version"], { encoding: "utf8" });
    return Number(/^v(\d+)\./.exec(stdout ?? "")?.[1]) >= minimum;
  };

  // A relative folder would run a program from the repository that is being checked.
  const folders = (process.env.PATH ?? "").split(delimiter).filter(isAbsolute);
  const node = folders.map((folder) => join(folder, "node")).find(isNewEnough);
  if (node === undefined) return undefined;

  // Ctrl-C reaches both processes. The other one decides when to end.
  process.on("SIGINT", () => {});
  return spawnSync(node, process.argv.slice(1), { stdio: "inherit" }).status ?? 1;
}
