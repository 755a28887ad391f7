/** Checks a hand-written release of Argo CD, Flux or the like against the emitted values that it installs. */

import { createReport } from "../../base/diagnostics/define.ts";
import { createCollector, type Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { listed } from "../../base/text/lists.ts";
import type { Load } from "../../base/text/source.ts";
import { gitOpsToolIn } from "../../ir/gitops.ts";
import { fileBeside } from "../../view/find/charts.ts";
import type { FoundDeployment, WholeRelease } from "../../view/find/found.ts";
import { isGenerated } from "../../view/find/signs.ts";
import type { Installation } from "../../view/kubernetes/embedded.ts";
import { objectsIn, ofKind } from "../../view/kubernetes/objects.ts";
import { bodyOf } from "../../view/kubernetes/tool-object.ts";
import { entriesAt, get, itemsAt, textAt, type YamlNode } from "../../view/node.ts";
import { resolvedOf } from "../../view/value.ts";
import { loadYaml } from "../../view/yaml.ts";
import { fileCodes } from "./diagnostics.ts";
import { listUninstalled } from "./uninstalled-files.ts";

/** What the tool's file repeats of the program. `setting` is the word in `target helm`. */
interface Copy {
  readonly setting: "chart" | "release" | "namespace";
  readonly text: string | undefined;
  readonly node: YamlNode | undefined;
  /** False if the tool may still arrive at the right value. */
  readonly isCertain: boolean;
}

const placeholder = /\{\{|\$\{/;

export function checkInstalledOutput(
  { release, whole, sources: [source] }: FoundDeployment,
  load: Load | undefined,
): readonly Diagnostic[] {
  if (!release?.installation || !whole?.emitted || isGenerated(source)) return [];
  const output = whole.reader.read([whole.emitted], {}).value;
  if (output === undefined) return [];

  const log = createCollector();
  const report = createReport(fileCodes, log.add);
  const file = whole.emitted.source.name;

  const copies = [
    findChartCopy(release.installation, load),
    ...listPlaceCopies(release.installation, whole),
  ];
  for (const { setting, text, node, isCertain } of copies) {
    const built = resolvedOf(setting === "chart" ? output.chart : output.place[setting]);
    if (text === undefined || built === undefined || text === built || placeholder.test(text))
      continue;

    const forRunning = `If the cluster is already running, set \`${setting} ${text}\` in \`target helm\` instead.`;
    report("mismatched-release", "differs", {
      at: node?.at ?? release.at,
      params: { setting, text, file, built },
      severity: isCertain ? "error" : "warning",
      help:
        setting === "chart" ? `Change this to ${built}.` : `Change this to ${built}. ${forRunning}`,
    });
  }

  const warning = { at: release.at, params: { file }, severity: "warning" } as const;
  if (gitOpsToolIn(output.files)) {
    const help = "Install the whole generated folder instead. See `milvusc explain gitops`.";
    report("mismatched-release", "bypassed", { ...warning, help });
  } else {
    const missing = listUninstalled(whole.emitted.source, source, release.installation, load);
    if (missing.length > 0)
      report("mismatched-release", "incomplete", {
        ...warning,
        params: { file, missing: listed(missing.map(({ name }) => name)) },
        why: missing.map(({ effect }) => effect).join(" "),
        help:
          "Add the missing files to `resources` in your kustomization, or to another source of your Application. " +
          'If something else installs them, add the comment `# milvusc: allow mismatched-release "REASON"`.',
      });
  }

  const runsKustomize =
    /kustomization\.ya?ml$/.test(source.name) || get(release.installation.node, "chart", "spec");
  if (
    runsKustomize &&
    entriesAt(output.root, "pulsarv3", "pulsar_metadata", "nodeSelector").length > 0
  ) {
    const help =
      "Add `gitops argo-cd` or `gitops flux` to the cluster file, and install " +
      "the generated folder. See `milvusc explain gitops`.";
    report("mismatched-release", "selector", { ...warning, help });
  }
  return log.diagnostics;
}

function findChartCopy({ node, version }: Installation, load: Load | undefined): Copy {
  const referenced = findReferencedVersion(get(node, "chartRef"), load);
  const chart = (textAt(referenced) ?? version).replace(/^(?:milvus-|[v=])(?=\d)/, "");
  const isExact = /^\d+\.\d+\.\d+$/.test(chart);
  // For a chart in Git or behind `chartRef`, only a tag tells the version.
  const isElsewhere = !isExact && !referenced && (get(node, "path") ?? get(node, "chartRef"));

  return {
    setting: "chart",
    text: isElsewhere ? undefined : chart || "*",
    node:
      referenced ??
      get(node, "targetRevision") ??
      get(node, "chart", "spec", "version") ??
      get(node, "version"),
    isCertain: isExact,
  };
}

/** Looks for the OCIRepository or HelmChart in the release's file, and in those of the kustomization beside it. */
function findReferencedVersion(
  reference: YamlNode | undefined,
  load: Load | undefined,
): YamlNode | undefined {
  if (reference === undefined) return undefined;

  const { source } = reference.at;
  const kustomization = fileBeside(source, "kustomization.yaml", load)?.documents[0];
  const files = [
    loadYaml(source).value,
    ...itemsAt(kustomization, "resources").map(({ value }) =>
      fileBeside(source, String(value), load),
    ),
  ].filter((file) => file !== undefined);
  const object = ofKind(objectsIn(files), textAt(reference, "kind") ?? "").find(
    (one) => textAt(one, "metadata", "name") === textAt(reference, "name"),
  );

  const spec = get(object, "spec");
  return get(spec, "ref", "semver") ?? get(spec, "ref", "tag") ?? get(spec, "version");
}

function listPlaceCopies(
  { node, object, place }: Installation,
  { given }: WholeRelease,
): readonly Copy[] {
  const body = object && bodyOf(object);
  return [
    {
      setting: "release",
      text: place.release,
      node:
        get(node, "helm", "releaseName") ??
        get(node, "releaseName") ??
        get(body, "metadata", "name"),
      isCertain: true,
    },
    {
      setting: "namespace",
      text: given.place?.namespace,
      node:
        get(node, "helm", "namespace") ??
        get(node, "targetNamespace") ??
        get(node, "namespace") ??
        get(body, "spec", "destination", "namespace") ??
        get(body, "metadata", "namespace"),
      // An overlay can move a HelmRelease into another namespace.
      isCertain: place.namespace !== undefined,
    },
  ];
}
