/** `import --in-place`: turns the owner's Compose file into one that includes the emitted file. */

import { composeCommand } from "../../../../base/text/compose.ts";
import { withPatterns } from "../../../../base/text/gitignore.ts";
import { listed } from "../../../../base/text/lists.ts";
import { pathWord, shellWord } from "../../../../base/text/shell.ts";
import { redefinitionsOf } from "../../../../view/includes.ts";
import { entriesAt, get, type YamlNode } from "../../../../view/node.ts";
import { valueIn } from "../../../../view/project/env-files.ts";
import type { Obstacle } from "../../../import/draft.ts";
import type { Edit, EditedFile, EditRequest, OldFiles } from "../../../import/importer.ts";
import { obsoleteJobs, replacedWorkloads } from "../../../import/ledger.ts";
import { isYamlName } from "../../../import/plan.ts";
import { profileNamesOf } from "../profiles.ts";
import { staysBehind } from "./layout.ts";
import { LineEditor } from "./lines.ts";
import { findHome, obstaclesToEdit } from "./obstacles.ts";
import { listCaveats, privateValues } from "./private-values.ts";
import { proveEdit, withPasswords } from "./proof.ts";
import { folderOf } from "./tree.ts";

/** Returns the files to write, in an order that leaves a valid project after each of them. */
export function editInPlace(request: EditRequest): Edit | readonly Obstacle[] {
  const { before, after, files, folder } = request;
  const saved = request.tasks.flatMap(({ file }) => file ?? []);
  const emitted = [
    ...saved,
    ...request.emitted.map(({ path, text }) => ({ path: `${folder}/${path}`, text })),
  ];
  const obstacles = [
    ...obstaclesToEdit(before, after, files),
    ...filesInTheWay(emitted, files),
    ...ignoredFiles(emitted, files),
    ...privateValues(request),
    ...unsharedPasswords(request),
  ];
  if (obstacles.length > 0) return obstacles;

  const home = findHome(before, replacedWorkloads(before, after));
  const edited = before.files.flatMap(({ source, documents: [document] }, index) => {
    const text = document && editDocument(document, index === home, request);
    const path = files.old[index];
    return path === undefined || text === undefined || text === source.text
      ? []
      : { path, text, replaces: source.text, copy: copyNameOf(path, source.text, files) };
  });
  const proof = proveEdit(request, [...emitted, ...edited]);
  if (proof.obstacles.length > 0) return proof.obstacles;

  // The old file may hold passwords.
  const copies = edited.map(({ copy, path, replaces }) => ({
    path: copy,
    text: replaces,
    copyOf: path,
    isPrivate: true,
  }));
  const up = upCommand(request);
  const restores = edited.map(({ copy, path }) => `cp ${pathWord(copy)} ${pathWord(path)}`);
  const moved =
    "passwords will move to .env, which Git ignores, so copy them to your other checkouts";
  const folded = files.old.slice(home + 1, before.files.length);
  const includers = request.includers.map(({ path }) => path);
  const choice =
    "replace YOUR-FILE with the file that you start Milvus with: " +
    `${[files.old[0], ...includers].join(", ")}`;
  const unset = `set ${listed(proof.unset)}, because Compose will now fail without a value`;
  return {
    files: [...privateFiles(request), ...copies, ...emitted, ...edited],
    changes: [
      ...listCaveats(request),
      ...obsoleteJobs(before, after).map(
        ({ name }) =>
          `the service ${name} is removed, because the generated file sets the data folder's owner where that's needed`,
      ),
      ...saved.map(({ path }) => `the embedded etcd will read ${path} instead of \`configs\``),
      ...folded.map(
        (name) => `the Milvus settings in ${name} will apply even if you don't pass that file`,
      ),
      ...(proof.clashing ?? []).map(
        (name) =>
          `${name} is treated as a separate deployment, so don't pass it with -f together with this file`,
      ),
      ...(request.assignments.length > 0 ? [moved] : []),
    ],
    tasks: [
      ...(proof.unset.length > 0 ? [{ what: unset }] : []),
      ...(includers.length > 1 ? [{ what: choice }] : []),
    ],
    forward: up,
    back: [...restores, up].join(" && "),
  };
}

