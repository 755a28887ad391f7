/** The table of defaults whose change would harm an existing cluster, and the error that lists their pins. */
import { diagnosticOf } from "../../../base/diagnostics/define.ts";
import type { Diagnostic } from "../../../base/diagnostics/diagnostic.ts";
import { uniqueBy } from "../../../base/text/lists.ts";
import { findLine, isAtLeast } from "../../../catalog/version.ts";
import { type Level, printPath } from "../../../compiler/syntax/edit.ts";
import { allowancePath, type Resolved } from "../../../ir/origins.ts";
import { allowanceKey, allowancesInHeader } from "../allow.ts";
import { changeCodes } from "../diagnostics.ts";
import { asSentence } from "../sentences.ts";
import { derivedDiskPins } from "./derived-disks.ts";
import { firstReleasePins } from "./first-release.ts";
import { accessPins, authorizationPins, loginPins, logLevelPins } from "./open-access.ts";
import { type EarlierCluster, isDefault, type MigratedCluster, type Pin } from "./pin.ts";
import { lastChangeOfMeaning } from "./releases.ts";
import { requiredStatementPins } from "./required-statements.ts";
import { authorityPins, chartPins, siloPins, storePins } from "./stores.ts";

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
  { since: "0.20.0", find: loginPins },
  { since: "0.20.0", find: authorityPins },
  { since: "0.20.0", find: chartPins },
  { since: "0.20.0", find: derivedDiskPins },
  { since: "0.20.0", find: requiredStatementPins },
  { since: "0.21.0", find: authorizationPins },
  { since: "0.21.0", find: logLevelPins },
  { since: "0.21.0", find: siloPins },
];

/** Returns the pins that the cluster still needs. A pin can change other defaults, so ask again with them. */
export function pinsFor(
  earlier: EarlierCluster,
  pinned: Resolved,
  workspace: readonly Resolved[] = [pinned],
): readonly Pin[] {
  const cluster = { ...earlier, pinned, deployment: pinned.deployment, workspace };

  // Most other defaults depend on the version, so they wait for the next round.
  const ofVersion = versionPins(cluster);
  if (ofVersion.length > 0 || acceptsNewDefaults(earlier)) return ofVersion;

  const pins = changedMeanings
    .filter(({ since }) => !isAtLeast(earlier.release, since))
    .flatMap(({ find }) => find(cluster));
  return uniqueBy(pins, ({ path }) => printPath(path));
}

/** Such as `0.20`. */
const updateName = lastChangeOfMeaning.replace(/\.0$/, "");

/**
 * Returns whether the cluster file has an `allow changed-meaning` that was written for this update. The header of the
 * earlier files lists those of earlier updates. Without such files, only a reason that names the release shows it.
 */
export function acceptsNewDefaults({
  written,
  files,
}: Pick<EarlierCluster, "written" | "files">): boolean {
  const usedUp = files && allowancesInHeader(files);
  return written.deployment.allowances
    .filter(({ code }) => code === "changed-meaning")
    .some((allow) =>
      usedUp === undefined
        ? allow.reason.includes(updateName)
        : !usedUp.includes(allowanceKey(allow)),
    );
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

const acceptAll = `To accept the new defaults instead, add \`allow changed-meaning "${updateName}: REASON"\`.`;

export function changedMeaningError(
  { deployment, origins }: Resolved,
  pins: readonly Pin[],
): Diagnostic {
  const effects = [...new Set(pins.map(({ why }) => why))];
  const alternatives = [...new Set(pins.map(({ alternative = acceptAll }) => alternative))];

  const usedUp = deployment.allowances
    .filter(
      ({ code }) =>
        code === "changed-meaning" && pins.some(({ path }) => path[0]?.[0] !== "milvus"),
    )
    .map((allow) => ({
      span: origins.placeOf(allowancePath(allow)),
      message: "this may be from an earlier update",
    }));
  if (usedUp.length > 0)
    alternatives.push(
      `An \`allow changed-meaning\` only applies to one update. For this one, start its reason with "${updateName}".`,
    );

  return diagnosticOf("changed-meaning", changeCodes["changed-meaning"], "found", {
    at: origins.placeOf([]),
    see: usedUp,
    params: { cluster: deployment.name },
    why: [
      "This version of milvusc has new defaults. With your cluster file unchanged:",
      ...effects.map((effect) => `- ${asSentence(effect)}`),
    ].join("\n"),
    help: [
      "To keep the cluster as it is, run this command again with --fix. That adds the following to the cluster file:",
      ...printStatements(pins.map(({ path }) => path)).map((statement) => `- \`${statement}\``),
      ...alternatives,
    ].join("\n"),
  });
}

/** Pins for the same block are printed as one statement. */
function printStatements(paths: readonly (readonly Level[])[]): readonly string[] {
  const byHead = Map.groupBy(paths, (path) => printPath(path.slice(0, 1)));
  return [...byHead].map(([head, own]) => {
    const inner = printStatements(
      own.filter(({ length }) => length > 1).map((path) => path.slice(1)),
    );
    return inner.length > 0 ? `${head} { ${inner.join("; ")} }` : head;
  });
}
