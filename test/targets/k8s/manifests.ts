/** Compiles programs for Kubernetes and parses the emitted text. */

import { readdirSync } from "node:fs";
import { join } from "node:path";
import { parseAllDocuments } from "yaml";
import { once } from "../../../src/base/text/once.ts";
import type { OutputFile } from "../../../src/compiler/artifact.ts";
import type { Form } from "../../../src/compiler/target.ts";
import type { Resolved } from "../../../src/ir/origins.ts";
import { k8s } from "../../../targets/k8s/target.ts";
import { produce } from "../../../targets/shared/produce.ts";
import { compileProgram, errorsOf } from "../../generator/compiled.ts";
import { compileFixture } from "../../support/fixture.ts";

// biome-ignore lint/suspicious/noExplicitAny: parsed YAML has no type
export type Tree = any;

export function emit(one: Resolved, form: Form = "stream"): readonly OutputFile[] {
  return produce(one, k8s, { toolVersion: "VERSION", form });
}

export function streamOf(one: Resolved): string {
  return emit(one)[0]?.text ?? "";
}

/** All objects of a stream, parsed strictly. */
export function parse(text: string): readonly Tree[] {
  return parseAllDocuments(text, { version: "1.2", strict: true }).map((document) => {
    if ("empty" in document) return undefined;
    if (document.errors.length > 0) throw document.errors[0];
    return document.toJS();
  });
}

export const manifests = once((one: Resolved): readonly Tree[] => parse(streamOf(one)));

/** The last deployment of a program without errors. */
export function resolveText(text: string): Resolved {
  const checked = compileProgram(text);
  const errors = errorsOf(checked);
  if (errors !== "") throw new Error(errors);
  return checked.resolved.at(-1) as Resolved;
}

export function find(all: readonly Tree[], kind: string, name: string): Tree {
  const found = all.find((one) => one.kind === kind && one.metadata.name === name);
  if (found === undefined) throw new Error(`there is no ${kind} ${name}`);
  return found;
}

export function podOf(all: readonly Tree[], name: string): Tree {
  return all.find((one) => one.metadata.name === name && one.spec?.template !== undefined).spec
    .template.spec;
}

/** The diagnostics of `supports`, as `severity: message`. */
export function limitsOf(one: Resolved): readonly string[] {
  return k8s.supports(one).map(({ severity, message }) => `${severity}: ${message}`);
}

export function isSupported(one: Resolved): boolean {
  return !limitsOf(one).some((limit) => limit.startsWith("error"));
}

const fixtures = join(import.meta.dirname, "../../../fixtures/valid");

/** Deployments of all fixtures that Kubernetes supports, with a name for each. */
export function fixtureDeployments(): readonly (readonly [string, Resolved])[] {
  return readdirSync(fixtures).flatMap((fixture) => {
    if (!readdirSync(join(fixtures, fixture)).includes("main.mvs")) return [];
    return compileFixture(join(fixtures, fixture))
      .resolved.filter(isSupported)
      .map((one) => [`${fixture}/${one.deployment.name}`, one] as const);
  });
}

/** A distributed cluster `p` with these settings of `target k8s`, and these further statements. */
export function clusterWith(settings: string, body = ""): Resolved {
  return resolveText(
    `cluster p distributed < milvus 2.6.27\n${body}\ntarget k8s { ${settings} } >`,
  );
}
