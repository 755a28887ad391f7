/** Finds the files with secrets that Git tracks, or does not ignore. */

import type { SecretVariables } from "../../../targets/compose/text.ts";
import { secretParts } from "../../base/diagnostics/secrets/range.ts";
import { askGitIfPresent } from "../../base/host/git-command.ts";
import { GitError, type Host } from "../../base/host/host.ts";
import { followLinks } from "../../base/host/paths.ts";
import type { Resolved } from "../../ir/origins.ts";
import { clientLogin, partsOf } from "../../ir/queries.ts";
import type { Component, Deployment } from "../../ir/schema.ts";

/** Returns whether a Compose project of this cluster can have a secret in a file. */
export function hasSecrets(deployment: Deployment): boolean {
  return (
    deployment.secrets.length > 0 ||
    listPasswordVariables(deployment).length > 0 ||
    deployment.components.some(isAlertmanager)
  );
}

function isAlertmanager({ product }: Component): boolean {
  return product === "alertmanager";
}

/** The variable of `alert env NAME`, which is the only one that Alertmanager's file has. */
async function listWebhookVariables({ components }: Deployment): Promise<readonly string[]> {
  const { partsInSettings } = await import("../../../targets/compose/hosts.ts");
  return components
    .filter(isAlertmanager)
    .flatMap(({ files }) => partsInSettings(files))
    .flatMap((part) => (part.kind === "environment" ? part.variable : []));
}

/** An address without a path, such as that of a service in the network, is no secret. */
function isWebhook(address = ""): boolean {
  return secretParts(address, { start: 0, end: address.length }, "webhook").length > 0;
}

/** The variables of `root env NAME`, `password env NAME` and `secret-key env NAME`. */
function listPasswordVariables(deployment: Deployment): readonly string[] {
  const ofStores = deployment.dependencies.map(
    ({ kind }) => clientLogin(deployment, kind)?.password.value,
  );
  const ofUsers = deployment.users?.map(({ password }) => password) ?? [];
  return [deployment.rootPassword, ...ofUsers, ...ofStores]
    .flatMap((password) => (password === undefined ? [] : partsOf(password)))
    .flatMap((part) => (part.kind === "environment" ? part.variable : []));
}

/** Returns the variables of Compose that hold a secret or a password. */
export function listSecretVariables(
  deployment: Deployment,
  { nameOf }: SecretVariables,
): readonly string[] {
  const ofSecrets = deployment.secrets.flatMap(({ name, keys }) =>
    keys.map(({ key }) => nameOf(name, key)),
  );
  return [...new Set([...ofSecrets, ...listPasswordVariables(deployment)])];
}

/** Returns the files that hold secrets of the Compose project in `folder`. A certificate is public. */
export async function listSecretFiles(
  host: Host,
  resolved: Resolved,
  folder: string,
): Promise<readonly string[]> {
  const { nameSecretVariables, secretFileSource } = await import(
    "../../../targets/compose/text.ts"
  );
  const { readEnvFiles, valueIn } = await import("../../view/project/env-files.ts");
  const { findIncluder } = await import("../repository/files/folders.ts");
  const { deployment } = resolved;
  const keys = deployment.secrets.flatMap(({ name, keys }) =>
    keys.map((entry) => ({ name, ...entry })),
  );
  const readText = (path: string): string => {
    const reading = host.read(path);
    return reading.kind === "text" ? reading.text : "";
  };

  const names = listSecretVariables(deployment, nameSecretVariables(deployment));
  const webhooks = await listWebhookVariables(deployment);
  const main = host.paths.resolve(folder, "compose.yaml");
  const envFiles = readEnvFiles(main, await findIncluder(host, folder, resolved), readText)
    .filter(
      ({ text }) =>
        names.some((name) => valueIn(text, name)) ||
        webhooks.some((name) => isWebhook(valueIn(text, name))),
    )
    .map(({ name }) => name);

  const isCertificate = (text: string): boolean =>
    text.includes("BEGIN CERTIFICATE") && !text.includes("PRIVATE KEY");
  const mounted = keys
    .filter(({ file }) => file)
    .map(({ name, key }) => host.paths.resolve(folder, secretFileSource(name, key).file))
    .filter((path) => {
      // A link may lead to the certificates of the host. Nothing of the file is printed.
      const real = followLinks(host, path).real ?? path;
      return host.kindFollowingLinks(real) === "file" && !isCertificate(readText(real));
    });
  return [...envFiles, ...mounted];
}

/** Undefined if Git ignores the file, or if the file is in no repository. */
export function exposureOf(host: Host, path: string): "tracked" | "unignored" | undefined {
  // Git would store only the path of a link.
  const real = followLinks(host, path).real ?? path;
  const [folder, name] = [host.paths.dirname(real), host.paths.basename(real)];
  const isListed = (...options: string[]): boolean =>
    !!askGitIfPresent(host, folder, ["ls-files", ...options, "--", `:(literal)${name}`]);

  try {
    if (isListed()) return "tracked";
    return isListed("--others", "--exclude-standard") ? "unignored" : undefined;
  } catch (error) {
    // A warning is no reason to fail a build, as in a container whose user does not own the repository.
    if (error instanceof GitError) return undefined;
    throw error;
  }
}
