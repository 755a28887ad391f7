/** What the search for deployments is given, and what it returns. */
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import type { SourceFile, Span } from "../../base/text/source.ts";
import type { Embedded } from "../kubernetes/embedded.ts";
import type { YamlFile } from "../node.ts";
import type { Given, Reader, View } from "../view.ts";
import type { Grouping } from "./units.ts";

/** What the command line and the project file say about one file. */
export interface FileFacts extends Pick<Given, "milvus" | "chart"> {
  /** Counts only if neither `chart` nor the files name one. */
  readonly defaultChart?: string | undefined;
  /** The user says that the file has values of the chart, however short it is. */
  readonly isValues?: boolean | undefined;
  /** milvusc or a hook chose the file, and the user did not name it. False if the user did. */
  readonly isFound?: boolean | undefined;
}

export interface FindPlan extends Grouping {
  readonly optionsOf: (source: SourceFile) => FileFacts;
}

/** The plan with all files that it is applied to. */
export interface Search extends FindPlan {
  readonly sources: readonly SourceFile[];
  /** Those of the sources that are valid YAML. */
  readonly files: readonly YamlFile[];
  /** The releases of Helm that these files install. */
  readonly releases: readonly Embedded[];
}

/** The arguments of a reader, so that a command can read the deployment again with more facts. */
export interface Reading {
  readonly target: string;
  readonly reader: Reader;
  readonly files: readonly YamlFile[];
  readonly given: Given;
}

export type FoundDeployment = Files &
  (
    | { readonly state: "read"; readonly view: View }
    /** Some values of the chart, in a tool's file. The others are elsewhere. */
    | { readonly state: "part"; readonly at: Span }
    /** A tool's release whose values are all in files, which have their own results. */
    | { readonly state: "values-in-files" }
    /** Milvus is deployed by a chart that is not its own. */
    | { readonly state: "other-chart"; readonly at: Span }
    /** Milvus is probably in a part that cannot be read, such as a missing file behind `extends`. */
    | { readonly state: "hidden"; readonly at: Span; readonly why: string }
    /** `invalid`: the files deploy Milvus, but have errors. `foreign`: they have no Milvus. */
    | { readonly state: "invalid" | "foreign" }
  );

interface Files {
  /** The one that has Milvus comes first. */
  readonly sources: readonly [SourceFile, ...SourceFile[]];
  /** The errors that keep the files from being read. */
  readonly diagnostics: readonly Diagnostic[];
  /** Missing if no format fits. */
  readonly reading?: Reading | undefined;
  readonly view?: View | undefined;
  /** The values.yaml of a parent chart, if the sources are laid over it. */
  readonly base?: SourceFile | undefined;
  /** For a variant: the Compose file that the source amends. */
  readonly amended?: SourceFile | undefined;
  /** Set for values inside a file of Argo CD, Flux and the like. */
  readonly release?: Embedded | undefined;
  /** Such a release with all values that can be found. Missing if they cannot be read. */
  readonly whole?: WholeRelease | undefined;
  /** Returns `whole`, also with the hand-written ConfigMaps of its kustomization, which an overlay could replace. */
  readonly readWithConfigMaps?: () => Promise<WholeRelease | undefined>;
}

export interface WholeRelease extends Reading {
  /** The one of its files that milvusc has written. */
  readonly emitted?: YamlFile | undefined;
  /** What gives further values and was not read, each by its name: `valuesFrom`, or the path of a file. */
  readonly unread: Readonly<Record<string, unknown>>;
}
