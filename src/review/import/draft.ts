/** What the parts of the decompiler share, and what a target adds to it. */

import type { Span } from "../../base/text/source.ts";
import type { Component, Deployment } from "../../ir/schema.ts";
import type { Given, View, Workload } from "../../view/view.ts";
import type { Maybe } from "./statement.ts";

/** A line of the report. It never quotes a value that may be a password. */
export interface Note {
  readonly what: string;
  readonly span?: Span | undefined;
  readonly component?: string | undefined;
  /** Set for the task of putting a password into a variable. It is never printed. */
  readonly assignment?: Assignment | undefined;
  /** Set for the task of saving a text beside the old files. */
  readonly file?: { readonly path: string; readonly text: string };
}

export interface Assignment {
  readonly name: string;
  readonly text: string;
}

/** Why there is no program, and what to do about it. */
export interface Obstacle {
  readonly what: string;
  /** Without it, the report names the first line of the files. */
  readonly span: Span | undefined;
  readonly help: string;
  /**
   * Lets a format offer a better workaround. `script`: the workload sets things that the files do not show.
   * `unsaved`: its data is in its container. `foreign`: no program can run it. `unresolved`: the format's tool can
   * fill in the value.
   */
  readonly kind?: "version" | "script" | "unsaved" | "foreign" | "unresolved" | undefined;
  readonly workload?: string | undefined;
}

/** What a program has to know if every checkout of a project will use it. */
export interface Sharing {
  /** The variables that each checkout has set already. No other may become required. */
  readonly required: ReadonlySet<string>;
  /** Whether a value comes from the project's `.env` through `env_file`. */
  isInEnvFile(span: Span): boolean;
  /** Whether Git has these lines, so that they are no secret. */
  isTracked(span: Span): boolean;
}

export interface Draft {
  /** Whether Git has this value already. Undefined if the cluster file won't be saved. */
  readonly isInGit?: ((text: string) => boolean) | undefined;
  readonly sharing?: Sharing | undefined;
  readonly view: View;
  readonly given: Given;
  readonly name: string;
  readonly version: string;
  /** A program for `check` is never shown. It keeps passwords and defaults, so that rules can point at them. */
  readonly isCheck: boolean;
  /** The program must emit the same values, so it says only what the files say, in their spelling. */
  readonly isAdoption: boolean;
  readonly importer?: Dialect | undefined;
  /** What the program does not say. */
  readonly omitted: Note[];
  /** Why the program must not replace the files. */
  readonly obstacles: Obstacle[];
  /** What to do before the switch. */
  readonly tasks: Note[];
}

/** The statements that only one format leads to. */
export interface Dialect {
  /** A switch replaces the containers with those of milvusc. An adoption changes nothing. */
  readonly kind: "switch" | "adoption";
  /** The `target` block, and other statements that only this format leads to. `plain` has no optional settings. */
  statements(draft: Draft, plain: Deployment): readonly Maybe[];
  /** Settings of a component that the view has no field for. */
  settings?(draft: Draft, workload: Workload, plain: Component): readonly Maybe[];
  /** Where a balancer forwards one of its ports. */
  forwarded?(
    view: View,
    balancer: Workload,
    port: number,
  ): { component: string; port: number } | undefined;
}
