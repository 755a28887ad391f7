/**
 * Decides what a program needs at each version of an upgrade: which roles are replaced, and which defaults are pinned,
 * that is, written out so that they do not change. A line is a release series of Milvus, such as 2.6.
 */

import type { SourceFile } from "../../../base/text/source.ts";
import { releaseOf } from "../../../catalog/images.ts";
import type { RoleName } from "../../../catalog/lines.ts";
import { productOf } from "../../../catalog/products.ts";
import { riskOfImageChange } from "../../../catalog/stores/store-releases.ts";
import { lineName, lineOf } from "../../../catalog/version.ts";
import {
  componentsOf,
  dependencyOf,
  milvusComponents,
  statementOf,
} from "../../../compiler/passes/queries.ts";
import type { IrPath, Resolved } from "../../../ir/origins.ts";
import type { Component } from "../../../ir/schema.ts";
import type { Platform } from "../../../review/changes/platform.ts";
import type { View } from "../../../view/view.ts";
import type { PinnedDefault, Successors } from "./rewrite.ts";

/** The cluster at one version of the upgrade. */
export interface ClusterVersion {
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
export function pinnedStores(before: Resolved, after: Resolved): readonly PinnedDefault[] {
  const { deployment } = before;
  return deployment.dependencies.flatMap((dependency): readonly PinnedDefault[] => {
    const { kind, product } = dependency;
    const place = writtenWords(after, ["dependencies", kind]);
    const statement = statementOf(deployment, product);
    const [part] = componentsOf(deployment, dependency);
    const now = componentsOf(after.deployment, dependency).find(({ name }) => name === part?.name);
    const moved = dependencyOf(after.deployment, kind).product;
    if (moved !== product)
      return [
        {
          statement,
          why: `The edit adds \`${statement}\`, because Milvus would otherwise switch to ${moved}.`,
        },
      ];
    if (part === undefined) return [];
    const [from, to] = [part.image, now?.image ?? ""];
    const risk = riskOfImageChange({ product, members: part.count, from, to });
    if (risk === undefined && majorOf(now) === majorOf(part)) return [];
    const change = `The edit sets \`image\`, because ${product} would otherwise change to ${releaseOf(to)}`;
    const why = risk
      ? `${change}. ${risk.why}`
      : `${change}, which hasn't been tested with existing data.`;
    return [{ statement, setting: `image "${from}"`, why, ...place }];
  });
}

function writtenWords({ origins }: Resolved, path: IrPath): Pick<PinnedDefault, "words"> {
  const origin = origins.get(path);
  return origin?.kind === "written" ? { words: origin.span } : {};
}

function majorOf(component: Component | undefined): string | undefined {
  return component && releaseOf(component.image).split(".")[0];
}

/** Pins the image of a web console such as Attu, for a target that refuses the console's next major version. */
export function pinnedConsoles(
  { deployment }: Resolved,
  after: Resolved,
): readonly PinnedDefault[] {
  return deployment.components.flatMap((component) => {
    const { name, product, image } = component;
    const now = after.deployment.components.find((one) => one.name === name);
    if (productOf(product)?.kind !== "console" || majorOf(now) === majorOf(component)) return [];
    return [
      {
        statement: name,
        setting: `image "${image}"`,
        why: `The target doesn't support ${name} ${releaseOf(now?.image ?? "")}.`,
        ...writtenWords(after, ["components", name]),
      },
    ];
  });
}

/** The setting that the platform needs for the upgrade to another release series. */
export function platformSetting(
  { resolved, view }: ClusterVersion,
  after: Resolved,
  platform: Platform,
): readonly PinnedDefault[] {
  const { name, upgrade } = lineOf(after.deployment.milvusVersion);
  if (upgrade === undefined || name === lineName(resolved.deployment.milvusVersion)) return [];
  const setting = platform.upgrade.setting?.(upgrade, resolved.deployment);
  if (setting === undefined) return [];
  const place = writtenWords(after, ["targets", view.target]);
  return [
    { statement: `target ${view.target}`, setting: setting.text, why: setting.why, ...place },
  ];
}
