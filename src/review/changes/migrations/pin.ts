/**
 * When a default changes, the same cluster file deploys something else. A "pin" is a statement, such as
 * `storage etcd(3)`, that writes the old default into the file, so that the existing cluster stays as it is. A pin
 * that accepts a risk ends with `not-inherited`, so that new children of the cluster get the safe default.
 */
import type { SourceFile } from "../../../base/text/source.ts";
import type { Rule } from "../../../compiler/passes/rule.ts";
import type { Level } from "../../../compiler/syntax/edit.ts";
import type { Target } from "../../../compiler/target.ts";
import type { IrPath, Resolved } from "../../../ir/origins.ts";
import type { Deployment } from "../../../ir/schema.ts";
import type { View } from "../../../view/view.ts";

export interface Pin {
  /** The statement with the blocks around it, such as `[["storage etcd"], ["disk", "5Gi"]]`. */
  readonly path: readonly Level[];
  /** What would happen without the pin, as a clause: `clients on other hosts would be cut off`. */
  readonly why: string;
  /** A sentence that says what to write to get the new behaviour. Without it, the error offers `allow`. */
  readonly alternative?: string;
}

/** A cluster that exists already, as its generated files or its running workloads show it. */
export interface EarlierCluster {
  readonly old: View;
  /** The release of milvusc that deployed it. */
  readonly release: string;
  /** The Milvus version that it has, if the cluster file may now give another one. */
  readonly milvusVersion: string | undefined;
  /** Set if `old` comes from the saved state of a stopped cluster, which lists neither ports nor network policies. */
  readonly isStopped?: boolean;
  /** The files that `release` generated, if they are still there. */
  readonly files?: readonly SourceFile[] | undefined;
  readonly target: Target;
  /** The cluster file as the user wrote it. No pin overrides one of its values. */
  readonly written: Resolved;
}

export interface MigratedCluster extends EarlierCluster {
  /** What the cluster file means with the pins that were found so far. */
  readonly pinned: Resolved;
  /** Short for `pinned.deployment`. */
  readonly deployment: Deployment;
  /** All clusters of the same cluster files, in their order and with their pins. `pinned` is among them. */
  readonly workspace: readonly Resolved[];
}

/** Returns the components in which a rule finds an error. A finding about the whole cluster has none. */
export function errorsOf(
  rule: Rule,
  { pinned, target, workspace }: MigratedCluster,
): readonly (string | undefined)[] {
  const targetsOf = (deployment: Deployment): readonly string[] =>
    deployment === pinned.deployment ? [target.name] : Object.keys(deployment.targets);
  return rule
    .run(rule.compares ? workspace : [pinned], {
      targetsOf,
      tableOf: (cluster) => target.reach(cluster),
    })
    .filter(({ diagnostic, about }) => diagnostic.severity === "error" && about === pinned)
    .map(({ diagnostic }) => diagnostic.component);
}

/** Returns whether the user left this value to the defaults. */
export function isDefault({ written }: EarlierCluster, path: IrPath): boolean {
  return written.origins.spanOf(path) === undefined;
}
