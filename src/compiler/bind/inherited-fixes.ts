/**
 * A fix belongs to the cluster that has the finding. A rule edits a value where it is written, which may be a template.
 * Such an edit stays only if each cluster that it changes asks for that change. Otherwise it moves into the child, or
 * is not offered.
 */
import {
  type Diagnostic,
  type Edit,
  type Fix,
  isError,
} from "../../base/diagnostics/diagnostic.ts";
import { uniqueBy } from "../../base/text/lists.ts";
import { once } from "../../base/text/once.ts";
import { type Span, spanInFile, textOfSpan } from "../../base/text/source.ts";
import type * as ast from "../syntax/ast.ts";
import { printPath, setStatements, withoutEqualEnds } from "../syntax/edit.ts";
import { clusterAt } from "../syntax/find.ts";
import { effectOf } from "./effects.ts";
import { type BoundCluster, listDeclarations } from "./program.ts";

/** Each comparison binds a cluster again. If more clusters than this need one, the edit counts as unwanted. */
const mostComparisons = 20;

/**
 * Returns the diagnostics with only such fixes. `clusters` are those of the checked files, with their templates.
 * `hasFaulty` says that `--cluster` hides the errors of another cluster.
 */
export function withOwnFixes(
  diagnostics: readonly Diagnostic[],
  clusters: readonly BoundCluster[],
  hasFaulty = false,
): readonly Diagnostic[] {
  if (clusters.every(({ lineage }) => lineage.parent === undefined))
    return diagnostics.map(withoutCluster);

  const family = new Family(clusters, diagnostics, hasFaulty || diagnostics.some(isInHeader));
  const byName = new Map(clusters.map((cluster) => [cluster.nameSpan, cluster]));
  return joinEqualFindings(
    diagnostics.map((finding) => {
      const owner = finding.cluster && byName.get(finding.cluster);
      return owner ? confineFixes(finding, owner, family) : finding;
    }),
  ).map(withoutCluster);
}

/** Such an error, as in a misspelt mode or parent, may hide that a cluster uses a template. */
function isInHeader(finding: Diagnostic): boolean {
  const { primary, cluster } = finding;
  const first = clusterAt(primary)?.entries[0];
  return isError(finding) && !cluster && (first === undefined || primary.end <= first.span.start);
}

function withoutCluster({ cluster: _, ...finding }: Diagnostic): Diagnostic {
  return finding;
}

function confineFixes(finding: Diagnostic, owner: BoundCluster, family: Family): Diagnostic {
  const { code, labels } = finding;
  const isHarmless = (fix: Fix): boolean => family.findBystander(code, fix) === undefined;

  const fixes = finding.fixes.flatMap((fix) => {
    if (isHarmless(fix) && (fix.safe || !family.mayReachOthers(fix, owner))) return fix;
    const moved = moveInto(owner, fix);
    return moved && isHarmless(moved) ? moved : [];
  });
  if (fixes.length > 0) return { ...finding, fixes };

  // Whoever follows the help by hand must know it too.
  const bystander = finding.fixes[0] && family.findBystander(code, finding.fixes[0]);
  const message = `fixing this for "${owner.name}" would also change cluster "${bystander?.name}"`;
  const added = bystander ? [{ span: bystander.nameSpan, message }] : [];
  return { ...finding, fixes, labels: [...labels, ...added] };
}

/** Returns the fix as statements of the cluster's own body. Undefined if none have its effect, as for a removal. */
function moveInto(cluster: BoundCluster, fix: Fix): Fix | undefined {
  const { name, lineage } = cluster;
  if (fix.edits.every((edit) => clusterAt(edit.span) === lineage.declaration)) return undefined;

  const { summary, statements } = effectOf(fix.edits, cluster);
  const { span } = lineage.declaration;
  const own = { name: span.source.name, text: textOfSpan(span) };
  const edits = [
    withoutEqualEnds(span, setStatements(own, name, uniqueBy(statements, printPath)).text),
  ];

  const hasSameEffect = summary !== "" && effectOf(edits, cluster).summary === summary;
  return hasSameEffect
    ? { ...fix, title: `${fix.title} in the child cluster`, writes: undefined, edits }
    : undefined;
}

/** Knows who inherits from whom, and which fixes each cluster asks for. */
class Family {
  readonly #checked: ReadonlySet<ast.Cluster>;
  readonly #findings: ReadonlyMap<Span | undefined, readonly Diagnostic[]>;
  /** For each declaration, the deployed clusters that have its statements. */
  readonly #users = new Map<ast.Cluster, BoundCluster[]>();
  readonly #bystanders = new Map<string, BoundCluster | undefined>();
  readonly #isIncomplete: boolean;

