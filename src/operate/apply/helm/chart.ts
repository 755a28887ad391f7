/** Finds the chart, and asks Helm what an upgrade with the new values would render. */
import * as z from "zod/mini";
import { addRepository, chartFile } from "../../../../targets/helm/header.ts";
import type { Ended } from "../../../base/host/machine.ts";
import { chartName } from "../../../compiler/catalog/charts/index.ts";
import type { Installation } from "../../../compiler/emit/charts/installation.ts";
import { values as anyValues, isPending } from "../../running/helm/history.ts";
import { parseManifest, type Release } from "../../running/helm/release.ts";
import type { KubeObject } from "../../running/kubernetes/objects.ts";
import { errorLines, forbiddenError, unknownKindError } from "../../running/kubernetes/reader.ts";
import { parsed } from "../../running/output.ts";
import { failureOf, parseOutput, type Tools } from "../../running/tools.ts";
import type { Built, Refusal } from "../installer.ts";
import { commandStep, type Step } from "../steps/step.ts";

export interface Rendering {
  /** The values as Helm would store them. */
  readonly values: unknown;
  /** Undefined if Helm refuses. */
  readonly objects: readonly KubeObject[] | undefined;
  /** What makes the chart known to Helm. */
  readonly steps: readonly Step[];
  readonly refusals: readonly Refusal[];
}

const [, , , repositoryName, repositoryUrl] = addRepository;
const dryRunRelease = z.object({ manifest: z.string(), config: z.optional(anyValues) });
const names = z.array(z.object({ name: z.string() }));
const shownLines = 12;

/** Returns the chart's objects for `values`. The dry run reads the cluster, because the templates do. */
export async function renderChart(
  tools: Tools,
  { folder }: Built,
  layout: Installation,
  values: unknown,
  release: Release | undefined,
): Promise<Rendering> {
  const file = chartFile(layout);
  const steps = file === undefined ? await planRepository(tools, layout) : [];
  // A plan must not change the user's list of repositories.
  const published =
    steps.length > 0 ? [chartName.replace(/.*\//, ""), "--repo", repositoryUrl] : [chartName];

  // The record of a killed run blocks even the dry run of an upgrade.
  const isBlocked = release !== undefined && isPending(release.latest);
  const command = [
    ...(isBlocked ? ["helm", "template"] : ["helm", "upgrade", "--install"]),
    ...[layout.name, ...(file === undefined ? published : [`./${file}`])],
    ...["--version", layout.chart.version, "--namespace", layout.namespace, "-f", "-"],
    ...(isBlocked
      ? ["--validate", "--no-hooks"]
      : ["--reset-values", "--dry-run=server", "--output=json"]),
    ...(isBlocked && release.revisions.length > 1 ? ["--is-upgrade"] : []),
  ];
  const ended = await tools.attempt(command, {
    input: JSON.stringify(values),
    cwd: file && folder,
  });
  if (typeof ended.status !== "number") throw failureOf(command, ended);
  tools.stopIfInterrupted();
  if (ended.status !== 0)
    return { values, objects: undefined, steps, refusals: [explainRejection(ended, layout)] };

  const { manifest, config = values } = isBlocked
    ? { manifest: ended.output }
    : parseOutput(dryRunRelease, command, ended.output);
  return { values: config, objects: parseManifest(manifest), steps, refusals: [] };
}

function explainRejection(ended: Ended, { namespace }: Installation): Refusal {
  const [, verb, resource] = forbiddenError.exec(ended.errors) ?? [];
  if (verb !== undefined)
    return {
      code: "missing-right",
      reason: `you may not ${verb} ${resource} in the namespace ${namespace}, and the chart has such objects`,
      remedy: ["Ask the cluster's administrator for the role `admin` of this namespace."],
    };

  const [, kind] = unknownKindError.exec(ended.errors) ?? [];
  if (kind !== undefined)
    return {
      code: "missing-crd",
      reason: `the chart renders a ${kind}, and the server has no CRD for it`,
      remedy: ["Install that CRD, or remove the statement or the value that asks for the object."],
    };

  const lines = errorLines(ended).slice(-shownLines);
  return {
    code: "rejected-release",
    reason: "Helm's dry run of the release has failed",
    remedy: [...lines.map((line) => `  ${line}`), "Remove the cause, and apply again."],
  };
}

/** Adds the chart's repository, or updates its index, unless Helm knows this version of the chart already. */
export async function planRepository(
  tools: Tools,
  { chart }: Installation,
): Promise<readonly Step[]> {
  // Both commands fail while Helm has no repository at all.
  const lists = async (wanted: string, ...words: readonly string[]): Promise<boolean> => {
    const { output } = await tools.attempt(["helm", ...words, "--output=json"]);
    return names.safeParse(parsed(output)).data?.some(({ name }) => name === wanted) === true;
  };
  if (await lists(chartName, "search", "repo", chartName, "--version", chart.version)) return [];

  const isAdded = await lists(repositoryName, "repo", "list");
  return [commandStep(isAdded ? ["helm", "repo", "update", repositoryName] : addRepository)];
}

/** Returns a refusal if the program has no chart file where Helm would look for it. */
export function refuseMissingChart(built: Built, layout: Installation): readonly Refusal[] {
  const file = chartFile(layout);
  if (file === undefined || built.exists(file)) return [];

  const remedy = [`Copy it into ${built.folder}. Where to get it: \`milvusc explain helm\`.`];
  return [{ code: "missing-chart", reason: `the chart ${file} is missing`, remedy }];
}
