/** Converts what `docker container inspect` and `podman container inspect` print. */

import { isSame } from "../../../base/fields.ts";
import type { Machine } from "../../../base/host/machine.ts";
import { isWithin } from "../../../base/text/posix-paths.ts";
import type { Container } from "../observations/observations.ts";
import { timeOf } from "../session.ts";
import { identityOf } from "../system.ts";
import { type Bindings, type Config, type Inspected, labelOf } from "./objects.ts";

/** A path as the user's machine has it. Docker Desktop puts a prefix before it. */
export function hostPath(path: string): string {
  return path
    .replaceAll("\\", "/")
    .replace(
      /^\/(?:run\/desktop\/mnt\/host|host_mnt)\/([a-z])\//,
      (_, drive: string) => `${drive.toUpperCase()}:/`,
    )
    .replace(/^\/host_mnt(?=\/)/, "");
}

function variablesOf(config: Config | undefined): Record<string, string> {
  return Object.fromEntries(
    (config?.Env ?? [])
      .map((line) => line.split(/=(.*)/s, 2))
      .map(([name, value = ""]) => [name, value]),
  );
}

function entrypointOf(config: Config | undefined): readonly string[] {
  const words = config?.Entrypoint ?? [];
  return typeof words === "string" ? words.split(" ").filter(Boolean) : words;
}

const states: Readonly<Record<string, Container["state"]>> = {
  created: "created",
  configured: "created",
  initialized: "created",
  running: "running",
  paused: "paused",
  restarting: "restarting",
};

/** Podman sets these in each container. */
const engineVariables = ["container", "HOME", "HOSTNAME", "TERM", "PATH"];

