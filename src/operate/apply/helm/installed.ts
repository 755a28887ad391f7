/** Reads the release with its live objects, and decides whether it is ours to change. */

import type { Installation } from "../../../../targets/shared/charts/installation.ts";
import { uniqueBy } from "../../../base/text/lists.ts";
import type { YamlFile } from "../../../view/node.ts";
import { hasMilvusChart, isPending } from "../../cluster/helm/history.ts";
import {
  type FoundRelease,
  helmCommand,
  type Release,
  readRelease,
} from "../../cluster/helm/release.ts";
import type { Namespace } from "../../cluster/kubernetes/namespace.ts";
import { type KubeObject, titleOf } from "../../cluster/kubernetes/objects.ts";
import type { Refusal } from "../installer.ts";
import { installedFile } from "../kubernetes/installed-side.ts";
import { managedRefusals, otherInstallerRefusals } from "../kubernetes/refusals.ts";
import { runningKinds } from "../kubernetes/rollout.ts";

export interface Seen extends FoundRelease {
  /** The live objects that the release or one of its failed revisions names. */
  readonly live: readonly KubeObject[];
  /** The resources among them that the user may not read, such as `roles`. */
  readonly forbidden: readonly string[];
  /** All workloads, pods and PVCs of the namespace. */
  readonly running: readonly KubeObject[];
}

/** Returns the release, and what the namespace has. */
export async function lookAtRelease(
  namespace: Namespace,
  read: typeof readRelease = readRelease,
): Promise<Seen> {
  const [{ release, isUninstalled }, running] = await Promise.all([
    read(namespace),
    namespace.list(`${runningKinds},persistentvolumeclaims`),
  ]);

  const named = release ? [release, ...release.attempts].flatMap(({ objects }) => objects) : [];
  const { objects, forbidden } = await namespace.tryFind(uniqueBy(named, titleOf));
  return { release, isUninstalled, running, live: objects, forbidden };
}

/** Returns the installed values as the file that they would have come from. */
export function asValuesFile({ base, values }: Release, { name, instance }: Namespace): YamlFile {
  const chart = base.chart.replace("milvus-", "");
  return installedFile(
    [values],
    `# milvusc:place release=${instance} namespace=${name} chart=${chart}\n`,
  );
}

/** Returns a refusal if Milvus is only a part of the release. `remedy` says what the user does instead. */
export function refuseParent({ options }: Installation, remedy: string): readonly Refusal[] {
  const parent = options.lastArgumentOf("parent");
  if (parent === undefined) return [];

  const reason = `Milvus is a dependency of your Helm chart "${parent}", which milvusc can't upgrade for you`;
  return [{ code: "parent-chart", reason, remedy: [remedy] }];
}

/** Returns why this release is not ours to change. */
export function refuseRelease(
  { release, live, running }: Seen,
  namespace: Namespace,
  followsKilledRun: boolean,
): readonly Refusal[] {
  if (release === undefined || release.latest.status === "uninstalled")
    return otherInstallerRefusals(namespace, running);

  const { latest, base } = release;
  if (!hasMilvusChart(latest))
    return [
      {
        code: "foreign-release",
        reason:
          `Helm release "${namespace.instance}" already exists with a different chart ` +
          `(${latest.chart}), and that chart's objects would be deleted`,
        remedy: [
          "Give Milvus its own release: set `release NEW-NAME` in the cluster file's `target helm` block.",
        ],
      },
    ];

  if (!isPending(latest) || followsKilledRun)
    return namespace.tools.environment.actsForOwner ? [] : managedRefusals(live);
  const undo =
    base === latest
      ? helmCommand(namespace, "uninstall")
      : [...helmCommand(namespace, "rollback"), String(base.revision)];
  return [
    {
      code: "pending-release",
      reason: `another Helm command is changing release "${namespace.instance}" (status: ${latest.status})`,
      remedy: ["Wait for it to finish. If it was killed, run:", `  ${namespace.advice(undo)}`],
    },
  ];
}
