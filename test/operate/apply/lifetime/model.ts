/** What a user knows of a cluster: its rows, and what ran on them. It shares no code with the product. */
import { type Ability, type Program, versions } from "./site.ts";

export interface Commit {
  readonly id: number;
  readonly program: Program;
}

export interface Row {
  readonly name: string;
  readonly time: number;
}

/** A copy or a backup. */
export interface Saved extends Commit {
  readonly rows: readonly Row[];
}

export type Hazard = "older" | "series" | "place" | "login" | "project";

export class Model {
  /** The program in the checkout. */
  program: Program = { version: versions[0], place: 0, setting: 0, service: undefined };
  /** The version in the checkout's output, which may never have run. */
  outputVersion: string | undefined;
  /** An application includes the output, and takes the project's name from its folder. */
  isNamedByFolder = false;
  isRenamed = false;
  /** What ran last on the data. Undefined if there is no data. */
  installed: Commit | undefined;
  readonly commits: Commit[] = [];
  rows: readonly Row[] = [];
  state: "running" | "stopped" | "removed" = "removed";
  /** Whether this release has seen what ran last. Without that, only containers can tell. */
  isRecorded = false;
  /** After a kill, either the installed or the edited program may have run. */
  isInterrupted = false;

  /** The copies that a rollback can bring back. */
  copies: Saved[] = [];
  /** Where the last upgrade with a copy began, also if that copy is used up or deleted. */
  upgradedFrom: Commit | undefined;
  hasMoved = false;
  backup: Saved | undefined;
  readonly usedAllows = new Set<string>();

  /** The commands that have run. */
  readonly steps: string[] = [];
  /** How many of the first commands the last release runs. */
  oldSteps = 0;
  length = 10;
  abilities: readonly Ability[] = [];
  #count = 0;

  nextNumber(): number {
    return ++this.#count;
  }

  get isUnknown(): boolean {
    return this.installed !== undefined && this.state === "removed" && !this.isRecorded;
  }

  /** Whether the record or the output may name another version than the data has, and no ready Milvus corrects it. */
  get isInDoubt(): boolean {
    const { installed, outputVersion, state, isUnknown } = this;
    if (installed === undefined || state === "running") return false;
    return isUnknown || isOlder(installed.program.version, outputVersion);
  }

  get newPlace(): number {
    return Math.max(...this.commits.map(({ program }) => program.place)) + 1;
  }

  findCopy(version: string): Saved | undefined {
    return this.copies.findLast(({ program }) => program.version === version);
  }

  /** Returns why a plain `apply` must refuse this program. Neither the checkout nor the state has a part in it. */
  listHazards({ version, place, hasLogin, allow }: Program = this.program): Hazard[] {
    if (this.installed === undefined) return [];
    const ran = this.installed.program;
    const isAllowed = allow !== undefined && !this.usedAllows.has(allow);

    const hazards: Hazard[] = [];
    if (isOlder(version, ran.version)) hazards.push("older");
    else if (seriesOf(version) !== seriesOf(ran.version)) hazards.push("series");
    if (place !== ran.place && !isAllowed) hazards.push("place");
    if (hasLogin) hazards.push("login");
    if (this.isNamedByFolder && this.isRenamed) hazards.push("project");
    return hazards;
  }
}

export function isOlder(version: string, other: string): boolean {
  return versions.indexOf(version) < versions.indexOf(other);
}

export function seriesOf(version: string): string {
  return version.replace(/\.\d+$/, "");
}

/** Returns the next patch, or the first release of the next series. The newest version stays. */
export function raise(version: string, by: "patch" | "series"): string {
  const newer = versions.filter((other) => isOlder(version, other));
  const ofNextSeries = newer.find((other) => seriesOf(other) !== seriesOf(version));
  return (by === "series" ? ofNextSeries : undefined) ?? newer[0] ?? version;
}
