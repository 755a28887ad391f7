/** The commands that give a Helm release our values, and the way back. None of them changes the release's chart. */
import { chartName } from "../../../src/catalog/charts/index.ts";
import { buildCommand, refuse } from "../../../src/changes/shell.ts";
import type { Handover, HandoverFiles } from "../../../src/import/importer.ts";
import { saveCommand, secretChecks } from "../../../src/import/kubernetes.ts";
import { resolvedOf } from "../../../src/read/value.ts";
import type { Given, View } from "../../../src/read/view.ts";
import { shellWord } from "../../../src/text/shell.ts";
import { woodpeckerSection } from "../names.ts";
import { parentName } from "./parent.ts";

export function handover(
  before: View,
  after: View,
  { program, emitted }: HandoverFiles,
  given: Given,
): Handover {
  const { place, target } = after;
  const [release, namespace, chart] = [place.release, place.namespace, after.chart].map((value) =>
    shellWord(resolvedOf(value) ?? ""),
  );
  const parent = parentName(before, given);
  const out = `${release}-${target}`;
  const [values, ...objects] = emitted.map((name) => `${out}/${name}`);
  const saved = `before-import.${release}.yaml`;
  // In an upgraded release, the chart keeps the old queue in place of Woodpecker (templates/_helpers.tpl).
  const mayDiffer =
    after.mode === "standalone" && after.stores.at(-1)?.product === woodpeckerSection;
  const queueCheck = `helm get manifest ${release} --namespace ${namespace} | grep 'message-queue:.*woodpecker'`;
  const installed = parent === undefined ? `milvus-${chart}` : parent;
  const pattern = shellWord(`"chart":"${installed}${parent === undefined ? '"' : "-"}`);
  const advice = [
    "The commands also compare with the installed values, which include those of --set.",
    ...(mayDiffer
      ? [
          "If they stop at the queue, the release kept an older one: import it with standalone.messageQueue set.",
        ]
      : []),
    `\`helm show values ${chartName} --version ${chart}\` prints the chart's defaults.`,
    "To keep a value that is not carried over, pass it in a second -f file: see `milvusc explain own-settings`.",
  ];
  const prepare = [
    `helm list --namespace ${namespace} --filter ${shellWord(`^${release}$`)} -o json | grep -F ${pattern} ||`,
    `  ${refuse(`the release does not have the chart ${installed}`)}`,
    ...secretChecks(after),
    ...(mayDiffer ? [queueCheck] : []),
    saveCommand(
      `helm get values ${release} --namespace ${namespace}${parent === undefined ? "" : " --all"} -o yaml`,
      saved,
    ),
    buildCommand([program], { target: [target], out: [out] }),
    `milvusc diff ${saved} ${values} --release ${release} --namespace ${namespace} --chart ${chart} --fail-on data`,
    ...objects.map((file) => `kubectl apply -f ${file}`),
  ];
  const remove = objects.map((file) => `kubectl delete --ignore-not-found -f ${file}`);
  if (parent === undefined) {
    // Without `--install`, a wrong name fails instead of starting a second, empty release.
    const upgrade =
      `helm upgrade ${release} ${chartName} --version ${chart} ` +
      `--namespace ${namespace} --reset-values -f`;
    return {
      advice,
      forward: [...prepare, `${upgrade} ${values}`],
      back: [`${upgrade} ${saved}`, ...remove],
    };
  }
  return {
    advice: [
      ...advice,
      `Helm packs the files in a chart's folder: add ${out} and ${saved} to .helmignore.`,
    ],
    forward: prepare,
    manual: [
      `Remove the section \`milvus\` from your values, except for the keys that ${parent} itself reads.`,
      `Upgrade the release with its own chart as you always do, and add -f ${values} as the last file.`,
      "To go back, put the section back, and upgrade without that file.",
    ],
    back: remove,
  };
}
