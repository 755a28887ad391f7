/** Builds a sample for a target on Kubernetes, and returns what the judge finds. */
import { readFileSync } from "node:fs";
import { objectsIn } from "../../../oracles/charts/render.ts";
import { type Claims, claimsOf } from "./claims.ts";
import { kubernetesProblems } from "./kubernetes-judge.ts";
import { type Sample, samplesFor } from "./programs.ts";
import { type Workloads, workloadsOf } from "./workloads.ts";

export const recordFile = new URL("chart-record.jsonl", import.meta.url);

/** Enough to have each of the own values, and each way in and out, once. */
export const recordedSamples = [...samplesFor("helm", 15), ...samplesFor("operator", 10)];

export function readRecord(): readonly { files: Sample["files"]; workloads: Workloads }[] {
  return readFileSync(recordFile, "utf8")
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));
}

/** `chartOf` gives what the chart makes of the values. */
export async function problemsOnKubernetes(
  sample: Sample,
  chartOf?: (claims: Claims) => Workloads,
): Promise<readonly string[]> {
  const claims = await claimsOf(sample);
  const texts = Object.entries(claims.files).filter(([path]) => /(?<!^values)\.yaml$/.test(path));
  const objects = texts.flatMap(([, text]) => objectsIn(text));

  const [ours, chart] = [workloadsOf(objects), chartOf?.(claims)];
  const workloads: Workloads = {
    pods: [...ours.pods, ...(chart?.pods ?? [])],
    services: [...ours.services, ...(chart?.services ?? [])],
    routed: [...ours.routed, ...(chart?.routed ?? [])],
    monitors: [...ours.monitors, ...(chart?.monitors ?? [])],
  };
  const policies = objects.filter(({ kind }) => kind === "NetworkPolicy");
  return [...new Set(kubernetesProblems(workloads, policies, claims))];
}
