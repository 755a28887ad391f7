import { uniqueBy } from "../../../../base/text/lists.ts";
import { isWithin } from "../../../../base/text/posix-paths.ts";
import { isCheckFile } from "../../../../view/cluster/data-check.ts";
import type { Member, System } from "../../../cluster/system.ts";
import { namesOf, stateOf } from "../../evidence/evidence.ts";
import { apply } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

/** Returns the files that a container reads from another checkout. Data that has stayed there is `drifted-data`. */
function findFormerFiles(
  { folder, mounts, workload }: Member,
  { files }: System,
): Member["mounts"] {
  // An application that includes our file is started from a folder above it.
  if (folder === undefined || files === undefined || isWithin(files.folder, folder)) return [];

  const isWritten = (path: string): boolean =>
    workload?.mounts.some(({ source }) => source.text === path) === true;
  const former = mounts.filter(
    ({ kind, source }) =>
      kind === "folder" &&
      isWithin(source, folder) &&
      !isWithin(source, files.folder) &&
      !isWritten(source),
  );
  return former.every(({ isReadOnly }) => isReadOnly) ? former : [];
}

export const movedProject = defineSystemRule({
  code: "moved-project",
  severity: "error",
  effect: "replaces",
  summary:
    "the project's directory was renamed or moved, but the containers still mount the old path",
  symptoms: ["a container won't start again after its directory was renamed"],
  why: "A container keeps the mount paths that it was created with. The next time it starts, its files won't be there.",
  help:
    "Apply your files from the new directory, keeping the same project name. The new containers will reuse the " +
    "existing volumes.",
  source: "docs.docker.com/engine/storage/bind-mounts",
  messages: { moved: message`${"who"} still ${"uses"} the project's old directory` },
  check(system, report) {
    const moved = system.members.filter(
      (member) => member.hasMoved || findFormerFiles(member, system).length > 0,
    );
    const [first] = moved;
    if (first === undefined) return;
    const down = moved.filter(({ condition }) => condition !== "ready");
    const former = uniqueBy(
      moved.flatMap((member) => findFormerFiles(member, system)),
      ({ source }) => source,
    );
    const mountsScript = moved.some(({ mounts }) => mounts.some(({ path }) => isCheckFile(path)));
    report("moved", {
      ...(mountsScript && {
        help:
          "Apply your files from the new directory, keeping the same project name. The new containers will " +
          "reuse the existing volumes. If the directory changes often, as in CI, replace " +
          "`data-check-script file` (which mounts data-check.sh) with `data-check-script extends`.",
      }),
      at: serviceSpanOf(first, "volumes"),
      seen: [
        `${first.name} was started from ${first.folder}, but the project is now in ${system.files?.folder}`,
        ...former.map(({ source }) => `${source} is still mounted`),
        ...down.slice(0, 5).map((member) => stateOf(member, system)),
      ],
      // Until its next start, a container has the files that it opened.
      severity: down.length > 0 ? "error" : "warning",
      commands: apply(system),
      params: { who: namesOf(moved), uses: moved.length === 1 ? "uses" : "use" },
    });
  },
});
