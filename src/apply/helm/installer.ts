/** Installs the chart with `helm upgrade --install`, and the objects beside it. */
import {
  chartFile,
  objectsFile,
  type SetUpValue,
  setUpValues,
} from "../../../targets/helm/header.ts";
import { layOutRelease } from "../../../targets/helm/layout.ts";
import type { Change } from "../../changes/kind.ts";
import type { Installation } from "../../emit/charts/installation.ts";
import { type Fields, fieldsOf } from "../../read/fields.ts";
import type { Environment } from "../../running/tools.ts";
import { changedFields } from "../fields.ts";
import {
  type Built,
  type Installed,
  type Installer,
  nothingInstalled,
  type Progress,
  type Refusal,
  type Step,
  stepOf,
} from "../installer.ts";
import { installedFile, objectsOf, readApplied } from "../kubernetes/applied.ts";
import { downgradeOf } from "../kubernetes/downgrade.ts";
import { NamespaceLock } from "../kubernetes/lock.ts";
import { milvusIn, type Namespace, openNamespace } from "../kubernetes/namespace.ts";
import { findSame, isWorkload, type KubeObject } from "../kubernetes/objects.ts";
import { checkSecrets, managedRefusals, otherInstallerRefusals } from "../kubernetes/refusals.ts";
import { progressOf, runningKinds } from "../kubernetes/rollout.ts";
import { withPasswords } from "../passwords.ts";
import { downgradeCodes } from "../plan.ts";
import { driftOf } from "./drift.ts";
import { hasNeverServed, hasUnfinishedJob } from "./first-start.ts";
import { helmCommand, type Release, readRelease, renderedObjects } from "./release.ts";
import { patchSteps, repositorySteps, setUpOptions, upgradeWords } from "./steps.ts";

export async function openHelm(built: Built, environment: Environment): Promise<Installer> {
  return new Helm(built, await openNamespace(built.view, environment));
}

/** The release, and what the namespace has. */
interface Seen {
  readonly release: Release | undefined;
  /** The live objects of the release. */
  readonly live: readonly KubeObject[];
  /** All workloads, pods and PVCs. */
  readonly running: readonly KubeObject[];
}

class Helm implements Installer {
  readonly subject: string;
  readonly doctorOptions: Installer["doctorOptions"];
  readonly lock: NamespaceLock;
  readonly #built: Built;
  readonly #namespace: Namespace;
  readonly #layout: Installation;
  /** The objects to wait for. Each upgrade forgets them. */
  #rendered: readonly KubeObject[] | undefined;
  #areStoresEmpty = false;

  constructor(built: Built, namespace: Namespace) {
    this.subject = namespace.subject;
    this.doctorOptions = namespace.doctorOptions;
    this.lock = new NamespaceLock(namespace, true);
    this.#built = built;
    this.#namespace = namespace;
    this.#layout = layOutRelease(built.resolved, built.view.target);
  }

