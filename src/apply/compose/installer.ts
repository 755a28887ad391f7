/** Installs a Compose project with `docker compose up`. */
import { nextSteps } from "../../../targets/compose/next-steps.ts";
import { containerOf, type Inspected, labelOf } from "../../doctor/collect/inspect.ts";
import { hasLostFiles, isMilvus } from "../../doctor/collect/survey.ts";
import type { Container, Files } from "../../doctor/observations.ts";
import { identityOf } from "../../doctor/system.ts";
import type { Paths } from "../../host/host.ts";
import { isSame, without } from "../../read/fields.ts";
import { fileOf } from "../../read/node.ts";
import { currentText } from "../../read/value.ts";
import type { Workload } from "../../read/view.ts";
import type { Environment } from "../../running/tools.ts";
import { changedFields } from "../fields.ts";
import {
  type Built,
  type Installed,
  type Installer,
  nothingInstalled,
  objectChange,
  type Progress,
  type Refusal,
  type Step,
  stepOf,
} from "../installer.ts";
import { runningDocument, servicesOf } from "./containers.ts";
import { chooseEngine, type Engine, projectLabel } from "./engine.ts";
import { ProjectLock } from "./lock.ts";

export interface ComposeRequest {
  /** The files with `.env` and the variables of the shell, as the doctor reads them. */
  readonly files: Files;
  readonly engine: string | undefined;
  readonly paths: Paths;
}

export async function openCompose(
  built: Built,
  environment: Environment,
  request: ComposeRequest,
): Promise<Installer> {
  const project = currentText(built.view.place.project);
  const engine = await chooseEngine(request.engine, project, environment);
  return new Compose(built, engine, await engine.subject(project), request);
}

class Compose implements Installer {
  readonly subject: string;
  readonly folder: string;
  readonly doctorOptions: Installer["doctorOptions"];
  readonly lock: ProjectLock;
  readonly #built: Built;
  readonly #engine: Engine;
  readonly #request: ComposeRequest;
  readonly #project: string;
  /** The services of the cluster that `up` starts. */
  readonly #services: readonly Workload[];

