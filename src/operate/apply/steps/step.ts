/** Defines `Step`. A step is a plain value: execute.ts runs it, and print.ts writes it. */
import type { KubeObject } from "../../cluster/kubernetes/objects.ts";
import type { Command } from "../../cluster/tools.ts";

/** One object of Kubernetes. With the UID that the plan saw, a step leaves a later namesake alone. */
export interface ObjectId {
  readonly apiVersion: string;
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  readonly uid: string | undefined;
}

export type Step = (CommandStep | KubernetesStep | EngineStep | ScriptStep | SecretStep) & {
  /** It runs only when the steps before it have brought the cluster up. */
  readonly needsReadyCluster?: true;
  /** It runs when the operator has seen the last change of this resource. Before that, the operator would undo it. */
  readonly afterOperator?: ObjectId;
  /** All of Milvus stops, so a pod that this step waits for can hand nothing over. */
  readonly isFinal?: true;
};

export interface CommandStep {
  readonly action: "run";
  readonly command: Command;
  /** What is printed in its place, if the command has a temporary path or a very long argument. */
  readonly shown?: Command;
  readonly cwd?: string | undefined;
  /** The standard input, which is never printed, or the command that makes it. */
  readonly input?: string | Command;
  /** Tells the reader what the input is. */
  readonly comment?: string;
}

/** It is done when the objects are gone, and their pods have ended. */
export interface Deletion {
  readonly action: "delete";
  readonly objects: readonly ObjectId[];
  /** The pods go on running. */
  readonly orphansPods?: true;
}

type KubernetesStep =
  | Deletion
  /** Waits for objects that Helm or the operator deletes. */
  | { readonly action: "await-deletion"; readonly objects: readonly ObjectId[] }
  /** Scales workloads to 0, and waits until their pods have ended. */
  | { readonly action: "stop"; readonly objects: readonly ObjectId[] }
  | {
      readonly action: "set-field";
      readonly object: ObjectId;
      /** Such as `/spec/replicas`. */
      readonly path: string;
      readonly value: unknown;
    }
  /** These two repair a rollout. They do nothing if the object has another version by now: the next poll decides. */
  | { readonly action: "replace-pod"; readonly pod: ObjectId; readonly version: string | undefined }
  | { readonly action: "repair"; readonly command: Command; readonly version: string | undefined };

type EngineStep =
  /** Stops or removes containers or networks. An ID is never used twice, and one that is gone is no error. */
  | {
      readonly action: "run-on-ids";
      readonly command: Command;
      readonly ids: readonly string[];
      readonly names: readonly string[];
    }
  /** `compose up`. It waits for the containers itself. */
  | { readonly action: "start-services"; readonly command: Command; readonly cwd: string };

/** A part of an upgrade or a move. The plan shows it, and the job of that procedure runs it. */
interface ScriptStep {
  readonly action: "script";
  readonly description: string;
}

/** Creates or uses a secret. The value exists only inside `run`, so no plan or report can hold it. */
interface SecretStep {
  readonly action: "secret";
  readonly description: string;
  /** The secret that it generates. */
  readonly secret?: string;
  /** It only copies a value that the cluster already has into this checkout. */
  readonly isLocal?: true;
  run(): Promise<void>;
}

/** Returns whether any of the steps changes the cluster, and not just this checkout. */
export function changesCluster(steps: readonly Step[]): boolean {
  return steps.some((step) => !(step.action === "secret" && step.isLocal));
}

export function commandStep(command: Command, cwd?: string): CommandStep {
  return { action: "run", command, cwd };
}

/** Returns the ID of an object. `namespace` is for one that names none. */
export function identify({ apiVersion, kind, metadata }: KubeObject, namespace: string): ObjectId {
  const { name, uid } = metadata;
  return { apiVersion, kind, namespace: metadata.namespace ?? namespace, name, uid };
}
