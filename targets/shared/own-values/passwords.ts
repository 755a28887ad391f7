/** `credentials given`: logins that reach the installer through the file of `passwords`, or the own values. */

import {
  hasOwnSettings,
  hasParentChart,
  passwordKeysTitle,
  passwordKeyTexts,
  passwordsOf,
  passwordsTitle,
} from "../../../src/ir/own-values.ts";
import { partsOf, templateParts } from "../../../src/ir/queries.ts";
import type { Deployment, TemplatePart } from "../../../src/ir/schema.ts";
import type { Layout } from "../kubernetes/layout.ts";
import type { InstallStep } from "../steps.ts";

/** The IR has a Secret for such a login. Beside own values, only a backup still needs it. */
export function withoutGivenLogins(deployment: Deployment, target: string): Deployment {
  if (!hasOwnSettings(deployment, target)) return deployment;
  const secretsIn = (parts: readonly TemplatePart[]) =>
    parts.flatMap((part) => (part.kind === "secret" ? part.secret : []));
  const given = deployment.secrets.filter(({ isGiven }) => isGiven).map(({ name }) => name);
  const components = deployment.components.map((component) => {
    const variables = component.variables.filter(
      ({ value }) => !secretsIn(partsOf(value)).some((name) => given.includes(name)),
    );
    return component.schedule === undefined ? { ...component, variables } : component;
  });
  const used = secretsIn(components.flatMap((one) => (one.schedule ? templateParts(one) : [])));
  const secrets = deployment.secrets.filter(({ name, isGiven }) => !isGiven || used.includes(name));
  return { ...deployment, components, secrets };
}

export function passwordLines({ deployment, target }: Layout): readonly string[] {
  const passwords = passwordsOf(deployment, target);
  if (passwords === undefined) return [];
  return [
    passwordsTitle + passwords.file,
    passwordKeysTitle + passwordKeyTexts(passwords).join(" "),
  ];
}

/** Returns the step in which the user writes the file of passwords, if the program has one. */
export function passwordSteps({ deployment, target }: Layout): readonly InstallStep[] {
  const passwords = passwordsOf(deployment, target);
  if (passwords === undefined) return [];

  const { file, settings } = passwords;
  const keys = passwordKeyTexts(passwords).join(", ");
  const where = hasParentChart(deployment, target) ? ", below the key milvus" : "";
  const action = `write ${file} with the values of ${keys}${where}. Keep it out of Git.`;
  const notes =
    settings.length > 0
      ? ["Its user.yaml must repeat the user.yaml from your values, with the passwords added."]
      : [];
  return [{ label: "Before", action, notes, isManual: true }];
}
