/** Finds the inputs (see input.ts) of containers: mounted files, Dockerfiles, and the arguments of a store. */

import { spanOf } from "../../../base/text/source.ts";
import { instructionsFor } from "../../../view/dockerfile.ts";
import type { Leaf } from "../../../view/leaves.ts";
import { get, textAt, type YamlNode } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import type { Workload } from "../../../view/view.ts";
import { keyWeight, minWeight, type Weight } from "../../changes/harmless.ts";
import type { Tree } from "../files/tree.ts";
import {
  entriesOf,
  fileInput,
  type Input,
  type InputEntry,
  patternOf,
  type Weigh,
} from "./input.ts";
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
  return inputs.filter(
    ({ files }) => !files.some((path) => read.has(path) || subject.emitted?.includes(path)),
  );
}

/** Files without settings: certificates and keys, notes, and what a container writes. */
const withoutSettings =
  /\.(?:crt|pem|key|md|log|txt|db|wal|meta)$|[\\/](?:\.git\w+|LOG[^\\/]*|[^\\/]*pass(?:word|wd)[^\\/]*)$/;

export function mountedInputs(tree: Tree, paths: readonly string[]): readonly Input[] {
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
  const leaves = instructionsOf(tree, file, target);
  const copied = leaves
    .filter(({ path, value }) => /^(?:COPY|ADD)$/.test(path[0] ?? "") && !value.includes("--from="))
    .flatMap(({ value }) =>
      value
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
  const entries = leaves.flatMap((leaf) => entriesOf([leaf], () => weighInstruction(leaf)));
  return [{ id: tree.idOf(file), files: [file], entries }, ...mountedInputs(tree, copied)];
}

function weighInstruction({ path, value }: Leaf): Weight {
  const [instruction = "", ...rest] = path;
  if (/^(?:LABEL|MAINTAINER|EXPOSE|HEALTHCHECK|USER|STOPSIGNAL|SHELL)$/.test(instruction))
    return "harmless";
  if (instruction === "RUN")
    return /^(?:apt|apt-get|apk|yum|dnf|pip3?|chmod|chown) /.test(value) && !value.includes(".yaml")
      ? "harmless"
      : "unknown";
  return keyWeight(rest.length > 0 ? rest : path);
}

function instructionsOf(tree: Tree, file: string, target: Target): readonly Leaf[] {
  const source = tree.source(file);
  if (source === undefined) return [];
  return instructionsFor(source.text, target).flatMap(({ name: instruction, text, start }) => {
    const at = spanOf(source, start, start + instruction.length);
    const pairs = /^(?:ENV|ARG)$/.test(instruction)
      ? [...text.matchAll(/(?<=^| )([\w.]{1,80})=("[^"]*"|\S*)/g)]
      : [];
    if (pairs.length === 0) return { path: [instruction], id: instruction, value: text, at };
    return pairs.map(([, name = "", value = ""]) => ({
      path: [instruction, name],
      id: `${instruction}/${name}`,
      value,
      at,
    }));
  });
}

export function entriesOfWorkload(leaves: readonly Leaf[], weigh?: Weigh): readonly InputEntry[] {
  const certificates = leaves.flatMap(({ id, value }) => {
    const [, name] = /\/volumes\/([^/]+)\/secret\/secretName$/.exec(id) ?? [];
    return name !== undefined && /tls|cert/.test(`${name} ${value}`) ? name : [];
  });
  const isCertificate = ({ id }: InputEntry): boolean =>
    certificates.includes(/\/volume(?:s|Mounts)\/([^/]+)\//.exec(id)?.[1] ?? "");
  return entriesOf(withFlagsAsKeys(leaves), weigh).map((entry) =>
    isCertificate(entry) ? { ...entry, weight: minWeight(entry.weight, "harmless") } : entry,
  );
}

const isArgument = ({ path }: Leaf): boolean => /^(?:args|command)$/.test(path.at(-1) ?? "");

/** The flags that always take a value. After any other flag, the next word may be a data folder. */
const takesValue = /^--(?:console-address|certs-dir|log-level)$/;

/**
 * Reads `--certs-dir /certs` as `--certs-dir=/certs`. The scheme of an address, and the program's own name in front
 * of the arguments, do not say where data is.
 */
function withFlagsAsKeys(leaves: readonly Leaf[]): readonly Leaf[] {
  return leaves.flatMap((leaf, index): readonly Leaf[] => {
    if (!isArgument(leaf)) return [leaf];
    const [before, after] = [leaves[index - 1], leaves[index + 1]];
    if (takesValue.test(leaf.value) && after?.id === leaf.id) return [];
    if (before?.id === leaf.id && takesValue.test(before.value))
      return [{ ...leaf, path: [...leaf.path, before.value], id: `${leaf.id}/${before.value}` }];
    if (leaf.value === "minio" && before?.id !== leaf.id) return [];
    return [{ ...leaf, value: leaf.value.replace(/^https:/, "http:") }];
  });
}
