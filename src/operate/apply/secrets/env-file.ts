/** The secrets of a Compose project: variables in `.env`, and files in `./secrets`. */

import {
  nameSecretVariables,
  type SecretVariables,
  secretFileSource,
} from "../../../../targets/compose/text.ts";
import { type Host, HostError } from "../../../base/host/host.ts";
import { followLinks } from "../../../base/host/paths.ts";
import { patternOf, untrackingCaveat, withPatterns } from "../../../base/text/gitignore.ts";
import { listed } from "../../../base/text/lists.ts";
import { pathWord } from "../../../base/text/shell.ts";
import { envFileOf } from "../../../catalog/compose-files.ts";
import { exposureOf } from "../../../review/guard/secret-files.ts";
import { contentOf } from "../../../review/repository/files/sources.ts";
import { isSetIn, valueIn, withValue } from "../../../view/project/env-files.ts";
import type { Project } from "../../cluster/docker/project.ts";
import { Failure } from "../../cluster/tools.ts";
import type { Refusal } from "../codes/index.ts";
import type { Step } from "../steps/step.ts";
import { printReset } from "./reset.ts";
import {
  type Lookup,
  listGeneratedKeys,
  type SecretKey,
  type SecretStore,
  type Stored,
} from "./store.ts";

export class EnvFile implements SecretStore {
  readonly recovery: string;
  readonly #project: Project;
  readonly #host: Host;
  readonly #path: string;
  readonly #variables: SecretVariables;
  /** The text of each `.env`, followed by the variables of the shell and the recovered ones. */
  #text: string;

  constructor(project: Project, host: Host) {
    this.#project = project;
    this.#host = host;
    this.#path = envFileOf(project.main.path, project.built.view.includer);
    this.#variables = nameSecretVariables(project.built.resolved.deployment);
    this.#text = project.files.loaded[".env"]?.text ?? "";
    this.recovery = `Copy ${this.#path} from the checkout that the cluster was installed from.`;
  }

