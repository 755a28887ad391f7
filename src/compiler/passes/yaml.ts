/** What a rule says about YAML files. The compiler ignores it; `check` and `explain` read it. */
import type { Diagnostic, Harm } from "../../base/diagnostics/diagnostic.ts";
import type { Spelled } from "../../ir/origins.ts";

/** With `yaml-rules`, the rule has a separate check of the files, in src/advice/yaml-rules/. */
export type OnYaml = Decompiled | Never | { readonly via: "yaml-rules" };

/** The rule's check of the IR also runs on the cluster file that the YAML files decompile to. */
export interface Decompiled extends Applied {
  readonly via: "program";
  /** What must be known for the finding to be certain. */
  readonly needs?: readonly ("version" | "settings")[];
  /** An error in programs, but a warning here, because such a deployment can be running. */
  readonly isTolerated?: true;
  /** What the labels say in a program has a finding of its own in YAML. */
  readonly withoutLabels?: true;
}

export interface Never {
  readonly via: "never";
  /** A sentence for `milvusc explain`. */
  readonly reason: string;
}

/**
 * A whole file, or lines for the services of a small Compose file: `{ standalone: "ports: [9091:9091]" }`. A line
 * replaces the one with the same key, and a key alone (`restart:`) removes it. An upper-case key is a variable.
 */
export type YamlExample = string | Readonly<Record<string, string | readonly string[]>>;

export interface Applied {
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