/** `image` is the configuration of its image, if that was looked at. */
export function containerOf(raw: Inspected, image?: Config): Container {
  const { Config: config, State: status = {}, HostConfig: host = {} } = raw;
  const name = (raw.Name ?? "").replace(/^\//, "");
  const state = states[status.Status ?? ""] ?? "exited";
  const variables = variablesOf(config);
  const ofImage = variablesOf(image);
  const isImageEntry = image !== undefined && isSame(entrypointOf(config), entrypointOf(image));
  const hasEnded = state === "exited" || state === "restarting";
  const health = (["starting", "healthy", "unhealthy"] as const).find(
    (one) => state === "running" && one === status.Health?.Status,
  );
  const check = status.Health?.Log?.at(-1);
  const log = host.LogConfig;
  const folder = labelOf(raw, "project.working_dir");
  return {
    name,
    service: labelOf(raw, "service") ?? name,
    project: labelOf(raw, "project"),
    folder: folder && hostPath(folder),
    image: config?.Image ?? "",
    command: [...(isImageEntry ? [] : entrypointOf(config)), ...(config?.Cmd ?? [])],
    isImageCommand: image && isImageEntry && isSame(config?.Cmd ?? [], image.Cmd ?? []),
    user: config?.User || undefined,
    workingFolder: config?.WorkingDir || undefined,
    variables,
    inherited:
      image &&
      Object.keys(variables).filter(
        (one) => ofImage[one] === variables[one] || engineVariables.includes(one),
      ),
    labels: Object.fromEntries(
      Object.entries(config?.Labels ?? {}).filter(([key]) => key.startsWith("checksum/")),
    ),
    mounts: mountsOf(raw),
    ports: portsIn(host.PortBindings),
    boundPorts: state === "running" ? boundPortsOf(raw) : undefined,
    networks: networksOf(raw),
    memoryLimit: host.Memory || undefined,
    cpuLimit: (host.NanoCpus ?? 0) / 1e9 || undefined,
    restartPolicy: host.RestartPolicy?.Name || "no",
    hasUnlimitedLog:
      /^(?:json|k8s)-file$/.test(log?.Type ?? "") &&
      !/^[1-9]/.test(log?.Config?.["max-size"] ?? log?.Size ?? ""),
    isRemovedAtStop: host.AutoRemove || undefined,
    state,
    health,
    healthOutput: health && check?.ExitCode ? lastLineOf(check.Output ?? "") : undefined,
    error: (state !== "running" && status.Error) || undefined,
    restarts: raw.RestartCount ?? 0,
    createdAt: timeOf(raw.Created) ?? 0,
    startedAt: timeOf(status.StartedAt),
    endedAt: timeOf(status.FinishedAt),
    exitCode: hasEnded ? status.ExitCode : undefined,
    wasStoppedByUser: (hasEnded && status.StoppedByUser) || undefined,
    // Some releases of Docker keep the flag while the restarted container runs.
    wasOutOfMemory: ((hasEnded || Boolean(raw.RestartCount)) && status.OOMKilled) || undefined,
  };
}

function portsIn(all: Bindings): Container["ports"] {
  return Object.entries(all ?? {}).flatMap(([port, bindings]) =>
    (port.endsWith("/udp") ? [] : (bindings ?? [])).map(({ HostIp, HostPort }) => ({
      target: Number.parseInt(port, 10),
      published: Number(HostPort) || undefined,
      address: HostIp && HostIp !== "0.0.0.0" ? HostIp : undefined,
    })),
  );
}

function boundPortsOf({ NetworkSettings, HostConfig }: Inspected): Container["boundPorts"] {
  const actual = NetworkSettings?.Ports;
  const ports = portsIn(actual === undefined ? HostConfig?.PortBindings : actual);
  const bound = ports.flatMap(({ published, ...port }) =>
    published ? { ...port, published } : [],
  );
  // Docker lists a port of all addresses a second time, for IPv6.
  return bound.filter(
    ({ address, target }) =>
      address !== "::" || !bound.some((other) => other.target === target && !other.address),
  );
}

/** curl draws its progress before it says what is wrong. */
function lastLineOf(output: string): string {
  return (
    output
      .trim()
      .split(/[\r\n]/)
      .at(-1) ?? ""
  )
    .replace(/^[\d\s:-]+/, "")
    .slice(0, 300);
}

function mountsOf({ Mounts, HostConfig }: Inspected): Container["mounts"] {
  const temporary = Object.keys(HostConfig?.Tmpfs ?? {}).map((path) => ({
    path,
    kind: "none" as const,
    source: "",
    isInMemory: true,
  }));
  const others = (Mounts ?? []).map(
    ({ Type, Name = "", Source = "", Destination = "", RW }): Container["mounts"][number] => {
      const path = Destination.replace(/(?<=.)\/$/, "");
      const isReadOnly = RW === false || undefined;
      if (Type === "bind") return { path, kind: "folder", source: hostPath(Source), isReadOnly };
      if (Type === "tmpfs") return { path, kind: "none", source: "", isInMemory: true };
      const isNamed = Type === "volume" && !/^[\da-f]{64}$/.test(Name);
      return isNamed
        ? { path, kind: "volume", source: Name, isReadOnly }
        : { path, kind: "none", source: "" };
    },
  );
  return [...others, ...temporary].filter(({ path }) => !path.startsWith("/run/secrets"));
}

function networksOf({
  Id,
  Config: config,
  HostConfig,
  NetworkSettings,
}: Inspected): Container["networks"] {
  const mode = HostConfig?.NetworkMode ?? "";
  if (mode === "host" || mode.startsWith("container:")) return [{ name: mode, aliases: [] }];
  return Object.entries(NetworkSettings?.Networks ?? {}).map(([name, { Aliases, IPAddress }]) => ({
    name,
    aliases: [...new Set([...(Aliases ?? []), config?.Hostname ?? ""])].filter(
      (one) => !Id.startsWith(one),
    ),
    address: IPAddress || undefined,
  }));
}

/** Corrects the mounts. After the project's folder was renamed, they name what has moved with it by its former path. */
export function followMove(container: Container, folder: string, machine: Machine): void {
  const former = container.folder;
  if (former === undefined || former === folder) return;
  for (const mount of container.mounts) {
    if (mount.kind !== "folder" || !isWithin(mount.source, former)) continue;
    const moved = folder + mount.source.slice(former.length);
    if (!machine.statusOf(moved)) continue;
    // Only the files of the deployment have moved, and the data is still there.
    if (machine.hasFiles(mount.source) && !machine.hasFiles(moved)) continue;
    mount.source = moved;
    container.hasMoved = true;
  }
}

export function isMilvus(raw: Inspected): boolean {
  return identityOf(containerOf(raw)).role === "milvus";
}

export function projectOrContainerName(raw: Inspected): string {
  return labelOf(raw, "project") ?? containerOf(raw).name;
}
