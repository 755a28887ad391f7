/** Whether Milvus outlives a logout and a reboot of the engine's host. */

import { isBefore } from "../../cluster/docker/versions.ts";
import { startingUnits } from "../../cluster/observations/host.ts";
import { isBalancer, isStore, type Member, type System } from "../../cluster/system.ts";
import { type Outcome, passed } from "../diagnosis.ts";

/** Podman 5.8.0 took `unless-stopped` too, but its unit marked them as stopped by hand (containers/podman#28328). */
export const firstPodmanForUnlessStopped = "5.8.2";

/** Returns the containers without which clients get no answer. */
export function listNeeded({ members }: System): readonly Member[] {
  return members.filter(
    (member) => member.role === "milvus" || isStore(member) || isBalancer(member),
  );
}

/** Returns the restart policies for which the engine starts a container at boot, the usual one last. */
export function listBootPolicies({ host, platform }: System): readonly string[] {
  const isOldPodman =
    host?.engine === "podman" && isBefore(platform.version, firstPodmanForUnlessStopped);
  return isOldPodman ? ["always"] : ["always", "unless-stopped"];
}

/** Returns the needed containers that their restart policy leaves stopped after a boot. None without systemd. */
export function findUnrestarted(system: System): readonly Member[] {
  if (system.host?.isUnitEnabled === undefined) return [];

  const policies = listBootPolicies(system);
  return listNeeded(system).filter(
    ({ restartPolicy }) => restartPolicy !== undefined && !policies.includes(restartPolicy),
  );
}

/** Returns the check only if it passes. A fault has its finding, and says nothing about whether Milvus works now. */
export function rebootOutcome(system: System): Outcome | undefined {
  const { host } = system;
  const outlivesLogout = host?.user === undefined || host.user.lingers === true;
  if (!host?.isUnitEnabled || !outlivesLogout || findUnrestarted(system).length > 0)
    return undefined;
  return passed(
    `${startingUnits[host.engine]} will start Milvus after a reboot, even if nobody logs in`,
  );
}

/** Returns why the host has left the whole cluster stopped. Docker starts its containers as soon as it runs. */
export function explainShutdown(system: System): string | undefined {
  const { host } = system;
  const needed = listNeeded(system);
  const haveEndedBefore = (time: number | undefined): boolean =>
    time !== undefined &&
    needed.length > 0 &&
    needed.every(
      ({ state, startedAt = Infinity, wasStoppedByUser }) =>
        state !== "running" && startedAt < time && !wasStoppedByUser,
    );
  if (host === undefined) return undefined;

  const isPodman = host.engine === "podman";
  const lacksAutostart =
    (isPodman && host.isUnitEnabled === false) || findUnrestarted(system).length > 0;
  if (lacksAutostart && haveEndedBefore(host.bootedAt))
    return (
      "The host has rebooted since the cluster last ran, and nothing starts the cluster at boot (see the " +
      "missing-autostart finding)."
    );

  if (isPodman && host.user?.lingers === false && haveEndedBefore(host.user.loggedInAt))
    return (
      "The user who owns the containers has logged out since they last ran, which stops rootless containers " +
      "(see the missing-linger finding)."
    );
  return undefined;
}