  async read(): Promise<Lookup> {
    return (key) => (this.#isFile(key) ? this.#readFile(key) : this.#readVariable(key));
  }

  isSet(name: string): boolean {
    return Boolean(this.#host.variable(name)) || isSetIn(this.#text, name);
  }

  describe(secret: string, keys: readonly string[]): string {
    return `${listed(keys.map((key) => this.#nameOf({ secret, key })))} in ${this.#path}`;
  }

  refuseAddition(): Refusal | undefined {
    if (exposureOf(this.#host, this.#path) !== "tracked") return undefined;
    return {
      code: "tracked-secrets",
      reason: `Git tracks ${this.#path}, so the generated passwords would be committed`,
      remedy: [
        "Stop tracking the file in Git. This command leaves it on your disk:",
        `  git rm --cached ${pathWord(this.#path)}`,
        untrackingCaveat,
      ],
    };
  }

  async add(secret: string, values: Readonly<Record<string, string>>): Promise<void> {
    this.#write(
      Object.entries(values).map(([key, value]) => [this.#nameOf({ secret, key }), value]),
    );
  }

  planRecovery(): Step | undefined {
    const values = Object.entries(this.#project.recovered ?? {});
    if (values.length === 0) return undefined;

    const description = `copy ${listed(values.map(([name]) => name))} from the containers into ${this.#path}`;
    return { action: "secret", description, isLocal: true, run: async () => this.#write(values) };
  }

  printReset(keys: readonly SecretKey[], hasRoot: boolean): readonly string[] {
    return printReset(
      this.#project,
      keys.map((key) => this.#nameOf(key)),
      hasRoot,
    );
  }

  #write(values: readonly (readonly [name: string, value: string])[]): void {
    const host = this.#host;
    const file = host.realPath(this.#path) ?? this.#path;

    let text = readOrEmpty(host, file);
    for (const [name, value] of values) {
      if (readValue(text, name).value !== undefined)
        throw new Failure(`${this.#path} already has a value for ${name}`, [
          "Run this command again. If your shell sets that variable to an empty value, unset it first.",
        ]);
      text = withValue(text, name, value);
      this.#text = withValue(this.#text, name, value);
    }

    ignoreInGit(host, file);
    replaceFile(host, file, text, true);
  }

  printReading(key: SecretKey): string {
    const name = this.#nameOf(key);
    if (this.#host.variable(name)) return `printenv ${name}`;

    const isInOwners = isSetIn(contentOf(this.#host, this.#path), name);
    const path = isInOwners ? this.#path : envFileOf(this.#project.main.path);
    const isUnquoted = contentOf(this.#host, path)
      ?.split("\n")
      .includes(`${name}=${this.#readVariable(key).value}`);
    return isUnquoted
      ? `sed -n 's/^${name}=//p' ${pathWord(path)}`
      : `grep ${name} ${pathWord(path)}`;
  }

  /** Returns the variables that `.env` will get, so that Compose can plan. A word stands for each generated one. */
  listPending(): Readonly<Record<string, string>> {
    const { built, recovered } = this.#project;
    const placeholders = listGeneratedKeys(built.resolved.deployment)
      .map((key) => this.#nameOf(key))
      .filter((name) => !isSetIn(this.#text, name))
      .map((name) => [name, "not-generated-yet"]);
    return { ...Object.fromEntries(placeholders), ...recovered };
  }

  #nameOf({ secret, key, variable }: SecretKey): string {
    return variable ?? this.#variables.nameOf(secret, key);
  }

  #isFile({ secret, key }: SecretKey): boolean {
    const { secrets } = this.#project.built.resolved.deployment;
    return secrets.some(
      ({ name, keys }) => name === secret && keys.some((entry) => entry.key === key && entry.file),
    );
  }

  #readVariable(key: SecretKey): Stored {
    const name = this.#nameOf(key);
    // The text has only those variables of the shell that Compose reads, and it reads no user's password.
    const value = this.#host.variable(name);
    return { title: `the variable ${name}`, ...(value ? { value } : readValue(this.#text, name)) };
  }

  /** The file may be readable only for the user of the container. */
  #readFile({ secret, key }: SecretKey): Stored {
    const title = this.#host.paths.join(
      this.#project.built.folder,
      secretFileSource(secret, key).file,
    );
    // Often a link to where certificates are renewed. Docker mounts its target, which is never printed.
    const reading = this.#host.read(followLinks(this.#host, title).real ?? title);
    return "text" in reading ? { title, value: reading.text } : { title, isUnreadable: true };
  }
}

/** Compose takes an empty variable for a missing one. One that refers to an unset variable is not ours to replace. */
function readValue(text: string, name: string): Omit<Stored, "title"> {
  const value = valueIn(text, name) || undefined;
  return { value, isUnreadable: value === undefined && isSetIn(text, name) };
}

/** It does so outside a repository too, because `git init` may come later. */
function ignoreInGit(host: Host, file: string): void {
  const [folder, name] = [host.paths.dirname(file), host.paths.basename(file)];
  const list = host.paths.join(folder, ".gitignore");
  const text = withPatterns(readOrEmpty(host, list), [patternOf(name)]);
  if (text !== undefined) replaceFile(host, list, text, false);
}

function readOrEmpty(host: Host, path: string): string {
  if (host.kindOf(path) === "nothing") return "";

  const reading = host.read(path);
  if (reading.kind === "text") return reading.text;
  throw new Failure(`couldn't read ${path} as text, so nothing was added to it`);
}

function replaceFile(host: Host, path: string, text: string, isPrivate: boolean): void {
  try {
    host.rename(host.writeTemporary(path, text, isPrivate), path);
  } catch (error) {
    throw error instanceof HostError ? new Failure(error.message) : error;
  }
}