  constructor(built: Built, engine: Engine, subject: string, request: ComposeRequest) {
    const { place, workloads, includer } = built.view;
    const { context } = engine.tools.environment;
    const project = currentText(place.project);
    const image = currentText(workloads.find(({ product }) => product === "milvus")?.image);
    const emitted = servicesOf(built.view.files[0]?.documents[0]?.value);

    this.subject = subject;
    this.folder = includer === undefined ? built.folder : request.paths.dirname(includer);
    this.doctorOptions = { engine: engine.program, project, ...(context && { context }) };
    this.lock = new ProjectLock(engine, project, image);
    this.#built = built;
    this.#engine = engine;
    this.#request = request;
    this.#project = project;
    this.#services = [...workloads, ...built.view.neighbours].filter(
      ({ name, count }) => count > 0 && Object.hasOwn(emitted, name),
    );
  }

  async progress(): Promise<Progress> {
    const containers = (await this.#containers()).map((raw) => containerOf(raw));
    const isReady = (service: Workload): boolean =>
      isStarted(service, containers) &&
      containers.every(
        ({ service: name, health = "healthy" }) => name !== service.name || health === "healthy",
      );
    const namesOf = (services: readonly Workload[]) => services.map(({ name }) => name);
    return {
      ready: namesOf(this.#services.filter(isReady)),
      waiting: namesOf(this.#services.filter((service) => !isReady(service))),
      steps: [],
    };
  }

  async read(): Promise<Installed> {
    const { view } = this.#built;
    const { files } = this.#request;
    const missing = this.#missingRefusals();
    if (missing.length > 0) return { ...nothingInstalled, refusals: missing };

    const all = await this.#containers();
    if (all.length === 0) return await this.#readEmptyProject();
    const [containers, hashes] = await Promise.all([this.#withImages(all), this.#hashes()]);
    const isOfCluster = (container: Container): boolean =>
      this.#services.some(({ name }) => name === container.service) ||
      identityOf(container).product !== undefined;
    const running = runningDocument(containers.filter(isOfCluster), view, files, this.#project);

    const [old, now] = [servicesOf(running), servicesOf(view.root.value)];
    const names = this.#services.map(({ name }) => name);
    const differing = names.filter((name) => !isSame(old[name], now[name]));
    const outdated = names.filter((name) =>
      all.some((raw) => labelOf(raw, "service") === name && hasOtherHash(raw, hashes?.get(name))),
    );
    const stopped = this.#services.filter((service) => !isStarted(service, containers));

    // Compose does not notice what `docker update` or `docker network` has changed.
    const tampered = differing
      .filter((name) => hashes !== undefined && !outdated.includes(name))
      .filter(
        (name) => !isSame(without(old[name] ?? {}, "scale"), without(now[name] ?? {}, "scale")),
      );
    const isCurrent =
      hashes !== undefined && differing.length + outdated.length + stopped.length === 0;
    return {
      before: [fileOf({ name: "the running containers", text: "" }, [running])],
      changes: [
        ...outdated
          .filter((name) => !differing.includes(name))
          .map((name) => objectChange(name, "definition changed", "outage")),
        ...stopped
          .filter(({ name }) => !differing.includes(name))
          .map(({ name }) => objectChange(name, "is started")),
      ],
      fields: differing.flatMap((name) =>
        changedFields(old[name], now[name]).map((line) => `${name}, ${line}`),
      ),
      notes: [],
      refusals: isCurrent ? [] : this.#foreignRefusals(all),
      steps: isCurrent ? [] : this.#steps(tampered),
      sources: [{ name: "containers", text: JSON.stringify(running, null, 1) }],
    };
  }

  /** The containers may run under another name, as after `docker compose -p NAME up`. */
  async #readEmptyProject(): Promise<Installed> {
    const started = await this.#engine.containers(projectLabel);
    const other = started.find((raw) => isMilvus(raw) && this.#isFromHere(raw));
    if (other === undefined) return { ...nothingInstalled, steps: this.#steps([]) };

    const name = labelOf(other, "project");
    const refusal = {
      reason: `these files run as the project ${name}, and ${this.#project} would start without its data`,
      remedy: [`Write \`target compose { project "${name}" }\`.`],
    };
    return { ...nothingInstalled, refusals: [refusal] };
  }

  async #containers(): Promise<readonly Inspected[]> {
    const all = await this.#engine.containers(`${projectLabel}=${this.#project}`);
    return all.filter((raw) => !/^true$/i.test(labelOf(raw, "oneoff") ?? ""));
  }

  /** Only its image tells which variables a container has from the file. */
  async #withImages(all: readonly Inspected[]): Promise<readonly Container[]> {
    const { tools, program } = this.#engine;
    const plain = (id = ""): string => id.replace("sha256:", "");
    const ids = [...new Set(all.map(({ Image }) => plain(Image)))];
    const images = await tools.readJson<readonly Inspected[]>([
      program,
      "image",
      "inspect",
      ...ids,
    ]);
    return all.map((raw) =>
      containerOf(raw, images.find(({ Id }) => plain(Id) === plain(raw.Image))?.Config ?? {}),
    );
  }

  /** Compose replaces a container whose label has another hash than its service. podman-compose cannot print them. */
  async #hashes(): Promise<ReadonlyMap<string, string> | undefined> {
    const { tools, program } = this.#engine;
    if (program === "podman") return undefined;

    const { view, files, folder } = this.#built;
    const overrides = view.files.slice(1).flatMap(({ source }) => ["-f", source.name]);
    const envFiles = (this.#request.files.envFiles ?? []).flatMap((name) => ["--env-file", name]);
    const output = await tools.read(
      [
        ...[program, "compose", "-p", this.#project, "--project-directory", folder, ...envFiles],
        ...["-f", "-", ...overrides, "config", "--hash=*"],
      ],
      { input: files[0]?.text },
    );
    return new Map(
      [...output.matchAll(/^(\S+) (\w+)$/gm)].map(([, name = "", hash = ""]) => [name, hash]),
    );
  }

  #steps(tampered: readonly string[]): readonly Step[] {
    const { view } = this.#built;
    const { tools, program } = this.#engine;
    const cwd = this.folder;
    const up = [program, "compose", "up", "-d"];

    // Without names, Compose would also start and replace the application's services.
    const isShared = view.includer !== undefined || view.files.length > 1;
    const names = isShared ? this.#services.map(({ name }) => name) : [];
    const recreate = [...up, "--force-recreate", "--no-deps", ...tampered];
    return [
      ...(tampered.length > 0 ? [stepOf(tools, recreate, cwd)] : []),
      stepOf(tools, [...up, ...(program === "docker" ? ["--wait"] : []), ...names], cwd),
    ];
  }

  /** The variables and files that `build` asks for. */
  #missingRefusals(): readonly Refusal[] {
    const { resolved, folder, exists } = this.#built;
    const steps = nextSteps(resolved, {
      folder,
      isFirst: false,
      isSetUpKnown: true,
      isRoutineChange: false,
      earlierText: undefined,
      changedFiles: [],
      read: (path) => this.#request.files.loaded[path]?.text,
      exists,
    });
    if (steps.length === 0) return [];

    const first = exists(".env.example") ? [] : ["Run `milvusc build`, which writes the files."];
    return [{ reason: "a secret or a file is missing", remedy: [...first, ...steps] }];
  }

  #isFromHere(raw: Inspected): boolean {
    const { view, folder, files } = this.#built;
    const { machine } = this.#engine.tools.environment;
    const { paths } = this.#request;
    const own = machine.realPath(
      paths.resolve(view.includer ?? paths.join(folder, files[0]?.path ?? "")),
    );
    const startedIn = labelOf(raw, "project.working_dir") ?? "";
    return (labelOf(raw, "project.config_files") ?? "")
      .split(",")
      .some((file) => machine.realPath(paths.resolve(startedIn, file)) === own);
  }

  /** Compose knows containers only by their project, so it would replace those of a namesake. */
  #foreignRefusals(all: readonly Inspected[]): readonly Refusal[] {
    const { machine } = this.#engine.tools.environment;
    const isAffected = (raw: Inspected): boolean =>
      isMilvus(raw) || this.#services.some(({ name }) => name === labelOf(raw, "service"));
    const affected = all.filter(isAffected);
    const foreign = affected.find((raw) => !hasLostFiles(raw, machine));
    if (foreign === undefined || affected.some((raw) => this.#isFromHere(raw))) return [];

    return [
      {
        reason: `the project ${this.#project} was started from ${labelOf(foreign, "project.config_files")}`,
        remedy: [
          "If that is another cluster, give this one another `project` in `target compose`.",
          "If it is this one, apply it there. After `milvusc import`, follow the steps that it has printed.",
        ],
      },
    ];
  }
}

function hasOtherHash(raw: Inspected, hash: string | undefined): boolean {
  return hash !== undefined && labelOf(raw, "config-hash") !== hash;
}

function isStarted({ name, count, isTask }: Workload, containers: readonly Container[]): boolean {
  const started = containers.filter(
    ({ service, state, exitCode }) =>
      service === name && (isTask ? state === "exited" && exitCode === 0 : state === "running"),
  );
  return started.length >= count;
}
