/** Reads how the user has configured the hooks, which pre-commit does not tell them. */
import type { Host } from "../../base/host/host.ts";
import { flagAt, itemsAt, textAt } from "../../view/node.ts";
import { loadYaml } from "../../view/yaml.ts";
import { contentOf } from "../repository/files/sources.ts";

const name = ".pre-commit-config.yaml";

/**
 * Returns whether a run without file names means that the commit only deletes, or only changes excluded files.
 * With the user's own `pass_filenames: false` or `always_run: true`, such a run asks for all deployments.
 */
export function hookNamesChangedFiles(host: Host): boolean {
  const hooks = findHooks(host, "milvusc-check-yaml");
  const asksForAll = hooks.some(
    (hook) => flagAt(hook, "pass_filenames") === false || flagAt(hook, "always_run") === true,
  );
  return hooks.length > 0 && !asksForAll;
}

/** Returns whether this run of pre-commit has that hook, as far as the configuration and `SKIP` tell. */
export function runsHook(host: Host, id: string): boolean {
  const skipped = host.variable("SKIP")?.split(",") ?? [];
  return findHooks(host, id).length > 0 && !skipped.some((other) => other.trim() === id);
}

function findHooks(host: Host, id: string) {
  const [config] = loadYaml({ name, text: contentOf(host, name) ?? "" }).value?.documents ?? [];
  return itemsAt(config, "repos")
    .flatMap((repository) => itemsAt(repository, "hooks"))
    .filter((hook) => textAt(hook, "id") === id);
}
