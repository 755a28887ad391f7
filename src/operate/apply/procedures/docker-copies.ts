/** Finds the copies of a Compose project, and reads their states. src/operate/jobs/docker writes them. */
import * as z from "zod/mini";
import { findLine } from "../../../catalog/version.ts";
import { isMilvus } from "../../cluster/docker/containers.ts";
import type { Engine } from "../../cluster/docker/engine.ts";
import { projectLabel } from "../../cluster/docker/objects.ts";
import { type Copy, isEarlier, markPassedCopies, parseCopyState, type Storage } from "./state.ts";

const inspectedVolumes = z.array(
  z.object({
    Name: z.string(),
    CreatedAt: z.optional(z.string()),
    Labels: z.nullish(z.record(z.string(), z.string())),
  }),
);
type Volumes = z.infer<typeof inspectedVolumes>;

/** Prints the times of the copy and of its state, and that state. A copy of milvusc 0.7 has no such file. */
const printState = `cd /from; [ -d complete ] || exit 0
for file in complete .; do date -u -r $file +%Y-%m-%dT%H:%M:%SZ; done
if [ -e state ]; then cat state; else echo changed; fi`;

/** Returns the copies. The state is a file in the volume, so a container of the image from `findImage` reads it. */
export async function readCopies(
  engine: Engine,
  project: string,
  findImage: () => Promise<string | undefined>,
): Promise<readonly Copy[]> {
  const names = await engine.volumeNames();
  const inspect = async (isWanted: (name: string) => boolean): Promise<Volumes> => {
    const command = [engine.program, "volume", "inspect", ...names.filter(isWanted)];
    return names.some(isWanted) ? await engine.tools.readAs(inspectedVolumes, command) : [];
  };
  const readCopiesOf = async (owner: string): Promise<readonly Copy[]> => {
    const copies = findCopies(await inspect((name) => name.startsWith(`${owner}-`)), owner);
    const image = copies.some(({ version }) => version) ? await findImage() : undefined;
    return await Promise.all(copies.map((copy) => readState(engine, copy, image)));
  };

  const copies = [...(await readCopiesOf(project))];
  const move = copies.find(({ version }) => version === undefined);

  // milvusc 0.10 could rename a project that had a copy. The old volumes tell the former name.
  const oldVolumes = await inspect(
    (name) => move?.objects.some((old) => old.name === name) === true,
  );
  for (const former of new Set(oldVolumes.flatMap(({ Labels }) => Labels?.[projectLabel] ?? []))) {
    if (former === project || (await engine.containers(`${projectLabel}=${former}`)).some(isMilvus))
      continue;
    const isInherited = ({ version, time }: Copy): boolean =>
      isEarlier(time, move?.time) && !copies.some((copy) => copy.version === version);
    // They come first, so that they are deleted before the volumes that lead to them.
    copies.unshift(...(await readCopiesOf(former)).filter(isInherited));
  }
  return markPassedCopies(copies);
}

/** The volume's `CreatedAt` would not do: some engines give it the time of the last change. */
async function readState(
  { tools, program }: Engine,
  copy: Copy,
  image: string | undefined,
): Promise<Copy> {
  const [volume] = copy.objects;
  if (copy.version === undefined || volume === undefined || image === undefined) return copy;

  const output = await tools.read([
    ...[program, "run", "--rm", "--user=0", "--network=none", "--security-opt=label=disable"],
    ...["-v", `${volume.name}:/from:ro`, "--entrypoint=bash", image, "-c", printState],
  ]);
  const [time, stateTime, word, startedVersion] = output.match(/\S+/g) ?? [];
  return { ...copy, time, stateTime, startedVersion, state: parseCopyState(word) };
}

/** Returns the copies among these volumes. Before it deletes one, the job also looks at its files. */
export function findCopies(volumes: Volumes, project: string): readonly Copy[] {
  const ofUpgrades = volumes.flatMap(({ Name, Labels }): readonly Copy[] => {
    const [, owner, version] = /^(.+)-(\d+\.\d+\.\d+)$/.exec(Name) ?? [];
    const isRelease = version !== undefined && findLine(version) !== undefined;
    const isCopy = isRelease && owner === project && Labels?.[projectLabel] === undefined;
    const objects = [{ kind: "volume", name: Name }] as const;
    return isCopy ? [{ version, time: undefined, state: "unknown", objects }] : [];
  });

  const records = volumes.filter(({ Labels }) => Labels?.["milvusc.moved"] === project);
  const objects = records
    .flatMap(({ Labels }) => Labels?.["milvusc.location"] ?? [])
    .map((name): Storage => ({ kind: name.startsWith("/") ? "folder" : "volume", name }));
  const time = records
    .flatMap(({ CreatedAt }) => CreatedAt ?? [])
    .sort()
    .at(-1);
  const ofMoves: Copy = { version: undefined, time, state: "ready", objects };
  return records.length === 0 ? ofUpgrades : [...ofUpgrades, ofMoves];
}
