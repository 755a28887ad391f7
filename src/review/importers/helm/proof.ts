/** What the report of an import says about a release, and the commands that compare it with the program. */

import { pathWord, shellWord } from "../../../base/text/shell.ts";
import { chartName } from "../../../catalog/charts/index.ts";
import { currentText } from "../../../view/value.ts";
import type { Given, View } from "../../../view/view.ts";
import { showChanges } from "../../changes/procedures/passwords.ts";
import type { Commands } from "../../changes/shell.ts";
import type { ProofFiles } from "../../import/adopt/adopter.ts";
import { findCopiedChart } from "./other-chart.ts";
import { parentOf } from "./parent.ts";

export function claim({ chart }: View): string {
  const version = currentText(chart);
  return (
    `Same values: chart ${version} from zilliztech/milvus-helm renders the same manifests for this cluster ` +
    "file as for your files."
  );
}

/** Returns a warning if the release may come from a copy of the chart, whose templates can differ from the original. */
export function doubt(view: View, given: Given): string | undefined {
  const folder = findCopiedChart(view, given);
  if (folder === undefined) return undefined;
  return [
    `warning: ${folder} is a copy of the chart. Its templates, subcharts and Chart.yaml weren't imported, so the`,
    "cluster file installs the original chart. If the copy was edited, pods may restart, and Helm will delete objects",
    "that only the copy has, even a Namespace or a PVC. Run the comparison below before you apply anything.",
  ].join("\n");
}

export function notes(view: View, given: Given): string[] {
  const {
    nearestChart,
    stores: [etcd],
  } = view;
  const parent = parentOf(view, given);
  return [
    ...(nearestChart
      ? [
          "milvusc doesn't know this chart's defaults, so it only generates what your files set, " +
            "plus the data locations.",
          "If your values don't mention a role or a data store, " +
            `milvusc assumes the default from chart ${nearestChart}.`,
          "Check those with the comparison below, before you apply anything.",
        ]
      : []),
    ...(parent
      ? [
          `From now on, pass the generated values as the last -f when you install ${parent}. ` +
            "Remove your own keys under `milvus`,",
          `except those that ${parent} itself reads. Otherwise, ` +
            "a setting that you delete from the cluster file will stay in effect.",
        ]
      : []),
    ...(etcd?.placement === "deployed" && etcd.members > 1
      ? [
          "The first `helm upgrade` of a release restarts etcd one member at a time, even if no values have changed.",
        ]
      : []),
  ];
}

/** Removes spaces that Helm may trim, etcd's token, which can be random, and the quotes of a quantity. */
const comparable = `sed -E 's/ +$//; /^$|jwt-token.pem:|token-secret:/d; /(cpu|gpu): /s/"//g'`;

/** `helm upgrade --dry-run` would not do: for a release that was never upgraded, it always shows changes. */
export function proof(view: View, { old, emitted, passwords }: ProofFiles): Commands {
  const { place, chart, hasParent } = view;
  const [release, namespace, version] = [place.release, place.namespace, chart].map((one) =>
    shellWord(currentText(one)),
  );
  const source = hasParent ? "." : `${chartName} --version ${version}`;
  const files = [...(hasParent ? old : []), emitted, ...(passwords ? [passwords] : [])];
  return [
    "# The manifests contain Secrets, so they go into mktemp files, which only you can read.",
    `installed=$(mktemp); trap 'rm -f "$installed"' EXIT`,
    `tidy() { ${comparable}; }`,
    `helm get manifest ${release} -n ${namespace} | tidy | grep . >"$installed"`,
    `render() { helm template ${release} ${source} -n ${namespace} --validate --no-hooks \\`,
    `  ${files.map((file) => `-f ${pathWord(file)}`).join(" ")} "$@"; }`,
    "# The etcd and Pulsar charts render different manifests for an upgrade than for an installation.",
    "new=$(render --is-upgrade)",
    `render | tidy | cmp -s "$installed" - || changes=$(printf '%s\\n' "$new" | tidy | diff -U0 "$installed" -) ||`,
    ...showChanges,
  ];
}
