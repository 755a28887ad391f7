/** The secrets of a Compose project: variables in `.env`, and files in `./secrets`. */

import {
  nameSecretVariables,
  required,
  type SecretVariables,
  secretFileSource,
} from "../../../../targets/compose/text.ts";
import { type Host, HostError } from "../../../base/host/host.ts";
import { listed } from "../../../base/text/lists.ts";
import { pathWord } from "../../../base/text/shell.ts";
import { isSetIn, valueIn, withValue } from "../../../compiler/project/env-files.ts";
import { patternOf, withPatterns } from "../../../compiler/project/gitignore.ts";
import { exposureOf } from "../../../review/guard/secret-files.ts";
import { Failure } from "../../running/tools.ts";
import type { Refusal } from "../codes/index.ts";
import type { Project } from "../compose/project.ts";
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
  /** The text of `.env`, followed by the variables of the shell and of an including project. */
  #text: string;

  constructor(project: Project, host: Host) {
    this.#project = project;
    this.#host = host;
    this.#path = host.paths.join(project.built.folder, ".env");
    this.#variables = nameSecretVariables(project.built.resolved.deployment);
    this.#text = project.files.loaded[".env"]?.text ?? "";
    this.recovery = `Copy ${this.#path} from the checkout that installed the cluster.`;
  }

  async read(): Promise<Lookup> {
    return (key) => (this.#isFile(key) ? this.#readFile(key) : this.#readVariable(key));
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
        "Take the file out of Git. It stays on this disk:",
        `  git rm --cached ${pathWord(this.#path)}`,
      ],
    };
  }

  async add(secret: string, values: Readonly<Record<string, string>>): Promise<void> {
    const host = this.#host;
    const file = host.realPath(this.#path) ?? this.#path;

    let text = readOrEmpty(host, file);
    for (const [key, value] of Object.entries(values)) {
      const name = this.#nameOf({ secret, key });
      if (readValue(text, name).value !== undefined)
        throw new Failure(`${this.#path} already has a value for ${name}`, [
          "Run this command again. If your shell or another .env sets the variable to nothing, remove that first.",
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

    const files = (this.#project.files.envFiles ?? [this.#path]).map((file) => pathWord(file));
    const own = this.#project.built.read(".env")?.text.split("\n");
    const isUnquoted = own?.includes(`${name}=${this.#readVariable(key).value}`);
    return isUnquoted
      ? `sed -n 's/^${name}=//p' ${pathWord(this.#path)}`
      : `grep ${name} ${files.join(" ")}`;
  }

  /** Returns the Compose file with a word for each value that is not generated yet, so that Compose can plan. */
  withPlaceholders(composeFile: string): string {
    return listGeneratedKeys(this.#project.built.resolved.deployment)
      .filter((key) => this.#readVariable(key).value === undefined)
      .reduce(
        (text, key) => text.replaceAll(required(this.#nameOf(key)), "not-generated-yet"),
        composeFile,
      );
  }

  #nameOf({ secret, key }: SecretKey): string {
    return this.#variables.nameOf(secret, key);
  }

  #isFile({ secret, key }: SecretKey): boolean {
    const { secrets } = this.#project.built.resolved.deployment;
    return secrets.some(
      ({ name, keys }) => name === secret && keys.some((entry) => entry.key === key && entry.file),
    );
  }

  #readVariable(key: SecretKey): Stored {
    const name = this.#nameOf(key);
    return { title: `the variable ${name}`, ...readValue(this.#text, name) };
  }

  /** The file may be readable only for the user of the container. */
  #readFile({ secret, key }: SecretKey): Stored {
    const title = this.#host.paths.join(
      this.#project.built.folder,
      secretFileSource(secret, key).file,
    );
    const reading = this.#host.read(title);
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
  throw new Failure(`${path} cannot be read as text, so no line was added to it`);
}

function replaceFile(host: Host, path: string, text: string, isPrivate: boolean): void {
  try {
    host.rename(host.writeTemporary(path, text, isPrivate), path);
  } catch (error) {
    throw error instanceof HostError ? new Failure(error.message) : error;
  }
}
