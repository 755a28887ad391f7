/** How a rule applies to YAML files, and what its own check of the view gets. Only types: no reader is loaded. */

import type { CodeDefinition, Place, WithParams } from "../../base/diagnostics/define.ts";
import type { Diagnostic, Harm } from "../../base/diagnostics/diagnostic.ts";
import type { Span } from "../../base/text/source.ts";
import type { Deployment } from "../../ir/schema.ts";
import type { Layer } from "../../view/cluster/settings.ts";
import type { YamlNode } from "../../view/node.ts";
import type { Reader, Spelled, Store, Unread, View, Workload } from "../../view/view.ts";
import type { YamlExample } from "../rules/yaml-examples.ts";

type Messages = CodeDefinition["messages"];

export type OnYaml<M extends Messages> = ViaProgram<M> | ViaView<M> | Never;

/** The rule's check of the IR runs on the program that the files decompile to. */
export interface ViaProgram<M extends Messages> extends Applied {
  readonly via: "program";
  /** What must be known for the finding to be certain. */
  readonly needs?: readonly ("version" | "settings")[];
  /** An error in programs, but a warning here, because such a deployment can be running. */
  readonly isTolerated?: true;
  /** What the labels say in a program has a finding of its own in YAML. */
  readonly withoutLabels?: true;
  /** Drops a finding, which is already at its place in the YAML. */
  readonly unless?: (finding: Diagnostic, view: View) => boolean;
  /** For further cases that no program can say. */
  check?(context: ViewContext<M>): void;
}

/** The rule has its own check of what the files deploy. */
export interface ViaView<M extends Messages> extends Applied {
  readonly via: "view";
  check(context: ViewContext<M>): void;
}

interface Never {
  readonly via: "never";
  /** A sentence for `milvusc explain`. */
  readonly reason: string;
}

interface Applied {
  /** Marks the findings, and puts them first. */
  readonly harm?: Harm | undefined;
  /** One written value causes the finding, so it holds for a part of Helm values too. */
  readonly isLocal?: true | undefined;
  /** Replaces the rule's help, if that speaks of statements. */
  readonly help?: string | ((wording: Wording) => string);
  readonly examples: { readonly wrong: YamlExample; readonly right: YamlExample };
}

/** Words of the file's format, for a help. */
export interface Wording {
  /** The field of the affected component, in backticks. */
  readonly field: (setting: Spelled) => string;
  /** How to set a configuration key: as a variable, or in the installer's section. */
  readonly key: (name: string) => string;
  /** How to keep a password out of the file. */
  readonly secret: string;
  /** The Milvus version, or the default one. */
  readonly version: string;
  /** Whether the file has values for the Helm chart. */
  readonly isChart: boolean;
  readonly finding: Diagnostic;
}

/** One deployment in YAML files, and how much of it could be read. */
export interface LintContext {
  readonly view: View;
  readonly spell: Reader["spell"];
  readonly environment: Deployment["environment"];
  /** Missing if the files do not tell, or the catalog lacks it. */
  readonly version: string | undefined;
  readonly unread: readonly Unread[];
  /** The workloads of the cluster that keep running, and whose mounts and ports are known. */
  readonly servers: readonly Workload[];
  /** Those of `servers` that run Milvus. */
  readonly roles: readonly Workload[];
  /** Whether all of Milvus' configuration was read. */
  readonly hasSettings: boolean;
  /** The stores about which nothing is unread, and those that the files deploy although settings of Milvus are. */
  readonly stores: readonly Store[];
  /** Whether Compose starts from this file. Any other file may be one of several that `-f` names. */
  readonly isMain: boolean;
  /** The clusters that come before this one in the same files. */
  readonly earlier: readonly View[];
  /** What milvusc would deploy with the same images, such as their users. */
  readonly planned: Deployment["components"];
  /** The objects of the files in the same folder that have Services, routes, autoscalers or network policies. */
  readonly beside: readonly YamlNode[];
  /** The Compose projects in the folders around these files. */
  readonly projects: () => readonly View[];
  /** The keys of a mounted YAML file. Undefined if no mount has this file. */
  readonly fileAt: (workload: Workload, path: string) => Layer | undefined;
}

export interface ViewContext<M extends Messages> extends LintContext {
  readonly report: SpanReport<M>;
}

export interface SpanPlace extends Place {
  readonly at: Span;
  /** What `allow … for` names. */
  readonly component?: string | undefined;
  readonly isSolvedByOpenShift?: boolean | undefined;
}

export type SpanReport<M extends Messages> = <V extends keyof M & string>(
  variant: V,
  place: SpanPlace & WithParams<M[V]>,
) => void;
