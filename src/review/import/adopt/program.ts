/** Completes the exact statements to a program: the own values, what it omits, and the findings that it accepts. */

import { printYaml } from "../../../../targets/shared/yaml.ts";
import * as adviser from "../../../advice/adviser.ts";
import { rules } from "../../../advice/rules/index.ts";
import { type Diagnostic, isError } from "../../../base/diagnostics/diagnostic.ts";
import type { SourceFile } from "../../../base/text/source.ts";
import type { Yaml } from "../../../compiler/artifact.ts";
import { noted } from "../../../compiler/artifact.ts";
import { check, resolve } from "../../../compiler/compile.ts";
import type { Target } from "../../../compiler/target.ts";
import type { Resolved } from "../../../ir/origins.ts";
import type { Omission } from "../../../ir/own-values.ts";
import {
  inlineValues,
  isValueMap,
  isWithin,
  type KeyPath,
  keyPath,
  keyText,
  type ValueMap,
  valueAt,
} from "../../../ir/value-keys.ts";
import { readOwnValues } from "../../../view/own-values.ts";
import { unchangeable } from "../settle.ts";
import { formatted, joinCluster, quoted, type Statement, statement } from "../statement.ts";

export interface Program {
  readonly source: SourceFile;
  readonly ownFile: SourceFile | undefined;
  readonly resolved: Resolved | undefined;
  readonly diagnostics: readonly Diagnostic[];
  readonly advice: readonly string[];
}

type Comments = ReadonlyMap<string, readonly string[]>;

export interface ProgramPlan {
  readonly name: string;
  readonly target: Target;
  readonly own: ValueMap;
  /** A file beside the program. Without it, the own values become `set` statements. */
  readonly ownName: string | undefined;
  readonly omits: readonly Omission[];
  /** By the key of the own values. */
  readonly comments: Comments;
}

export function withTargetSettings(cluster: Statement, added: readonly Statement[]): Statement {
  const settings = cluster.settings.map((one) =>
    one.keyword === "target" ? { ...one, settings: [...one.settings, ...added] } : one,
  );
  return { ...cluster, settings };
}

const ownHeader =
  "# Settings that the cluster file has no statement for. `milvusc build` merges this file into its output.\n";

export function completeProgram(exact: Statement, plan: ProgramPlan): Program {
  const { own, ownName, omits, comments } = plan;
  const hasFile = ownName !== undefined && Object.keys(own).length > 0;
  const ownFile = hasFile
    ? { name: ownName, text: ownHeader + printYaml([editable(own, comments)]) }
    : undefined;
  const cluster = withTargetSettings(exact, [
    ...omitStatements(omits, own),
    ...(hasFile ? [statement(`values ${quoted(ownName)}`)] : setStatements(own, comments)),
  ]);
  const first = compiled(cluster, ownFile, plan);
  const accepted = Object.entries(unchangeable).flatMap(([code, { reason, advice }]) => {
    const found = first.diagnostics.filter(isError).find((one) => one.code === code);
    return found
      ? { allow: statement(`allow ${code} "${reason}"`), advice: `${found.message}. ${advice}` }
      : [];
  });
  if (accepted.length === 0) return first;
  const settings = [...cluster.settings, ...accepted.map(({ allow }) => allow)];
  return {
    ...compiled({ ...cluster, settings }, ownFile, plan),
    advice: accepted.map(({ advice }) => advice),
  };
}

/** An `omit` says only what is not deployed, so a comment says what is. */
function omitStatements(omits: readonly Omission[], own: ValueMap): Statement[] {
  const groups = Map.groupBy(omits, ({ path }) =>
    valueAt(own, path) === undefined
      ? "Left out, because your files don't set this. The chart's or the operator's default applies."
      : "Left out, so that your own value applies.",
  );
  return [...groups].flatMap(([comment, group]) =>
    group.map(({ key, value }, index) => ({
      ...statement(`omit ${quoted(key)} ${quoted(value)}`),
      comment: index === 0 ? [comment] : undefined,
    })),
  );
}

/** A text such as user.yaml stays a block of lines. Parsers disagree about a last line that has only spaces. */
export function editable(value: unknown, comments?: Comments, path: KeyPath = []): Yaml {
  if (typeof value === "string")
    return /\n +\s*$/.test(value) ? value : noted(value, { block: true });
  if (!isValueMap(value)) return value as Yaml;

  const entries = Object.entries(value).map(([key, inner]) => {
    const yaml = editable(inner, comments, [...path, key]);
    const before = comments?.get(keyText([...path, key]))?.join("\n");
    return [key, before === undefined ? yaml : noted(yaml, { before })] as const;
  });
  return new Map(entries);
}

/** The comment of a map goes to the first value in it. */
function setStatements(own: ValueMap, comments: Comments): Statement[] {
  const unused = new Map(comments);
  return inlineValues(own).map(({ key, words, isLines }) => {
    const path = keyPath(key) ?? [];
    const keys = [...unused.keys()].filter((commented) => {
      const other = keyPath(commented) ?? [];
      return isWithin(path, other) || isWithin(other, path);
    });
    const comment = keys.flatMap((commented) => unused.get(commented) ?? []);
    for (const commented of keys) unused.delete(commented);

    const value = `${isLines ? "lines " : ""}${words.map(quoted).join(",\n")}`;
    return { ...statement(`set ${quoted(key)} ${value}`), ...(comment.length > 0 && { comment }) };
  });
}

/** Adds keys to the `config` block. The block of an import has only the names of the data, which stay. */
export function withConfig(cluster: Statement, keys: readonly Statement[]): Statement {
  const block = cluster.settings.find(({ keyword }) => keyword === "config") ?? statement("config");
  const added = keys.filter((key) =>
    block.settings.every(({ keyword }) => keyword !== key.keyword),
  );
  const config = { ...block, settings: [...block.settings, ...added] };

  const settings = cluster.settings
    .filter((setting) => setting !== block)
    .flatMap((setting) => (setting.keyword === "target" ? [config, setting] : setting));
  return { ...cluster, settings };
}

function compiled(
  cluster: Statement,
  ownFile: SourceFile | undefined,
  { name, target }: ProgramPlan,
): Program {
  const source = formatted(joinCluster(cluster, name).source);
  const resolution = resolve([source], {
    adviser,
    load: () => ownFile ?? { problem: "missing", text: "" },
    knownCodes: [...rules.map(({ code }) => code), "invalid-version"],
    readValues: readOwnValues,
  });
  // Fixes are left out: they would change the cluster.
  const diagnostics = check(resolution, { rules, targets: [target] }).diagnostics.map((one) => ({
    ...one,
    fixes: [],
  }));
  return { source, ownFile, resolved: resolution.resolved[0], diagnostics, advice: [] };
}
