/** Finds the chart, and asks Helm what an upgrade with the new values would render. */
import * as z from "zod/mini";
import { chartFile } from "../../../../targets/helm/header.ts";
import type { Installation } from "../../../../targets/shared/charts/installation.ts";
import type { Ended } from "../../../base/host/machine.ts";
import { chartName, chartRepository } from "../../../catalog/charts/index.ts";
import type { Built } from "../../cluster/built.ts";
import { values as anyValues, isPending } from "../../cluster/helm/history.ts";
import { type FoundRelease, parseManifest, selectUnannotated } from "../../cluster/helm/release.ts";
import type { KubeObject } from "../../cluster/kubernetes/objects.ts";
import { errorLines, forbiddenError, unknownKindError } from "../../cluster/kubernetes/reader.ts";
import { whyOf } from "../../cluster/output.ts";
import {
  type Command,
  commandText,
  Failure,
  failureOf,
  parseOutput,
  type Tools,
} from "../../cluster/tools.ts";
import type { Refusal } from "../installer.ts";

export interface Rendering {
  /** The values as Helm would store them. */
  readonly values: unknown;
  /** Undefined if Helm refuses. */
  readonly objects: readonly KubeObject[] | undefined;
  readonly unannotated?: readonly KubeObject[];
  readonly refusals: readonly Refusal[];
}

export interface Chart {
  /** The archive that each command of this run gets. */
  readonly file: string;
  /** The words with which the user gets the same chart. */
  readonly source: Command;
}

const dryRunRelease = z.object({ manifest: z.string(), config: z.optional(anyValues) });
const shownLines = 12;

/** Returns the chart's objects for `values`. The dry run reads the cluster, because the templates do. */
export async function renderChart(
  tools: Tools,
  { folder }: Built,
  layout: Installation,
  values: unknown,
  { release, isUninstalled }: FoundRelease,
): Promise<Rendering> {
  const { file } = await findChart(tools, layout);

  // The record of a killed run blocks even the dry run of an upgrade.
  const isBlocked = release !== undefined && isPending(release.latest);
  const upgrade = [
    ...(isBlocked ? ["helm", "template"] : ["helm", "upgrade", "--install"]),
    ...[layout.name, file],
    ...["--version", layout.chart.version, "--namespace", layout.namespace, "-f", "-"],
    ...(isBlocked
      ? ["--validate", "--no-hooks"]
      : ["--reset-values", "--dry-run=server", "--output=json"]),
    ...(isBlocked && release.revisions.length > 1 ? ["--is-upgrade"] : []),
  ];
  const command = isUninstalled ? toReinstallation(upgrade) : upgrade;
  const ended = await tools.attempt(command, {
    input: JSON.stringify(values),
    cwd: chartFile(layout) && folder,
  });
  if (typeof ended.status !== "number") throw failureOf(command, ended);
  tools.stopIfInterrupted();
  if (ended.status !== 0)
    return { values, objects: undefined, refusals: [explainRejection(ended, layout)] };

  const { manifest, config = values } = isBlocked
    ? { manifest: ended.output }
    : parseOutput(dryRunRelease, command, ended.output);
  return {
    values: config,
    objects: parseManifest(manifest),
    unannotated: selectUnannotated(manifest),
    refusals: [],
  };
}

/** Returns the command for a release of which only the history is left. An upgrade may fail (helm/helm#11553). */
export function toReinstallation(upgrade: Command): Command {
  const rest = upgrade.slice(3).filter((word) => word !== "--reset-values");
  return ["helm", "install", "--replace", ...rest];
}

function explainRejection(ended: Ended, { namespace }: Installation): Refusal {
  const [, verb, resource] = forbiddenError.exec(ended.errors) ?? [];
  if (verb !== undefined)
    return {
      code: "missing-right",
      reason:
        `you don't have permission to ${verb} ${resource} in namespace "${namespace}", ` +
        "which the Helm chart needs",
      remedy: ["Ask your Kubernetes administrator for the `admin` role in this namespace."],
    };

  const [, kind] = unknownKindError.exec(ended.errors) ?? [];
  if (kind !== undefined)
    return {
      code: "missing-crd",
      reason: `the Helm chart creates a ${kind}, but its CRD isn't installed`,
      remedy: [
        kind === "ServiceMonitor"
          ? "Install the Prometheus Operator, which provides that CRD. If you don't use it, remove `monitor` " +
            "(or your Helm override that enables the ServiceMonitor) from the cluster file."
          : `Install that CRD, or remove the setting that enables the ${kind} from the cluster file.`,
      ],
    };

  const lines = errorLines(ended).slice(-shownLines);
  return {
    code: "rejected-release",
    reason: "Helm's dry run of the release failed",
    remedy: [
      ...lines.map((line) => `  ${line}`),
      "Fix this error, then run `milvusc apply` again.",
    ],
  };
}

const pulledCharts = new WeakMap<Tools, Map<string, Chart>>();

/** Returns the chart beside the values, or else pulls it, once in a run. It adds no repository to Helm. */
export async function findChart(tools: Tools, layout: Installation): Promise<Chart> {
  const beside = chartFile(layout);
  if (beside !== undefined) return { file: `./${beside}`, source: [`./${beside}`] };

  const { version } = layout.chart;
  const pulled = pulledCharts.get(tools) ?? new Map<string, Chart>();
  const chart = pulled.get(version) ?? (await pullChart(tools, version));
  pulledCharts.set(tools, pulled.set(version, chart));
  return chart;
}

/** The user's repository `milvus` may be a mirror. It may also be missing, or the archived one of older guides. */
async function pullChart(tools: Tools, version: string): Promise<Chart> {
  const folder = tools.environment.machine.temporaryFolder();
  const name = chartName.replace(/.*\//, "");
  const answers: string[] = [];

  for (const source of [[chartName], [name, "--repo", chartRepository]]) {
    const command = ["helm", "pull", ...source, "--version", version];
    const ended = await tools.attempt([...command, "--destination", folder]);
    tools.stopIfInterrupted();
    if (ended.status === 0) return { file: `${folder}/${name}-${version}.tgz`, source };
    answers.push(`${commandText(command)}: ${whyOf("helm", ended)}`);
  }
  const advice =
    "If your `milvus` Helm repository is a mirror, run `helm repo update milvus`. See `milvusc explain helm`.";
  throw new Failure(`Helm couldn't download version ${version} of the Milvus chart`, [
    ...answers,
    advice,
  ]);
}

/** Returns a refusal if the program has no chart file where Helm would look for it. */
export function refuseMissingChart(built: Built, layout: Installation): readonly Refusal[] {
  const file = chartFile(layout);
  if (file === undefined || built.exists(file)) return [];

  const remedy = [
    `Copy it into the output folder (${built.folder}). To see where to get it, run \`milvusc explain helm\`.`,
  ];
  return [{ code: "missing-chart", reason: `the Helm chart archive ${file} is missing`, remedy }];
}
