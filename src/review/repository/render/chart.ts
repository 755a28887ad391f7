/**
 * Prepares a run of `helm template` on a chart of the repository. Each file that Helm would load is checked to be
 * inside the repository, and is added to the copy on which Helm runs. No dependency is ever fetched.
 */
import { get, itemsAt, textAt, type YamlNode } from "../../../view/node.ts";
import type { RenderArguments } from "../session.ts";
import {
  type CheckedJob,
  type CheckedPath,
  lineOf,
  NotRendered,
  RenderCopy,
  type RenderSide,
  yamlOf,
} from "./copy.ts";

export interface ChartJob extends CheckedJob {
  /** The dependencies in Chart.yaml. */
  readonly dependencies: unknown;
}

/** Limits the nesting of dependencies, because a chart may depend on itself. */
const deepest = 8;

export function chartJob(side: RenderSide, folder: string, root: RenderArguments): ChartJob {
  const copy = new RenderCopy(side);
  const dependencies = addChart(copy, folder, "chart", 0);
  const { paths } = side.disk;
  const values = (root.valueFiles ?? []).flatMap((path, index) => {
    const entry = path.includes("://")
      ? copy.follow(folder, path, "a values file")
      : copy.find(paths.join(folder, path), "a values file");
    if (entry?.kind !== "file" || root.areFilesInline) return [];
    // The file is renamed in the copy, because Helm would split its real name at a comma.
    copy.add(entry, `values-${index}.yaml`);
    return `--values=values-${index}.yaml`;
  });
  const inline = (root.inlineValues ?? []).map((text, index) => {
    copy.write(`inline-${index}.yaml`, text);
    return `--values=inline-${index}.yaml`;
  });
  // As Argo CD does, this escapes each comma outside of a list in braces.
  const parameters = (root.parameters ?? []).map(({ name, value, isString }) => {
    const escaped = /^\{.*\}$/s.test(value) ? value : value.replace(/(?<!\\),/g, "\\,");
    return `--set${isString ? "-string" : ""}=${name}=${escaped}`;
  });
  // Helm fetches the URLs in a values.schema.json. The copy omits these files, but an archive may contain one.
  const hasArchive = [...copy.files.keys()].some((path) => path.endsWith(".tgz"));
  const words = [
    ...["template", validNameOr(root.release, "release"), "./chart", "--skip-tests"],
    `--namespace=${validNameOr(root.namespace, "default")}`,
    ...(hasArchive ? ["--skip-schema-validation"] : []),
    ...values,
    ...inline,
    ...parameters,
  ];
  return {
    tool: "helm",
    words,
    files: copy.files,
    loaded: copy.loaded,
    dependencies: dependencies?.value,
  };
}

/** Replaces a missing or invalid name, such as `{{ name }}`, with a standard name that Helm accepts. */
function validNameOr(written: string | undefined, standard: string): string {
  return written !== undefined && /^[a-z0-9][a-z0-9.-]*$/.test(written) ? written : standard;
}

/** Adds a chart and its local dependencies to the copy, at the path `as`. Returns its `dependencies` list. */
function addChart(
  copy: RenderCopy,
  folder: string,
  as: string,
  depth: number,
): YamlNode | undefined {
  const { paths } = copy.side.disk;
  const [chart, requirements] = ["Chart.yaml", "requirements.yaml"].map((name) =>
    copy.find(paths.join(folder, name)),
  );
  if (chart === undefined) throw new NotRendered(`${folder} has no Chart.yaml`);
  if (depth > deepest) throw new NotRendered(`${chart.path} depends on itself`);
  addFolder(copy, { ...chart, path: folder, kind: "directory" }, as);
  const dependencies = get(yamlOf(requirements ?? chart).documents[0], "dependencies");
  for (const dependency of itemsAt(dependencies)) {
    const [name = "", repository = ""] = ["name", "repository"].map((key) =>
      textAt(dependency, key),
    );
    const referrer = lineOf(dependency.at);
    if (!/^\w[\w.-]*$/.test(name))
      throw new NotRendered(`the chart name at ${referrer} isn't valid`);
    const own = `${as}/charts/${name}`;
    if (repository.startsWith("file://")) {
      const source = copy.follow(folder, repository.slice("file://".length), referrer);
      // The dependency's folder is used instead of its archive, which may be outdated.
      for (const path of archivesOf(copy, own)) copy.files.delete(path);
      addChart(copy, source.path, own, depth + 1);
    } else if (!copy.files.has(`${own}/Chart.yaml`) && archivesOf(copy, own).length === 0)
      throw new NotRendered(
        `${referrer} refers to a remote chart. Run \`helm dependency build\` first`,
      );
  }
  return dependencies;
}

function archivesOf({ files }: RenderCopy, chart: string): readonly string[] {
  return [...files.keys()].filter(
    (path) => path.startsWith(chart) && /^-v?\d[^/]*\.tgz$/.test(path.slice(chart.length)),
  );
}

function addFolder(copy: RenderCopy, { path, files }: CheckedPath, as: string): void {
  const { disk } = copy.side;
  // `helm dependency build` writes archives that Git usually ignores.
  const local = disk.kindOf(path) === "directory" ? disk.list(path) : [];
  const names = [...files.list(path), ...local.filter((name) => /^charts$|\.tgz$/.test(name))];
  for (const name of new Set(names)) {
    if (name === ".git" || name === "values.schema.json") continue;
    const inner = disk.paths.join(path, name);
    const entry = copy.find(inner) ?? onlyOnDisk(copy, inner);
    if (entry?.kind === "directory") addFolder(copy, entry, `${as}/${name}`);
    else if (entry) copy.add(entry, `${as}/${name}`);
  }
}

/** Finds a folder that only the disk has. A commit lacks charts/ if Git ignores all files in it. */
function onlyOnDisk({ side: { files, disk } }: RenderCopy, path: string): CheckedPath | undefined {
  return disk.kindOf(path) === "directory" ? { path, kind: "directory", files } : undefined;
}
