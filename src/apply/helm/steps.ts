/** The commands at the top of values.yaml, as far as the release needs them. */
import {
  addRepository,
  chartFile,
  patchCommand,
  patchesOf,
  type SetUpValue,
  upgradeCommand,
} from "../../../targets/helm/header.ts";
import { withRepeatedLogin } from "../../../targets/helm/stores.ts";
import { chartName } from "../../catalog/charts/index.ts";
import type { Installation } from "../../emit/charts/installation.ts";
import { parsed } from "../../running/output.ts";
import type { Command, Tools } from "../../running/tools.ts";
import { type Step, stepOf } from "../installer.ts";
import { contains, type KubeObject } from "../kubernetes/objects.ts";
import type { Release } from "./release.ts";

/** Adds the chart's repository, or updates its index, unless Helm knows this version of the chart already. */
export async function repositorySteps(
  tools: Tools,
  layout: Installation,
): Promise<readonly Step[]> {
  if (chartFile(layout) !== undefined) return [];

  // Both commands fail while Helm has no repository at all.
  const namesIn = async (...words: readonly string[]): Promise<readonly string[]> => {
    const { output } = await tools.attempt(["helm", ...words, "--output=json"]);
    return (parsed<readonly { name: string }[]>(output) ?? []).map(({ name }) => name);
  };
  const charts = await namesIn("search", "repo", chartName, "--version", layout.chart.version);
  if (charts.includes(chartName)) return [];

  const [, , , repository] = addRepository;
  const isAdded = (await namesIn("repo", "list")).includes(repository);
  return [stepOf(tools, isAdded ? ["helm", "repo", "update", repository] : addRepository)];
}

export async function upgradeWords(
  tools: Tools,
  layout: Installation,
  release: Release | undefined,
): Promise<Command> {
  const command = upgradeCommand(layout);
  if (withRepeatedLogin(layout)) {
    const version = await tools.read(["helm", "version", "--short"]);
    return version.startsWith("v3.") ? command : [...command, "--server-side=false"];
  }
  // Helm 4 otherwise refuses each field that kubectl has set. The plan lists those.
  return release?.isServerSide ? [...command, "--force-conflicts"] : command;
}

export function setUpOptions(values: readonly SetUpValue[]): Command {
  return values.flatMap(({ path, value }) => ["--set", `${path.join(".")}=${value}`]);
}

/** The patches that a Deployment lacks, or may lack after an upgrade. */
export function patchSteps(
  tools: Tools,
  layout: Installation,
  live: readonly KubeObject[],
): readonly Step[] {
  const isPatched = (name: string, fields: object): boolean =>
    live.some(
      (object) =>
        object.kind === "Deployment" && object.metadata.name === name && contains(object, fields),
    );
  return patchesOf(layout)
    .filter(({ deployments, fields }) => !deployments.every((name) => isPatched(name, fields)))
    .map((patch) => stepOf(tools, patchCommand(layout, patch)));
}
