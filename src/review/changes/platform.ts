/**
 * Defines `Platform`, through which `diff`, `build` and `upgrade` get the shell commands and the advice that differ
 * between Compose, plain Kubernetes, Helm and the operator. src/operate/platforms/ implements it. The methods run
 * nothing: "applies the files" means that the returned commands do so.
 *
 * A `View` describes what a set of files deploys. A `Rebuild` has the arguments of the `milvusc build` that writes the
 * new files. The "data check" is an emitted script that keeps Milvus from starting with other stores than before.
 */

import type { Span } from "../../base/text/source.ts";
import type { Upgrade } from "../../catalog/lines.ts";
import type { Level } from "../../compiler/syntax/edit.ts";
import type { Target, TargetSummary } from "../../compiler/target.ts";
import type { Deployment } from "../../ir/schema.ts";
import type { Format, Store, View, Workload } from "../../view/view.ts";
import type { Comparison } from "./pair.ts";
import type { ReportedRemoval } from "./reported.ts";
import type { Commands, Rebuild } from "./shell.ts";
import type { Step } from "./step.ts";

/** An entry in the list of targets. It loads each part of its target only when that part is needed. */
export interface TargetEntry extends TargetSummary, Format {
  load(): Promise<Target>;
}

/** Platforms belong to the operating part, so the caller of a comparison passes this function in. */
export type LoadPlatform = (target: TargetEntry) => Promise<Platform>;

/**
 * The commands run in the folder of the emitted files. If a method gets a `Rebuild`, its commands run where that build
 * runs. All commands are safe to repeat.
 */
export interface Platform {
  /** The display name, such as "Docker Compose". */
  readonly name: string;
  /**
   * The statements with which a program keeps the project, namespace or release of `view`. Each is a list of nested
   * levels: `target compose { project "a" }` has two.
   */
  keepPlace(view: View): readonly (readonly Level[])[];
  /** A sentence on how to delete workloads that are no longer in the files. Missing if an update deletes them. */
  removalAdvice?(view: View, workloads: readonly Workload[]): string;
  /** Deletes workloads but not their pods or data, so that fields that cannot change are set anew. */
  recreate?(view: View, workloads: readonly Workload[]): Commands;
  /** Restarts all members of a store at once. Undefined if the store is no StatefulSet. */
  restartTogether?(view: View, store: Workload): string | undefined;
  /** Why nothing would create this workload again once it is deleted, as a sentence. Undefined if something would. */
  whyNotRecreated?(view: View, workload: Workload): string | undefined;
  /** What stays in effect although the new files no longer have it. */
  leftovers?(before: View, after: View): readonly Leftover[];
  /** The workloads that lose their fixed number of replicas to an autoscaler. */
  droppedCounts?(before: View, after: View): readonly DroppedCount[];
  /** Commands for fields that the files cannot hold, if they differ from those that ran for the old files. */
  patches?(
    before: View,
    after: View,
  ): { readonly commands: Commands; readonly workloads: readonly Workload[] };
  /** The seconds that such a command gives the containers of a workload to stop. */
  patchedGrace?(view: View, workload: Workload): number | undefined;
  /** The role whose new pods all start before an old one stops, if its limits change. */
  readonly doubledRole?: string;
  /** Dotted keys of the sections that the new files lack, and in which the platform has stored its defaults. */
  droppedSections?(before: View, after: View): readonly string[];
  /** The settings in the files with which the platform deletes data. */
  deletions?(view: View): readonly DeletingSetting[];
  /** Makes the data check start Milvus with empty stores. Unlike `ACCEPT=1`, it cannot delete objects. */
  allowEmptyStart?(view: View): string;
  /** Stops a whole cluster whose files are gone, and separately erases its data. */
  remove(view: View, context: RemovalContext): Pick<ReportedRemoval, "stop" | "erase">;
  /** How to add a cluster to the user's application, if the emitted file would replace or hide the application's. */
  addTo?(application: View, cluster: View, rebuild: Rebuild): Step;
  /** Copies the data that Milvus wrote to other projects' stores into its own. */
  reclaim?(view: View, stores: readonly ForeignStore[]): Commands;
  /** Makes the data check forget which products and names it has recorded. */
  forget?(view: View): string;
  /** Copies the data to where the new files expect it, or says why only a backup can move it. */
  move?(comparison: Comparison, rebuild: Rebuild): Step | ProcedureObstacle;
  /** Copies the data from Docker Compose, or says why only a backup can move it. */
  adopt?(comparison: Comparison, rebuild: Rebuild): Step | ProcedureObstacle;
  readonly upgrade: Upgrading;
  /** Missing if the platform cannot start a new container beside the old one. */
  readonly rolling?: Rolling;
}

