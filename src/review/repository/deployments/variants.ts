/** Resolves the Compose files that `import` is given, as `check` and `diff` do: a variant stands for two files. */

import { readStamp } from "../../../../targets/shared/stamp.ts";
import type { Files } from "../../../base/host/host.ts";
import type { SourceFile } from "../../../base/text/source.ts";
import { findDeployments } from "../../../view/find/deployments.ts";
import { mayBeCompose } from "../../../view/find/signs.ts";
import { targetEntries } from "../../targets.ts";
import { isYamlName, namesIn } from "../files/folders.ts";
import type { Sources } from "../files/sources.ts";

export interface StartedTogether {
  /** The named files, after the one that they amend. */
  readonly files: readonly SourceFile[];
  /** The files beside them that amend the same cluster, and were not named. */
  readonly unnamed: readonly SourceFile[];
  /** Whether another file beside them deploys a Milvus of its own. */
  readonly hasAlternative?: boolean;
}

export async function startedTogether(
  host: Files,
  { load }: Sources,
  named: readonly SourceFile[],
): Promise<StartedTogether> {
  const [first] = named;
  if (!first || !mayBeCompose(first) || host.kindFollowingLinks(first.name) !== "file")
    return { files: named, unnamed: [] };

  const siblings = namesIn(host, host.paths.dirname(first.name), true)
    .filter(isYamlName)
    .map((name) => load(name, first))
    .filter((source) => "name" in source)
    .filter(mayBeCompose);
  const deployments = await findDeployments([siblings], {
    entries: targetEntries,
    load,
    optionsOf: () => ({}),
  });

  const base = deployments.find(({ sources }) => sources[0] === first)?.amended;
  const files = base === undefined || named.includes(base) ? named : [base, ...named];
  const variants = deployments.filter(({ amended }) => amended === files[0]);
  const unnamed = variants.map(({ sources }) => sources[0]).filter((file) => !files.includes(file));
  const hasAlternative = deployments.some(
    ({ sources: [source], amended, view }) =>
      view?.mode !== undefined &&
      amended === undefined &&
      !files.includes(source) &&
      readStamp(source.text) === undefined,
  );
  return { files, unnamed, hasAlternative };
}
