/**
 * Lets upgrade.sh and move.sh work on a chart that has no release of its own. Either Argo CD has rendered and applied
 * it, or it is a dependency of the user's chart.
 */

import { layOutRelease } from "../../../../targets/helm/layout.ts";
import { inTemporaryCopy } from "../../../base/host/temporary-copy.ts";
import type { Built } from "../../cluster/built.ts";
import { parseManifest, readRelease } from "../../cluster/helm/release.ts";
import type { Namespace } from "../../cluster/kubernetes/namespace.ts";
import { findSame, type KubeObject, titleOf } from "../../cluster/kubernetes/objects.ts";
import { printObjects } from "../../cluster/kubernetes/reader.ts";
import { ownNames } from "../../scripts/kubernetes/own-workloads.ts";
import { type Installed, type Installer, nothingInstalled } from "../installer.ts";
import { installedFile, objectsOf, readApplied } from "../kubernetes/applied.ts";
import { createPreflight, type Preflight } from "../kubernetes/checks/preflight.ts";
import { withAdditions } from "../kubernetes/foreign/additions.ts";
import { referTo } from "../kubernetes/removal.ts";
import { progressOf, readRunning } from "../kubernetes/rollout.ts";
import { withPasswords } from "../passwords.ts";
import type { Step } from "../steps/step.ts";
import { findChart, refuseMissingChart } from "./chart.ts";

/** Returns `helm`, which is the installer for a release, unless the chart has none of its own. */
export async function openForOwner(
  helm: Installer,
  built: Built,
  namespace: Namespace,
): Promise<Installer> {
  const { hasParent } = built.view;
  if (!hasParent && (await readRelease(namespace)).release !== undefined) return helm;

  const { subject, tools, lock, records, secrets } = helm;
  const preflight = createPreflight(namespace, built);
  let rendering: Promise<readonly KubeObject[]> | undefined;
  const render = (): Promise<readonly KubeObject[]> =>
    (rendering ??= renderObjects(built, namespace));
  const names = ownNames(built.view);
  return {
    subject,
    tools,
    lock,
    records,
    secrets,
    read: () => readRendered(built, namespace, render, preflight),
    check: preflight.check,
    tryOut: preflight.tryOut,
    readDestruction: (recorded) => helm.readDestruction(recorded),
    async progress() {
      const running = await readRunning(namespace);
      const own = running.filter((object) => names.includes(referTo(object)));
      return progressOf(namespace, hasParent ? own : await render(), running);
    },
  };
}

async function readRendered(
  built: Built,
  namespace: Namespace,
  render: () => Promise<readonly KubeObject[]>,
  preflight: Preflight,
): Promise<Installed> {
  const { resolved, view } = built;
  const { main, passwords, sources, refusals: ofPasswords } = withPasswords(built);
  const ofChart = view.hasParent ? [] : refuseMissingChart(built, layOutRelease(resolved, "helm"));
  if (ofChart.length + ofPasswords.length > 0)
    return { ...nothingInstalled, refusals: [...ofChart, ...ofPasswords] };

  const beside = objectsOf(view.files.slice(1));
  const wanted = [...beside, ...(await render())];
  const applied = await readApplied(namespace, wanted, { passwords, isRendered: true });
  preflight.intend({ objects: wanted, removed: applied.removed });

  const apply: Step = {
    action: "run",
    command: ["kubectl", "apply", "--validate=false", "-f", "-"],
    input: printObjects(wanted, namespace.name),
    comment: view.hasParent ? "the files next to the values" : "the rendered chart",
  };
  const { first, afterApply, last } = applied.steps;
  const plan: Installed = {
    // Nothing records the installed values. So `fields` has each difference, but none of them is ranked.
    before: [main, installedFile(applied.before.filter((object) => findSame(beside, object)))],
    after: [main, ...view.files.slice(1)],
    changes: applied.changes,
    fields: applied.fields,
    removed: applied.removed.map(titleOf),
    kept: applied.kept,
    unchecked: applied.unchecked,
    notes: [],
    refusals: applied.refusals,
    steps: [...first, ...(applied.differs ? [apply] : []), ...afterApply, ...last],
    sources,
    isSettled: applied.isSettled,
  };
  return await withAdditions(plan, namespace, applied.live, wanted);
}

/**
 * Returns the chart's objects as Argo CD renders them. The Jobs are left out, because they set up a new cluster and
 * can't be changed. The list is empty for a parent chart, which only its owner can render.
 */
export async function renderObjects(
  built: Built,
  { tools }: Namespace,
): Promise<readonly KubeObject[]> {
  if (built.view.hasParent) return [];

  const layout = layOutRelease(built.resolved, "helm");
  const { file } = await findChart(tools, layout);
  const apis = (await tools.read(["kubectl", "api-versions"])).trim().split(/\s+/);
  const command = [
    ...["helm", "template", layout.name, file, "--namespace", layout.namespace, "--no-hooks"],
    ...["-f", "-", "--api-versions", [...apis, "networking.k8s.io/v1/Ingress"].join(",")],
  ];
  const input = JSON.stringify(withPasswords(built).main.documents[0]?.value);
  const cwd = file.startsWith("./") ? built.folder : undefined;
  const chart = await tools.read(command, { input, cwd });

  const kustomization = built.files.find(({ path }) => path === "kustomization.yaml")?.text ?? "";
  const patches = /^helmCharts:.*?^(patches:.*)/ms.exec(kustomization)?.[1];
  const files = new Map([
    ["chart.yaml", { text: chart }],
    ["kustomization.yaml", { text: `resources: [chart.yaml]\n${patches}` }],
  ]);
  const patched = patches
    ? await inTemporaryCopy(files, (cwd) => tools.read(["kubectl", "kustomize", "."], { cwd }))
    : chart;
  return parseManifest(patched).filter(({ kind }) => kind !== "Job");
}