  constructor(
    clusters: readonly BoundCluster[],
    diagnostics: readonly Diagnostic[],
    isIncomplete: boolean,
  ) {
    this.#isIncomplete = isIncomplete;
    this.#checked = new Set(clusters.map(({ lineage }) => lineage.declaration));
    this.#findings = Map.groupBy(diagnostics, ({ cluster }) => cluster);

    // A child whose mode is misspelt looks like a template.
    const isUser = ({ mode, lineage }: BoundCluster) =>
      mode !== undefined || (isIncomplete && lineage.parent !== undefined);
    for (const cluster of clusters.filter(isUser))
      for (const declaration of listDeclarations(cluster)) {
        const users = this.#users.get(declaration) ?? [];
        users.push(cluster);
        this.#users.set(declaration, users);
      }
  }

  /** Returns whether a fix edits a template that may have unknown children: in other files, or with errors. */
  mayReachOthers(fix: Fix, { lineage }: BoundCluster): boolean {
    return listEdited(fix).some(
      (declaration) =>
        !this.#checked.has(declaration) ||
        (this.#isIncomplete && declaration !== lineage.declaration),
    );
  }

  /** Returns a cluster that the fix would change, although that cluster does not ask for the change. */
  findBystander(code: string, fix: Fix): BoundCluster | undefined {
    const key = `${code} ${fix.obstacle} ${keyOfFix(fix)}`;
    if (this.#bystanders.has(key)) return this.#bystanders.get(key);

    const bystander = listEdited(fix)
      .flatMap((declaration) => this.#users.get(declaration) ?? [])
      .filter(
        (user) => !this.#fixesOf(user, code, fix).some((own) => keyOfFix(own) === keyOfFix(fix)),
      )
      .find((user, _, users) => users.length > mostComparisons || !this.#accepts(user, code, fix));
    this.#bystanders.set(key, bystander);
    return bystander;
  }

  #accepts(cluster: BoundCluster, code: string, fix: Fix): boolean {
    const { summary } = effectOf(fix.edits, cluster);
    const hasSameEffect = ({ edits }: Fix): boolean => effectOf(edits, cluster).summary === summary;
    return summary === "" || this.#fixesOf(cluster, code, fix).some(hasSameEffect);
  }

  /** Leaves out what the cluster holds back from `--unsafe-fixes`, unless `fix` is held back too. */
  #fixesOf({ nameSpan }: BoundCluster, code: string, fix: Fix): readonly Fix[] {
    const findings = this.#findings.get(nameSpan) ?? [];
    return findings
      .flatMap((finding) => (finding.code === code ? finding.fixes : []))
      .filter(({ obstacle }) => obstacle === undefined || fix.obstacle !== undefined);
  }
}

function listEdited({ edits }: Fix): readonly ast.Cluster[] {
  const inPrograms = edits.filter(({ span }) => !/\.(?:ya?ml|json)$/.test(span.source.name));
  return [...new Set(inPrograms.flatMap(({ span }) => clusterAt(span) ?? []))];
}

/** Equal findings of several children are shown once, so the fixes of that one must serve all these children. */
function joinEqualFindings(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  const groups = Map.groupBy(diagnostics, ({ code, message, primary }) =>
    [code, message, keyOfSpan(primary)].join("\n"),
  );

  return [...groups.values()].flatMap((findings) => {
    if (findings.length === 1) return findings;

    const offers = findings.map(({ fixes }) => fixes).filter((fixes) => fixes.length > 0);
    const shown = offers.find(([first]) => first?.obstacle === undefined) ?? offers[0] ?? [];
    const fixes = shown.map((fix, index) => {
      const alike = [shown, ...offers.filter(({ length }) => length === shown.length)]
        .flatMap((offer) => offer[index] ?? [])
        .filter((other) => isAlike(fix, other));
      // Two different edits of one body could overlap.
      const apart = uniqueBy(alike, (other) => listEdited(other)[0]);
      const isSame = apart.every(({ title }) => title === fix.title);
      return {
        ...fix,
        ...(!isSame && {
          title: `${fix.title}, and do the same for the other child clusters`,
          writes: undefined,
        }),
        edits: uniqueBy(
          apart.flatMap(({ edits }) => edits),
          keyOfEdit,
        ),
      };
    });
    return uniqueBy(findings, ({ severity }) => severity).map((finding) => ({ ...finding, fixes }));
  });
}

function isAlike(fix: Fix, other: Fix): boolean {
  return (
    fix.safe === other.safe && fix.warning === other.warning && fix.obstacle === other.obstacle
  );
}

const keyOfFix = once(({ edits }: Fix): string => edits.map(keyOfEdit).join("\n"));

function keyOfEdit({ span, text }: Edit): string {
  return `${keyOfSpan(span)} ${text}`;
}

function keyOfSpan(span: Span): string {
  const { source, start, end } = spanInFile(span);
  return `${source.name} ${start} ${end}`;
}
