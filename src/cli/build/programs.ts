/** The programs that `build --check` compares with their output if the user names none. */

import { readStamp } from "../../../targets/shared/stamp.ts";
import { hasErrors } from "../../base/diagnostics/diagnostic.ts";
import { askGitIfPresent, recordsIn } from "../../base/host/git-command.ts";
import type { Host } from "../../base/host/host.ts";
import { destinationsOf } from "../../review/guard/destinations.ts";
import { compile } from "../../review/programs.ts";
import { readFolder } from "../../review/repository/files/folders.ts";
import { Sources } from "../../review/repository/files/sources.ts";
import { type Call, isInHook } from "../command.ts";
import { optionsOf } from "../compiler.ts";
import { defaultPrograms, withoutExcluded } from "../selection.ts";

type ProgramState = "built" | "unbuilt" | "invalid" | "without-out" | "template";

/**
 * Returns the programs with `out` in the current folder and below it. Beside a default program, only a hook searches,
 * and only for programs that have been built: the others may be examples. An empty list means the usual programs.
 */
export async function findProgramsToCheck(call: Call): Promise<readonly string[]> {
  const { host } = call;
  const defaults = defaultPrograms(host);
  const main = defaults.length === 1 ? defaults[0] : undefined;
  if (main !== undefined && !isInHook(host)) return [];

  const others = (await listPrograms(host)).filter((path) => path !== main);
  if (others.length === 0) return [];

  const states = await Promise.all(others.map((path) => findState(call, path)));
  const inState = (...wanted: readonly (ProgramState | undefined)[]) =>
    others.filter((_, index) => wanted.includes(states[index]));
  if (main !== undefined && (await findState(call, main)) !== "template")
    return [main, ...inState("built")];

  // If no program has `out`, the build says what to write.
  const programs = inState("built", "unbuilt", "invalid");
  if (programs.length === 0) return inState("without-out");

  for (const path of inState("without-out"))
    host.writeError(`${path} has no \`out\` setting, so its generated files weren't checked\n`);
  return programs;
}

/** Returns the programs that the project file does not exclude. In a hook, Git must track them. */
async function listPrograms(host: Host): Promise<readonly string[]> {
  const index = isInHook(host)
    ? askGitIfPresent(host, ".", ["ls-files", "-z", "*.mvs"])
    : undefined;
  const paths =
    index === undefined ? new Sources(host, undefined).programsIn(".") : recordsIn(index);

  const present = paths.filter((path) => host.kindFollowingLinks(path) === "file");
  return await withoutExcluded(host, present);
}

async function findState(call: Call, path: string): Promise<ProgramState> {
  const { host } = call;
  const root = call.value("root");
  const sources = new Sources(host, root);
  const { resolved, diagnostics } = await compile(sources.open([path]), optionsOf(call, sources));

  const folders = destinationsOf(host, resolved).map(({ folder }) =>
    readFolder(host, folder, root),
  );
  if (folders.some(({ files }) => files.some(({ text }) => readStamp(text)))) return "built";
  if (hasErrors([...sources.diagnostics, ...diagnostics])) return "invalid";
  if (folders.length > 0) return "unbuilt";
  return resolved.length > 0 ? "without-out" : "template";
}
