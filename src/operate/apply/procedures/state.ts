/** What the scripts of upgrades and moves have left in a cluster. `apply` reads it, and only the scripts change it. */

import { listed } from "../../../base/text/lists.ts";
import { releaseOf } from "../../../compiler/catalog/images.ts";
import { roles } from "../../../compiler/catalog/milvus/roles.ts";
import { compareVersions } from "../../../compiler/catalog/version.ts";
import type { View } from "../../../compiler/read/view.ts";
import type { Procedure } from "../../doctor/observations.ts";
import type { Environment } from "../../running/tools.ts";
import { holderOf } from "../locks.ts";

/** Reads one cluster on Docker or on Kubernetes. */
export interface ProcedureReader {
  readCopies(): Promise<readonly Copy[]>;
  readState(): Promise<ProcedureState>;
  /** Returns the time of a copy that does not show it, unless it is incomplete. This starts a container of `image`. */
  readCopyTime?(version: string, image: string): Promise<string | undefined>;
  /** Returns the volumes or PVCs of the stores in `view` with their sizes, as a phrase. */
  describeData(view: View): Promise<string>;
  /** The environment variables that lead a script to this cluster. */
  readonly variables: Readonly<Record<string, string>>;
}

export interface Copy {
  /** The Milvus from which an upgrade began. Undefined for the old data of a move. */
  readonly version: string | undefined;
  /** In ISO 8601. The copy has all writes up to this time. */
  readonly time: string | undefined;
  /** What holds it, such as `volume shop-2.6.26`. */
  readonly objects: readonly string[];
}

export interface ProcedureState {
  readonly lock: JobLock | undefined;
  readonly roles: readonly InstalledRole[];
  /** Whether a script has scaled a store to zero. The cluster then looks as if that store had no replicas. */
  readonly hasStoppedStores: boolean;
}

export interface JobLock {
  readonly procedure: Procedure;
  /** `upgrade`, `rolling upgrade`, `move`, or another job. */
  readonly job: string;
  /** The version from which an unfinished upgrade began. */
  readonly from: string | undefined;
  /** The ID of the run that holds the lock. Undefined between two runs of an unfinished job. */
  readonly run: string | undefined;
  /** Whether that run is known to have ended, or TAKE_OVER names it. */
  readonly isOver: boolean;
}

export interface InstalledRole {
  /** The service, or a workload as in `Deployment proxy`. */
  readonly name: string;
  readonly role: string;
  readonly image: string;
  readonly version: string | undefined;
}

/** Returns the version of Milvus in the tag of an image, if it has one. */
export function readImageVersion(image: string): string | undefined {
  return /^\d+\.\d+\.\d+(?=$|-)/.exec(releaseOf(image))?.[0];
}

/** Returns the oldest version that a role has. It is the old one also in the middle of an upgrade. */
export function findOldestVersion(installed: readonly InstalledRole[]): string | undefined {
  return installed.flatMap(({ version }) => version ?? []).sort(compareVersions)[0];
}

/** Returns the role for which milvusc emits a workload of this name, such as `indexnode`. */
export function findRoleNamed(name: string): string | undefined {
  return roles.find((role) => role.name === name.replace(/\d+$/, ""))?.name;
}

/** Returns whether a process has ended. Only the same user on the same computer can see that. */
export function hasEnded(
  holder: string | undefined,
  processId: number,
  environment: Environment,
): boolean {
  const isOwn = holder === holderOf(environment);
  return isOwn && processId > 0 && !environment.user.isRunning(processId);
}

/** Returns a phrase such as `the copy of Milvus 2.6.26 from 2026-12-24T09:30:00Z`. */
export function describeCopy({ version, time }: Copy): string {
  const subject =
    version === undefined ? "the old data of a move" : `the copy of Milvus ${version}`;
  return time === undefined ? subject : `${subject} from ${time}`;
}

/** Returns the one line with which each plan mentions the copies, if there are any. */
export function mentionCopies(copies: readonly Copy[]): readonly string[] {
  if (copies.length === 0) return [];
  return [
    `The cluster still has ${listed(copies.map(describeCopy))}. ` +
      "Once you need no way back, run `milvusc apply --delete-copy`.",
  ];
}
