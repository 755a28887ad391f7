/** Compiles deployments to a Compose file, as plain values and as text. */

import { spanOf } from "../../../src/base/text/source.ts";
import { plain } from "../../../src/compiler/artifact.ts";
import { type IrPath, Origins, type Resolved } from "../../../src/ir/origins.ts";
import type { Deployment } from "../../../src/ir/schema.ts";
import { composeFile } from "../../../targets/compose/compose-file.ts";
import { layOut } from "../../../targets/compose/layout.ts";
import { compose } from "../../../targets/compose/target.ts";
import { produce } from "../../../targets/shared/produce.ts";
import { compileText, described } from "../../support/compile.ts";

// biome-ignore lint/suspicious/noExplicitAny: parsed YAML has no type
export type Tree = any;

const source = { name: "test.mvs", text: "cluster prod distributed < >" };

export function input(deployment: Deployment, written: readonly IrPath[] = []): Resolved {
  const origins = new Origins();
  for (const path of [[], ...written] as const) origins.written(path, spanOf(source, 8, 12));
  return { deployment: withAll(deployment), origins };
}

export function tree(deployment: Deployment): Tree {
  return plain(composeFile(layOut(withAll(deployment))).content);
}

/** Replaces `all` in `data` settings with the components, as the compiler does. */
function withAll(deployment: Deployment): Deployment {
  const component = deployment.components.map(({ name }) => name);
  const settings = (deployment.targets.compose ?? []).map((one) =>
    one.arguments.component === "all"
      ? { ...one, arguments: { ...one.arguments, component } }
      : one,
  );
  return { ...deployment, targets: { ...deployment.targets, compose: settings } };
}

/** The Compose file of the last cluster in a program, and all that the compiler and the target report. */
export function compiled(program: string): { file: Tree; said: string } {
  const { resolved, diagnostics } = compileText(program);
  const last = resolved.at(-1);
  const all = [...diagnostics, ...(last === undefined ? [] : compose.supports(last))];
  return { file: last && tree(last.deployment), said: described({ diagnostics: all }) };
}

export function files(deployment: Deployment): ReadonlyMap<string, string> {
  const printed = produce(input(deployment), compose, { toolVersion: "VERSION" });
  return new Map(printed.map(({ path, text }) => [path, text]));
}
