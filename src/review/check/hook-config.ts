/** Reads how the user has configured the YAML hook, which pre-commit does not tell the hook. */
import type { Host } from "../../base/host/host.ts";
import { flagAt, itemsAt, textAt } from "../../compiler/read/node.ts";
import { loadYaml } from "../../compiler/read/yaml.ts";
import { contentOf } from "../repository/files/sources.ts";

const name = ".pre-commit-config.yaml";

/**
 * Returns whether a run without file names means that the commit only deletes, or only changes excluded files.
 * With the user's own `pass_filenames: false` or `always_run: true`, such a run asks for all deployments.
 */
export function hookNamesChangedFiles(host: Host): boolean {
  const [config] = loadYaml({ name, text: contentOf(host, name) ?? "" }).value?.documents ?? [];
  const hooks = itemsAt(config, "repos")
    .flatMap((repository) => itemsAt(repository, "hooks"))
    .filter((hook) => textAt(hook, "id") === "milvusc-check-yaml");

  const asksForAll = hooks.some(
    (hook) => flagAt(hook, "pass_filenames") === false || flagAt(hook, "always_run") === true,
  );
  return hooks.length > 0 && !asksForAll;
}
