/** Turns the command line of `diff` into the plan of a comparison. */
import { type GitHost, trackedBelow } from "../../base/host/git.ts";
import { loadPlatform } from "../../operate/platforms/index.ts";
import { createSession, type DiffPlan, type Session } from "../../review/repository/session.ts";
import type { Call } from "../command.ts";
import { namedTargets } from "../compiler.ts";
import { givenOf } from "../given.ts";
import { locatePrograms } from "./placements.ts";

/** With `git`, the old side is in a commit. */
export function sessionOf(call: Call, git?: GitHost): Session {
  const plan: DiffPlan = {
    disk: call.host,
    git,
    loadPlatform,
    tracking: (folder) => trackedBelow(call.host, folder),
    root: call.value("root"),
    cluster: call.value("cluster"),
    targets: namedTargets(call).map(({ name }) => name),
    given: givenOf(call),
    isAgainst: call.has("against"),
    findOutputLocations: (before, after) => locatePrograms(call, git, before, after),
    render: call.has("no-render")
      ? undefined
      : async (root) => (await import("./render.ts")).render(call, git, plan, root),
  };
  return createSession(plan);
}
