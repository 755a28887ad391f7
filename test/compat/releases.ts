/** The frozen releases in fixtures/releases. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { listFiles } from "../support/fixture.ts";

const folder = join(import.meta.dirname, "../../fixtures/releases");

export const firstRelease = "e5680787";
export const lastRelease = "ac364025";
export const releases = readdirSync(folder);

export function frozenText(...path: string[]): string {
  return readFileSync(join(folder, ...path), "utf8");
}

export function frozenFiles(release: string, name: string) {
  const paths = listFiles(join(folder, release, name));
  return Object.fromEntries(paths.map((path) => [path, frozenText(release, name, path)]));
}

export const programs = releases.flatMap((release) =>
  readdirSync(join(folder, release))
    .filter((name) => !name.includes("."))
    .map((name) => ({ release, name, files: frozenFiles(release, name) })),
);
