/** Estimates the downtime from the trial copies. */

/** What copying one disk takes. */
export interface Estimate {
  readonly name: string;
  readonly kibibytes: number;
  readonly files: number;
  /** How many times the data is copied. */
  readonly copies: number;
  /** How long a pod takes to start and end. */
  readonly podSeconds: number;
  /** What `copy_speed` prints: the microseconds for one MiB, and for one file. */
  readonly speed: string;
}

/** Returns the lines for the user. There are none if nothing is copied. */
export function describeEstimates(estimates: readonly Estimate[]): readonly string[] {
  if (estimates.length === 0) return [];

  const sizes = estimates
    .filter(({ kibibytes }) => kibibytes > 0)
    .map(({ name, kibibytes, files }) => {
      const mebibytes = Math.max(1, Math.round(kibibytes / 1024));
      return `${name}: about ${mebibytes} MiB in ${files} files.`;
    });
  const seconds = estimates.reduce((sum, estimate) => sum + countSeconds(estimate), 0);
  const total =
    seconds < 240
      ? `${Math.round(seconds + 60)} seconds`
      : `${Math.round(seconds / 60 + 1)} minutes`;
  return [
    ...sizes,
    `Estimated downtime: ${total}, including one minute for Milvus to stop and start. ` +
      "Loading the collections takes extra time.",
  ];
}

function countSeconds({ kibibytes, files, copies, podSeconds, speed }: Estimate): number {
  const [perMebibyte = 0, perFile = 0] = speed.split(" ").map((word) => Number(word) || 0);
  return copies * (podSeconds + ((kibibytes / 1024) * perMebibyte + files * perFile) / 1e6);
}
