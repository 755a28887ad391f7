/** Lists the containers of an engine, and what it says of itself, within the deadline of a session. */

import type { Machine } from "../../../base/host/machine.ts";
import { engineCommands } from "../commands.ts";
import { contextOptions } from "../context.ts";
import type { MachineFacts, Observations } from "../observations/observations.ts";
import { subject } from "../observations/skipped-checks.ts";
import { type OpenSession, type ReadSession, timeOf } from "../session.ts";
import type { Program } from "./choice.ts";
import { idsAtOnce } from "./engine.ts";
import { Info, isRootless, isSnap, runsAsUser, runsOn } from "./info.ts";
import { type Inspected, InspectedList, isOneOff } from "./objects.ts";

export interface Survey {
  readonly session: ReadSession;
  readonly platform: Observations["platform"];
  /** Undefined if they could not be listed. */
  readonly all: readonly Inspected[] | undefined;
  readonly machine: Pick<MachineFacts, "memory" | "architecture">;
  /** From before the containers were listed, so that a container which starts meanwhile is no stranger. */
  readonly listeners: ReturnType<Machine["listeners"]>;
  /** Docker names it among its plugins, and Podman does not. */
  readonly composeVersion: string | undefined;
  /** The engine's folder, if it runs on this machine and not in a virtual one. */
  readonly localRoot: string | undefined;
  readonly runsAsUser: boolean;
  /** How many seconds the engine's clock is ahead of this machine's. */
  readonly ahead: number;
}

export async function surveyEngine(
  open: OpenSession,
  tool: Program,
  context: string | undefined,
): Promise<Survey> {
  const session = open(tool, contextOptions(tool, context));
  const { machine } = session;
  const listeners = machine.listeners();
  const [info = {}, all] = await Promise.all([
    session.read(Info, subject("engine"), engineCommands.info),
    listAll(session),
  ]);
  const architecture = info.Architecture ?? info.host?.arch;
  const compose = info.ClientInfo?.Plugins?.find(({ Name }) => Name === "compose");
  const ahead = (timeOf(info.SystemTime) ?? machine.now()) - machine.now();
  return {
    session,
    platform: {
      tool,
      context: context ?? (info.ClientInfo?.Context || undefined),
      isContextNamed: context === undefined ? undefined : true,
      version: info.ServerVersion || info.version?.Version,
      isSnap: isSnap(info) || undefined,
      isRootless: isRootless(info) || undefined,
    },
    all,
    listeners,
    composeVersion: compose?.Version?.replace(/^v/, ""),
    machine: {
      memory: info.MemTotal || info.host?.memTotal,
      architecture:
        architecture?.replace("x86_64", "amd64").replace("aarch64", "arm64") || undefined,
    },
    localRoot: runsOn(info, machine.name)
      ? (info.DockerRootDir ?? info.store?.graphRoot)
      : undefined,
    runsAsUser: runsAsUser(info),
    // Less than this is the time that the commands took.
    ahead: Math.abs(ahead) > 20 ? ahead : 0,
  };
}

async function listAll(session: ReadSession): Promise<readonly Inspected[] | undefined> {
  const listed = await session.run(engineCommands.list);
  session.note(subject("containers"), listed);
  if (listed.status !== 0) return undefined;
  const ids: readonly string[] = listed.output.match(/^[\da-f]{12,}$/gm) ?? [];
  const all: Inspected[] = [];
  for (let start = 0; start < ids.length; start += idsAtOnce) {
    const part = await session.read(InspectedList, subject("containers"), engineCommands.inspect, [
      ids.slice(start, start + idsAtOnce),
    ]);
    if (part === undefined) return undefined;
    all.push(...part);
  }
  return all.filter((one) => !isOneOff(one));
}
