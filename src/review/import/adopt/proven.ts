/** Writes the final program, builds it, and compares the result with the user's values. */

import { produce } from "../../../../targets/shared/produce.ts";
import { type Diagnostic, isError } from "../../../base/diagnostics/diagnostic.ts";
import type { Span } from "../../../base/text/source.ts";
import type { OutputFile } from "../../../compiler/artifact.ts";
import type { Target } from "../../../compiler/target.ts";
import { type Split, userFilePath } from "../../../ir/own-values.ts";
import {
  isSamePath,
  type KeyPath,
  keyText,
  type ValueMap,
  valueAt,
  withValue,
} from "../../../ir/value-keys.ts";
import { get } from "../../../view/node.ts";
import { ownValuesOf } from "../../../view/own-values.ts";
import type { View } from "../../../view/view.ts";
import { loadYaml } from "../../../view/yaml.ts";
import type { Obstacle } from "../draft.ts";
import type { ImportPlan } from "../plan.ts";
import { type Statement, statement, word } from "../statement.ts";
import { carryComments } from "./comments.ts";
import { differingKeys, type LeafTest, withoutLeaves } from "./compare.ts";
import type { Password } from "./passwords.ts";
import { completeProgram, type Program, withConfig } from "./program.ts";
import { printableEnd } from "./user-file.ts";

export interface ProofPlan {
  readonly view: View;
  readonly target: Target;
  readonly plan: ImportPlan;
  /** The file name of the program. */
  readonly name: string;
  /** What the program must emit, apart from defaults and passwords. */
  readonly wanted: ValueMap;
  /** The user's values without the defaults of the chart. */
  readonly chosen: ValueMap;
  readonly isDefault: LeafTest;
  readonly passwords: readonly Password[];
}

/** A program, and what keeps it from being the result. */
export interface Outcome {
  readonly cluster: Statement;
  readonly own: ValueMap;
  readonly program: Program;
  readonly main?: OutputFile | undefined;
  /** The comments that reach no new file. */
  readonly left: readonly Span[];
  readonly obstacles: readonly Obstacle[];
}

export function provenProgram(cluster: Statement, split: Split, plan: ProofPlan): Outcome {
  const isReplacing = (path: KeyPath) => split.replacing.some((key) => isSamePath(key.path, path));
  const own = withoutLeaves(
    split.own,
    (path, value) => plan.isDefault(path, value) && !isReplacing(path),
  );

  const isUserFileGiven = plan.passwords.some(({ path }) => isSamePath(path, userFilePath));
  const withKeys = isUserFileGiven ? undefined : withUserFileAsConfig(cluster, own);
  const preferred = withKeys && compared(withKeys.cluster, { ...split, own: withKeys.own }, plan);
  return preferred?.obstacles.length === 0 ? preferred : compared(cluster, { ...split, own }, plan);
}

function compared(exact: Statement, { own, omits, replacing }: Split, proof: ProofPlan): Outcome {
  const { view, target, plan, name, wanted, chosen, isDefault } = proof;
  const passwords = proof.passwords.map(({ path }) => path);
  const { cluster, left, ...carried } = carryComments(view, {
    cluster: exact,
    own,
    chosen,
    passwords,
  });
  const comments = new Map(carried.own);
  for (const { path, note } of replacing)
    comments.set(keyText(path), [...(comments.get(keyText(path)) ?? []), note]);

  const program = completeProgram(cluster, {
    name,
    target,
    own,
    ownName: plan.ownFile,
    omits,
    comments,
  });
  const outcome = { cluster, own, program, left };
  const broken = program.diagnostics.filter(isError).map(programError);
  if (program.resolved === undefined || broken.length > 0) return { ...outcome, obstacles: broken };

  const [main] = produce(program.resolved, target, plan);
  const passwordKeys = proof.passwords.flatMap(({ keys }) => keys);
  const differing = differingKeys(
    wanted,
    valuesOf(main, view),
    (path, value) => isDefault(path, value) || passwordKeys.includes(keyText(path)),
  );
  return { ...outcome, main, obstacles: differing.map((path) => changedValue(path, view)) };
}

/** Moves the end of user.yaml into `config`. Undefined if that would surely change its bytes. */
function withUserFileAsConfig(
  cluster: Statement,
  own: ValueMap,
): Pick<Outcome, "cluster" | "own"> | undefined {
  const end = printableEnd(String(valueAt(own, userFilePath) ?? ""));
  if (end === undefined || end.keys.some(({ key }) => word(key) !== key)) return undefined;

  const keys = end.keys.map(({ key, value }) => statement(`${key} ${word(String(value))}`));
  return {
    cluster: withConfig(cluster, keys),
    own: withValue(own, userFilePath, end.rest || undefined),
  };
}

/** Reads the printed text, so that a fault of the printer shows too. */
function valuesOf(file: OutputFile | undefined, { hasParent }: View): ValueMap {
  const [document] =
    loadYaml({ name: "emitted.yaml", text: file?.text ?? "" }).value?.documents ?? [];
  const root = hasParent ? get(document, "milvus") : document;
  return root ? ownValuesOf(root).values : {};
}

function programError({ code, message }: Diagnostic): Obstacle {
  return {
    what: `the imported cluster file wouldn't build: ${message} [${code}]`,
    span: undefined,
    help: `First change this in your file and in the running cluster. For the reason, see \`milvusc explain ${code}\`.`,
  };
}

function changedValue(path: KeyPath, { root }: View): Obstacle {
  return {
    what: `the imported cluster file would change ${keyText(path)}`,
    span: get(root, ...path)?.keyAt,
    help:
      "Please report this as a bug in milvusc. Until it's fixed, keep using your file, " +
      "which `milvusc check` and `milvusc diff` can read.",
  };
}
