/** Reports the settings in the block of another target that a build ignores. */
import type { Deployment, TargetSetting } from "../../../../src/ir/schema.ts";
import type { Limits } from "../../support.ts";
import type { Layout } from "../layout.ts";
import type { partialEffectCodes } from "./codes.ts";

type Report = Limits<typeof partialEffectCodes>;

/** Settings that say where files go, or that name a release, and so cannot apply to another target. */
const ownToTarget = ["out", "release", "chart", "name"];

export function checkOtherBlocks(
  { deployment: { targets }, target }: Layout,
  { dropped }: Report,
): void {
  if (target === "k8s") checkBesideSharedBlock(targets, dropped);
  // Helm or the operator with a block of its own differs from the others on purpose.
  if (targets[target] !== undefined) return;
  for (const block of ["helm", "operator"]) {
    const names = new Set(targets[block]?.map(({ name }) => name));
    const settings = [...names].filter((name) => !ownToTarget.includes(name)).join(", ");
    const help =
      "Move shared settings, such as `namespace`, into `target k8s { … }`, which all three Kubernetes targets " +
      `read. To build without them, add \`target ${target} { }\`.`;
    if (settings !== "") dropped("block", ["targets", block], { target, block, settings }, help);
  }
  if (
    targets.k8s?.some((one) => one.name === "namespace" && one.arguments.choice === "dedicated")
  ) {
    const help = `Restrict the namespace yourself, and add \`target ${target} { }\`.`;
    dropped("dedicated", ["targets", "k8s", "namespace"], { target }, help);
  }
}

/**
 * Helm and the operator read `target k8s` too, so that block does not show that the user wants manifests. It does if
 * it is empty, or has an `out` or a namespace of its own.
 */
function checkBesideSharedBlock(targets: Deployment["targets"], dropped: Report["dropped"]): void {
  const { k8s = [] } = targets;
  if (k8s.length === 0 || k8s.some(({ name }) => name === "out")) return;
  const kept = new Set(k8s.flatMap(subjectsOf));
  for (const block of ["helm", "operator"]) {
    const other = targets[block] ?? [];
    const [ours, theirs] = [k8s, other].map(
      (all) => all.find(({ name }) => name === "namespace")?.arguments.namespace,
    );
    if (ours && theirs && ours !== theirs) continue;
    const lost = other.filter((one) => subjectsOf(one).some((subject) => !kept.has(subject)));
    const settings = [...new Set(lost.map(({ name }) => name))].join(", ");
    const help =
      "Move them into `target k8s { … }`, which all three Kubernetes targets read. If you want the plain " +
      'manifests to differ, give them their own folder with `out "manifests"` in that block.';
    if (settings !== "")
      dropped("block", ["targets", block], { target: "k8s", block, settings }, help);
  }
}

const aboutCluster = ["context", "namespace", "label", "annotate", "place", "clients", "service"];

/** What a setting decides for the cluster, whatever its value. */
function subjectsOf({ name, arguments: given, settings }: TargetSetting): readonly string[] {
  if (!aboutCluster.includes(name)) return [];
  return [given.component].flat().flatMap((component) => {
    const subject = JSON.stringify([name, given.kind, component, given.key]);
    return [
      subject,
      ...settings.map((inner) => JSON.stringify([subject, inner.name, inner.arguments.key])),
    ];
  });
}
