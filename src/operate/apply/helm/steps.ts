/** Puts the commands of install-milvus.txt in order with the other steps that a release needs. */
import { type SetUpValue, upgradeCommand } from "../../../../targets/helm/header.ts";
import { withRepeatedLogin } from "../../../../targets/helm/stores.ts";
import type { Installation } from "../../../../targets/shared/charts/installation.ts";
import type { View } from "../../../view/view.ts";
import { isPending } from "../../cluster/helm/history.ts";
import type { Release } from "../../cluster/helm/release.ts";
import type { Namespace } from "../../cluster/kubernetes/namespace.ts";
import type { KubeObject } from "../../cluster/kubernetes/objects.ts";
import { printObjects } from "../../cluster/kubernetes/reader.ts";
import type { Command, Tools } from "../../cluster/tools.ts";
import { deletionSteps, referTo } from "../kubernetes/removal.ts";
import { commandStep, type Step } from "../steps/step.ts";
import { findChart, toReinstallation } from "./chart.ts";
import { holdReplicas, prepareFields, removeFailedFields } from "./corrections.ts";
import type { Seen } from "./installed.ts";
import { policyKey } from "./leftovers.ts";

export interface UpgradeRequest {
  readonly layout: Installation;
  readonly folder: string;
  readonly view: View;
  readonly seen: Seen;
  readonly rendered: readonly KubeObject[];
  /** The live objects that Helm must not delete. */
  readonly unprotected: readonly KubeObject[];
  readonly setUp: readonly SetUpValue[];
}

/** `first` stops no pod. The objects beside the release and the patches come between `upgrade` and `last`. */
export type UpgradeSteps = Readonly<Record<"first" | "upgrade" | "last", readonly Step[]>>;

export const noUpgrade: UpgradeSteps = { first: [], upgrade: [], last: [] };

/** Returns `helm upgrade`, with what must run before and after it. */
export async function planUpgrade(
  namespace: Namespace,
  request: UpgradeRequest,
): Promise<UpgradeSteps> {
  const { layout, folder, seen, rendered, unprotected, setUp } = request;
  const { release, live } = seen;
  const { tools } = namespace;

  const isServerSide = upgradesOnServer(release, layout);
  const upgrade = release && { namespace, release, rendered, live, isServerSide };
  const { file, source } = await findChart(tools, layout);
  const common = [
    ...(await chooseMethod(tools, layout, isServerSide)),
    ...(upgrade ? holdReplicas(upgrade, request.view) : []),
  ];
  // The lock has created the namespace by then.
  const commandFor = (chart: Command, options: Command): Command => {
    const command = [...upgradeCommand(layout, true, chart), ...common, ...options];
    return seen.isUninstalled ? toReinstallation(command) : command;
  };
  const upgradeWith = (options: Command): Step => ({
    ...commandStep(commandFor([file], options), folder),
    shown: commandFor(source, options),
  });

  const plain = upgradeWith([]);
  if (upgrade === undefined) return { ...noUpgrade, upgrade: [plain] };

  const first = [
    ...unblock(namespace, upgrade.release),
    ...protect(namespace, unprotected),
    ...prepareFields(upgrade),
  ];
  const cleaning = removeFailedFields(upgrade);
  if (setUp.length === 0) return { first, upgrade: [plain, ...cleaning], last: [] };

  // The template of a Job cannot change.
  const jobs = live.filter(({ kind }) => kind === "Job");
  const options = setUp.flatMap(({ path, value }) => ["--set", `${path.join(".")}=${value}`]);
  return {
    first: [...first, ...deletionSteps(namespace, jobs)],
    upgrade: [upgradeWith(options)],
    // As permanent values, they would keep an etcd member with a new disk from joining.
    last: [{ ...plain, needsReadyCluster: true }, ...cleaning],
  };
}

/** Returns whether Helm uses server-side apply for the upgrade. The server rejects a variable that stands twice. */
export function upgradesOnServer(release: Release | undefined, layout: Installation): boolean {
  return release?.isServerSide === true && !withRepeatedLogin(layout);
}

async function chooseMethod(
  tools: Tools,
  layout: Installation,
  isServerSide: boolean,
): Promise<Command> {
  // Helm 4 otherwise refuses each field that kubectl has set. The plan lists those.
  if (isServerSide) return ["--force-conflicts"];
  if (!withRepeatedLogin(layout)) return [];

  const version = await tools.read(["helm", "version", "--short"]);
  return version.startsWith("v3.") ? [] : ["--server-side=false"];
}

/** Helm does nothing while it has the record of a run that was killed. */
function unblock(namespace: Namespace, { latest }: Release): readonly Step[] {
  if (!isPending(latest)) return [];
  const record = `sh.helm.release.v1.${namespace.instance}.v${latest.revision}`;
  return [commandStep(namespace.kubectl("delete", "secret", record, "--ignore-not-found"))];
}

/** An upgrade reads this annotation from the live object. */
function protect(namespace: Namespace, objects: readonly KubeObject[]): readonly Step[] {
  if (objects.length === 0) return [];

  const command = ["kubectl", "annotate", "-f", "-", "--overwrite", `${policyKey}=keep`];
  const comment = objects.map(referTo).join(", ");
  return [{ action: "run", command, input: printObjects(objects, namespace.name), comment }];
}
