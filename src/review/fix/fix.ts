/** `check --fix-yaml`: proposes fixes, tries them in memory, and returns the new texts. It writes nothing. */
import type { Diagnostic, Edit, Fix } from "../../base/diagnostics/diagnostic.ts";
import { applyEdits } from "../../base/diagnostics/fix.ts";
import { groupBy, uniqueBy } from "../../base/text/lists.ts";
import { once } from "../../base/text/once.ts";
import { isSame } from "../../compiler/read/fields.ts";
import type { View } from "../../compiler/read/view.ts";
import { isAtLeastRank } from "../changes/kind.ts";
import type { LoadPlatform, Platform } from "../changes/platform.ts";
import type { CheckedDeployment } from "../check/checked.ts";
import { mergeRepeats } from "../lint/clusters.ts";
import { targetEntries } from "../targets.ts";
import {
  type Deployment,
  findingsOf,
  readState,
  type State,
  type Texts,
  withDeploymentsAround,
} from "./deployments.ts";
import { Unfixable } from "./editor.ts";
import { withDependents } from "./guards.ts";
import {
  compareClusters,
  isSecurityRelease,
  listReplaced,
  proveFindingsGone,
  proveFitsOther,
  proveHarmless,
} from "./proof.ts";
import {
  type Candidate,
  distinctEdits,
  keyOfFinding,
  type Proposals,
  proposeFixes,
  type Skipped,
} from "./propose.ts";

export interface FixedYaml {
  readonly files: readonly { path: string; before: string | undefined; after: string }[];
  readonly applied: readonly Candidate[];
  readonly skipped: readonly Skipped[];
  /** The unsafe fixes that were not asked for, and passed their trial. */
  readonly remaining: readonly Fix[];
  /** The reason for each finding whose fix was skipped or not asked for. */
  readonly unfixed: readonly Skipped[];
  /** The checked clusters after the fixes. */
  readonly views: readonly View[];
  readonly restarts: readonly Restart[];
}

/** What happens to one deployment when the new files are applied. */
export interface Restart {
  readonly deployment: string;
  readonly replaced: readonly string[];
  readonly dependents: readonly string[];
  readonly isOutage: boolean;
}

/** A deployment that a fix may affect, as it is on the disk. */
interface Subject {
  readonly deployment: Deployment;
  readonly original: State;
  readonly platform: Platform;
  stateWith(texts: Texts): State;
}

/** One fix can reveal a finding, or make another fix possible. */
const mostRounds = 10;

export async function fixYaml(
  checked: readonly CheckedDeployment[],
  loadPlatform: LoadPlatform,
  allowsUnsafe: boolean,
): Promise<FixedYaml> {
  const subjects = await findSubjects(checked, loadPlatform);
  const isWanted = ({ fix }: Candidate): boolean => fix.safe || allowsUnsafe;

  let texts: Texts = new Map();
  let lastRound: Proposals[] = [];
  const applied: Candidate[] = [];
  const originals = new Map<string | undefined, string>();
  for (let round = 0; round < mostRounds; round += 1) {
    lastRound = [];
    for (const deployment of checked) {
      const proved = findProvedFixes(deployment, subjects, texts, isWanted);
      lastRound.push(proved);
      applied.push(...proved.candidates);

      for (const { span } of editsOf(proved.candidates)) {
        const path = deployment.run.sources.pathOf(span.source);
        if (!originals.has(path)) originals.set(path, span.source.text);
      }
      if (proved.candidates.length > 0)
        texts = new Map([...texts, ...editedTexts(deployment, proved.candidates)]);
    }
    if (lastRound.every(({ candidates }) => candidates.length === 0)) break;
  }

  const unsafeRound = checked.map((deployment) =>
    findProvedFixes(deployment, subjects, texts, (candidate) => !isWanted(candidate)),
  );
  const unwanted = unsafeRound.flatMap(({ candidates }) => candidates);
  const byFinding = ({ finding }: Candidate | Skipped): string => keyOfFinding(finding);
  return {
    files: [...texts].map(([path, after]) => ({ path, before: originals.get(path), after })),
    applied,
    skipped: uniqueBy(
      lastRound.flatMap(({ skipped }) => skipped),
      byFinding,
    ),
    remaining: uniqueBy(unwanted, byFinding).map(({ fix }) => fix),
    unfixed: [
      ...unwanted.map(({ finding, fix }) => ({
        finding,
        reason: `--unsafe-fixes would ${fix.title}`,
      })),
      ...[...lastRound, ...unsafeRound].flatMap(({ skipped }) => skipped),
    ],
    views: subjects
      .filter((subject) => checked.some((deployment) => deployment === subject.deployment))
      .flatMap(({ stateWith }) => stateWith(texts).views),
    restarts: subjects
      .filter(({ original }) => usesAny(original, texts))
      .map((subject) => restartOf(subject, texts)),
  };
}

/** Returns the findings with their fixes. Other tools apply these unchecked, so each has passed its trial. */
export async function withYamlFixes(
  findings: readonly Diagnostic[],
  checked: readonly CheckedDeployment[],
  loadPlatform: LoadPlatform,
): Promise<readonly Diagnostic[]> {
  const subjects = await findSubjects(checked, loadPlatform);

  // The safe fixes must hold without the others.
  const candidates = checked.flatMap((deployment) =>
    [true, false].flatMap(
      (safe) =>
        findProvedFixes(deployment, subjects, new Map(), ({ fix }) => fix.safe === safe).candidates,
    ),
  );
  const fixes = new Map(candidates.map(({ finding, fix }) => [keyOfFinding(finding), [fix]]));
  return findings.map((finding) => ({
    ...finding,
    fixes: fixes.get(keyOfFinding(finding)) ?? finding.fixes,
  }));
}

