/** Reads the old or the new side of `diff`, from the disk or a commit: programs, a YAML file, or a folder of YAML. */

import type { Diagnostic } from "../../../base/diagnostics/diagnostic.ts";
import type { Files } from "../../../base/host/host.ts";
import type { Load, SourceFile } from "../../../base/text/source.ts";
import type { Resolved } from "../../../ir/origins.ts";
import type { YamlFolder } from "../../changes/files/snapshot.ts";
import { isYaml } from "../../lint/diagnostics.ts";
import { phaseOf } from "../../program-codes.ts";
import { compile } from "../../programs.ts";
import { folderWith, readFolder } from "../files/folders.ts";
import { refuseEmptyPipes } from "../files/pipes.ts";
import { Sources } from "../files/sources.ts";
import type { DiffPlan, SideReader } from "../session.ts";
import { fileOptionsOf } from "./options.ts";

/** A side whose errors prevent the comparison. */
export interface Broken {
  readonly isOld: boolean;
  readonly errors: readonly Diagnostic[];
}

/** `names` are programs, one YAML file or one folder. Without any, the side is empty. */
export async function readSide(
  plan: DiffPlan,
  origin: SideReader,
  names: readonly string[],
): Promise<readonly Resolved[] | YamlFolder | Broken> {
  const { host, isOld } = origin;
  const [name] = names;
  if (name === undefined) return [];
  const { root } = plan;
  if (host.kindFollowingLinks(name) === "directory") {
    const folder = readFolder(host, name, root, plan.given);
    // `diff deploy cluster.mvs` means the output in deploy, even if the program lies there too.
    const isOutput = isOld && !plan.isAgainst;
    if (isOutput || !meansPrograms(host, folder))
      return await withFileOptions(plan, origin, folder);
  }
  const sources = new Sources(host, root);
  const files = sources.open(names);
  refuseEmptyPipes(host, files);
  const [first] = files;
  if (first === undefined || !isYaml(first))
    return (await compiled(files, sources, isOld, plan.cluster)).side;
  const texts = [{ path: host.paths.basename(name), text: first.text }];
  const folder = folderWith(host, host.paths.dirname(name), texts, root, plan.given);
  return await withFileOptions(plan, origin, { ...folder, isExplicitFileList: true });
}

/** A folder with programs, or without YAML files, stands for the programs below it. */
function meansPrograms(host: Files, { files, prefix }: YamlFolder): boolean {
  return files.length === 0 || host.list(prefix || ".").some((name) => name.endsWith(".mvs"));
}

async function withFileOptions(
  plan: DiffPlan,
  { projects }: SideReader,
  folder: YamlFolder,
): Promise<YamlFolder> {
  await projects.load(folder.prefix || ".");
  const choice = { projects, flags: plan.given, chosenBy: "only" } as const;
  return { ...folder, factsOf: (source) => fileOptionsOf(source, choice) };
}

/** Compiles programs into a side. The returned `texts` are those of the programs and of their imports. */
export async function compiled(
  files: readonly SourceFile[],
  sources: Sources,
  isOld: boolean,
  only?: string,
): Promise<{ readonly side: readonly Resolved[] | Broken; readonly texts: readonly string[] }> {
  const texts = files.map(({ text }) => text);
  const load: Load = (path, from) => {
    const file = sources.load(path, from);
    if ("name" in file) texts.push(file.text);
    return file;
  };
  const { resolved, diagnostics } = await compile(files, { files: load, only });
  // The old side is already deployed even if it breaks a rule, so only errors of syntax and meaning count there.
  const isFromRule = ({ code }: Diagnostic) => phaseOf(code) >= 2;
  const errors = [...sources.diagnostics, ...diagnostics].filter(
    (diagnostic) => diagnostic.severity === "error" && !(isOld && isFromRule(diagnostic)),
  );
  return { side: errors.length === 0 ? resolved : { isOld, errors }, texts };
}
