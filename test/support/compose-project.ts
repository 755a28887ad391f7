/** An emitted Compose project on disk, with all files that its header requires. */

import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parse } from "yaml";
import type { OutputFile } from "../../src/compiler/artifact.ts";
import type { Resolved } from "../../src/ir/origins.ts";
import { compose } from "../../targets/compose/target.ts";
import { produce } from "../../targets/shared/produce.ts";

export interface ComposeProject {
  readonly folder: string;
  readonly file: string;
  /** The content of `compose.yaml`, not interpolated. */
  readonly content: unknown;
  /** The values in `.env`. */
  readonly environment: ReadonlyMap<string, string>;
}

export function composeFiles(resolved: Resolved): readonly OutputFile[] {
  return produce(resolved, compose, { toolVersion: "VERSION" });
}

/** Writes the files, and `.env` with a value for each name in `.env.example`. Secret files contain their own name. */
export function writeComposeProject(folder: string, files: readonly OutputFile[]): ComposeProject {
  for (const { path, text } of files) writeBelow(folder, path, text);
  const environment = new Map<string, string>();
  const example = files.find(({ path }) => path === ".env.example")?.text ?? "";
  for (const [, name] of example.matchAll(/^([A-Za-z_]\w*)=$/gm))
    environment.set(String(name), `filled-in-${environment.size + 1}`);
  const lines = [...environment].map(([name, value]) => `${name}='${value}'\n`);
  if (lines.length > 0) writeBelow(folder, ".env", lines.join(""));
  const main = files[0]?.text ?? "";
  const content: unknown = parse(main, { merge: true });
  const { secrets = {} } = content as { secrets?: Record<string, { file?: string }> };
  for (const [name, { file }] of Object.entries(secrets))
    if (file !== undefined) writeBelow(folder, file, `${name}\n`);
  return { folder, file: join(folder, files[0]?.path ?? ""), content, environment };
}

function writeBelow(folder: string, path: string, text: string): void {
  const file = join(folder, path);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}

/** Returns the services with the fields that they take from the emitted files through `extends`. */
export function withExtended(services, files) {
  const entries = Object.entries(services).map(([name, { extends: base, ...own }]) => {
    const file = files.find(({ path }) => path === base?.file);
    const scripts = file && parse(file.text).services[base.service];
    const environment = scripts?.environment && { ...scripts.environment, ...own.environment };
    return [name, { ...scripts, ...own, ...(environment && { environment }) }];
  });
  return Object.fromEntries(entries);
}
