/** Reads the `workload` statements. */

import { nearestFix } from "../../base/diagnostics/define.ts";
import { suggest } from "../../base/diagnostics/suggest.ts";
import { type IndexKind, indexKindOf, indexKinds } from "../../catalog/sizing/indexes.ts";
import { workloadPath } from "../../ir/origins.ts";
import type { VectorType, Workload } from "../../ir/schema.ts";
import {
  argumentOf,
  type Bound,
  entriesOf,
  hasWord,
  numberOf,
  textArgument,
  wordOf,
} from "../bind/bound.ts";
import { type DeployContext, requireSetting } from "./context.ts";

export function readWorkloads(context: DeployContext): readonly Workload[] {
  const statements = entriesOf(context.cluster.body, "workload").filter(
    (statement) => !hasWord(statement, "off"),
  );
  context.record.written(["workload"], statements[0]?.words);
  context.record.written(["workload", "vectors"], statements[0]?.settings.get("vectors")?.words);

  return statements.flatMap((statement) => readWorkload(context, statement) ?? []);
}

function readWorkload(context: DeployContext, statement: Bound): Workload | undefined {
  const { settings } = statement;
  const name = textArgument(statement, "name");
  context.record.written(workloadPath({ name }), statement.words);
  for (const [setting, { words }] of settings)
    context.record.written(workloadPath({ name }, setting), words);

  const sparse = numberOf(settings.get("sparse"), "count");
  const hasBm25 = hasWord(settings.get("bm25"), "on");
  const isOnlySparse =
    (sparse !== undefined || hasBm25) && !settings.has("index") && !settings.has("type");
  requireSetting(context, statement, "vectors");
  if (!isOnlySparse) requireSetting(context, statement, "dim");
  if (hasBm25) requireSetting(context, statement, "scalars", "bm25", textHelp);

  const vectors = numberOf(settings.get("vectors"), "count");
  const dimensions = numberOf(settings.get("dim"), "count") ?? (isOnlySparse ? 0 : undefined);
  const index = readIndex(context, settings.get("index"));
  if (vectors === undefined || dimensions === undefined || index === undefined) return undefined;

  // The vocabulary allows no other word.
  const type = wordOf(settings.get("type")) as VectorType | undefined;
  return {
    name,
    vectors,
    dimensions,
    type: type === "float32" ? undefined : type,
    index,
    scalarBytes: numberOf(settings.get("scalars"), "size") ?? 0,
    sparse,
    bm25: hasBm25 || undefined,
    collections: numberOf(settings.get("collections"), "count"),
    queriesPerSecond: numberOf(settings.get("qps"), "count"),
  };
}

const textHelp = "Add the size of a row's text and other fields, as in `scalars 1Ki`.";

function readIndex(
  context: DeployContext,
  index: Bound | undefined,
): Workload["index"] | undefined {
  if (index === undefined) return { name: "hnsw", parameters: {}, isDefault: true };

  const { text = "", span = index.words } = argumentOf(index, "index") ?? {};
  const kind = indexKindOf(text);
  if (kind !== undefined)
    return { name: kind.name, parameters: readParameters(context, kind, index) };

  const names = indexKinds.map(({ name }) => name);
  const otherWord = otherWords.find(({ pattern }) => pattern.test(text));
  const meant = /^auto$/i.test(text) ? "autoindex" : text;
  context.report("invalid-value", "wrong", {
    at: span,
    params: { found: text, expected: "an index type with sizing rules" },
    fixes: otherWord ? [] : nearestFix(span, suggest(meant, names)),
    help: otherWord?.help ?? `Use one of: ${names.join(", ")}.`,
  });
  return undefined;
}

/** Index types of Milvus that are other settings here. */
const otherWords = [
  {
    pattern: /^(?:sparse|bm25)/i,
    help:
      "`index` only applies to dense vectors. Use `bm25 on` for full-text search, or give the number of non-zero " +
      "values per row, as in `sparse 120`.",
  },
  { pattern: /^bin[_-]/i, help: "Use `type binary` with `index flat` or `index ivf_flat`." },
];

function readParameters(
  { report }: DeployContext,
  kind: IndexKind,
  index: Bound,
): Workload["index"]["parameters"] {
  const known = Object.keys(kind.parameters);
  const parameters: Record<string, number | boolean> = {};

  for (const [name, setting] of index.settings) {
    if (!known.includes(name)) {
      // Milvus calls the parts of IVF_PQ `m`.
      const meant = name === "m" && known.includes("pq-m") ? suggest("pq-m", known) : undefined;
      report("unknown-statement", "setting", {
        at: setting.nameSpan,
        params: { owner: `index ${kind.name}`, name },
        fixes: nearestFix(setting.nameSpan, meant),
        help:
          known.length === 0
            ? "Remove this setting. This index type has no parameters."
            : `Use one of: ${known.join(", ")}.`,
      });
      continue;
    }

    const word = wordOf(setting);
    parameters[name] =
      numberOf(setting, "count") ??
      (/^\d+$/.test(word ?? "") ? Number(word) : hasWord(setting, "on"));
  }
  return parameters;
}
