/** The files that Compose finds by itself, in the order in which it looks (compose-spec/compose-go cli/options.go). */

export const mainNames: readonly string[] = [
  "compose.yaml",
  "compose.yml",
  "docker-compose.yml",
  "docker-compose.yaml",
];

export const overrideNames: readonly string[] = [
  "compose.override.yml",
  "compose.override.yaml",
  "docker-compose.override.yml",
  "docker-compose.override.yaml",
];

/** Returns the options that name a file from its own folder. There are none for a file that Compose finds by itself. */
export function fileOptions(path: string | undefined): readonly string[] {
  const name = path?.replace(/.*[\\/]/, "");
  return name === undefined || mainNames.includes(name) ? [] : ["-f", name];
}

/** Belongs to each advice to add `name:`. */
export const nameCaveat =
  "`name:` applies to every checkout, so one that ran under a different name will start with empty volumes.";

/** Returns the path of the `.env` that gets new values. `main` is the emitted file, and `includer` includes it. */
export function envFileOf(main: string, includer?: string): string {
  return (includer ?? main).replace(/[^\\/]*$/, ".env");
}
