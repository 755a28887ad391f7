/** `import --in-place`: turns the owner's Compose file into one that includes the emitted file. */

import { composeCommand } from "../../../../base/text/compose.ts";
import { listed } from "../../../../base/text/lists.ts";
import { pathWord } from "../../../../base/text/shell.ts";
import { splitAtColons } from "../../../../compiler/project/variables.ts";
import { redefinitionsOf } from "../../../../compiler/read/includes.ts";
import { entriesAt, get, itemsAt, textAt, type YamlNode } from "../../../../compiler/read/node.ts";
import { currentText } from "../../../../compiler/read/value.ts";
import type { Workload } from "../../../../compiler/read/view.ts";
import type { Obstacle } from "../../../import/draft.ts";
import type { Edit, EditedFile, EditRequest, OldFiles } from "../../../import/importer.ts";
import { replacedWorkloads } from "../../../import/ledger.ts";
import { LineEditor } from "./lines.ts";
import { obstaclesToEdit } from "./obstacles.ts";
import { proveEdit } from "./proof.ts";

/** Returns the files to write, in an order that leaves a valid project after each of them. */
export function editInPlace(request: EditRequest): Edit | readonly Obstacle[] {
  const { before, after, files, folder } = request;
  const emitted = request.emitted.map(({ path, text }) => ({ path: `${folder}/${path}`, text }));
  const obstacles = [...obstaclesToEdit(before, after, files), ...filesInTheWay(emitted, files)];
  if (obstacles.length > 0) return obstacles;

  const edited = before.files.flatMap(({ source, documents: [document] }, index) => {
    const text = document && editDocument(document, index === 0, request);
    const path = files.old[index];
    return path === undefined || text === undefined || text === source.text
      ? []
      : { path, text, replaces: source.text, copy: copyNameOf(path, source.text, files) };
  });
  const passwords = passwordFiles(request);
  const proof = proveEdit(request, [...emitted, ...passwords, ...edited]);
  if (proof.obstacles.length > 0) return proof.obstacles;

  // The old file may hold passwords.
  const copies = edited.map(({ copy, replaces }) => ({
    path: copy,
    text: replaces,
    isPrivate: true,
  }));
  const up = `${composeOf(files)} up -d`;
  const restores = edited.map(({ copy, path }) => `cp ${pathWord(copy)} ${pathWord(path)}`);
  const moved = `passwords are now in ${folder}/.env, which Git ignores: copy it to other checkouts`;
  const unset = `set ${listed(proof.unset)}: Compose now stops without a value`;
  return {
    files: [...ignoreCopies(files), ...copies, ...emitted, ...passwords, ...edited],
    changes: passwords.length > 0 ? [moved] : [],
    tasks: proof.unset.length > 0 ? [{ what: unset }] : [],
    forward: up,
    back: [...restores, up].join(" && "),
  };
}

function editDocument(document: YamlNode, isMain: boolean, request: EditRequest): string {
  const { before, after, folder } = request;
  const editor = new LineEditor(document);
  const replaced = replacedWorkloads(before, after);
  editor.remove(
    "services",
    replaced.map(({ name }) => name),
  );

  // The emitted file declares these too, in other words, which Compose 2 refuses. The proof compares their meaning.
  const redefined = isMain ? redefinitionsOf(document, after.root) : [];
  for (const section of ["volumes", "networks"].filter((name) => editor.isBlock(name)))
    editor.remove(section, [
      ...redefined.filter((entry) => entry.section === section).map(({ key }) => key),
      ...(section === "volumes" ? unusedVolumes(replaced, request) : []),
    ]);

  if (isMain) {
    const [include, path] = [get(document, "include"), `${folder}/compose.yaml`];
    if (get(before.root, "name") === undefined)
      editor.addField(`name: ${plainOrQuoted(currentText(before.place.project))}`);
    if (include === undefined) editor.addField(`include: [${path}]`);
    else editor.addItem(include, path);
  } else if (editor.isEmpty) editor.addField("services: {}");
  return editor.text;
}

