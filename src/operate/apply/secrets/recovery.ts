/** Finds the values of a lost `.env` in the containers of a Compose project. */

import { nameSecretVariables, required } from "../../../../targets/compose/text.ts";
import { fieldsOf } from "../../../base/fields.ts";
import { envFileOf } from "../../../catalog/compose-files.ts";
import { loginIn, partsOf } from "../../../ir/queries.ts";
import type { Template } from "../../../ir/schema.ts";
import { isSetIn } from "../../../view/project/env-files.ts";
import { type Inspected, isOneOff, labelOf, projectLabel } from "../../cluster/docker/objects.ts";
import { type Project, readServices } from "../../cluster/docker/project.ts";
import type { Refusal } from "../installer.ts";
import { isPublicPassword } from "../record/passwords.ts";
import { defaultPassword } from "./set-password.ts";

/** Returns the value of each missing variable on which the containers agree. */
export async function recoverVariables(project: Project): Promise<Record<string, string>> {
  const { built, files, engine } = project;
  const missing = nameSecretVariables(built.resolved.deployment)
    .used.filter(({ name, isNeeded }) => isNeeded && !isSetIn(files.loaded[".env"]?.text, name))
    .map(({ name }) => name);
  if (missing.length === 0) return {};

  const all = await engine.containers(`${projectLabel}=${project.name}`);
  const containers = all.filter((container) => !isOneOff(container));
  const findValue = (name: string): string | undefined => {
    const values = listUses(project, name).flatMap(({ service, key }) =>
      containers
        .filter((container) => labelOf(container, "service") === service)
        .flatMap((container) => readVariable(container, key) || []),
    );
    return new Set(values).size === 1 ? values[0] : undefined;
  };

  const toReplace = listPublicLogins(project, findValue);
  return Object.fromEntries(
    missing.flatMap((name) => {
      const value = toReplace.includes(name) ? undefined : findValue(name);
      return value === undefined ? [] : [[name, value]];
    }),
  );
}

/**
 * Returns a refusal if a value that the user chooses comes from a service that changes. The edit may have added the
 * variable, and the container then has the value that it is to replace.
 */
export function refuseUnproven(project: Project, replaced: readonly string[]): readonly Refusal[] {
  const { built, main, recovered = {} } = project;
  const names = nameSecretVariables(built.resolved.deployment)
    .used.filter(({ name, isGenerated }) => !isGenerated && Object.hasOwn(recovered, name))
    .map(({ name }) => name)
    .filter((name) => listUses(project, name).some(({ service }) => replaced.includes(service)));
  if (names.length === 0) return [];

  const remedy = [
    `Set ${names.join(", ")} in ${envFileOf(main.path, built.view.includer)}.`,
    "If that file is lost, apply the cluster file that was last applied, which copies the values " +
      "from the containers.",
  ];
  return [{ code: "missing-secret", reason: "a required secret is missing", remedy }];
}

/** Returns the entries of `environment` in the emitted services that are this variable, and nothing else. */
function listUses(
  { built }: Project,
  name: string,
): readonly { readonly service: string; readonly key: string }[] {
  const services = readServices(built.view.files[0]?.documents[0]?.value);
  return Object.entries(services).flatMap(([service, { environment }]) =>
    Object.entries(fieldsOf(environment))
      .filter(([, value]) => value === required(name))
      .map(([key]) => ({ service, key })),
  );
}

export function readVariable({ Config }: Inspected, key: string): string | undefined {
  return Config?.Env?.find((line) => line.startsWith(`${key}=`))?.slice(key.length + 1);
}

/** Returns the variables of each login that is still a public one, such as `minioadmin`. They are to replace it. */
function listPublicLogins(
  { built }: Project,
  findValue: (name: string) => string | undefined,
): readonly string[] {
  const { deployment } = built.resolved;
  const { nameOf } = nameSecretVariables(deployment);
  const listVariables = (value: Template | undefined): readonly string[] =>
    (value === undefined ? [] : partsOf(value)).flatMap((part) => {
      if (part.kind === "secret") return nameOf(part.secret, part.key);
      return part.kind === "environment" ? part.variable : [];
    });

  const ofStores = deployment.components
    .flatMap((store) => loginIn(store, store.login) ?? [])
    .filter(({ password }) => listVariables(password.value).map(findValue).some(isPublicPassword))
    .flatMap(({ user, password }) => [user.value, password.value].flatMap(listVariables));
  const ofRoot = listVariables(deployment.rootPassword).filter(
    (name) => findValue(name) === defaultPassword,
  );
  return [...ofStores, ...ofRoot];
}
