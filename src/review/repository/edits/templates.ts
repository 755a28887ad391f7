/**
 * Adds to `diff` the deployments that milvusc cannot evaluate: templates such as Jinja's, Terraform, and the
 * repository's own charts. Only a render can compare them. A `Subject` is the old or the new version
 * of a deployment, and the index 0 or 1 selects the old or the new side.
 */

import { defineNotices, message } from "../../../base/diagnostics/notice.ts";
import { asDeleted, type Difference, newClusterNote } from "../../changes/difference.ts";
import { oncePerFile, type Tree } from "../files/tree.ts";
import { dockerfileName } from "../files/walk.ts";
import { chartInputs } from "../inputs/charts.ts";
import { templatesIn } from "../inputs/inputs.ts";
import { chartAround, chartOfTemplate } from "../inputs/neighbourhood.ts";
import { type Subject, templateSubject } from "../inputs/subject.ts";
import { sideWithInputs } from "./deployments.ts";
import type { ComparedDeployment, DeploymentSide, OldAndNewFileTrees } from "./edits.ts";

const notice = defineNotices({
  "unevaluated-template": {
    effect: "none",
    text: message`milvusc doesn't evaluate the template ${"cluster"}, so it wasn't compared`,
  },
});

/** Adds the templates in `folders` to `found`. The single files of a chart become one deployment. */
export function withTemplatedDeployments(
  trees: OldAndNewFileTrees,
  found: readonly ComparedDeployment[],
  folders: readonly string[],
): readonly ComparedDeployment[] {
  const parts = found.filter(isPartOfChart);
  const whole = found.filter((one) => !parts.includes(one) && !isUntouchedTest(one));
  const sidesIn = (index: 0 | 1): ReadonlyMap<string, DeploymentSide> => {
    const tree = trees[index];
    const searched = templatesIn(tree).filter((path) =>
      tree.isWithin(path, tree.absolute(folders[index] ?? ".")),
    );
    const subjects = [
      ...parts.flatMap(({ sides }) => sides[index].subjects),
      ...searched.map((path) => templateSubject(tree, path)),
    ];
    const byMain = Map.groupBy(subjects, (subject) => chartOf(subject) ?? subject.main);
    return new Map(
      [...byMain].map(([main, own]) => [
        tree.idOf(main),
        sideWithInputs([mergeSubjects(tree, main, own)]),
      ]),
    );
  };
  return [...whole, ...templateDeployments(trees, whole, sidesIn(0), sidesIn(1))];
}

function mergeSubjects(tree: Tree, main: string, parts: readonly Subject[]): Subject {
  return {
    ...templateSubject(tree, main),
    parts: parts.map((part) => part.main),
  };
}

const filesOfChart = oncePerFile((tree, chart) =>
  chartInputs(templateSubject(tree, chart)).inputs.map(({ file }) => file),
);

/** Returns the Chart.yaml of the surrounding chart, if that chart's inputs include the subject's main file. */
function chartOf({ tree, main, installation }: Subject): string | undefined {
  const chart = installation ? undefined : chartAround(tree, main);
  return chart && filesOfChart(tree, chart).includes(main) ? chart : undefined;
}

/**
 * Tells whether a found deployment is only a chart's template, or values for a chart other than Milvus' own. Invalid
 * values do not count, so that their error is still reported.
 */
function isPartOfChart({ sides, difference: { before, after } }: ComparedDeployment): boolean {
  const subjects = sides.flatMap((side) => side.subjects);
  const isValues = [before, after].every((one) => !one || one.found?.state === "other-chart");
  return (
    subjects.some(({ view }) => view === undefined) &&
    subjects.every(
      (one) => !one.emitted && (isValues || chartOfTemplate(one.tree, one.main)) && chartOf(one),
    )
  );
}

/** Tells whether these are unedited values in a chart's ci/ folder, which the tool chart-testing uses for tests. */
function isUntouchedTest({ sides: [, now], difference }: ComparedDeployment): boolean {
  return (
    difference.target === "helm" &&
    difference.changes.length === 0 &&
    now.subjects.some(({ tree, main }) => {
      const isTest =
        tree.paths.basename(tree.paths.dirname(main)) === "ci" &&
        tree.isFile(tree.beside(main, "../Chart.yaml"));
      return isTest && tree.changed.get(main)?.state !== "edited";
    })
  );
}

/** Pairs the old and the new templates. The keys of `old` and `now` are their paths from the top of the repository. */
function templateDeployments(
  trees: OldAndNewFileTrees,
  found: readonly ComparedDeployment[],
  old: ReadonlyMap<string, DeploymentSide>,
  now: ReadonlyMap<string, DeploymentSide>,
): readonly ComparedDeployment[] {
  // A template that is an input of another deployment is no deployment itself.
  const isOwnDeployment = (id: string, index: 0 | 1) => {
    const [all, path] = [index === 0 ? old : now, trees[index].pathOf(id)];
    // A new or deleted deployment has no edits, so it would not report those of a template that is on both sides.
    const isOnBothSides = old.has(id) && now.has(id);
    const others = [
      ...found
        .filter((one) => !isOnBothSides || one.sides.every(({ subjects }) => subjects.length > 0))
        .map(({ sides }) => sides[index]),
      ...[...all].flatMap(([other, side]) => (other === id ? [] : side)),
    ];
    const coversTemplate = ({ subjects, inputs }: DeploymentSide) =>
      subjects.some(({ read }) => read.has(path)) ||
      inputs.some(({ file, leaves }) => file === path && leaves.length > 0);
    return all.has(id) && !others.some(coversTemplate);
  };
  const ids = [...new Set([...now.keys(), ...old.keys()])].filter(
    (id) => isOwnDeployment(id, 0) || isOwnDeployment(id, 1),
  );
  const gone = ids.filter((id) => !now.has(id));
  const none = sideWithInputs([]);
  const current = ids
    .filter((id) => now.has(id))
    .map((id) => {
      const before = old.get(id) ?? old.get(gone.shift() ?? "");
      return templateDeployment(trees[1], id, [before ?? none, now.get(id) ?? none]);
    });
  return [
    ...current,
    // A Dockerfile has no data. If a service still builds it, that service reports it.
    ...gone
      .filter((id) => !dockerfileName.test(id))
      .map((id) => templateDeployment(trees[0], id, [old.get(id) ?? none, none])),
  ];
}

function templateDeployment(
  tree: Tree,
  id: string,
  sides: ComparedDeployment["sides"],
): ComparedDeployment {
  const cluster = tree.nameOf(tree.pathOf(id));
  const difference: Difference = {
    cluster,
    target: id.endsWith(".tf") ? "terraform" : "template",
    before: undefined,
    after: undefined,
    rank: "nothing",
    note: sides[0].subjects.length === 0 ? newClusterNote : undefined,
    changes: [],
    warnings: [],
    unread: sides[0].subjects.length === 0 ? [] : [notice("unevaluated-template", { cluster })],
    diagnostics: [],
  };
  return { difference: sides[1].subjects.length === 0 ? asDeleted(difference) : difference, sides };
}
