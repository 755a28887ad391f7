/** Writes the script that switches a cluster to the generated files after `milvusc import`. */

import lock from "../../../../targets/shared/scripts/docker/lock.sh?raw";
import lockGlobals from "../../../../targets/shared/scripts/docker/lock-globals.sh?raw";
import unlock from "../../../../targets/shared/scripts/docker/unlock.sh?raw";
import { type Library, linesOf, scriptText } from "../../../../targets/shared/scripts/library.ts";
import {
  renderJob,
  type Script,
  type ScriptPlace,
  stampedScript,
} from "../../../review/changes/procedures/script.ts";
import globals from "./globals.sh?raw";
import functions from "./switch.sh?raw";

export function renderScript(script: Script, place: ScriptPlace): string {
  const library: Library = {
    name: "compose",
    scope: "each switch on Compose",
    globals: [linesOf(lockGlobals), linesOf(globals)],
    deletions: [["# ---- The functions that DELETE"], linesOf(unlock)],
    functions: [functions, lock].map(linesOf),
  };
  return stampedScript(scriptText(renderJob(script, place), script.isLocked ? [library] : []));
}
