/** A statement that is not true of the merged values. */

import type { Span } from "../../base/text/source.ts";
import type { IrPath, Resolved } from "../../ir/origins.ts";
import type { View, Workload } from "../../view/view.ts";
import type { ReadBack } from "./read-back.ts";

export interface Difference {
  /** Completes "… is X in the program", such as `the Milvus version`. */
  readonly subject: string;
  /** Both as messages show them, and never a password. */
  readonly stated: string;
  readonly deployed: string;
  /** It is about authentication, TLS, exposure, the version or the place of the data. */
  readonly isVital: boolean;
  readonly statement: IrPath;
  /** The statement that would be true, if it is certain. */
  readonly adaptation?: string | undefined;
  /** Where the deployed value comes from, if not from a default. */
  readonly at: Span | undefined;
}

export interface StatedAndMerged extends Resolved, Pick<ReadBack, "isOwn"> {
  /** What the statements alone deploy. */
  readonly stated: View;
  readonly merged: View;
}

export function rolesOf({ workloads }: View): readonly Workload[] {
  return workloads.filter(({ product }) => product === "milvus");
}

/** The role that applications connect to. */
export function clientRoleOf(view: View): Workload | undefined {
  return rolesOf(view).find(({ component }) => ["standalone", "proxy"].includes(component));
}

export function quoted(text: string | undefined): string {
  return text ? JSON.stringify(text) : "not set";
}
