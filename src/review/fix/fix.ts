/** `check --fix-yaml`: proposes fixes, tries them in memory, and returns the new texts. It writes nothing. */

import { type Diagnostic, type Fix, invariant } from "../../base/diagnostics/diagnostic.ts";
import { isSame } from "../../base/fields.ts";
import { uniqueBy } from "../../base/text/lists.ts";
import type { View } from "../../view/view.ts";
import { isAtLeastRank } from "../changes/kind.ts";
import type { LoadPlatform } from "../changes/platform.ts";
import type { CheckedDeployment } from "../check/checked.ts";
import { mergeRepeats } from "../lint/clusters.ts";
import { findingsOf, type Texts } from "./deployments.ts";
import { withDependents } from "./guards.ts";
import { compareClusters, listReplaced } from "./proof.ts";
import {
  type Candidate,
  keyOfFinding,
  type Proposals,
  proposeFixes,
  type Skipped,
} from "./propose.ts";
import {
  editedTexts,
  editsOf,
  findObjection,
  type Repository,
  readRepository,
  type Subject,
  titleOf,
  usesAny,
} from "./trial.ts";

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

/** One fix can reveal a finding, or make another fix possible. */
const mostRounds = 10;

export async function fixYaml(
  checked: readonly CheckedDeployment[],
  loadPlatform: LoadPlatform,
  allowsUnsafe: boolean,
): Promise<FixedYaml> {
  const repository = await readRepository(checked, loadPlatform);
  const { subjects } = repository;
  const isWanted = ({ fix }: Candidate): boolean => fix.safe || allowsUnsafe;

  let texts: Texts = new Map();
  let lastRound: Proposals[] = [];
  const applied: Candidate[] = [];
  const originals = new Map<string | undefined, string>();
  for (let round = 0; round < mostRounds; round += 1) {
    lastRound = [];
    for (const deployment of checked) {
      const proved = findProvedFixes(deployment, repository, texts, isWanted);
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
    findProvedFixes(deployment, repository, texts, (candidate) => !isWanted(candidate)),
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
        reason: `its fix (${fix.title}) needs \`--unsafe-fixes\``,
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
  const repository = await readRepository(checked, loadPlatform);

  // Deployments that share a file share its findings. The first trial of a fix covers them all.
  const fixes = new Map<string, readonly Fix[]>();
  const isOpen = (finding: Diagnostic): boolean => !fixes.has(keyOfFinding(finding));
  // The safe fixes must hold without the others.
  for (const deployment of checked)
    for (const safe of [true, false]) {
      const { candidates } = findProvedFixes(
        deployment,
        repository,
        new Map(),
        ({ fix }) => fix.safe === safe,
        isOpen,
      );
      for (const { finding, fix } of candidates) fixes.set(keyOfFinding(finding), [fix]);
    }

  return findings.map((finding) => ({
    ...finding,
    fixes: fixes.get(keyOfFinding(finding)) ?? finding.fixes,
  }));
}

/** Returns fixes that can be applied together. Only if the whole set fails are they tried one by one. */
function findProvedFixes(
  deployment: CheckedDeployment,
  repository: Repository,
  texts: Texts,
  isWanted: (candidate: Candidate) => boolean,
  isOpen: (finding: Diagnostic) => boolean = () => true,
): Proposals {
  const owner = repository.subjects.find((subject) => subject.deployment === deployment);
  invariant(owner !== undefined, "each checked deployment is a subject");

  const state = owner.stateWith(texts);
  const reported = findingsOf(state).filter((finding) => !deployment.isAllowed(finding));
  const proposals = proposeFixes(
    deployment,
    state.views,
    mergeRepeats(reported, state.views[0]).filter(isOpen),
  );

  const wanted = proposals.candidates.filter(isWanted);
  const objectionTo = (candidates: readonly Candidate[]) =>
    findObjection(owner, repository, texts, candidates);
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
