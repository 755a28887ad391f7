/** `heal on`: how a member of MinIO or Silo starts heal.sh, and what that script needs. */

/** The script is in a variable, because MinIO's chart cannot mount a file. */
export const healVariables = { script: "HEAL_SCRIPT", service: "HEAL_SERVICE" } as const;

export const healFiles = { ready: "/tmp/heal/ready", status: "/tmp/heal/status" } as const;

const startInBackground = `printenv ${healVariables.script} | bash >&2 &`;

/** Silo's entry point turns the command `minio` into `silo`, so it must still run. */
export const healEntrypoint = [
  "bash",
  "-c",
  `${startInBackground} exec /usr/bin/docker-entrypoint.sh "$@"`,
  "heal",
] as const;

/** The charts append `extraArgs` to a line for the shell. This one starts the script, and adds no argument. */
export const healArgument = `$(${startInBackground})`;

/** Returns whether each member has a part of each object. MinIO divides more than 16 drives into several sets. */
export function isOneErasureSet(members: number, variables: readonly string[]): boolean {
  return members <= 16 && !variables.includes("MINIO_ERASURE_SET_DRIVE_COUNT");
}
