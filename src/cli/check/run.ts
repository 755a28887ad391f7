/** What all steps of a `check` of YAML files share. */
import type { Host } from "../../base/host/host.ts";
import type { FileChoice } from "../../review/repository/deployments/options.ts";
import type { Projects } from "../../review/repository/files/projects.ts";
import type { Sources } from "../../review/repository/files/sources.ts";

export interface YamlRun extends FileChoice {
  readonly host: Host;
  readonly sources: Sources;
  readonly projects: Projects;
  readonly flags: FileChoice["flags"] & {
    readonly merge: boolean;
    readonly noRender: boolean;
    readonly root: string | undefined;
  };
}
