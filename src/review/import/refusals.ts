/** Obstacles that show before there is a view, or only after the program is written. */

import { type Diagnostic, isError } from "../../base/diagnostics/diagnostic.ts";
import { shellWord } from "../../base/text/shell.ts";
import type { SourceFile, Span } from "../../base/text/source.ts";
import { startScriptIn } from "../../view/diagnostics.ts";
import { findDeployments } from "../../view/find/deployments.ts";
import type { FoundDeployment } from "../../view/find/found.ts";
import { get, textAt } from "../../view/node.ts";
import { findNameClashes } from "../../view/shared-names.ts";
import { currentText } from "../../view/value.ts";
import type { Format, Given, View, Workload } from "../../view/view.ts";
import { loadYaml } from "../../view/yaml.ts";
import { compareViews } from "../changes/compare.ts";
import type { Change } from "../changes/kind.ts";
import type { Platform } from "../changes/platform.ts";
import { isOnlyAbout } from "../changes/subject.ts";
import type { Note, Obstacle } from "./draft.ts";
import type { Difference } from "./ledger.ts";

const viaBackup =
  "Instead, make a backup and restore it into a new cluster. See `milvusc explain backups`.";

export function unreadable(
  sources: readonly SourceFile[],
  view: View | undefined,
  diagnostics: readonly Diagnostic[],
): Obstacle[] {
  const [script] = sources.flatMap((source) => startScriptIn(source) ?? []);
  if (script)
    return [
      {
        what: "this is a script, not a YAML file",
        span: script.primary,
        help: "Write the cluster file yourself. See `milvusc explain adopting`.",
      },
    ];
  const error = diagnostics.find(isError);
  if (error)
    return [
      {
        what: "the file has errors",
        span: error.primary,
        help: "Fix the errors, and import again.",
      },
    ];
  // A failed `helm get values` prints nothing, which must not pass for the chart's defaults.
  if (sources.every(({ text }) => text.trim() === ""))
    return [
      {
        what: "the file is empty",
        span: undefined,
        help: "For a Helm release without values, pass `{}`.",
      },
    ];
  if (view?.mode !== undefined) {
    const what =
      "Kubernetes manifests can be checked but not imported, because milvusc's manifests use " +
      "different names and selectors";
    return [{ what, span: view.workloads[0]?.at, help: viaBackup }];
  }
  const what = "the file doesn't deploy Milvus, or isn't in a format that milvusc can read";
  const help = view
    ? "Also pass the file that defines Milvus."
    : "Pass a complete Compose file (with `services:`), or a Milvus resource for the Milvus Operator. " +
      "For Helm values, add --chart VERSION.";
  const unread = (view?.unread ?? []).map(({ why, at }) => ({ what: why, span: at, help }));
  return [{ what, span: undefined, help }, ...unread];
}

const toolKinds = /^(?:HelmRelease|HelmChart|Application|ApplicationSet)$/;

/** What `check` finds in the files, and `import` cannot take as it is. Each obstacle says what to pass instead. */
export async function notWholeDeployment(
  sources: readonly SourceFile[],
  entries: readonly Format[],
  { load, chart, milvus }: Given,
): Promise<readonly Obstacle[]> {
  const optionsOf = () => ({ chart, milvus, isValues: chart !== undefined, isFound: false });
  const found = await findDeployments([sources], { entries, load, optionsOf });
  const obstacles = found.flatMap((deployment) => {
    if (deployment.state === "other-chart") return [otherChart(deployment.at)];
    return deployment.release ? [installedByTool(deployment.release.at, deployment)] : [];
  });
  // A tool may also install a folder, which shows no chart.
  const tool = sources
    .flatMap((source) => loadYaml(source).value?.documents ?? [])
    .filter((one) => toolKinds.test(textAt(one, "kind") ?? "") || get(one, "releases")?.items)
    .find((one) => /milvus/i.test(JSON.stringify(one.value)));
  return [...obstacles, ...(tool ? [installedByTool(tool.at)] : [])].slice(0, 1);
}

function otherChart(span: Span): Obstacle {
  return {
    what: "this isn't the official Milvus chart, so it stores its data under different names",
    span,
    help: viaBackup,
  };
}

