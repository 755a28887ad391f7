/**
 * The shell functions of each move, upgrade and switch on Compose. They are POSIX, under `set -eu`. A script can also
 * have the library for Kubernetes, so no function here may have the name of one there.
 */

import includer from "../../../compiler/emit/scripts/docker/includer.sh?raw";
import lock from "../../../compiler/emit/scripts/docker/lock.sh?raw";
import lockGlobals from "../../../compiler/emit/scripts/docker/lock-globals.sh?raw";
import record from "../../../compiler/emit/scripts/docker/record.sh?raw";
import unlock from "../../../compiler/emit/scripts/docker/unlock.sh?raw";
import { type Library, linesOf } from "../../../compiler/emit/scripts/library.ts";
import { objectCopyFunction, sharedFunctions, sharedGlobals } from "../shell/shared.ts";
import deletions from "./deletions.sh?raw";
import globals from "./globals.sh?raw";
import hotfixes from "./hotfixes.sh?raw";
import members from "./members.sh?raw";
import move from "./move.sh?raw";
import project from "./project.sh?raw";
import source from "./source.sh?raw";
import switchover from "./switch.sh?raw";
import upgrade from "./upgrade.sh?raw";
import upgradeSteps from "./upgrade-steps.sh?raw";
import volumes from "./volumes.sh?raw";

export function composeLibrary(): Library {
  const jobs = [move, members, switchover, upgradeSteps, upgrade];
  const sources = [...jobs, source, volumes, hotfixes, project, includer, lock];
  return {
    name: "compose",
    scope: "each move, upgrade and switch on Compose",
    globals: [linesOf(globals), linesOf(lockGlobals), sharedGlobals()],
    deletions: [deletions, record, unlock].map(linesOf),
    functions: [...sources.map(linesOf), ...sharedFunctions(), objectCopyFunction()],
  };
}