  async progress(): Promise<Progress> {
    this.#rendered ??= await renderedObjects(this.#namespace);
    const running = await this.#namespace.list(runningKinds);
    return progressOf(this.#namespace, this.#rendered, running, this.#areStoresEmpty);
  }

  async read(): Promise<Installed> {
    const [built, namespace, layout] = [this.#built, this.#namespace, this.#layout];
    const { main, passwords, sources, refusals: passwordRefusals } = withPasswords(built);
    const obstacles = [...this.#chartRefusals(), ...passwordRefusals];
    if (obstacles.length > 0) return { ...nothingInstalled, refusals: obstacles };

    const beside = built.view.files.slice(1);
    const [seen, applied, secrets] = await Promise.all([
      this.#look(),
      readApplied(namespace, objectsOf(beside)),
      checkSecrets(built, namespace),
    ]);
    const { release, live, running } = seen;
    const ownerRefusals = this.#releaseRefusals(seen);
    if (ownerRefusals.length > 0) return { ...nothingInstalled, refusals: ownerRefusals };

    const values = main.documents[0]?.value;
    const drift = driftOf(release?.objects ?? [], live, objectsOf(beside));
    const fields = release
      ? [...this.#releaseFields(release, values, passwords), ...drift.fields]
      : [];
    const isCurrent =
      release?.latest.status === "deployed" && fields.length + drift.changes.length === 0;
    const setUp = this.#neededSetUp(seen, isCurrent);

    const alongside = [
      ...(applied.differs
        ? [stepOf(namespace.tools, ["kubectl", "apply", "-f", objectsFile], built.folder)]
        : []),
      ...patchSteps(namespace.tools, layout, live),
    ];
    const steps =
      isCurrent && setUp.length === 0
        ? [...alongside, ...progressOf(namespace, release.objects, running).steps]
        : await this.#upgradeSteps(seen, setUp, alongside);
    this.#rendered = isCurrent ? release.objects : undefined;

    const roles = live.filter((object) => isWorkload(object) && milvusIn(object));
    const downgrade = downgradeOf(built, roles, running);
    return {
      before: release && [this.#valuesFile(release), installedFile(applied.before)],
      after: [main, ...beside],
      changes: release ? [...drift.changes, ...applied.changes] : [],
      fields: [...fields, ...applied.fields],
      notes: notesOn(release, setUp),
      refusals: [...applied.refusals, ...downgrade.refusals, ...secrets.refusals],
      steps,
      sources: [
        ...sources,
        { name: "values", text: JSON.stringify(release?.values ?? {}, null, 1) },
      ],
      isSettled: (change) =>
        downgradeCodes.includes(change.code)
          ? downgrade.isHarmless
          : isStatefulSetDeleted(change, seen),
    };
  }

  async #look(): Promise<Seen> {
    const namespace = this.#namespace;
    const [release, running] = await Promise.all([
      readRelease(namespace),
      namespace.list(`${runningKinds},persistentvolumeclaims`),
    ]);
    return { release, running, live: await namespace.find(release?.objects ?? []) };
  }

  #chartRefusals(): readonly Refusal[] {
    const parent = this.#layout.options.lastArgumentOf("parent");
    if (parent !== undefined)
      return [
        {
          reason: `Milvus is a part of the chart ${parent}, which only you can upgrade`,
          remedy: ["Run `milvusc build`, and upgrade that release as the top of values.yaml says."],
        },
      ];

    const file = chartFile(this.#layout);
    if (file === undefined || this.#built.exists(file)) return [];
    return [
      {
        reason: `the chart ${file} is missing`,
        remedy: [`Copy it into ${this.#built.folder}. Where to get it: \`milvusc explain helm\`.`],
      },
    ];
  }

  /** Why this release is not ours to upgrade. */
  #releaseRefusals({ release, live, running }: Seen): readonly Refusal[] {
    const namespace = this.#namespace;
    if (release === undefined) return otherInstallerRefusals(namespace, running);

    const { latest, base } = release;
    if (!/^milvus-\d/.test(latest.chart))
      return [
        {
          reason: `the release ${namespace.instance} has the chart ${latest.chart}, which an upgrade would remove`,
          remedy: [
            "Name another `release` in `target helm`. If that chart includes Milvus, write `parent`.",
          ],
        },
      ];

    if (!isPending(release) || this.lock.followsKilledRun) return managedRefusals(live);
    const undo =
      base === latest
        ? helmCommand(namespace, "uninstall")
        : [...helmCommand(namespace, "rollback"), String(base.revision)];
    return [
      {
        reason: `another helm is changing the release ${namespace.instance} (${latest.status})`,
        remedy: ["Wait for it. If it was killed, run:", `  ${namespace.advice(undo)}`],
      },
    ];
  }

  #releaseFields({ base, values: installed }: Release, values: unknown, passwords: unknown) {
    const chart = `milvus-${this.#layout.chart.version}`;
    return [
      ...(base.chart === chart ? [] : [`the chart: ${base.chart} becomes ${chart}`]),
      ...changedFields(installed, values, passwords),
    ];
  }

  #valuesFile({ base, values }: Release) {
    const { name, namespace } = this.#layout;
    const chart = base.chart.replace("milvus-", "");
    const header = `# milvusc:place release=${name} namespace=${namespace} chart=${chart}\n`;
    return installedFile([values], header);
  }

  /** The values with which an upgrade sets up the stores that the first installation has not. */
  #neededSetUp({ release, live, running }: Seen, isCurrent: boolean): readonly SetUpValue[] {
    // The first revision does it by itself, as long as no upgrade replaces it.
    if (release === undefined || (isCurrent && release.latest.revision === 1)) return [];

    const claims = running.filter(({ kind }) => kind === "PersistentVolumeClaim");
    this.#areStoresEmpty = hasNeverServed(release, this.#namespace.instance, live, claims);
    // A proxy is ready without its queue, so Pulsar has evidence of its own.
    const isQueueUnset = hasUnfinishedJob(release, live);

    const own: Fields = fieldsOf(this.#built.view.root.value);
    return setUpValues(this.#layout)
      .filter(({ store }) => this.#areStoresEmpty || (store === "queue" && isQueueUnset))
      .filter(({ path: [section, key] }) => fieldsOf(own[section])[key] === undefined);
  }

  async #upgradeSteps(
    { release, live }: Seen,
    setUp: readonly SetUpValue[],
    alongside: readonly Step[],
  ): Promise<readonly Step[]> {
    const namespace = this.#namespace;
    const { tools, instance } = namespace;
    const [repository, upgrade] = await Promise.all([
      repositorySteps(tools, this.#layout),
      upgradeWords(tools, this.#layout, release),
    ]);
    const upgradeStep = (options: readonly string[]): Step => {
      const step = stepOf(tools, [...upgrade, ...options], this.#built.folder);
      const run = (): Promise<void> => {
        this.#rendered = undefined;
        return step.run();
      };
      return { ...step, run };
    };
    const deletion = (kind: string, names: readonly string[]): readonly Step[] =>
      names.length === 0
        ? []
        : [stepOf(tools, namespace.kubectl("delete", kind, ...names, "--ignore-not-found"))];

    // Helm does nothing while it has the record of a run that was killed.
    const records =
      release && isPending(release)
        ? [`sh.helm.release.v1.${instance}.v${release.latest.revision}`]
        : [];
    const start = [...repository, ...deletion("secret", records)];
    if (setUp.length === 0) return [...start, upgradeStep([]), ...alongside];

    // The template of a Job cannot change.
    const jobs = live.filter(({ kind }) => kind === "Job").map(({ metadata }) => metadata.name);
    return [
      ...start,
      ...deletion("job", jobs),
      upgradeStep(setUpOptions(setUp)),
      ...alongside,
      // As permanent values, they would keep an etcd member with a new disk from joining.
      { ...upgradeStep([]), needsReadyCluster: true },
    ];
  }
}

function isPending({ latest }: Release): boolean {
  return latest.status.startsWith("pending");
}

/** The help for a field that cannot change is to delete the StatefulSet, and to keep its pods. */
function isStatefulSetDeleted({ code, object }: Change, { release, live }: Seen): boolean {
  const isDeleted = (rendered: KubeObject): boolean =>
    rendered.kind === "StatefulSet" &&
    rendered.metadata.name.includes(object.toLowerCase()) &&
    !findSame(live, rendered);
  return code === "immutable-field" && (release?.objects.some(isDeleted) ?? false);
}

function notesOn(release: Release | undefined, setUp: readonly SetUpValue[]): readonly string[] {
  const { revision, status = "deployed" } = release?.latest ?? {};
  const failure = `Revision ${revision} of the release is ${status}.`;
  const repair =
    "The first installation has not set its stores up, so this upgrade does: see `milvusc explain apply`.";
  return [...(status === "deployed" ? [] : [failure]), ...(setUp.length > 0 ? [repair] : [])];
}
