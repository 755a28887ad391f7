/** The user's own files in a container: those of `mount`, and secret files that need a label for SELinux. */
import type { Yaml } from "../../src/compiler/artifact.ts";
import type { Component, Deployment, Mount } from "../../src/ir/schema.ts";
import { selinuxOf } from "../../src/ir/target-settings.ts";
import { literal, secretFileSource } from "./text.ts";

/** The path on the machine. A secret is in ./secrets, as for certificates. Undefined if there is only a ConfigMap. */
export function hostPathOf({ from, object }: Mount): string | undefined {
  if (from !== undefined)
    return /^(?:\.{0,2}\/|\.{1,2}$|~|[A-Za-z]:[\\/])/.test(from) ? from : `./${from}`;
  if (object?.kind !== "secret") return undefined;
  return secretFileSource(object.name, object.key ?? "").file.replace(/\/$/, "");
}

/** Compose's `secrets` are bind mounts that cannot have a label. */
export function usesComposeSecrets(deployment: Deployment): boolean {
  return selinuxOf(deployment) === "off";
}

export function fileMounts(
  { mounts = [], secretFiles }: Component,
  deployment: Deployment,
): readonly Yaml[] {
  const secrets = usesComposeSecrets(deployment) ? [] : secretFiles;
  return [
    ...mounts.map((one) => readOnly(hostPathOf(one) ?? "", one.path)),
    ...secrets.map(({ secret, key, path }) => readOnly(secretFileSource(secret, key).file, path)),
  ];
}

/** The short form would mount a new, empty folder in place of a missing file. selinux.ts has to accept that. */
function readOnly(source: string, target: string): Yaml {
  return {
    type: "bind",
    source: literal(source),
    target: literal(target),
    read_only: true,
    bind: { create_host_path: false },
  };
}