/** A store whose host name has led Milvus to a container of another project. */
export interface ForeignStore {
  readonly store: Store;
  /** The cluster's own server, which Milvus should have reached. */
  readonly server: Workload;
  /** The network on which the other container has that name. */
  readonly network: string;
  /** A service of a Compose project, or else a container. */
  readonly other: { readonly project: string | undefined; readonly name: string };
}

/** An upgrade that replaces the roles one by one while Milvus runs. */
export interface Rolling {
  /** What the user should know about the way this platform does it. */
  readonly note?: string;
  obstacle?(before: View, after: View): ProcedureObstacle | undefined;
  /** Why the platform will not replace the roles in the planned order, as a sentence. Undefined if it will. */
  whyOutOfOrder?(before: View, after: View): string | undefined;
}

export interface RoleComponents {
  readonly role: string;
  readonly components: readonly string[];
}

/** Why there is no rolling upgrade, or no script for a move. */
export interface ProcedureObstacle {
  readonly reason: string;
  readonly help?: string;
}

export interface DroppedCount {
  /** The workload as the old files have it. */
  readonly workload: Workload;
  readonly help: string;
}

/** Something that stays in the running cluster although the new files lack it, and the command that removes it. */
export interface Leftover {
  readonly what: string;
  /** The objects that stay, such as `NetworkPolicy etcd`. An object of which only a field stays is not listed. */
  readonly objects?: readonly string[];
  readonly command: string;
  readonly help?: string;
}

export interface RemovalContext {
  /** Whether other services run in the same project. */
  readonly isShared: boolean;
  /** The workloads that stay. Their volumes and folders must stay too. */
  readonly others: readonly Workload[];
  /** The clusters that stay. After a rename, they may have taken over objects of the same name. */
  readonly staying: readonly View[];
  readonly rebuild: Rebuild;
}

export interface DeletingSetting {
  readonly object: string;
  readonly message: string;
  /** `applied`: whenever the files are applied. `later`: when something is removed. */
  readonly when: "applied" | "later";
  readonly at: Span;
}

/** The commands of an upgrade that stops Milvus, and copies its data for a rollback. */
export interface Upgrading {
  /** The prerequisites for copying. Completes the sentence "This needs …". */
  readonly needs: string;
  /** How long Milvus takes to start with no collections to load. */
  readonly starting: string;
  /** Who changes the owner of the data for an image that does not run as root. */
  readonly changesOwner: string;
  affected(context: UpgradeContext): AffectedObjects;
  /** Whether the documentation of Milvus covers the upgrade on this platform. */
  isDocumented(upgrade: Upgrade, deployment: Deployment): boolean;
  /** What to do before the upgrade to another release series, as a sentence. */
  prerequisite?(upgrade: Upgrade): string;
  /** A setting of the `target` block that the upgrade to another release series needs. */
  setting?(upgrade: Upgrade, before: Deployment): { text: string; why: string } | undefined;
}

/** Sentences that name all that a step stops or deletes. */
export interface AffectedObjects {
  readonly byCopy: string;
  readonly byRollback: string;
}

/** Where the files of the cluster are, and what builds them. */
export interface OutputLocation {
  readonly rebuild: Rebuild;
  /** The subfolder of the output folder, such as `dev/compose/`. */
  readonly folder: string;
}

export interface UpgradeContext extends OutputLocation {
  readonly platform: Platform;
  readonly running: View;
  /** The files of all later versions. */
  readonly later: readonly View[];
  /** The context of kubectl or Docker. Undefined for the current one. */
  readonly context: string | undefined;
}
