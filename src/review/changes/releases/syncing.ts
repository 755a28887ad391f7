/** How a sync of Argo CD or Flux differs from the commands in the header of the emitted files. */

import { defineNotices, message, type Notice } from "../../../base/diagnostics/notice.ts";
import { isSame } from "../../../base/fields.ts";
import { gitOpsNames, gitOpsToolIn } from "../../../ir/gitops.ts";
import type { Installation } from "../../../view/kubernetes/embedded.ts";
import { isArgo } from "../../../view/kubernetes/tool-object.ts";
import { get, textAt } from "../../../view/node.ts";
import { changeOf } from "../compare.ts";
import type { Change } from "../kind.ts";
import { addedMembers } from "../kinds/members.ts";
import { changedJob } from "../kinds/releases.ts";
import type { Comparison } from "../pair.ts";
import { quoteSubjects } from "../sentences.ts";
import { isOnlyAbout, labelOf, objectNamesOf, topic } from "../subject.ts";

const notice = defineNotices({
  "pulsar-restart": {
    effect: "none",
    text: message`Pulsar will restart once, because Kustomize adds empty lines to its startup scripts`,
  },
});

/** Returns the change without the step that the tool of the setting `gitops` takes itself. */
export function withoutStepOfTool(change: Change, { after }: Comparison): Change {
  const tool = gitOpsToolIn(after.files);
  if (tool === undefined) return change;

  const { needsManualStep, help, helpForProgram, ...automatic } = change;
  if (change.code === "changed-patch") {
    const { ifSynced: message = change.message } = change;
    return {
      ...automatic,
      subjects: topic("a patch of the chart"),
      message,
      why: "The patch is part of the pods' definition.",
    };
  }
  // PVCs and the namespace are never pruned.
  const isKept = ["PersistentVolumeClaim", "Namespace"].some(
    (kind) => objectNamesOf(change, kind).length > 0,
  );
  if (change.code === "left-in-place" && !isKept)
    return {
      ...automatic,
      message:
        `${gitOpsNames[tool]} will delete ${change.objects ? quoteSubjects(change.subjects) : labelOf(change)} ` +
        "if pruning is on",
      why: "It's no longer in the generated files.",
    };
  return change;
}

/** Argo CD and Kustomize always render the chart as for a first installation. */
function isRenderedAnew({ object, node }: Installation): boolean {
  return object ? isArgo(object) : /kustomization\.ya?ml$/.test(node.at.source.name);
}

/** Returns the change with the value that a further member of etcd needs, if the chart would render the state `new`. */
export function withStateOfEtcd(
  change: Change,
  installation: Installation | undefined,
  { after }: Comparison,
): Change {
  if (change.code !== addedMembers.code || !isOnlyAbout(change, "etcd") || !after.chart)
    return change;

  const isAlwaysFirst = installation
    ? isRenderedAnew(installation)
    : gitOpsToolIn(after.files) === "argo-cd";
  const state = textAt(after.root, "etcd", "initialClusterState");
  if (state ? state !== "new" : !isAlwaysFirst) return change;

  return {
    ...change,
    why:
      "The chart will be rendered with etcd's initial cluster state set to `new`, " +
      "so an added member won't join the existing ones.",
    help: `Set \`etcd.initialClusterState: existing\`. ${change.help}`,
    helpForProgram: `Add \`set etcd.initialClusterState "existing"\` to \`target helm\`. ${change.help}`,
  };
}

/** The values in the pods of Pulsar's Jobs (templates/*-cluster-initialize.yaml of pulsar 2.7.8 and 3.3.0). */
const jobInputs = [
  ["pulsar_metadata"],
  ["images", "bookie"],
  ["images", "imagePullSecrets"],
  ["zookeeper", "replicaCount"],
  ["bookkeeper", "metadata"],
  ["initContainer"],
  ["extraInitCommand"],
];

/** Returns a change if Pulsar's Jobs, which only a first installation has, would be applied with other pods. */
export function findChangedJobs(
  installation: Installation | undefined,
  { before, after, isOtherInstallation }: Comparison,
): readonly Change[] {
  if (installation === undefined || isOtherInstallation) return [];
  if (!isRenderedAnew(installation)) return [];

  const edited = after.workloads
    .filter(
      ({ product, name }) =>
        product === "pulsar" && before.workloads.some((old) => old.name === name),
    )
    .flatMap(({ name }) => jobInputs.map((path) => [name, ...path]))
    .find((path) => !isSame(get(before.root, ...path)?.value, get(after.root, ...path)?.value));
  if (edited === undefined) return [];

  return [
    changeOf(changedJob, {
      subjects: topic("Jobs bookie-init and pulsar-init"),
      message: `changing ${edited.join(".")} will modify Pulsar's Jobs "bookie-init" and "pulsar-init"`,
      at: installation.node.at,
      causes: [],
    }),
  ];
}

/** Kustomize adds empty lines to folded texts, such as the start scripts in Pulsar's chart. */
export function warnAboutSwitch(
  [earlier, later]: readonly (Installation | undefined)[],
  { after }: Comparison,
): readonly Notice[] {
  const isSwitch = earlier?.object && isArgo(earlier.object) && !later && gitOpsToolIn(after.files);
  return isSwitch && after.workloads.some(({ product }) => product === "pulsar")
    ? [notice("pulsar-restart")]
    : [];
}
