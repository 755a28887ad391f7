/** Tries fixes in memory on each deployment that reads an edited file. */
import type { Edit } from "../../base/diagnostics/diagnostic.ts";
import { applyEdits } from "../../base/diagnostics/fix.ts";
import type { SourceFile } from "../../base/text/source.ts";
import type { LoadPlatform, Platform } from "../changes/platform.ts";
import type { CheckedDeployment } from "../check/checked.ts";
import { targetEntries } from "../targets.ts";
import {
  createStateReader,
  type Deployment,
  findSurroundings,
  isAffected,
  type State,
  type Texts,
} from "./deployments.ts";
import { Unfixable } from "./editor.ts";
import { refuseOverriddenImages } from "./overridden-images.ts";
import {
  findNewFinding,
  isSecurityRelease,
  proveFindingsGone,
  proveFitsOther,
  proveHarmless,
  type Trial,
} from "./proof.ts";
import { type Candidate, distinctEdits } from "./propose.ts";

/** A deployment that a fix may affect, as it is on the disk. */
export interface Subject {
  readonly deployment: Deployment;
  readonly original: State;
  readonly platform: Platform;
  stateWith(texts: Texts): State;
}

export interface Repository {
  readonly subjects: readonly Subject[];
  readonly kustomizations: readonly SourceFile[];
}

export async function readRepository(
  checked: readonly CheckedDeployment[],
  loadPlatform: LoadPlatform,
): Promise<Repository> {
  const { deployments, kustomizations } = await findSurroundings(checked);

  const subjects: Subject[] = [];
  for (const deployment of deployments) {
    const entry = targetEntries.find(({ name }) => name === deployment.reading.target);
    if (entry === undefined) continue;

    const stateWith = createStateReader(deployment);
    subjects.push({
      deployment,
      original: stateWith(new Map()),
      stateWith,
      platform: await loadPlatform(entry),
    });
  }
  return { subjects, kustomizations };
}

export function usesAny({ paths }: State, texts: Texts): boolean {
  return [...paths].some((path) => path !== undefined && texts.has(path));
}

/** Returns why these fixes of `owner` must not be applied, or undefined if they may. */
export function findObjection(
  owner: Subject,
  repository: Repository,
  texts: Texts,
  candidates: readonly Candidate[],
): string | undefined {
  if (hasOverlap(editsOf(candidates))) return "another fix edits the same place";

  const { subjects, kustomizations } = repository;
  const edited = editedTexts(owner.deployment, candidates);
  const newTexts = new Map([...texts, ...edited]);
  const trials: Trial[] = [];
  const affected = subjects.filter(
    (subject) => subject === owner || isAffected(subject.original, texts, newTexts),
  );
  for (const subject of affected) {
    const { deployment, stateWith, platform } = subject;
    const trial = { before: stateWith(texts), after: stateWith(newTexts), platform };
    trials.push(trial);
    try {
      proveHarmless(trial, candidates);
      if (subject === owner) {
        proveFindingsGone(trial, candidates);
        refuseOverriddenImages(
          trial,
          subjects.flatMap(({ original }) => original.views),
          kustomizations,
        );
      } else proveFitsOther(trial, owner.stateWith(newTexts));
    } catch (error) {
      if (!(error instanceof Unfixable)) throw error;
      return subject === owner ? error.message : `in ${titleOf(deployment)}, ${error.message}`;
    }
  }

  // Only a security release may add warnings. If there are any, the other fixes must also pass without it.
  const others = candidates.filter((candidate) => !isSecurityRelease(candidate));
  const isMixed = others.length > 0 && others.length < candidates.length;
  const hasNewWarning = isMixed && trials.some((trial) => findNewFinding(trial, others));
  return hasNewWarning ? findObjection(owner, repository, texts, others) : undefined;
}

export function editsOf(candidates: readonly Candidate[]): readonly Edit[] {
  return distinctEdits(candidates.map(({ fix }) => fix));
}

function hasOverlap(edits: readonly Edit[]): boolean {
  return edits.some(({ span }, index) =>
    edits
      .slice(0, index)
      .some(
        ({ span: other }) =>
          other.source.name === span.source.name &&
          other.start < span.end &&
          span.start < other.end,
      ),
  );
}

export function editedTexts({ run }: Deployment, candidates: readonly Candidate[]): Texts {
  const texts = new Map<string, string>();
  for (const [path, edits] of Map.groupBy(editsOf(candidates), ({ span }) =>
    run.sources.pathOf(span.source),
  )) {
    const source = edits[0]?.span.source;
    if (path && source) texts.set(path, applyEdits(source.text, edits));
  }
  return texts;
}

export function titleOf({ reading }: Deployment): string {
  return reading.files.map(({ source }) => source.name).join(" with ");
}
