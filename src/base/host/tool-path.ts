/** Tells the user which folders milvusc has taken out of the PATH, at the moments when that matters. */
import { oneLine } from "../text/lines.ts";
import { shellWord } from "../text/shell.ts";
import type { Host, ToolWatcher } from "./host.ts";
import { findRefusedProgram, listRefusedFolders, trustVariable } from "./programs.ts";

export function createToolWatcher(
  host: Host,
  checkouts: readonly string[],
  warnOnce: (warning: string) => void,
): ToolWatcher {
  const searched = (): string => host.variable("PATH") ?? "";
  const started = new Set<string>();
  let hasFailure = false;

  return {
    beforeStart(tool) {
      if (started.has(tool)) return;
      started.add(tool);

      const file = findRefusedProgram(tool, searched(), checkouts);
      if (file === undefined) return;
      warnOnce(
        `milvusc won't run ${oneLine(file)}, because anyone who can commit to this checkout could replace it\n` +
          describeTrust(host, host.paths.dirname(file)),
      );
    },
    recordFailure() {
      hasFailure = true;
    },
    explainFailures() {
      const folders = hasFailure ? listRefusedFolders(searched(), checkouts) : [];
      if (folders[0] === undefined) return;
      warnOnce(
        `milvusc removed ${oneLine(folders.join(", "))} from PATH when it ran other tools, ` +
          "because anyone who can commit to this checkout could add programs there\n" +
          `A tool that needs a plugin or helper from there will fail. ${describeTrust(host, folders[0])}`,
      );
    },
  };
}

function describeTrust({ paths, cwd }: Host, folder: string): string {
  const setting = `${trustVariable}=${shellWord(oneLine(paths.resolve(cwd, folder)))}`;
  const absolutePath = paths.isAbsolute(folder) ? "" : ", and use that absolute path in PATH";
  return `If you trust the programs in that folder, set ${setting}${absolutePath}.`;
}
