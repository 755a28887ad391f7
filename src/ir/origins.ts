/** Where the values of the IR come from. Kept outside the IR, which contains only plain data. */

import { InvariantError } from "../base/diagnostics/diagnostic.ts";
import type { Span } from "../base/text/source.ts";
import type { OwnPlaces } from "./own-values.ts";
import type {
  Allowance,
  Component,
  Dependency,
  Deployment,
  Monitoring,
  Network,
  Publication,
  Requirements,
  StartDependency,
  Workload,
} from "./schema.ts";

/** The part of an `IrPath` after the component's name, such as `["requirements", "memory"]`. */
export type ComponentValue =
  | readonly [value?: keyof Component]
  | readonly [value: "requirements", of: keyof Requirements]
  | readonly [value: "aliases" | "mounts" | "variables" | "volumes", of: string];

/**
 * The path of a value in a deployment, such as `["components", "querynode", "requirements", "memory"]`. List items are
 * addressed by name, not by index.
 */
export type IrPath =
  | readonly [section?: keyof Deployment]
  | readonly [section: "components", name: string, ...value: ComponentValue]
  | readonly [section: "networks", name: string, value?: keyof Network]
  | readonly [
      section: "dependencies",
      kind: Dependency["kind"],
      value?: "members" | "syncs" | "version",
    ]
  | readonly ["dependencies", kind: Dependency["kind"], "credentials", setting?: string]
  | readonly [section: "externals", name: string, setting?: string]
  | readonly [section: "allowances", code: string, component: string, value?: "code" | "finding"]
  | readonly [section: "startDependencies", component: string, awaited?: string]
  | readonly [section: "authorization", value: "root" | "management" | "open-management"]
  | readonly [section: "monitoring", value: keyof Monitoring]
  | readonly [
      section:
        | "configuration"
        | "folderBackup"
        | "logFiles"
        | "publications"
        | "registries"
        | "replication"
        | "secrets"
        | "workload",
      key: string,
    ]
  | readonly [section: "users", name: string, setting?: "password"]
  | readonly [section: "workloads", name: string, setting?: string]
  | readonly [section: "targets", name: string, ...settings: string[]];

type Published = Pick<Publication, "component" | "endpoint">;

export function publicationPath({ component, endpoint }: Published): IrPath {
  return ["publications", `${component}.${endpoint}`];
}

export function workloadPath({ name = "" }: Pick<Workload, "name">, setting?: string): IrPath {
  return setting === undefined ? ["workloads", name] : ["workloads", name, setting];
}

/** Returns the path of a name in `after`. */
export function waitPath(wait: StartDependency): IrPath {
  return ["startDependencies", wait.component, wait.for];
}

export function allowancePath({ code, component = "" }: Omit<Allowance, "reason">): IrPath {
  return ["allowances", code, component];
}

export function allowedCodePath({ code, component = "" }: Omit<Allowance, "reason">): IrPath {
  return ["allowances", code, component, "code"];
}

/** Recorded if the `allow` has suppressed a warning before the rules ran. */
export function allowedFindingPath({ code, component = "" }: Omit<Allowance, "reason">): IrPath {
  return ["allowances", code, component, "finding"];
}

/** The number of members that a parent gives a store. */
export interface ParentCount {
  readonly count: number;
  readonly span: Span;
}

export type Origin =
  | { readonly kind: "written"; readonly span: Span }
  /** A default of the catalogue. */
  | { readonly kind: "default"; readonly source: string; readonly droppedCount?: ParentCount }
  /** Calculated from other values. */
  | {
      readonly kind: "derived";
      readonly from: readonly IrPath[];
      readonly because: string;
    };

export class Origins {
  readonly #byPath = new Map<string, Origin>();

  set(path: IrPath, origin: Origin): void {
    this.#byPath.set(path.join("/"), origin);
  }

  /** Records `span` as the origin of a value. Does nothing if `span` is undefined. */
  written(path: IrPath, span: Span | undefined): void {
    if (span !== undefined) this.set(path, { kind: "written", span });
  }

  /** Records `span` as the origin of a value. Without a span, records a default that comes from `source`. */
  writtenOr(path: IrPath, span: Span | undefined, source: string): void {
    this.set(path, span === undefined ? { kind: "default", source } : { kind: "written", span });
  }

  /** The origin of the value at `path`. Does not fall back to parent paths. */
  get(path: IrPath): Origin | undefined {
    return this.#byPath.get(path.join("/"));
  }

  /** Where the user wrote the value at `path`. Undefined for defaults and derived values. */
  spanOf(path: IrPath): Span | undefined {
    const origin = this.get(path);
    return origin?.kind === "written" ? origin.span : undefined;
  }

  /** The span to show in a diagnostic. If the user did not write the value, falls back to its parent paths. */
  placeOf(path: IrPath): Span {
    for (let { length } = path; length >= 0; length -= 1) {
      const origin = this.#byPath.get(path.slice(0, length).join("/"));
      if (origin?.kind === "written") return origin.span;
    }
    throw new InvariantError("the deployment has no origin");
  }

  entries(): Iterable<readonly [path: string, Origin]> {
    return this.#byPath;
  }
}

export interface Resolved {
  readonly deployment: Deployment;
  readonly origins: Origins;
  /** The origins of `deployment.ownValues`, by target. */
  readonly ownPlaces?: ReadonlyMap<string, OwnPlaces>;
  /** If the program was decompiled from YAML: what those files call each component. */
  readonly names?: ReadonlyMap<string, string>;
}

export type Spelled =
  | "memory"
  | "cpu"
  | "gpu"
  | "disk"
  | "count"
  | "image"
  | "variables"
  | "config"
  | "ports"
  | "health";

export interface WrittenVariable {
  readonly component: string;
  readonly name: string;
  readonly span: Span;
}

/** Returns the variables that the user wrote in a `variables` block. */
export function writtenVariables({ deployment, origins }: Resolved): readonly WrittenVariable[] {
  return deployment.components.flatMap(({ name: component, variables }) =>
    variables.flatMap(({ name }) => {
      const origin = origins.get(["components", component, "variables", name]);
      return origin?.kind === "written" ? { component, name, span: origin.span } : [];
    }),
  );
}
