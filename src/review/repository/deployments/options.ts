/** Combines the flags and the project file into the options for reading one YAML file, such as its Milvus version. */

import type { SourceFile } from "../../../base/text/source.ts";
import { mayDeployMilvus } from "../../../view/find/signs.ts";
import type { FileOptions } from "../../lint/lint.ts";
import type { Projects } from "../files/projects.ts";

export interface FileChoice {
  readonly projects: Pick<Projects, "defaultsOf">;
  readonly flags: Pick<FileOptions, "environment" | "milvus" | "chart">;
  /** How the file was chosen: named alone (`only`), named among others (`user`), by a Git hook, or by a search. */
  readonly chosenBy: "only" | "user" | "hook" | "search";
}

export function fileOptionsOf(
  source: SourceFile,
  { flags, projects, chosenBy }: FileChoice,
): FileOptions {
  const project = projects.defaultsOf(source.name);
  // A folder can have values for several charts, so there `--chart` yields to a chart that the files name.
  const chart = chosenBy === "search" ? undefined : flags.chart;
  return {
    environment: flags.environment ?? project.environment,
    milvus: flags.milvus ?? project.milvus,
    chart,
    defaultChart: flags.chart ?? project.chart,
    isValues:
      project.isValues || (chart !== undefined && (chosenBy !== "hook" || mayDeployMilvus(source))),
    isFound: chosenBy === "hook" || chosenBy === "search",
  };
}
