/** The setting `selinux`: a label for every bind mount, without which SELinux denies the container access. */
import { Noted, noted, plain, type Yaml } from "../../src/compiler/artifact.ts";
import type { Deployment } from "../../src/ir/schema.ts";
import { selinuxOf } from "../../src/ir/target-settings.ts";
import { unwrap } from "../shared/yaml.ts";
import type { Service } from "./shared.ts";

interface LongMount {
  readonly source?: string;
  readonly read_only?: boolean;
  readonly bind?: Readonly<Record<string, Yaml>>;
}

/**
 * `Z` gives a folder to one container and locks all others out. So also with `selinux private`, a mount gets `z` if
 * another service has the same folder, or if it is read-only, as the files of replicas are.
 */
export function withLabels(
  services: readonly Service[],
  deployment: Deployment,
): readonly Service[] {
  const choice = selinuxOf(deployment);
  if (choice === "off") return services;
  const mountsOf = ({ fields }: Service) =>
    (unwrap(fields.get("volumes"))[0] ?? []) as readonly Yaml[];
  const sources = services.flatMap(mountsOf).map((mount) => longForm(mount).source);
  const labelled = (mount: Yaml): Yaml => {
    if (mount instanceof Noted) return noted(labelled(mount.value), mount.notes);
    const { source, read_only: isReadOnly, bind } = longForm(mount);
    if (bind === undefined) return mount;
    const isAlone = sources.indexOf(source) === sources.lastIndexOf(source) && !isReadOnly;
    const selinux = choice === "private" && isAlone ? "Z" : "z";
    if (typeof mount === "string") return `${mount}${isReadOnly ? "," : ":"}${selinux}`;
    // The script of the data check gets its label from a second mount.
    if (bind.selinux !== undefined) return mount;
    // With `create_host_path: false`, Compose uses Docker's mount API, which has no label (docker/compose
    // pkg/compose/create.go, bindRequiresMountAPI).
    return { ...longForm(mount), bind: { ...bind, create_host_path: true, selinux } };
  };
  return services.map((one) =>
    one.fields.has("volumes")
      ? { ...one, fields: new Map(one.fields).set("volumes", mountsOf(one).map(labelled)) }
      : one,
  );
}

/** `bind` is undefined for a volume. volume.ts uses the short form only for folders without a colon. */
function longForm(mount: Yaml): LongMount {
  const value = plain(mount);
  if (typeof value !== "string") return value as LongMount;
  const [source = "", target, mode] = value.split(":");
  const isFolder = target !== undefined && /^[./~]/.test(source);
  return isFolder ? { source, read_only: mode === "ro", bind: {} } : {};
}