function editDocument(document: YamlNode, isHome: boolean, request: EditRequest): string {
  const { before, after, folder } = request;
  const editor = new LineEditor(document);
  const replaced = [...replacedWorkloads(before, after), ...obsoleteJobs(before, after)];
  editor.remove(
    "services",
    replaced.map(({ name }) => name),
  );

  // The emitted file declares these too, in other words, which Compose 2 refuses. The proof compares their meaning.
  const redefined = isHome ? redefinitionsOf(document, after.root) : [];
  const networks = redefined.filter(({ section }) => section === "networks").map(({ key }) => key);
  const volumes = isHome ? entriesAt(after.root, "volumes").map(([key]) => key) : [];
  for (const [section, keys] of Object.entries({ volumes, networks }))
    if (editor.isBlock(section)) editor.remove(section, keys);

  if (isHome) {
    const [include, path] = [get(document, "include"), `${folder}/compose.yaml`];
    for (const caveat of listCaveats(request)) editor.addComment(`Note: ${caveat}.`, include);
    if (include === undefined) editor.addField(`include: [${path}]`);
    else editor.addItem(include, path);
  } else if (editor.isEmpty) editor.addField("services: {}");
  return editor.text;
}

/** Returns the files that give the project's `.env` the passwords, and keep them and the copies out of Git. */
function privateFiles({ assignments, files }: EditRequest): readonly EditedFile[] {
  const [ignored, env] = [files.read(".gitignore"), files.read(".env")];
  const filled = withPasswords(env, assignments);
  const patterns = ["/*.before-import*", ...(filled === env ? [] : ["/.env"])];
  const isUnreadable = ignored === undefined && files.exists(".gitignore");
  const text = isUnreadable ? undefined : withPatterns(ignored, patterns);

  return [
    ...(text === undefined ? [] : [{ path: ".gitignore", text, replaces: ignored }]),
    ...(filled === undefined || filled === env
      ? []
      : [{ path: ".env", text: filled, replaces: env, isPrivate: true }]),
  ];
}

/** A password that moves to `.env` is missing in every clone, where Compose would then refuse the whole project. */
function unsharedPasswords({ assignments, files, tasks }: EditRequest): Obstacle[] {
  const { checkout, old, exists, read } = files;
  if (assignments.length === 0) return [];

  const span = tasks.find(({ assignment }) => assignment)?.span;
  if (checkout.isTracked(old[0] ?? "")) {
    const help =
      "Use a single environment variable without a default for the whole value, and set it in .env.";
    return [
      { what: "the cluster file can't preserve this password for other checkouts", span, help },
    ];
  }

  const isUnfit = checkout.isTracked(".env") || (exists(".env") && read(".env") === undefined);
  const help = "Make .env readable, and run `git rm --cached .env` if Git tracks it.";
  return isUnfit ? [{ what: "milvusc can't move this password into .env", span, help }] : [];
}

function ignoredFiles(emitted: readonly EditedFile[], files: OldFiles): Obstacle[] {
  return emitted
    .filter(({ path }) => isYamlName(path) && staysBehind(path, files))
    .map(({ path }) => ({
      what: `Git ignores ${path}, which every clone would need`,
      span: undefined,
      help: `Narrow the pattern that \`git check-ignore -v ${path}\` shows.`,
    }));
}

function filesInTheWay(emitted: readonly EditedFile[], files: OldFiles): Obstacle[] {
  return emitted
    .filter(({ path, text }) => files.exists(path) && files.read(path) !== text)
    .map(({ path }) => ({
      what: `${path} already exists, and differs from what this cluster file generates`,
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

/** Returns the command that starts Milvus as before. The file that includes the edited one decides the project. */
function upCommand({ files, given, includers, before, after }: EditRequest): string {
  const { old, overrides, mainFiles, exists } = files;
  const [includer, another] = includers;
  const paths = includer === undefined ? old : [includer.path];
  const home = folderOf(paths[0]);
  const isFound =
    paths[0] === mainFiles.map((name) => home + name).find(exists) &&
    paths.slice(1).every((name) => overrides.includes(name));
  const named = another
    ? ["YOUR-FILE"]
    : isFound
      ? []
      : paths.map((path) => path.slice(home.length));

  const active = valueIn(files.read(`${home}.env`), "COMPOSE_PROFILES")?.split(",") ?? [""];
  const profiles = [...active];
  for (const names of replacedWorkloads(before, after).map(profileNamesOf))
    if (!names.some((name) => profiles.includes(name))) profiles.push(...names.slice(0, 1));
  const options = profiles.length > active.length ? profiles.filter(Boolean) : [];

  const command = [
    composeCommand({ project: given.place?.project, files: named }),
    ...options.map((name) => `--profile ${shellWord(name)}`),
    "up -d",
  ].join(" ");
  return home === "" || another ? command : `cd ${pathWord(home)} && ${command}`;
}
