/** The table of defaults whose change would harm an existing cluster, and the error that lists their pins. */
import { diagnosticOf } from "../../../base/diagnostics/define.ts";
import type { Diagnostic } from "../../../base/diagnostics/diagnostic.ts";
import { findLine, isAtLeast } from "../../../compiler/catalog/version.ts";
import type { Resolved } from "../../../compiler/model/origins.ts";
import { printPath } from "../../../compiler/syntax/edit.ts";
import { changeCodes } from "../diagnostics.ts";
import { asSentence } from "../sentences.ts";
import { firstReleasePins } from "./first-release.ts";
import { accessPins } from "./open-access.ts";
import { type EarlierCluster, isDefault, type MigratedCluster, type Pin } from "./pin.ts";
import { storePins } from "./stores.ts";

interface ChangedMeaning {
  /** The release of milvusc that brought the new default. Clusters from earlier releases may need the pins. */
  readonly since: string;
  /** Returns pins only if `old` has the old behaviour, `deployment` does not, and the file leaves it to the default. */
  readonly find: (cluster: MigratedCluster) => readonly Pin[];
}

/** For a row of a new release, also raise `lastChangeOfMeaning` in releases.ts. */
const changedMeanings: readonly ChangedMeaning[] = [
  { since: "0.2.0", find: firstReleasePins },
  { since: "0.19.0", find: storePins },
  { since: "0.19.0", find: accessPins },
];

/** Returns the pins that the cluster still needs. A pin can change other defaults, so ask again with them. */
export function pinsFor(earlier: EarlierCluster, pinned: Resolved): readonly Pin[] {
  const cluster = { ...earlier, pinned, deployment: pinned.deployment };

  // Most other defaults depend on the version, so they wait for the next round.
  const ofVersion = versionPins(cluster);
  if (ofVersion.length > 0 || acceptsNewDefaults(earlier)) return ofVersion;

  return changedMeanings
    .filter(({ since }) => !isAtLeast(earlier.release, since))
    .flatMap(({ find }) => find(cluster));
}

export function acceptsNewDefaults({ written }: EarlierCluster): boolean {
  return written.deployment.allowances.some(({ code }) => code === "changed-meaning");
}

/** No `allow` applies to the version: only a `milvus` statement upgrades Milvus. */
function versionPins(cluster: MigratedCluster): readonly Pin[] {
  const [old, now] = [cluster.milvusVersion, cluster.deployment.milvusVersion];
  if (old === undefined || old === now || !isDefault(cluster, ["milvusVersion"])) return [];
  if (findLine(old) === undefined) return [];

  return [
    {
      path: [["milvus", old]],
      why: `Milvus would change from ${old} to ${now}, the default version`,
      alternative: `To switch to Milvus ${now} instead, add \`milvus ${now}\` to the cluster file.`,
    },
  ];
}

const acceptAll =
  'To accept the new defaults instead, add `allow changed-meaning "REASON"` to the cluster file.';

export function changedMeaningError(
  { deployment, origins }: Resolved,
  pins: readonly Pin[],
): Diagnostic {
  const effects = [...new Set(pins.map(({ why }) => why))];
  const alternatives = [...new Set(pins.map(({ alternative = acceptAll }) => alternative))];

  return diagnosticOf("changed-meaning", changeCodes["changed-meaning"], "found", {
    at: origins.placeOf([]),
    params: { cluster: deployment.name },
    why: [
      "This version of milvusc has new defaults. With your cluster file unchanged:",
      ...effects.map((effect) => `- ${asSentence(effect)}`),
    ].join("\n"),
    help: [
      "To keep the cluster as it is, run this command again with --fix. That adds the following to the cluster file:",
      ...printStatements(pins).map((statement) => `- ${statement}`),
      ...alternatives,
    ].join("\n"),
  });
}

/** Pins for the same block are printed as one statement. */
function printStatements(pins: readonly Pin[]): readonly string[] {
  return [...Map.groupBy(pins, ({ path }) => path[0]?.[0] ?? "")].map(([words, own]) => {
    const rest = own[0]?.path[0]?.[1] ?? "";
    const inner = own.flatMap(({ path }) => (path.length > 1 ? printPath(path.slice(1)) : []));
    return `\`${printPath([[words, rest]])}${inner.length > 0 ? ` { ${inner.join("; ")} }` : ""}\``;
  });
}
