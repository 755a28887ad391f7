/** The part of the observations that says how this machine runs the engine. An engine on another one has none. */
import * as z from "zod/mini";

const flag = z.optional(z.boolean());
const number = z.optional(z.number());

/** A missing value was not seen, as on a machine without systemd. */
export const EngineHost = z.object({
  /** `docker` may talk to Podman's socket. */
  engine: z.enum(["docker", "podman"]),
  /** The user who runs a rootless engine. */
  user: z.optional(
    z.object({
      name: z.optional(z.string()),
      lingers: flag,
      /** Since when the user has been logged in without a break. */
      loggedInAt: number,
    }),
  ),
  /** Whether the unit that starts the containers is itself started at boot, or for a user with that user's systemd. */
  isUnitEnabled: flag,
  /** Docker's unit does not run. */
  isEngineStopped: flag,
  bootedAt: number,
});

export type EngineHost = z.infer<typeof EngineHost>;

/** The units that start containers after a boot. */
export const startingUnits = {
  docker: "docker.service",
  podman: "podman-restart.service",
} as const;