async function findSubjects(
  checked: readonly CheckedDeployment[],
  loadPlatform: LoadPlatform,
): Promise<readonly Subject[]> {
  const subjects: Subject[] = [];
  for (const deployment of await withDeploymentsAround(checked)) {
    const entry = targetEntries.find(({ name }) => name === deployment.reading.target);
    if (entry === undefined) continue;

    const original = readState(deployment, new Map());
    const stateWith = once(
      (texts: Texts): State => (usesAny(original, texts) ? readState(deployment, texts) : original),
    );
    subjects.push({ deployment, original, stateWith, platform: await loadPlatform(entry) });
  }
  return subjects;
}

function usesAny({ paths }: State, texts: Texts): boolean {
  return [...paths].some((path) => path !== undefined && texts.has(path));
}

/** Returns fixes that can be applied together. Only if the whole set fails are they tried one by one. */
function findProvedFixes(
  deployment: CheckedDeployment,
  subjects: readonly Subject[],
  texts: Texts,
  isWanted: (candidate: Candidate) => boolean,
): Proposals {
  const state =
    subjects.find((subject) => subject.deployment === deployment)?.stateWith(texts) ??
    readState(deployment, texts);
  const reported = findingsOf(state).filter((finding) => !deployment.isAllowed(finding));
  const proposals = proposeFixes(deployment, state.views, mergeRepeats(reported, state.views[0]));

  const wanted = proposals.candidates.filter(isWanted);
  const objectionTo = (candidates: readonly Candidate[]) =>
    findObjection(deployment, subjects, texts, candidates);
  if (wanted.length === 0 || objectionTo(wanted) === undefined)
    return { candidates: wanted, skipped: proposals.skipped };

  const [candidates, skipped]: [Candidate[], Skipped[]] = [[], [...proposals.skipped]];
  for (const candidate of wanted) {
    const reason = objectionTo([...candidates, candidate]);
    if (reason === undefined) candidates.push(candidate);
    else skipped.push({ finding: candidate.finding, reason });
  }
  return { candidates, skipped };
}

/** Returns why these fixes must not be applied, after a trial on each deployment that reads an edited file. */
function findObjection(
  owner: CheckedDeployment,
  subjects: readonly Subject[],
  texts: Texts,
  candidates: readonly Candidate[],
): string | undefined {
  if (hasOverlap(editsOf(candidates))) return "another fix edits the same place";

  // A security release may add warnings, so the other fixes must also pass without it.
  const others = candidates.filter((candidate) => !isSecurityRelease(candidate));
  const isMixed = others.length > 0 && others.length < candidates.length;
  const objection = isMixed && findObjection(owner, subjects, texts, others);
  if (objection) return objection;

  const edited = editedTexts(owner, candidates);
  const newTexts = new Map([...texts, ...edited]);
  for (const { deployment, original, stateWith, platform } of subjects) {
    if (!usesAny(original, edited)) continue;

    const trial = { before: stateWith(texts), after: stateWith(newTexts), platform };
    try {
      proveHarmless(trial, candidates);
      if (deployment === owner) proveFindingsGone(trial, candidates);
      else proveFitsOther(trial, readState(owner, newTexts));
    } catch (error) {
      if (!(error instanceof Unfixable)) throw error;
      return deployment === owner ? error.message : `in ${titleOf(deployment)}, ${error.message}`;
    }
  }
  return undefined;
}

function editsOf(candidates: readonly Candidate[]): readonly Edit[] {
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

function editedTexts({ run }: Deployment, candidates: readonly Candidate[]): Texts {
  const texts = new Map<string, string>();
  for (const [path, edits] of groupBy(editsOf(candidates), ({ span }) =>
    run.sources.pathOf(span.source),
  )) {
    const source = edits[0]?.span.source;
    if (path && source) texts.set(path, applyEdits(source.text, edits));
  }
  return texts;
}

function titleOf({ reading }: Deployment): string {
  return reading.files.map(({ source }) => source.name).join(" with ");
}

function restartOf({ deployment, original, stateWith, platform }: Subject, texts: Texts): Restart {
  const after = stateWith(texts);
  const clusters = compareClusters({ before: original, after, platform });
  const neighbours = clusters.flatMap(({ comparison }) =>
    comparison.after.neighbours.filter(({ name, definition }) => {
      const old = comparison.before.neighbours.find((neighbour) => neighbour.name === name);
      return !isSame(old?.definition, definition);
    }),
  );
  const replaced = [
    ...new Set([...clusters.flatMap(listReplaced), ...neighbours.map(({ name }) => name)]),
  ];
  const affected = new Set(after.views.flatMap((view) => [...withDependents(view, replaced)]));
  return {
    deployment: titleOf(deployment),
    replaced,
    dependents: [...affected].filter((name) => !replaced.includes(name)),
    isOutage: clusters.some(({ changes }) =>
      changes.some(({ rank }) => isAtLeastRank(rank, "outage")),
    ),
  };
}
