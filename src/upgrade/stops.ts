/** The versions that an upgrade goes through, and what the program needs for each of them. */
import { chartFor } from "../catalog/charts/index.ts";
import { releaseOf } from "../catalog/images.ts";
import type { RoleName } from "../catalog/lines.ts";
import { productOf } from "../catalog/products.ts";
import { compareVersions, lineName, lineOf } from "../catalog/version.ts";
import type { View } from "../changes/view.ts";
import type { IrPath, Resolved } from "../model/origins.ts";
import type { Component } from "../model/schema.ts";
import { componentsOf, dependencyOf, milvusComponents, statementOf } from "../rules/queries.ts";
import type { SourceFile } from "../text/source.ts";
import type { Kept, Successors } from "./rewrite.ts";

/** The cluster at one version of the upgrade. */
export interface Stop {
  readonly sources: readonly SourceFile[];
  readonly resolved: Resolved;
  readonly view: View;
  /** Why statements were added for this version. */
  readonly reasons: readonly string[];
}

/** The role replacements to make at `version`, including those that prepare the upgrade to `next`. */
export function successorsAt(version: string, next: string | undefined): Successors {
  const now = lineOf(version).successors;
  if (next === undefined || lineName(next) === lineName(version)) return now;
  const { needs = [] } = lineOf(next).upgrade ?? {};
  const early = Object.entries(lineOf(next).successors).filter(([, role]) => needs.includes(role));
  return { ...now, ...Object.fromEntries(early) };
}

/** Whether the cluster can upgrade to `to` without first replacing roles, such as separate coordinators. */
export function isMergedFor({ deployment }: Resolved, to: string): boolean {
  const { milvusVersion } = deployment;
  const successors = successorsAt(milvusVersion, to);
  const own = lineOf(milvusVersion).successors;
  return milvusComponents(deployment).every(({ role }) => {
    const name = role as RoleName;
    return successors[name] === undefined || successors[name] === own[name];
  });
}

/**
 * Returns statements that pin defaults which the new version would change. They keep the message queue, and hold back
 * new major releases of stores, which may not read the existing data.
 */
export function keptFrom(before: Resolved, after: Resolved, target: string): readonly Kept[] {
  const { deployment } = before;
  const written = (path: IrPath) => {
    const origin = after.origins.get(path);
    return origin?.kind === "written" ? { words: origin.span } : {};
  };
  const kept = deployment.dependencies.flatMap((dependency): readonly Kept[] => {
    const { kind, product } = dependency;
    const place = written(["dependencies", kind]);
    const statement = statementOf(deployment, product);
    const [part] = componentsOf(deployment, dependency);
    const now = componentsOf(after.deployment, dependency).find(({ name }) => name === part?.name);
    const moved = dependencyOf(after.deployment, kind).product;
    if (moved !== product)
      return [{ statement, why: `Without \`${statement}\`, Milvus would change to ${moved}.` }];
    if (part === undefined || majorOf(now) === majorOf(part)) return [];
    const setting = `image "${part.image}"`;
    const other = releaseOf(now?.image ?? "");
    const why = `Without \`image\`, ${product} would change to ${other}, which was not tested with existing data.`;
    return [{ statement, setting, why, ...place }];
  });
  const usesChart = target === "helm" || Object.hasOwn(deployment.targets, "helm");
  return [
    ...kept,
    ...(usesChart ? consoleFrom(before, after) : []),
    ...(target === "helm" ? chartFrom(before, after, written(["targets", "helm"])) : []),
  ];
}

function majorOf(component: Component | undefined): string | undefined {
  return component && releaseOf(component.image).split(".")[0];
}

/** Pins a console's image if the upgrade would change its major version, which the Helm chart does not support. */
function consoleFrom({ deployment }: Resolved, after: Resolved): readonly Kept[] {
  return deployment.components.flatMap((component) => {
    const { name, product, image } = component;
    const now = after.deployment.components.find((one) => one.name === name);
    if (productOf(product)?.kind !== "console" || majorOf(now) === majorOf(component)) return [];
    const words = after.origins.get(["components", name]);
    return [
      {
        statement: name,
        setting: `image "${image}"`,
        why: `The chart does not support ${name} ${releaseOf(now?.image ?? "")}.`,
        ...(words?.kind === "written" ? { words: words.span } : {}),
      },
    ];
  });
}

/** Pins the chart version that Milvus tested this upgrade with, unless the current chart is newer. */
function chartFrom(
  { deployment: before }: Resolved,
  { deployment: after }: Resolved,
  place: Pick<Kept, "words">,
): readonly Kept[] {
  const line = lineName(after.milvusVersion);
  const tested = lineOf(line).upgrade?.chart;
  if (tested === undefined || line === lineName(before.milvusVersion)) return [];
  const chart = before.targets.helm?.find(({ name }) => name === "chart")?.arguments.chart;
  const current = typeof chart === "string" ? chart : chartFor(before.milvusVersion);
  const setting = `chart ${compareVersions(current, tested) > 0 ? current : tested}`;
  const why = `Milvus tested this upgrade with chart ${tested}.`;
  return [{ statement: "target helm", setting, why, ...place }];
}
