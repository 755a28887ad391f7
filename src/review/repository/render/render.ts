/**
 * Runs the real Kustomize or Helm on the old and the new version (the two sides) of an overlay or chart, and compares
 * the outputs. A repository is untrusted, so the references of both sides are checked before any program starts.
 */

import { isSame } from "../../../base/fields.ts";
import { GitError, HostError, type Renderer, type RenderJob } from "../../../base/host/host.ts";
import { loadYaml } from "../../../view/yaml.ts";
import type { Difference } from "../../changes/difference.ts";
import type { Root } from "../inputs/input.ts";
import { compareTexts } from "../pipeline.ts";
import type { DiffPlan, Rendered, RenderRoot } from "../session.ts";
import { chartJob } from "./chart.ts";
import {
  type CheckedJob,
  NotRendered,
  RenderCopy,
  RenderFailure,
  type RenderSide,
} from "./copy.ts";
import { kustomizeJob } from "./kustomize.ts";
import { withoutNoise } from "./noise.ts";

export interface Rendering {
  readonly plan: DiffPlan;
  readonly renderer: Renderer;
  readonly old: RenderSide;
  readonly now: RenderSide;
}

export async function renderBoth(rendering: Rendering, root: RenderRoot): Promise<Rendered> {
  const { renderer, plan } = rendering;
  const notInstalled = { unavailable: `${root.tool} is not on the PATH` };
  if (root.onlyIfLoading && !renderer.has(root.tool)) return notInstalled;
  try {
    // The files are checked first, so that nobody is told to install a tool that would not be run on them.
    const jobs = jobsOf(rendering, root);
    if (!renderer.has(root.tool)) return notInstalled;
    const loaded = jobs.flatMap((job) => [...(job?.loaded ?? [])]);
    if (root.onlyIfLoading?.some((path) => loaded.includes(path)) === false)
      return { unavailable: "its files are unchanged" };
    const outputs = renderSides(renderer, jobs);
    return { differences: await compareRenders(plan, root, outputs), outputs, loaded };
  } catch (error) {
    return unavailableAfter(error);
  }
}

type Unavailable = Extract<Rendered, { unavailable: string }>;

/** Renders one side, for `check`. `loaded` has the absolute paths of the files that the tool was given. */
export function renderOne(
  renderer: Renderer,
  side: RenderSide,
  root: Root,
): { readonly output: string; readonly loaded: ReadonlySet<string> } | Unavailable {
  const { tool } = root;
  try {
    const job = jobOf(side, root);
    if (!renderer.has(tool)) return { unavailable: `${tool} is not on the PATH` };

    const result = renderer.run(job);
    if ("output" in result)
      return { output: withoutDefinitions(result.output), loaded: job.loaded };
    throw new RenderFailure(`\`${tool} ${job.words[0]}\` ${failures[result.failure]}`);
  } catch (error) {
    return unavailableAfter(error);
  }
}

/** Returns the absolute paths of the files that the tool would be given. Empty if it would not be started. */
export function filesToRender(side: RenderSide, root: Root): readonly string[] {
  try {
    return [...jobOf(side, root).loaded];
  } catch (error) {
    // This throws what is no reason to skip a render.
    unavailableAfter(error);
    return [];
  }
}

function jobOf(side: RenderSide, root: Root): CheckedJob {
  return root.tool === "helm"
    ? chartJob(side, root.folder, root)
    : kustomizeJob(side, root.folder, root.components);
}

function unavailableAfter(error: unknown): Unavailable {
  if (error instanceof NotRendered)
    return { unavailable: error.message, hasFailed: error instanceof RenderFailure };
  if (error instanceof HostError && !(error instanceof GitError))
    return { unavailable: "its files cannot be copied", hasFailed: true };
  throw error;
}

/** Prepares the tool's run for the old and the new side. A side that lacks the folder has no job. */
function jobsOf({ old, now }: Rendering, root: RenderRoot): readonly (CheckedJob | undefined)[] {
  const sides = [
    [old, root.oldFolder],
    [now, root.newFolder],
  ] as const;
  const has = (side: RenderSide, folder: string) => new RenderCopy(side).find(folder) !== undefined;
  if (root.tool === "kustomize")
    return sides.map(([side, folder]) =>
      has(side, folder)
        ? kustomizeJob(side, folder, ((side === old && root.oldArguments) || root).components)
        : undefined,
    );
  const [before, after] = sides.map(([side, folder]) =>
    has(side, folder)
      ? chartJob(side, folder, (side === old && root.oldArguments) || root)
      : undefined,
  );
  // If Git ignores the archives of dependencies, the old side uses those on the disk, which may be newer.
  const borrows = [...(before?.files.values() ?? [])].some(
    (file) =>
      "path" in file && !file.isInCommit && old.files !== old.disk && file.path.endsWith(".tgz"),
  );
  if (borrows && !isSame(versionsOf(before?.dependencies), versionsOf(after?.dependencies)))
    throw new NotRendered(
      "the old commit doesn't contain the archives of the chart's dependencies",
    );
  return [before, after];
}

function versionsOf(dependencies: unknown): unknown {
  const all = Array.isArray(dependencies) ? dependencies : [];
  return all.map((one) => [one?.name, one?.version, one?.repository]);
}

const failures = {
  failed: "failed",
  late: "timed out",
  long: "produced too much output",
} as const;

/** Renders both sides. If Helm's outputs differ, it renders them again, to tell the edit from random values. */
function renderSides(
  renderer: Renderer,
  jobs: readonly (RenderJob | undefined)[],
): readonly string[] {
  const renderAll = () =>
    jobs.map((job, index) => {
      if (job === undefined) return "";
      const result = renderer.run(job);
      if ("output" in result) return withoutDefinitions(result.output);
      const command = `${job.tool} ${job.words[0]}`;
      const side = index === 0 ? "old" : "new";
      throw new RenderFailure(`\`${command}\` ${failures[result.failure]} for the ${side} files`);
    });
  const first = renderAll();
  // With an empty old side, Milvus would look newly installed, and no loss of data would be reported.
  if (jobs[0] && first[0]?.trim() === "" && first[1] !== first[0])
    throw new NotRendered(`${jobs[0].tool} produced no output for the old files`);
  // Without plugins, Kustomize prints the same each time.
  if (first[0] === first[1] || !jobs.some((job) => job?.tool === "helm")) return first;
  const second = renderAll();
  const texts = withoutNoise(first.map((text, index) => [text, second[index] ?? ""]));
  if (texts === undefined)
    throw new RenderFailure("rendering the same files twice produced different objects");
  return texts;
}

/** Removes the CustomResourceDefinitions, which can be larger than all other objects and deploy nothing. */
function withoutDefinitions(output: string): string {
  return output
    .split(/^(?=---$)/m)
    .filter((document) => !/^kind: CustomResourceDefinition$/m.test(document))
    .join("");
}

async function compareRenders(
  plan: DiffPlan,
  { tool }: RenderRoot,
  texts: readonly string[],
): Promise<readonly Difference[]> {
  const name = "rendered.yaml";
  const unreadable = new RenderFailure(`the output of ${tool} cannot be read`);
  if (texts.some((text) => loadYaml({ name, text }).value === undefined)) throw unreadable;
  const [before, after] = texts.map((text) => new Map([[name, text]]));
  const { differences, errors } = await compareTexts(plan, before ?? new Map(), after ?? new Map());
  if (errors.length > 0) throw unreadable;
  if (differences.length === 0)
    throw new NotRendered(`the output of ${tool} doesn't contain Milvus`);
  return differences;
}
