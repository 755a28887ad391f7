/** Asks systemd whether the engine of this machine outlives a logout and a reboot. */

import { loginctlCommands, systemctlCommands } from "../../cluster/commands.ts";
import type { Survey } from "../../cluster/docker/survey.ts";
import { isBefore } from "../../cluster/docker/versions.ts";
import { type EngineHost, startingUnits } from "../../cluster/observations/host.ts";
import type { ReadSession } from "../../cluster/session.ts";

type Open = (program: string, options: readonly string[]) => ReadSession;
type Properties = Readonly<Record<string, string | undefined>>;

/** Returns undefined for an engine on another host or in a virtual machine. */
export async function observeHost(survey: Survey, open: Open): Promise<EngineHost | undefined> {
  const { platform, localRoot, runsAsUser, session } = survey;
  if (survey.all === undefined) return await observeStoppedDocker(survey, open);
  if (localRoot === undefined) return undefined;

  // On Podman's socket, `docker info` has Podman's version.
  const isPodman = platform.tool === "podman" || isBefore(platform.version, "10.0.0");
  const engine = isPodman ? "podman" : "docker";
  const { account, bootedAt } = session.machine;
  // `systemctl --user` knows nothing of another user's engine.
  const isOwn = account !== undefined && session.machine.statusOf(localRoot)?.user === account.uid;
  if (runsAsUser && !isOwn) return { engine, user: {} };

  const unit = await readUnit(startingUnits[engine], runsAsUser, open);
  // Something else has started this Docker, such as a snap or a shell.
  const isManaged = unit !== undefined && (isPodman || unit.ActiveState === "active");
  if (!isManaged) return { engine, ...(runsAsUser && { user: {} }) };

  const user = runsAsUser && account ? await readUser(account.username, open) : undefined;
  return { engine, user, isUnitEnabled: isEnabled(unit), bootedAt };
}

/** A Docker that does not answer says only which socket it has tried. */
async function observeStoppedDocker(
  { platform, session }: Survey,
  open: Open,
): Promise<EngineHost | undefined> {
  const hasTried = (folder: string): boolean =>
    session.gaps.some(({ why }) => why.includes(`unix://${folder}/docker.sock`));
  const runsAsUser = hasTried(`/run/user/${session.machine.account?.uid}`);
  const isLocal = runsAsUser || hasTried("/var/run") || hasTried("/run");
  if (platform.tool !== "docker" || !isLocal) return undefined;

  const unit = await readUnit(startingUnits.docker, runsAsUser, open);
  if (unit?.ActiveState !== "inactive") return undefined;

  const user = runsAsUser ? {} : undefined;
  return { engine: "docker", user, isUnitEnabled: isEnabled(unit), isEngineStopped: true };
}

async function readUnit(
  name: string,
  isOfUser: boolean,
  open: Open,
): Promise<Properties | undefined> {
  const systemctl = open("systemctl", isOfUser ? ["--user"] : []);
  const { status, output } = await systemctl.run(systemctlCommands.unit, [name]);
  const unit = parseProperties(output);
  return status === 0 && unit.LoadState === "loaded" ? unit : undefined;
}

/** Another unit may pull it in. `docker.socket` does not: it starts Docker only for the first client. */
function isEnabled({ UnitFileState, WantedBy, RequiredBy }: Properties): boolean | undefined {
  if (UnitFileState === "enabled") return true;
  return UnitFileState === "disabled" && !WantedBy && !RequiredBy ? false : undefined;
}

async function readUser(name: string, open: Open): Promise<EngineHost["user"]> {
  const loginctl = open("loginctl", []);
  const { output } = await loginctl.run(loginctlCommands.user, [name]);
  const { Linger, TimestampMonotonic } = parseProperties(output);
  const { bootedAt } = loginctl.machine;

  const secondsAfterBoot = Number(TimestampMonotonic) / 1e6;
  return {
    name,
    lingers: Linger === undefined ? undefined : Linger === "yes",
    loggedInAt: bootedAt && secondsAfterBoot ? bootedAt + secondsAfterBoot : undefined,
  };
}

function parseProperties(output: string): Properties {
  return Object.fromEntries([...output.matchAll(/^(\w+)=(.*)$/gm)].map((line) => line.slice(1)));
}
