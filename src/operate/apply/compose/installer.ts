/** Installs a Compose project with `docker compose up`. */

import { layOut } from "../../../../targets/compose/layout.ts";
import { listMissingInputs } from "../../../../targets/compose/next-steps.ts";
import type { Host } from "../../../base/host/host.ts";
import { backupKey, hasBackup } from "../../../review/changes/kinds/protections.ts";
import { readCrashLines } from "../../cluster/crash-log.ts";
import { containerOf } from "../../cluster/docker/containers.ts";
import { removeKeepers } from "../../cluster/docker/keepers.ts";
import { isOneOff, projectLabel } from "../../cluster/docker/objects.ts";
import {
  type EngineContainer,
  isActive,
  listStartedServices,
  type Project,
  takeInventory,
} from "../../cluster/docker/project.ts";
import { createLogHider } from "../../doctor/redact.ts";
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
import { ProjectRecords } from "../record/docker.ts";
import { EnvFile } from "../secrets/env-file.ts";
import { refuseUnproven } from "../secrets/recovery.ts";
import { describeShadows, refuseTwoValues } from "../secrets/shadows.ts";
import { commandStep } from "../steps/step.ts";
import { refuseDataInUse, refuseOtherProject, refuseUnfinishedRename } from "./checkouts.ts";
import { checkHost } from "./checks.ts";
import { compareProject, type ProjectComparison } from "./comparison.ts";
import { planDestruction } from "./destruction.ts";
import { checkFileAccess } from "./file-access.ts";
import { listImages } from "./images.ts";
import { ProjectLock } from "./lock.ts";
import { planProject } from "./plan.ts";
import { Watch } from "./progress.ts";
import { refuseQuickStart } from "./quick-start.ts";
import { withRenewal } from "./renewal.ts";
import { adviseOnCron, warnOfMissingSocket } from "./server.ts";
import { tryOnEngine } from "./trials.ts";
import { describeRedeclared, refuseDivergedVolumes } from "./volumes.ts";
import { readWanted } from "./wanted.ts";

const noFindings: Findings = { refusals: [], warnings: [], unchecked: [] };

export class Compose implements Installer {
  readonly subject: string;
  readonly folder: string;
  readonly tools: Installer["tools"];
  readonly lock: ProjectLock;
  readonly records: ProjectRecords;
  readonly secrets: EnvFile;
  readonly #project: Project;
  readonly #host: Host;
  /** From the last `read`. */
  #comparison: ProjectComparison | undefined;
  #watch: Watch;

  constructor(project: Project, host: Host) {
    const { name, engine, folder } = project;
    const services = listStartedServices(project);
    const images = listImages([
      ...services.filter(({ product }) => product === "milvus"),
      ...services,
    ]);

    this.subject = project.subject;
    this.folder = folder;
    this.tools = engine.tools;
    this.lock = new ProjectLock(engine, name, images);
    this.records = new ProjectRecords(project, host);
    this.secrets = new EnvFile(project, host);
    this.#project = project;
    this.#host = host;
    this.#watch = this.#createWatch([]);
  }

  async read(): Promise<Installed> {
    const project = this.#project;
    const ofInputs = [
      ...refuseTwoValues(project, this.#host),
      ...refuseMissingInputs(project, this.secrets),
      ...(await refuseQuickStart(project)),
    ];
    if (ofInputs.length > 0) return { ...nothingInstalled, refusals: ofInputs };

    const [wanted, inventory] = await Promise.all([
      readWanted(project, this.secrets.listPending()),
      takeInventory(project),
    ]);
    const comparison = await compareProject(project, wanted, inventory);
    const { containers, replaced } = comparison;
    const unproven = refuseUnproven(project, replaced);
    if (unproven.length > 0) return { ...nothingInstalled, refusals: unproven };

    this.#comparison = comparison;
    this.#watch = this.#createWatch(
      containers.filter(
        (container) => replaced.includes(container.service) || !isActive(container),
      ),
    );

    const planned = planProject(project, comparison);
    const installed = await withRenewal(planned, project, comparison, await this.secrets.read());
    const changesProject = installed.steps.length > 0 || project.recovered !== undefined;
    const refusals = [
      ...(changesProject ? refuseUnfinishedRename(project, inventory) : []),
      ...refuseOtherProject(project, inventory),
      ...(changesProject ? refuseDataInUse(project, inventory) : []),
      ...refuseDivergedVolumes(project, inventory),
    ];
    if (refusals.length > 0) return { ...installed, notes: [], refusals };
    return {
      ...installed,
      steps: [
        ...installed.steps,
        // It would make `docker compose down -v` fail.
        ...removeKeepers(project.engine, inventory.keepers).map((words) => commandStep(words)),
      ],
      notes: [
        ...installed.notes,
        ...describeRedeclared(wanted.view, inventory),
        ...describeShadows(project, inventory, this.#host),
        ...(installed.steps.length > 0 && (await this.#isBackupNew())
          ? adviseOnCron(project, this.#host)
          : []),
      ],
    };
  }

  async check(): Promise<Findings> {
    if (this.#comparison === undefined) return noFindings;

    const ofHost = await checkHost(this.#project, this.#comparison);
    const ofFiles = await checkFileAccess(this.#project, this.#comparison, this.#host);
    return {
      refusals: [...ofHost.refusals, ...ofFiles.refusals],
      warnings: [
        ...ofHost.warnings,
        ...ofFiles.warnings,
        ...warnOfMissingSocket(this.#project, this.#host),
      ],
      unchecked: [...ofHost.unchecked, ...ofFiles.unchecked],
    };
  }

  async tryOut(): Promise<Findings> {
    return this.#comparison ? await tryOnEngine(this.#project, this.#comparison) : noFindings;
  }

  async progress(): Promise<Progress> {
    const { engine, name } = this.#project;
    const all = await engine.containers(`${projectLabel}=${name}`);
    const containers = all
      .filter((raw) => !isOneOff(raw))
      .map((raw) => ({ ...containerOf(raw), raw }));
    return this.#watch.assess(containers, engine.tools.environment.machine.now());
  }

  readDestruction(recorded: OwnData = {}, command?: StopCommand): Promise<Destruction> {
    return planDestruction(this.#project, recorded, command);
  }

  async #isBackupNew(): Promise<boolean> {
    if (!hasBackup(this.#project.built.view)) return false;
    return (await this.records.read())?.cluster.settings[backupKey] === undefined;
  }

  #createWatch(earlier: readonly EngineContainer[]): Watch {
    const { engine } = this.#project;
    return new Watch(listStartedServices(this.#project), earlier, async (container) => {
      const lines = await readCrashLines((count) =>
        engine.readLog(container.raw.Id, count, container.startedAt),
      );
      return lines.map(createLogHider([container], this.#project.built.view));
    });
  }
}

/** The variables and files that `build` asks for. */
function refuseMissingInputs({ built }: Project, envFile: EnvFile): readonly Refusal[] {
  const { resolved, folder, exists, view } = built;
  const steps = listMissingInputs(layOut(resolved.deployment), {
    folder,
    includedBy: view.includer,
    isSet: (name) => envFile.isSet(name),
    exists,
  });
  if (steps.length === 0) return [];

  return [
    {
      code: "missing-secret",
      reason: "the containers need variables or files that you haven't provided yet",
      remedy: steps,
    },
  ];
}
