/** Finds the passwords of a Compose project that have another value in another place. */

import { nameSecretVariables } from "../../../../targets/compose/text.ts";
import type { Host } from "../../../base/host/host.ts";
import { listed } from "../../../base/text/lists.ts";
import { shellWord } from "../../../base/text/shell.ts";
import { envFileOf } from "../../../catalog/compose-files.ts";
import { listSecretVariables } from "../../../review/guard/secret-files.ts";
import { contentOf } from "../../../review/repository/files/sources.ts";
import { isSetIn, valueIn } from "../../../view/project/env-files.ts";
import { variableNamesOf } from "../../../view/value.ts";
import type { Workload } from "../../../view/view.ts";
import {
  type Inventory,
  isActive,
  listServices,
  type Project,
  printCompose,
} from "../../cluster/docker/project.ts";
import type { Refusal } from "../installer.ts";
import { readVariable } from "./recovery.ts";

/** Returns a refusal if the project's `.env` overrules a password in the one beside the emitted file. */
export function refuseTwoValues(project: Project, host: Host): readonly Refusal[] {
  const { inner, outer } = readBoth(project, host);
  const names = listNames(project).filter((name) => {
    const [overruled, used] = [valueIn(inner.text, name), valueIn(outer.text, name)];
    return overruled && used !== undefined && used !== overruled;
  });
  if (names.length === 0) return [];

  return [
    {
      code: "conflicting-secret",
      reason: `${outer.path} and ${inner.path} have different values for ${listed(names)}`,
      remedy: [
        `Compose uses ${outer.path}. Put the value you want there, and delete the line from ${inner.path}.`,
      ],
    },
  ];
}

/** Returns the notes of a plan about passwords in the shell, and about those that the application does not get. */
export function describeShadows(
  project: Project,
  inventory: Inventory,
  host: Host,
): readonly string[] {
  const { inner, outer } = readBoth(project, host);
  const clients = listServices(project.whole).filter(({ name }) => !project.emitted.includes(name));

  return listNames(project).flatMap((name) => {
    const file = isSetIn(outer.text, name) || !isSetIn(inner.text, name) ? outer : inner;
    const [ofShell, ofFile] = [host.variable(name), valueIn(file.text, name)];
    if (ofShell && ofFile && ofShell !== ofFile)
      return (
        `warning: ${name} is set in your shell, which overrides the value in ${file.path}. To use ` +
        `the file's value, run: unset ${name}`
      );

    const readers = clients.filter((client) => listKeys(client, name).length > 0);
    if (file === inner && !ofShell && readers.length > 0)
      return readers.map(
        (reader) =>
          `warning: service "${reader.name}" won't receive a value for ${name}. Move that line ` +
          `from ${inner.path} to ${outer.path}.`,
      );

    return readers
      .filter((reader) => hasOtherValue(project, inventory, reader, name))
      .map(
        (reader) =>
          `Service "${reader.name}" is running with a different value for ${name}. After this apply, recreate ` +
          `its container:\n  ${printCompose(project)} up -d --no-deps ${shellWord(reader.name)}`,
      );
  });
}

function hasOtherValue(
  { files, built }: Project,
  { containers }: Inventory,
  reader: Workload,
  name: string,
): boolean {
  const value = valueIn(files.loaded[".env"]?.text, name);
  const isToBeGenerated = nameSecretVariables(built.resolved.deployment).used.some(
    (variable) => variable.name === name && variable.isGenerated,
  );
  return containers
    .filter((container) => container.service === reader.name && isActive(container))
    .flatMap(({ raw }) => listKeys(reader, name).map((key) => readVariable(raw, key)))
    .some((running) => (value ? !running?.includes(value) : isToBeGenerated));
}

/** Returns the entries of a service's `environment` that refer to the variable. */
function listKeys({ variables }: Workload, name: string): readonly string[] {
  return [...variables]
    .filter(([, { value }]) => variableNamesOf(value).includes(name))
    .map(([key]) => key);
}

function listNames({ built: { resolved } }: Project): readonly string[] {
  return listSecretVariables(resolved.deployment, nameSecretVariables(resolved.deployment));
}

interface EnvText {
  readonly path: string;
  readonly text: string | undefined;
}

/** Without `include`, both are the same file. */
function readBoth({ main, built }: Project, host: Host): Record<"inner" | "outer", EnvText> {
  const read = (path: string): EnvText => ({ path, text: contentOf(host, path) });
  return {
    inner: read(envFileOf(main.path)),
    outer: read(envFileOf(main.path, built.view.includer)),
  };
}
