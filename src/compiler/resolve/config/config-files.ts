/** `config file "user.yaml"`: reads the keys of an existing Milvus configuration, with their spans. */

import { createReport } from "../../../base/diagnostics/define.ts";
import { createCollector, invariant, type Result } from "../../../base/diagnostics/diagnostic.ts";
import { once } from "../../../base/text/once.ts";
import type { FileKey, FileKeysReader, Load } from "../../../base/text/source.ts";
import { keysOf } from "../../../catalog/configuration.ts";
import { lines } from "../../../catalog/version.ts";
import { argumentOf, type Bound, entriesOf } from "../../bind/bound.ts";
import { bindCodes } from "../../bind/diagnostics.ts";
import { reportUnreadable } from "../../bind/load.ts";
import type { BoundCluster } from "../../bind/program.ts";

export type ConfigFileKey = FileKey & Pick<Bound, "parentKeys">;

const noKeys: readonly FileKey[] = [];

export function readConfigFiles(
  cluster: BoundCluster,
  load: Load,
  readKeys: FileKeysReader | undefined,
): Result<readonly FileKey[]> {
  const log = createCollector();
  const report = createReport(bindCodes, log.add);
  const lists: (readonly FileKey[])[] = [];
  if (cluster.mode === undefined) return { value: noKeys, diagnostics: [] };
  for (const bound of entriesOf(cluster.body, "config")) {
    const file = argumentOf(bound, "file");
    if (file === undefined) continue;
    invariant(readKeys !== undefined, "no reader for configuration files");
    const at = file.span;
    const source = load(file.text, at.source);
    if ("problem" in source) {
      reportUnreadable(report, file, source);
      continue;
    }
    const read = readKeys(source);
    if ("problem" in read)
      report("invalid-config", "file", {
        at: { source, start: read.at, end: read.at },
        see: [{ span: at, message: "referenced here" }],
        params: { file: file.text, problem: read.problem },
      });
    else lists.push(withParentKeys(withoutEmptyGroups(read.keys), bound));
  }
  // For a single file, return its list without copying, so that editors can reuse the cached deployment.
  const [only = noKeys] = lists;
  return { value: lists.length > 1 ? lists.flat() : only, diagnostics: log.diagnostics };
}

function withParentKeys(keys: readonly FileKey[], { parentKeys }: Bound): readonly ConfigFileKey[] {
  return parentKeys === undefined ? keys : keys.map((key) => ({ ...key, parentKeys }));
}

/** A group whose keys are all commented out reads as a key without a value. */
const withoutEmptyGroups = once((keys: readonly FileKey[]) =>
  keys.filter(({ key, value }) => value !== null || !groupsOf(lines).has(key.toLowerCase())),
);

const groupsOf = once((all: typeof lines): ReadonlySet<string> => {
  const keys = all.flatMap(({ name }) => [...(keysOf(name)?.values() ?? [])]);
  return new Set(
    keys.flatMap(({ name, type }) => {
      const words = name.toLowerCase().split(".");
      const groups = type === "map" ? words : words.slice(0, -1);
      return groups.map((_, index) => groups.slice(0, index + 1).join("."));
    }),
  );
});
