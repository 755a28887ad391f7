/** The frozen releases in fixtures/releases. Each is one archive, with a folder for each of its cluster files. */
import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { strFromU8, unzipSync } from "fflate";

const folder = join(import.meta.dirname, "../../fixtures/releases");

export const firstRelease = "e5680787";
export const lastRelease = "40647c7d";
export const releases = readdirSync(folder).map((name) => basename(name, ".zip"));

const archives = new Map(
  releases.map((release) => [release, unzipSync(readFileSync(join(folder, `${release}.zip`)))]),
);

export function frozenText(release: string, path: string): string {
  return strFromU8(archives.get(release)[path]);
}

/** Returns the files in one folder of a release, by their paths inside that folder. */
export function frozenFiles(release: string, name: string) {
  const paths = Object.keys(archives.get(release)).filter((path) => path.startsWith(`${name}/`));
  return Object.fromEntries(
    paths.map((path) => [path.slice(name.length + 1), frozenText(release, path)]),
  );
}

export const programs = releases.flatMap((release) =>
  Object.keys(archives.get(release))
    .flatMap((path) => /^([^./]+)\/main\.mvs$/.exec(path)?.[1] ?? [])
    .map((name) => ({ release, name, files: frozenFiles(release, name) })),
);
