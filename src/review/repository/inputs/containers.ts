/** Finds the inputs (see input.ts) of containers: mounted files, Dockerfiles, and what those copy. */

import { instructionsFor } from "../../../view/dockerfile.ts";
import { get, textAt, type YamlNode } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import type { Workload } from "../../../view/view.ts";
import type { Tree } from "../files/tree.ts";
import { fileInput, type Input, patternOf, textInput, textOfFile } from "./input.ts";
import { dialledNeighbours, type Subject } from "./subject.ts";

export function containerInputs(subject: Subject): readonly Input[] {
  const { tree, main, view, format, read } = subject;
  if (view === undefined || format !== "compose" || subject.emitted?.length === 0) return [];
  // The mounts of `view.workloads` are relative to the output folder, which may be above the Compose file.
  const base = tree.beside(main, view.folder.replace(/[^/]+/g, ".."));
  const data = view.stores.flatMap(({ disks, placement }) =>
    placement === "external" ? [] : disks.map(({ source }) => currentText(source)),
  );
  // A path starts at the file that has it, which may be an included one.
  const fileWith = ({ at }: YamlNode) => (subject.emitted ? main : tree.fileOf(at));
  const inputsOf = (workload: Workload, folder: string): readonly Input[] => {
    const mounted = workload.mounts.flatMap(({ kind, source }) => {
      const name = currentText(source);
      const file =
        get(view.root, "configs", name, "file") ?? get(view.root, "secrets", name, "file");
      if (kind === "file") return file ? tree.beside(fileWith(file), textAt(file) ?? "") : [];
      return kind === "folder" && !data.includes(name) ? tree.paths.resolve(folder, name) : [];
    });
    return [...mountedInputs(tree, mounted), ...buildInputs(tree, fileWith, workload)];
  };
  const servers = view.workloads.filter(
    ({ product, isTask }) => product && product !== "attu" && !isTask,
  );
  const inputs = [
    ...servers.flatMap((one) => inputsOf(one, base)),
    ...dialledNeighbours(view).flatMap((one) => inputsOf(one, tree.paths.dirname(main))),
  ];
  return inputs.filter(({ file }) => !read.has(file) && !subject.emitted?.includes(file));
}

/** Files without settings: certificates and keys, notes, and what a container writes. */
const withoutSettings =
  /\.(?:crt|pem|key|md|log|txt|db|wal|meta)$|[\\/](?:\.git\w+|LOG[^\\/]*|[^\\/]*pass(?:word|wd)[^\\/]*)$/;

function mountedInputs(tree: Tree, paths: readonly string[]): readonly Input[] {
  return paths
    .flatMap((path) =>
      tree.isFolder(path) ? tree.changedAt(path).filter(isSettingsName) : tree.changedAt(path),
    )
    .filter((path) => isSettingsName(path) || !withoutSettings.test(path))
    .map((path) => fileInput(tree, path));
}

function isSettingsName(path: string): boolean {
  return (
    /\.(?:ya?ml|conf|cfg|env|toml|ini|properties|sh|json)$/.test(path) &&
    !/[\\/]\.[^\\/]+[\\/]/.test(path.slice(-200))
  );
}

function buildInputs(
  tree: Tree,
  fileWith: (node: YamlNode) => string,
  { node }: Workload,
): readonly Input[] {
  const build = get(node, "build");
  if (build === undefined) return [];
  const context = tree.beside(fileWith(build), textAt(build) ?? textAt(build, "context") ?? ".");
  const file = tree.paths.resolve(context, textAt(build, "dockerfile") ?? "Dockerfile");
  return dockerfileInputs(tree, file, context, textAt(build, "target"));
}

type Target = Parameters<typeof instructionsFor>[1];

/** The instructions that build the target stage of a Dockerfile, and the files that they copy. */
export function dockerfileInputs(
  tree: Tree,
  file: string,
  context: string,
  target: Target,
): readonly Input[] {
  const instructions = instructionsFor(textOfFile(tree, file), target);
  const copied = instructions
    .filter(({ name, text }) => /^(?:COPY|ADD)$/.test(name) && !text.includes("--from="))
    .flatMap(({ text }) =>
      text
        .split(/[\s"[\],]+/)
        .filter((word) => word !== "" && !word.startsWith("--"))
        .slice(0, -1),
    )
    .flatMap((word) => {
      const path = tree.paths.resolve(context, word);
      const pattern = patternOf(tree.idOf(path));
      return word.includes("*")
        ? tree.changedAt(context).filter((one) => pattern.test(tree.idOf(one)))
        : path;
    });
  const text = instructions.map(({ name, text }) => `${name} ${text}`).join("\n");
  return [textInput(tree, file, text), ...mountedInputs(tree, copied)];
}
