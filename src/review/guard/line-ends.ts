/**
 * Plans the .gitattributes beside emitted scripts. Without that file, Git on Windows checks the scripts out with CRLF
 * line ends, and they do not run. It also marks data-check.yaml as generated, so that code review folds it.
 */
import type { Host } from "../../base/host/host.ts";
import { checkServicesName } from "../../ir/service-names.ts";
import { contentOf } from "../repository/files/sources.ts";
import type { FileState } from "./file-states.ts";

const heading = "# Written by milvusc, which leaves this file alone once you edit it.\n";

export interface GitAttributes {
  readonly files: readonly FileState[];
  /** Notes that tell the user which lines to add to a .gitattributes that milvusc may not overwrite. */
  readonly notes: string;
}

/** The .gitattributes beside each script that a build writes or removes. */
export function attributesFor(
  host: Host,
  folder: string,
  states: readonly FileState[],
): GitAttributes {
  const scripts = states.filter(
    ({ path, before, after = before }) =>
      after?.startsWith("#!") || host.paths.basename(path) === checkServicesName,
  );
  const files: FileState[] = [];
  let notes = "";
  for (const [place, own] of Map.groupBy(scripts, ({ path }) => path.replace(/[^/]*$/, ""))) {
    // Nothing happens unless a script changes, so a deleted .gitattributes does not come back at each build.
    if (!own.some(needsAttributes)) continue;
    const names = own.flatMap(({ path, after }) => (after ? path.slice(place.length) : []));
    const path = `${place}.gitattributes`;
    const full = host.paths.join(folder, path);
    const after = names.length === 0 ? undefined : heading + linesFor(names);
    const kind = host.kindOf(full);
    const before = contentOf(host, full);
    if (kind === "nothing") {
      if (after !== undefined) files.push({ path, state: "new", before, after });
    } else if (kind === "file" && isUntouched(before ?? "")) {
      if (after !== before?.replaceAll("\r\n", "\n"))
        files.push({ path, state: after === undefined ? "removed" : "changed", before, after });
    } else {
      const unprotected = names.filter(
        (name) => name !== checkServicesName && !keepsLf(before ?? "", name),
      );
      if (unprotected.length > 0)
        notes +=
          "note: to make Git keep LF line endings in the scripts, " +
          `add this to ${full}:\n${linesFor(unprotected, "  ")}`;
      const isNew = own.some(
        (file) => file.state === "new" && file.path === place + checkServicesName,
      );
      if (isNew && !before?.includes(checkServicesName))
        notes +=
          "note: to mark the new file as generated, add this to " +
          `${full}:\n${linesFor([checkServicesName], "  ")}`;
    }
  }
  return { files, notes };
}

function needsAttributes({ path, state }: FileState): boolean {
  if (path.endsWith(checkServicesName)) return state === "new" || state === "removed";
  return state !== "unchanged" && state !== "kept";
}

function linesFor(names: readonly string[], indent = ""): string {
  const ruleOf = (name: string): string =>
    name === checkServicesName ? "linguist-generated" : "text eol=lf";
  return names.map((name) => `${indent}/${name} ${ruleOf(name)}\n`).join("");
}

/** Whether milvusc wrote this .gitattributes, and nobody has edited it. */
export function isUntouched(text: string): boolean {
  const plain = text.replaceAll("\r\n", "\n");
  const names =
    plain.match(/(?<=^\/)(?:backup\.sh|data-check\.(?:sh|yaml)|standby\.py)(?= )/gm) ?? [];
  return plain === heading + linesFor(names);
}

/**
 * Whether a .gitattributes keeps LF in the file `name`. The last matching line decides. Only common patterns, such as
 * `*` and `*.sh`, are understood.
 */
function keepsLf(attributes: string, name: string): boolean {
  const alike = name.replace(/^[^.]*/, "*");
  const patterns = ["*", alike, `**/${alike}`, name, `/${name}`];
  const settings = attributes.split("\n").flatMap((line) => {
    const [pattern = "", ...words] = line.trim().split(/\s+/);
    return patterns.includes(pattern) ? words : [];
  });
  const last = settings.findLast((word) => /^(?:eol=\w+|-text|binary)$/.test(word));
  return last !== undefined && last !== "eol=crlf";
}
