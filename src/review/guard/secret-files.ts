/** Finds the files with secrets that Git tracks, or does not ignore. */

import { askGitIfPresent } from "../../base/host/git-command.ts";
import { GitError, type Host } from "../../base/host/host.ts";
import { clientLogin, partsOf } from "../../compiler/model/queries.ts";
import type { Deployment } from "../../compiler/model/schema.ts";
import { resolvedOf } from "../../compiler/read/value.ts";

/** Returns whether a Compose project of this cluster can have a secret in a file. */
export function hasSecrets(deployment: Deployment): boolean {
  return deployment.secrets.length > 0 || listPasswordVariables(deployment).length > 0;
}

/** The variables of `root env NAME` and `secret-key env NAME`. */
function listPasswordVariables(deployment: Deployment): readonly string[] {
  const ofStores = deployment.dependencies.map(
    ({ kind }) => clientLogin(deployment, kind)?.password.value,
  );
  return [deployment.rootPassword, ...ofStores]
    .flatMap((password) => (password === undefined ? [] : partsOf(password)))
    .flatMap((part) => (part.kind === "environment" ? part.variable : []));
}

/** Returns the files that hold secrets of the Compose project in `folder`. A certificate is public. */
export async function listSecretFiles(
  host: Host,
  deployment: Deployment,
  folder: string,
): Promise<readonly string[]> {
  const { nameSecretVariables, secretFileSource } = await import(
    "../../../targets/compose/text.ts"
  );
  const { readVariables } = await import("../../compiler/project/variables.ts");
  const { nameOf } = nameSecretVariables(deployment);
  const keys = deployment.secrets.flatMap(({ name, keys }) =>
    keys.map((entry) => ({ name, ...entry })),
  );
  const readText = (path: string): string => {
    const reading = host.read(path);
    return reading.kind === "text" ? reading.text : "";
  };

  // An application one folder up may include the project, and then its variables count too.
  const names = [
    ...keys.map(({ name, key }) => nameOf(name, key)),
    ...listPasswordVariables(deployment),
  ];
  const envFiles = [".env", "../.env"]
    .map((path) => host.paths.resolve(folder, path))
    .filter((path) => {
      const variables = readVariables({ name: path, text: readText(path) });
      return names.some((name) => resolvedOf(variables.get(name)?.value));
    });

  const isCertificate = (text: string): boolean =>
    text.includes("BEGIN CERTIFICATE") && !text.includes("PRIVATE KEY");
  const mounted = keys
    .filter(({ file }) => file)
    .map(({ name, key }) => host.paths.resolve(folder, secretFileSource(name, key).file))
    .filter((path) => host.kindFollowingLinks(path) === "file" && !isCertificate(readText(path)));
  return [...envFiles, ...mounted];
}

/** Undefined if Git ignores the file, or if the file is in no repository. */
export function exposureOf(host: Host, path: string): "tracked" | "unignored" | undefined {
  // Git would store only the path of a link.
  const real = host.realPath(path) ?? path;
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
