/** Tells an edit of `data` from an unchanged relative path, which leads to another folder in each checkout. */

import { pathWord } from "../../../base/text/shell.ts";
import type { Session } from "../../apply/flow/session.ts";
import type { Refusal } from "../../apply/installer.ts";
import type { Plan } from "../../apply/plan.ts";
import { listDisks } from "../../apply/record/records.ts";

/** Returns a refusal if the data is at the program's own path, but seen from another folder. */
export function refuseOtherCheckout(
  { host, built }: Session,
  { history }: Plan,
): Refusal | undefined {
  if (history === undefined) return undefined;
  const { dirname, resolve } = host.paths;
  const { name } = built.resolved.origins.placeOf([]).source;
  const program = host.realPath(name) ?? resolve(host.cwd, name);

  const folders = listDisks(history.wanted).filter(({ kind }) => kind === "folder");
  for (const { workload, path, source } of folders) {
    const old = listDisks(history.last).find(
      (disk) => disk.kind === "folder" && disk.workload === workload && disk.path === path,
    );
    if (old === undefined || old.source === source) continue;

    const [here, there] = withoutCommonEnd(source, old.source);
    if (!program.startsWith(`${here}/`)) continue;

    const otherProgram = there + program.slice(here.length);
    const step =
      host.kindOf(otherProgram) === "nothing"
        ? "To use that data, put its absolute path in the `data` line of the cluster file's `target compose` block."
        : `Run \`milvusc apply\` from ${pathWord(dirname(otherProgram))} instead.`;
    return {
      code: "data-left-behind",
      reason:
        `Milvus's data is in ${dirname(old.source)}, but this checkout would look in ${dirname(source)} ` +
        "and start without it",
      remedy: [step],
    };
  }
  return undefined;
}

/** `/a/shop/volumes` and `/a/feature/volumes` become `/a/shop` and `/a/feature`. */
function withoutCommonEnd(first: string, second: string): readonly [string, string] {
  const [left, right] = [first.split("/"), second.split("/")];
  while (left.length > 1 && left.at(-1) === right.at(-1)) {
    left.pop();
    right.pop();
  }
  return [left.join("/"), right.join("/")];
}
