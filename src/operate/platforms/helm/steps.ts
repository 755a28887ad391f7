/** What `helm upgrade` alone gets wrong: the count of a role that gets a range, and the patches of the header. */

import { shellWord } from "../../../base/text/shell.ts";
import { readPatches } from "../../../ir/chart-patches.ts";
import type { DroppedCount } from "../../../review/changes/platform.ts";
import { textAt } from "../../../view/node.ts";
import type { View, Workload } from "../../../view/view.ts";
import { chartDeployments } from "../../scripts/kubernetes/own-workloads.ts";
import { kubectl } from "../../scripts/kubernetes/workloads.ts";

/** The chart leaves `replicas` out of a Deployment if the value is negative. */
function hasFixedCount({ node }: Workload): boolean {
  return !textAt(node, "replicas")?.startsWith("-");
}

export function droppedCounts(before: View, after: View): readonly DroppedCount[] {
  return before.workloads.filter(hasFixedCount).flatMap((workload) => {
    const now = after.workloads.find(({ name }) => name === workload.name);
    if (now === undefined || hasFixedCount(now)) return [];
    const count = workload.groups?.[0]?.count ?? workload.count;
    const deployments = chartDeployments(after, now.component).map(shellWord).join(" ");
    const scale = `${kubectl(after)} scale ${deployments} --replicas=${count}`;
    const help = `Choose a time with little traffic. Right after \`helm upgrade\`, run \`${scale}\`.`;
    return [{ workload, help }];
  });
}

interface Patch {
  readonly deployment: string;
  readonly json: string;
}

/** Only the header has the patches, because no value can. Undefined for files that milvusc did not write. */
function patchesIn({ files }: View): readonly Patch[] | undefined {
  const text = files.map(({ source }) => source.text).find((one) => /^# milvusc:place /m.test(one));
  return text === undefined ? undefined : readPatches(text);
}

const graceSeconds = /(?<="terminationGracePeriodSeconds":)\d+/;

/** Returns the seconds that the header's patch gives a role to stop. */
export function patchedGrace(view: View, { component }: Workload): number | undefined {
  const deployments = chartDeployments(view, component);
  const [seconds] = (patchesIn(view) ?? [])
    .filter(({ deployment }) => deployments.includes(`deployment/${deployment}`))
    .flatMap(({ json }) => json.match(graceSeconds) ?? []);
  return seconds === undefined ? undefined : Number(seconds);
}

/** Returns the patches that must run, and the running roles whose pods they replace. */
export function changedPatches(
  before: View,
  after: View,
): { commands: readonly string[]; workloads: readonly Workload[] } {
  const [old, now] = [patchesIn(before), patchesIn(after)];
  if (old === undefined || now === undefined) return { commands: [], workloads: [] };
  const added = now.filter(
    ({ deployment, json }) =>
      !old.some((one) => one.deployment === deployment && one.json === json),
  );
  // The header has no patch for a role that goes back to the default of Kubernetes.
  const undone = old
    .filter(({ json }) => graceSeconds.test(json))
    .filter(({ deployment }) =>
      after.workloads.some(({ component }) => deployment.endsWith(`-${component}`)),
    )
    .filter(
      ({ deployment }) =>
        !now.some((one) => one.deployment === deployment && graceSeconds.test(one.json)),
    )
    .map(({ deployment, json }) => ({ deployment, json: json.replace(graceSeconds, "30") }));

  const patched = [...added, ...undone].map(({ deployment }) => `deployment/${deployment}`);
  const workloads = after.workloads
    .filter(({ name }) => before.workloads.some((other) => other.name === name))
    .filter(({ component }) =>
      chartDeployments(after, component).some((name) => patched.includes(name)),
    );
  const commands = [...Map.groupBy([...added, ...undone], ({ json }) => json)].map(
    ([json, all]) =>
      `${kubectl(after)} patch deployment ${all.map(({ deployment }) => deployment).join(" ")} -p '${json}'`,
  );
  return { commands, workloads };
}