/** YAML would take some project names for a number or a boolean. */
function plainOrQuoted(name: string): string {
  const isPlain =
    /^[a-z][\w-]*$/.test(name) && !/^(?:true|false|null|yes|no|on|off|y|n)$/.test(name);
  return isPlain ? name : JSON.stringify(name);
}

/** Returns the volumes that only the removed services mount. One with options stays, as the record of them. */
function unusedVolumes(replaced: readonly Workload[], { before, variants }: EditRequest): string[] {
  const keysOf = ({ node }: Workload): string[] =>
    itemsAt(node, "volumes").flatMap(
      (mount) => textAt(mount, "source") ?? splitAtColons(textAt(mount) ?? "")[0] ?? [],
    );
  const others = [...before.workloads, ...before.neighbours].filter(
    (service) => !replaced.includes(service),
  );
  const isUsed = (key: string): boolean =>
    [...others.flatMap(keysOf), ...variants.map(({ text }) => text)].some((text) =>
      text.split(/[^\w.-]+/).some((name) => name.replace(/^-/, "") === key),
    );
  const hasOptions = (key: string): boolean =>
    entriesAt(before.root, "volumes", key).some(
      ([field, { value }]) => !["name", "external"].includes(field) && value !== "local",
    );

  return replaced.flatMap(keysOf).filter((key) => !isUsed(key) && !hasOptions(key));
}

/** The variables of an included file come from the `.env` beside it, unless the including project sets them. */
function passwordFiles({ assignments, files, folder }: EditRequest): readonly EditedFile[] {
  const lines = assignments.map(({ name, text }) => {
    const escaped = text.replace(/["\\$]/g, "\\$&").replaceAll("\n", "\\n");
    return /['\\\n]/.test(text) ? `${name}="${escaped}"\n` : `${name}='${text}'\n`;
  });
  if (lines.length === 0 || files.exists(`${folder}/.env`)) return [];

  const ignored = files.read(`${folder}/.gitignore`);
  return [
    { path: `${folder}/.gitignore`, text: `/.env\n${ignored ?? ""}`, replaces: ignored },
    { path: `${folder}/.env`, text: [...new Set(lines)].join(""), isPrivate: true },
  ];
}

function filesInTheWay(emitted: readonly EditedFile[], files: OldFiles): Obstacle[] {
  return emitted
    .filter(({ path, text }) => files.exists(path) && files.read(path) !== text)
    .map(({ path }) => ({
      what: `${path} exists already, and is not what this program emits`,
      span: undefined,
      help: "Update it with `milvusc build`, or remove it. Then import again.",
    }));
}

/** The name does not end in `.yml`, so that no tool takes the copy for a deployment. */
function copyNameOf(path: string, text: string, files: OldFiles): string {
  let copy = `${path}.before-import`;
  for (let count = 2; files.exists(copy) && files.read(copy) !== text; count += 1)
    copy = `${path}.before-import-${count}`;
  return copy;
}

/** Returns the `.gitignore` that keeps the copies, with their passwords, out of the next commit. */
function ignoreCopies({ exists, read }: OldFiles): readonly EditedFile[] {
  const [path, pattern] = [".gitignore", "/*.before-import*"];
  const replaces = read(path);
  const old = replaces ?? "";
  const isUnreadable = replaces === undefined && exists(path);
  if (isUnreadable || old.includes(pattern)) return [];

  const separator = old === "" || old.endsWith("\n") ? "" : "\n";
  return [{ path, replaces, text: `${old}${separator}${pattern}\n` }];
}

function composeOf({ old, overrides, mainFiles, exists }: OldFiles): string {
  const isFound =
    old[0] === mainFiles.find(exists) && old.slice(1).every((name) => overrides.includes(name));
  return composeCommand({ files: isFound ? [] : old });
}
