/** What upgrades and migrations have left in a cluster. `apply` reads it, and only their jobs change it. */

import { listed } from "../../../base/text/lists.ts";
import { releaseOf } from "../../../catalog/images.ts";
import { roles } from "../../../catalog/milvus/roles.ts";
import { compareVersions } from "../../../catalog/version.ts";
import type { View } from "../../../view/view.ts";
import type { Exec } from "../../cluster/inside/fetch.ts";
import type { Container } from "../../cluster/observations/observations.ts";
import type { RootPassword } from "../../cluster/root-password.ts";
import type { LockState } from "../locks.ts";

/** Reads one cluster on Docker or on Kubernetes. */
export interface ProcedureReader {
  readCopies(): Promise<readonly Copy[]>;
  readState(): Promise<ProcedureState>;
  /** Returns how the program's disks differ from those that a rollback to this copy would create, as phrases. */
  compareDisks?(copy: Copy): Promise<readonly string[]>;
  /** Returns the cluster's running containers, and a function that runs a command in one of them. */
  openContainers(): Promise<{ readonly running: readonly Container[]; readonly exec: Exec }>;
  /** Undefined if the program names no password. */
  readRootPassword(): Promise<RootPassword | undefined>;
  /** Returns the volumes or PVCs of the stores in `view` with their sizes, as a phrase. */
  describeData(view: View): Promise<string>;
}

/** README.md has what a rollback does in each state. */
export type CopyState =
  "making" | "copied" | "ready" | "restoring" | "used" | "orphaned" | "unknown";

const statesByWord: Readonly<Record<string, CopyState>> = {
  copied: "copied",
  changed: "ready",
  restoring: "restoring",
  restored: "used",
};

/** Returns the state for the word that a script has stored with a complete copy. */
export function parseCopyState(word: string | undefined): CopyState {
  return word ? (statesByWord[word] ?? "unknown") : "making";
}

export interface Storage {
  readonly kind: "volume" | "folder" | "PersistentVolumeClaim" | "VolumeSnapshot";
  readonly name: string;
  /** The PVC of which it is a copy. */
  readonly claim?: string;
}

export interface Copy {
  /** The Milvus from which an upgrade began. Undefined for the old data of a move. */
  readonly version: string | undefined;
  /** In ISO 8601. The copy has all writes up to this time. */
  readonly time: string | undefined;
  readonly state: CopyState;
  /** When it got that state, in ISO 8601. */
  readonly stateTime?: string | undefined;
  /** On Compose, the Milvus that an upgrade last started on the data. */
  readonly startedVersion?: string | undefined;
  readonly objects: readonly Storage[];
}

export interface ProcedureState {
  readonly lock: LockState | undefined;
  readonly roles: readonly InstalledRole[];
  /** For a cluster without roles: the Milvus that has run last, as the record beside the data says. */
  readonly recordedVersion?: string | undefined;
  /** Whether a script has scaled a store to zero. The cluster then looks as if that store had no replicas. */
  readonly hasStoppedStores: boolean;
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

/** Returns whether both times are known, and the first is the earlier one. */
export function isEarlier(time: string | undefined, other: string | undefined): boolean {
  return time !== undefined && other !== undefined && Date.parse(time) < Date.parse(other);
}

/**
 * Returns the copies, with those used up that a rollback to an even older version has passed. The scripts of
 * milvusc 0.10 left them ready.
 */
export function markPassedCopies(copies: readonly Copy[]): readonly Copy[] {
  const hasPassed = (older: Copy, copy: Copy): boolean =>
    older.version !== undefined &&
    copy.version !== undefined &&
    compareVersions(older.version, copy.version) < 0 &&
    isEarlier(copy.time, older.state === "used" ? older.stateTime : older.time);

  return copies.map((copy) =>
    copy.state === "ready" && copies.some((older) => hasPassed(older, copy))
      ? { ...copy, state: "used" }
      : copy,
  );
}

/** Returns a phrase such as `the copy of Milvus 2.6.26 from 2026-12-24T09:30:00Z`. */
export function describeCopy({ version, time }: Copy): string {
  const subject =
    version === undefined
      ? "the old data from a migration"
      : `the rollback copy of Milvus ${version}`;
  return time === undefined ? subject : `${subject} (created ${time})`;
}

export function describeStorage({ kind, name }: Storage): string {
  return `${kind === "folder" ? "the files in" : kind} ${name}`;
}

/** Returns the one line with which each plan mentions the copies, if there are any. `deletion` is a command. */
export function mentionCopies(copies: readonly Copy[], deletion: string): readonly string[] {
  if (copies.length === 0) return [];

  const isSpent = ({ state }: Copy): boolean => ["making", "copied", "used"].includes(state);
  const subjects = copies.map((copy) => {
    if (copy.state === "orphaned")
      return `${describeCopy(copy)}, which belongs to an earlier installation whose data was deleted`;
    return describeCopy(copy) + (isSpent(copy) ? ", which can't be used for a rollback" : "");
  });
  const occasion = copies.every(isSpent)
    ? "To free the disk space"
    : "When you no longer need to go back";
  return [`The cluster still has ${listed(subjects)}. ${occasion}, run \`${deletion}\`.`];
}