/** A file of Argo CD, Flux, Helmfile or the like. It has at most a part of the values, below keys of its own. */
function installedByTool(span: Span, found?: FoundDeployment): Obstacle {
  const { place, chart } = found?.whole?.given ?? {};
  const [release, namespace] = [place?.release ?? "RELEASE", place?.namespace ?? "NAMESPACE"].map(
    shellWord,
  );
  const flags = `--release ${release} --namespace ${namespace} --chart ${chart ?? "VERSION"}`;
  const command = `helm get values ${release} -n ${namespace} -o yaml | milvusc import - ${flags}`;
  return {
    what: "this file tells another tool to install a Helm chart, so milvusc can't import it directly",
    span,
    help:
      `Import the installed values with \`${command}\`. Argo CD doesn't create a Helm release, ` +
      "so in that case copy its values into a file, and import that.",
  };
}

/** The installer cannot make a running cluster of an input with one of these findings. */
const fatal = ["unknown-host", "malformed-value", "invalid-field"];

/** Such an input is not what runs, and the program would rest on guesses. */
export function uninstallable(findings: readonly Diagnostic[]): Obstacle[] {
  const isFatal = ({ code, harm }: Diagnostic) => fatal.includes(code) && harm === "start";
  if (!findings.some(isFatal)) return [];
  // A misplaced key is the usual cause.
  return findings
    .filter((one) => isFatal(one) || one.code === "unknown-chart-key")
    .map(({ code, message, primary, help }) => ({
      what: `${message} [${code}]`,
      span: primary,
      help: help ?? "Fix it, and import again.",
    }));
}

/** An error of the program, in a statement that cannot be left out. */
export function inexpressible({ what, span, component }: Note, view: View): Obstacle {
  const workload = view.workloads.find((one) => one.component === component);
  const help =
    "Change this in your file first. If that would move data, see `milvusc explain backups`.";
  return { what: `a cluster file doesn't allow this: ${what}`, span, help, ...ofStore(workload) };
}

function ofStore(workload: Workload | undefined): Pick<Obstacle, "kind" | "workload"> {
  return workload?.product === "milvus" || !workload
    ? {}
    : { kind: "foreign", workload: workload.name };
}

/** Returns the changes that the switch from the old files to the emitted ones makes. */
export function compareForSwitch(before: View, after: View, platform: Platform): readonly Change[] {
  // The switch does not touch a neighbour that serves a store, or its disks.
  const stores = before.stores.map((one) =>
    one.placement === "external" ? { ...one, disks: [] } : one,
  );
  return compareViews({ ...before, stores }, after, platform).changes;
}

/** Returns an obstacle for each new host name that another project's service has on a shared network. */
export function takenByOtherProjects(
  before: View,
  after: View,
  projects: readonly View[],
): Obstacle[] {
  const earlier = findNameClashes(before, projects).map(({ host }) => host);

  return findNameClashes(after, projects)
    .filter(({ host }) => !earlier.includes(host))
    .map(({ host, workload, rival }) => {
      const old = before.workloads.find(({ component }) => component === workload.component);
      const [name, network] = [(old ?? workload).name, currentText(rival.network.name)];
      return {
        what:
          `this service uses the host name "${host}" on network "${network}", ` +
          `and "${name}" would use that name too`,
        span: rival.workload.at,
        help: `Rename this service first, or remove "${name}" from that network.`,
        ...ofStore(old),
      };
    });
}

export function movedData(before: View, after: View, platform: Platform): Obstacle[] {
  return compareForSwitch(before, after, platform)
    .filter(({ rank, code }) => rank === "data" || code === "immutable-field")
    .map(({ subjects, message, store: product }): Obstacle => {
      const store = before.stores[after.stores.findIndex((one) => one.product === product)];
      const workload = before.workloads.find(
        ({ name }) => name === store?.workloads[0] || isOnlyAbout({ subjects }, name),
      );
      return {
        what: `no cluster file can match these files exactly. With the closest one, ${message}`,
        span: store?.disks[0]?.source.at ?? workload?.at ?? store?.at,
        help: `A cluster file can't describe this layout. ${viaBackup}`,
        ...ofStore(workload),
      };
    });
}

/** `covers` tells whether a statement of the program comes from a place in the files. */
export function unsure(
  differences: readonly Difference[],
  view: View,
  covers: (span: Span | undefined) => boolean,
): Obstacle[] {
  return differences.flatMap(({ subject, before }) => {
    if (!before?.mayMoveData || covers(before.value.at)) return [];
    return {
      what: `${before.name} can't be imported, and it may affect where data is stored`,
      span: before.value.at,
      help:
        "If it doesn't affect that, import a copy of your file without it, " +
        "and keep the setting in a file of your own.",
      ...ofStore(view.workloads.find(({ name }) => name === subject)),
    };
  });
}
