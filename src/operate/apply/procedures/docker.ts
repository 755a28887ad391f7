/** Reads the markers and the volumes of the scripts in src/operate/scripts/docker. */
import * as z from "zod/mini";
import { listed, uniqueBy } from "../../../base/text/lists.ts";
import { lineName, lineNamed } from "../../../compiler/catalog/version.ts";
import { currentText } from "../../../compiler/read/value.ts";
import type { View } from "../../../compiler/read/view.ts";
import { containerOf } from "../../doctor/collect/inspect.ts";
import { procedureInMarkers } from "../../doctor/collect/procedures.ts";
import { identityOf } from "../../doctor/system.ts";
import type { Engine } from "../../running/docker/engine.ts";
import { type Inspected, isOneOff, labelOf, projectLabel } from "../../running/docker/objects.ts";
import { parsed } from "../../running/output.ts";
import type { Environment } from "../../running/tools.ts";
import { isMilvus } from "../../scripts/kubernetes/workloads.ts";
import type { Built } from "../installer.ts";
import {
  type Copy,
  findRoleNamed,
  hasEnded,
  type InstalledRole,
  type JobLock,
  type ProcedureReader,
  type ProcedureState,
  readImageVersion,
} from "./state.ts";

const inspectedVolumes = z.array(
  z.object({
    Name: z.string(),
    CreatedAt: z.optional(z.string()),
    Labels: z.nullish(z.record(z.string(), z.string())),
  }),
);
const diskUsage = z.object({ Volumes: z.array(z.object({ Name: z.string(), Size: z.string() })) });

/** Returns the reader for the project of `built`. */
export function readOnDocker(built: Built, engine: Engine): ProcedureReader {
  const project = currentText(built.view.place.project);
  const { context } = engine.tools.environment;
  return {
    variables: { MILVUSC_PROJECT: project, ...(context && { DOCKER_CONTEXT: context }) },
    readCopies: () => readCopies(engine, project),
    readState: () => readState(built.view, engine, project),
    readCopyTime: (version, image) => readCopyTime(engine, `${project}-${version}`, image),
    describeData: (view) => describeData(view, engine),
  };
}

async function readCopies(engine: Engine, project: string): Promise<readonly Copy[]> {
  const { tools, program } = engine;
  const names = (await engine.volumeNames()).filter((name) => name.startsWith(`${project}-`));
  if (names.length === 0) return [];

  const inspect = [program, "volume", "inspect", ...names];
  return findCopies(await tools.readAs(inspectedVolumes, inspect), project);
}

/** The volume's `CreatedAt` would not do: some engines give it the time of the last change. */
async function readCopyTime(
  { tools, program }: Engine,
  volume: string,
  image: string,
): Promise<string | undefined> {
  const time = await tools.read([
    ...[program, "run", "--rm", "--user=0", "--network=none", `--volume=${volume}:/from:ro`],
    ...["--entrypoint=bash", image, "-c"],
    "[ ! -d /from/complete ] || date -u -r /from/complete +%Y-%m-%dT%H:%M:%SZ",
  ]);
  return time.trim() || undefined;
}

/** Returns the copies among these volumes. Before it deletes one, the script also looks at its files. */
export function findCopies(
  volumes: z.infer<typeof inspectedVolumes>,
  project: string,
): readonly Copy[] {
  const ofUpgrades = volumes.flatMap(({ Name, Labels }): readonly Copy[] => {
    const [, owner, version] = /^(.+)-(\d+\.\d+\.\d+)$/.exec(Name) ?? [];
    const isRelease = version !== undefined && lineNamed(lineName(version)) !== undefined;
    const isCopy = isRelease && owner === project && Labels?.[projectLabel] === undefined;
    return isCopy ? [{ version, time: undefined, objects: [`volume ${Name}`] }] : [];
  });

  const records = volumes.filter(({ Labels }) => Labels?.["milvusc.moved"] === project);
  const objects = records
    .flatMap(({ Labels }) => Labels?.["milvusc.location"] ?? [])
    .map((location) => `${location.startsWith("/") ? "the files in" : "volume"} ${location}`);
  const ofMoves = { version: undefined, time: records[0]?.CreatedAt, objects };
  return records.length === 0 ? ofUpgrades : [...ofUpgrades, ofMoves];
}

async function readState(view: View, engine: Engine, project: string): Promise<ProcedureState> {
  const [[lock], jobs, containers] = await Promise.all([
    engine.containers(`milvusc.lock=${project}`),
    engine.containers(`milvusc.unfinished=${project}`),
    engine.containers(`${projectLabel}=${project}`),
  ]);

  const roles = containers.flatMap((container) => readRole(container, view) ?? []);
  return {
    lock: parseLock(lock, jobs, project, engine.tools.environment),
    roles: uniqueBy(roles, ({ name, image }) => `${name} ${image}`),
    hasStoppedStores: false,
  };
}

function parseLock(
  lock: Inspected | undefined,
  jobs: readonly Inspected[],
  project: string,
  environment: Environment,
): JobLock | undefined {
  // A backup changes no data, so it need not be finished.
  const unfinished = jobs.filter(({ Config }) => Config?.Labels?.["milvusc.job"] !== "backup");
  const procedure = procedureInMarkers([...(lock ? [lock] : []), ...unfinished], project);
  if (procedure === undefined) return undefined;

  const labels = lock?.Config?.Labels;
  const processId = Number(labels?.["milvusc.process"]?.split(" ")[0] ?? labels?.["milvusc.apply"]);
  const run = lock?.Id.slice(0, 8);
  const isOver =
    run === undefined ||
    run === environment.takeOver ||
    hasEnded(procedure.holder, processId, environment);

  const [job = procedure.job, from] = procedure.job.split(" from ");
  return { procedure, job, from: procedure.isUnfinished ? from : undefined, run, isOver };
}

/** An application may have a service named `proxy`, so a role that the files lack must also run Milvus. */
function readRole(container: Inspected, { workloads }: View): InstalledRole | undefined {
  const name = labelOf(container, "service");
  const image = container.Config?.Image;
  if (name === undefined || !image || isOneOff(container)) return undefined;

  const inFiles = workloads.find((workload) => workload.name === name && isMilvus(workload));
  const runsMilvus = identityOf(containerOf(container)).role === "milvus";
  const role = inFiles?.component ?? (runsMilvus ? findRoleNamed(name) : undefined);
  return role === undefined ? undefined : { name, role, image, version: readImageVersion(image) };
}

/** The engine knows the size of volumes. Only the script's own checks, which start containers, measure folders. */
async function describeData(view: View, { tools, program }: Engine): Promise<string> {
  const disks = view.stores.flatMap((store) => store.disks);
  const sources = [...new Set(disks.map(({ source }) => currentText(source)))];
  if (sources.length === 0) return "external stores";

  const ended = await tools.attempt([program, "system", "df", "--verbose", "--format={{json .}}"]);
  const volumes = diskUsage.safeParse(parsed(ended.output)).data?.Volumes;
  const sizes = sources.map((source) => {
    const size = volumes?.find(({ Name }) => Name === source)?.Size;
    return `${source} (${size ?? "measured before Milvus stops"})`;
  });
  return listed(sizes);
}
