/** Reads `docker info` and `podman info`. */
import * as z from "zod/mini";

const text = z.optional(z.string());
const number = z.optional(z.number());

/** The fields in capitals are Docker's, and the others Podman's. */
export const Info = z.object({
  ServerVersion: text,
  Name: text,
  MemTotal: number,
  NCPU: number,
  Architecture: text,
  OperatingSystem: text,
  DockerRootDir: text,
  SystemTime: text,
  SecurityOptions: z.nullish(z.array(z.string())),
  ClientInfo: z.nullish(
    z.object({
      Context: text,
      Plugins: z.nullish(z.array(z.object({ Name: text, Version: text }))),
    }),
  ),
  version: z.optional(z.object({ Version: text })),
  store: z.optional(z.object({ graphRoot: text })),
  host: z.optional(
    z.object({
      hostname: text,
      memTotal: number,
      arch: text,
      remoteSocket: z.nullish(z.object({ path: text })),
      serviceIsRemote: z.optional(z.boolean()),
      security: z.optional(z.object({ rootless: z.optional(z.boolean()) })),
    }),
  ),
});
export type Info = z.infer<typeof Info>;

/** Returns whether Podman has answered. `docker` may be another name for it. */
export function isPodman(info: Info): boolean {
  return info.host !== undefined;
}

/** Returns whether the users of a container have other numbers on the host. */
export function isRootless({ host, SecurityOptions }: Info): boolean {
  return (
    host?.security?.rootless === true ||
    SecurityOptions?.some((option) => /rootless|userns/.test(option)) === true
  );
}

/** Returns whether a user runs the engine. Root's Docker with `userns-remap` has other numbers too. */
export function runsAsUser({ host, SecurityOptions }: Info): boolean {
  return host?.security?.rootless === true || SecurityOptions?.includes("name=rootless") === true;
}

/** Returns whether the engine is Ubuntu's snap. */
export function isSnap(info: Info): boolean {
  return (
    info.DockerRootDir?.startsWith("/var/snap/docker/") === true ||
    info.OperatingSystem?.startsWith("Ubuntu Core") === true
  );
}

/** Returns whether the engine runs on the machine of this name, and not on another or in a virtual one. */
export function runsOn(info: Info, machineName: string): boolean {
  return (info.Name ?? info.host?.hostname) === machineName;
}

/** Returns whether the engine sees this machine's folders under the same paths. */
export function sharesFiles(info: Info, machineName: string): boolean {
  return (
    runsOn(info, machineName) || /^(?:Docker Desktop|OrbStack)\b/.test(info.OperatingSystem ?? "")
  );
}
