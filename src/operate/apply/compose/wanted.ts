/** Hands Compose the files that `up` will read, before the emitted one is on the disk. */
import * as z from "zod/mini";
import { fieldsOf, listOf } from "../../../base/fields.ts";
import { sideOf } from "../../../review/changes/files/snapshot.ts";
import { fileOf, type YamlFile } from "../../../view/node.ts";
import type { View } from "../../../view/view.ts";
import { composeWords, type Project, profileOptions } from "../../cluster/docker/project.ts";
import { type Command, Failure } from "../../cluster/tools.ts";

type Variables = Readonly<Record<string, string>>;

/** A call of Compose, without its subcommand. */
export interface Invocation {
  readonly command: Command;
  readonly input?: string;
  readonly variables: Variables;
  readonly cwd: string | undefined;
}

export interface Wanted {
  /** Our services, with what override files add to them. */
  readonly view: View;
  /** Set if the view is not that of the build, because an application includes our file. */
  readonly merged?: YamlFile;
  /** Undefined if Compose cannot be asked. */
  readonly invocation: Invocation | undefined;
}

const Model = z.looseObject({ services: z.record(z.string(), z.unknown()) });

/** Returns what `up` will make of the files. `variables` stand for those that `.env` will have by then. */
export async function readWanted(project: Project, variables: Variables): Promise<Wanted> {
  const { built, engine, emitted } = project;
  const { view, snapshot } = built;
  if (!project.hasDockerCompose) return { view, invocation: undefined };
  if (view.includer === undefined) return { view, invocation: invokeDirectly(project, variables) };

  const invocation = await invokeThroughApplication(project, variables);
  if (invocation === undefined) return { view, invocation };

  const { command, ...options } = invocation;
  const model = await engine.tools.readAs(Model, [...command, "config", "--format=json"], options);
  const services = Object.entries(model.services).filter(([name]) => emitted.includes(name));
  const document = { ...model, services: Object.fromEntries(services) };
  const merged = fileOf({ name: "the merged Compose files", text: "" }, [document]);

  const { value } = await sideOf({ ...snapshot, files: [merged] });
  if (value === undefined)
    throw new Failure(`${view.includer} and its override file don't start Milvus`);
  return { view: value, merged, invocation };
}

function invokeDirectly(project: Project, variables: Variables): Invocation {
  const { built, engine, paths, main, folder, name } = project;
  // The paths of mounts are part of a service, and Compose spells them as it finds its own folder.
  const cwd = built.exists(".") ? folder : undefined;
  const directory = cwd === undefined ? paths.resolve(folder) : ".";
  const command = [
    engine.program,
    "compose",
    "-p",
    name,
    "--project-directory",
    directory,
    "-f",
    "-",
  ];
  return {
    command: [...command, ...nameOverrides(project), ...profileOptions(project)],
    input: main.text,
    variables,
    cwd,
  };
}

function nameOverrides({ whole, paths }: Project): readonly string[] {
  return whole.files.slice(1).flatMap(({ source }) => ["-f", paths.resolve(source.name)]);
}

/**
 * `include` reads only from the disk. So Compose first resolves our file as that entry would, and the result takes the
 * place of the entry. Returns undefined if the entry is in another included file, or has a variable in its path.
 */
async function invokeThroughApplication(
  project: Project,
  variables: Variables,
): Promise<Invocation | undefined> {
  const { built, engine, paths, main, whole, folder: cwd, name } = project;
  const compose = [engine.program, "compose"];
  const isWritten = built.files
    .filter(({ path }) => path.endsWith(".yaml"))
    .every(({ path, text }) => built.read(path)?.text === text);
  if (isWritten) return { command: composeWords(project), variables, cwd };

  const application = fieldsOf(whole.files[0]?.documents[0]?.value);
  const isMain = (path: string): boolean => paths.resolve(cwd, path) === paths.resolve(main.path);
  const listFiles = (item: unknown): readonly string[] => listTexts(fieldsOf(item).path ?? item);
  const entry = listOf(application.include).find((item) => listFiles(item).some(isMain));
  const [first] = listFiles(entry);
  if (first === undefined) return undefined;

  const [directory = paths.dirname(first)] = listTexts(fieldsOf(entry).project_directory);
  // The variables of the including project win.
  const envFiles = [...listTexts(fieldsOf(entry).env_file ?? paths.join(directory, ".env")), ".env"]
    .filter((path) => built.read(paths.resolve(cwd, path)) !== undefined)
    .flatMap((path) => ["--env-file", path]);
  const files = listFiles(entry).flatMap((path) => ["-f", isMain(path) ? "-" : path]);
  const included = await engine.tools.read(
    [
      ...compose,
      "-p",
      name,
      "--project-directory",
      directory,
      ...envFiles,
      ...files,
      "--profile=*",
      "config",
      "--no-consistency",
    ],
    { input: main.text, variables, cwd },
  );

  const include = listOf(application.include).filter((item) => item !== entry);
  return {
    command: [
      ...compose,
      "-p",
      name,
      "--project-directory",
      ".",
      "-f",
      "-",
      ...nameOverrides(project),
      ...profileOptions(project),
    ],
    variables,
    input: `${included}\n---\n${JSON.stringify({ ...application, include })}\n`,
    cwd,
  };
}

function listTexts(value: unknown): readonly string[] {
  return [value].flat().filter((item) => typeof item === "string");
}
