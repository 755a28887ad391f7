/**
 * The values that a statement brings along, and for which the language has no word of its own. An own value may replace
 * them, so an import can say what runs, where `omit` could only say what does not.
 */
import { isKnownChart } from "../../src/catalog/charts/index.ts";
import { omissionsOf } from "../../src/ir/own-values.ts";
import { isSamePath, type KeyPath } from "../../src/ir/value-keys.ts";
import type { Installation } from "../shared/charts/installation.ts";
import { pulsarSections } from "../shared/charts/slots.ts";
import type { Leaf } from "../shared/own-values/leaves.ts";
import { consoleSection, extraSections } from "./names.ts";

/** The name of a ServiceAccount that the chart creates (templates/_helpers.tpl). */
export const usualAccount = { path: ["serviceAccount", "name"], value: "milvus" } as const;

export function withImplication(leaf: Leaf, layout: Installation): Leaf {
  const { chart } = layout;
  const note = noteOn(leaf, layout);
  if (note === undefined) return leaf;

  const path = leaf.within ? standbyPathOf(leaf) : leaf.path;
  const usual = isSamePath(path, usualAccount.path) ? usualAccount.value : chart.defaultOf(...path);
  return { ...leaf, implication: { path, note, usual: isKnownChart(chart) ? usual : undefined } };
}

/** What an own value in its place means. Undefined if only a statement may decide this value. */
function noteOn(leaf: Leaf, layout: Installation): string | undefined {
  const { path, value, component } = leaf;
  const [section = "", ...keys] = path;
  const key = keys.join(".");

  const isSwitch = key === "enabled" && extraSections.includes(section);
  if (isSwitch && value === false && section !== consoleSection)
    return "The cluster file doesn't need this part of the chart, but the chart may still run it.";
  if (key === "broker.replicaCount" && pulsarSections.some((name) => name === section))
    return "This is the number of brokers. `pulsar(N)` only sets the number of bookies.";
  if (isSamePath(path, ["metrics", "enabled"]) && value === false)
    return (
      "The Service also publishes port 9091, which accepts management requests. To close the " +
      "port, remove this value."
    );
  if (isSamePath(path, usualAccount.path))
    return "The cloud identity trusts this ServiceAccount name.";

  const isPublished = layout.deployment.publications.some(
    (publication) => publication.component === component?.name,
  );
  if (section === consoleSection && key === "service.port" && !isPublished)
    return "This is Attu's port.";

  const isStandby = /^activeStandby\.enabled$|^extraEnv\.\w+COORD_ENABLEACTIVESTANDBY$/.test(key);
  // Beside this `omit`, milvusc 0.8 wrote the variables.
  const isOmitted = omissionsOf(layout.deployment, layout.target).some((omission) =>
    isSamePath(omission.path, standbyPathOf(leaf)),
  );
  const hasReplicas = component !== undefined && component.count > 1;
  if (isStandby && hasReplicas && !isOmitted && !isWrittenVariable(leaf, layout))
    return "Only this value decides whether the extra replicas wait as standbys.";
  return undefined;
}

function standbyPathOf({ path: [section = ""] }: Leaf): KeyPath {
  return [section, "activeStandby", "enabled"];
}

function isWrittenVariable(
  { component, setting = "" }: Leaf,
  { deployment }: Installation,
): boolean {
  return deployment.stated?.components[component?.name ?? ""]?.variables.includes(setting) === true;
}
