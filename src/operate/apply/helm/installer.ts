/** Installs the chart with `helm upgrade --install`, and the objects beside it. */

import { layOutRelease } from "../../../../targets/helm/layout.ts";
import type { Installation } from "../../../../targets/shared/charts/installation.ts";
import type { Built } from "../../cluster/built.ts";
import { readManifest, readReleaseOrHistory } from "../../cluster/helm/release.ts";
import { type Namespace, nameChartObjects } from "../../cluster/kubernetes/namespace.ts";
import type { KubeObject } from "../../cluster/kubernetes/objects.ts";
import type { OwnData, StopCommand } from "../installer.ts";
import {
  type Destruction,
  type Findings,
  type Installed,
  type Installer,
  nothingInstalled,
  type Progress,
  type Refusal,
} from "../installer.ts";
import { objectsOf, readApplied } from "../kubernetes/applied.ts";
import { createPreflight, type Preflight } from "../kubernetes/checks/preflight.ts";
import { NamespaceLock } from "../kubernetes/lock.ts";
import { checkSecrets } from "../kubernetes/refusals.ts";
import { progressOf, readRunning } from "../kubernetes/rollout.ts";
import { checkSharedData } from "../kubernetes/shared-data.ts";
import { withPasswords } from "../passwords.ts";
import { NamespaceRecords } from "../record/kubernetes.ts";
import { NamespaceSecrets } from "../secrets/namespace.ts";
import { refuseMissingChart } from "./chart.ts";
import { readReleaseDestruction } from "./destruction.ts";
import { lookAtRelease, refuseParent, refuseRelease } from "./installed.ts";
import { planRelease, type ReleasePlan } from "./plan.ts";

/** Returns the installer for the release that the files name. */
export function openHelm(built: Built, namespace: Namespace): Installer {
  return new Helm(built, namespace);
}

class Helm implements Installer {
  readonly subject: string;
  readonly tools: Installer["tools"];
  readonly lock: NamespaceLock;
  readonly records: NamespaceRecords;
  readonly secrets: NamespaceSecrets;
  readonly #preflight: Preflight;
  readonly #built: Built;
  readonly #namespace: Namespace;
  readonly #layout: Installation;
  #plan: ReleasePlan | undefined;
  /** The objects to wait for. Each step of a plan forgets them, because it may make a new revision. */
  #awaited: readonly KubeObject[] | undefined;

  constructor(built: Built, namespace: Namespace) {
    this.subject = namespace.subject;
    this.tools = namespace.tools;
    this.lock = new NamespaceLock(namespace, true);
    this.secrets = new NamespaceSecrets(built, namespace);
    this.records = new NamespaceRecords(namespace);
    this.#preflight = createPreflight(namespace, built);
    this.#built = built;
    this.#namespace = namespace;
    this.#layout = layOutRelease(built.resolved, built.view.target);
  }

  check(): Promise<Findings> {
    return this.#preflight.check();
  }

  tryOut(): Promise<Findings> {
    return this.#preflight.tryOut();
  }

  async progress(): Promise<Progress> {
    this.#awaited ??= await readManifest(this.#namespace);
    const running = await readRunning(this.#namespace);
    return progressOf(this.#namespace, this.#awaited, running, this.#plan?.areStoresEmpty);
  }

  async read(): Promise<Installed> {
    const [built, namespace, layout] = [this.#built, this.#namespace, this.#layout];
    const values = withPasswords(built);
    const ofParent = refuseParent(
      layout,
      "Run `milvusc build`, then upgrade your release as described in install-milvus.txt.",
    );
    const obstacles =
      ofParent.length > 0 ? ofParent : [...refuseMissingChart(built, layout), ...values.refusals];
    if (obstacles.length > 0) return { ...nothingInstalled, refusals: obstacles };

    const beside = objectsOf(built.view.files.slice(1));
    const [seen, ...findings] = await Promise.all([
      lookAtRelease(namespace),
      checkSecrets(built, namespace),
      checkSharedData(built, namespace),
    ]);
    const ofOwner = refuseRelease(seen, namespace, this.lock.followsKilledRun);
    if (ofOwner.length > 0) return { ...nothingInstalled, refusals: ofOwner };

    // Objects without a mark have their names from the installed values, which this edit may change.
    const fullName = seen.release && nameChartObjects(seen.release.values, namespace.instance);
    const owner = { ...namespace.owner, ...(fullName && { fullName }) };
    const applied = await readApplied(namespace, beside, { owner });

    const plan = await planRelease({ built, namespace, layout, values, beside, seen, applied });
    this.#plan = plan;
    this.#preflight.intend({
      objects: plan.wanted,
      removed: plan.deleted,
      writesSecrets: true,
      withPresentDisks: plan.withPresentDisks,
    });
    this.#awaited = undefined;
    return {
      ...plan,
      refusals: [plan, ...findings].flatMap(({ refusals }) => refusals),
      unchecked: [plan, ...findings].flatMap(({ unchecked = [] }) => unchecked),
    };
  }

  async readDestruction(recorded: OwnData = {}, command?: StopCommand): Promise<Destruction> {
    const ofParent = refuseParent(
      this.#layout,
      'To remove Milvus, disable the "milvus" dependency in your chart and upgrade the release.',
    );
    if (ofParent.length > 0) return refuseDestruction(ofParent);

    const seen = await lookAtRelease(this.#namespace, readReleaseOrHistory);
    const ofOwner = refuseRelease(seen, this.#namespace, this.lock.followsKilledRun);
    if (ofOwner.length > 0) return refuseDestruction(ofOwner);
    return await readReleaseDestruction(
      this.#built,
      this.#namespace,
      seen,
      recorded,
      command === "stop",
    );
  }

  forgetProgress(): void {
    this.#awaited = undefined;
  }
}

function refuseDestruction(refusals: readonly Refusal[]): Destruction {
  return {
    refusals,
    warnings: [],
    unchecked: [],
    removed: [],
    kept: [],
    steps: [],
    data: {},
    dataDeletions: [],
  };
}
