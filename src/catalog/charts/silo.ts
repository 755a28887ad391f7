/**
 * Newer operators install a new object store with Silo's chart, and keep the chart of an existing one. That chart runs
 * `silo server`, which MinIO's image lacks. Silo's image runs in both charts. Sources: pgsty/silo helm/silo/templates,
 * zilliztech/milvus-operator pkg/helm/helm.go and Makefile @1.3.10.
 */
import type { Chart } from "./index.ts";
import { objectKeys } from "./traps.ts";

export const firstSiloOperator = "1.3.10";

/** Each key that Silo's chart reads from the Secret with the login, and its name in MinIO's chart. */
export const siloKeys = [
  { key: "rootUser", original: objectKeys.user },
  { key: "rootPassword", original: objectKeys.password },
] as const;

/** MinIO's chart spells this key `DeploymentUpdate`. */
export const siloStrategy = "deploymentUpdate";

/** Returns the chart, whose object store also reads Silo's spelling of the update strategy. */
export function withSiloStrategy(chart: Chart): Chart {
  return {
    ...chart,
    reads: (...path) => (path[0] === "minio" && path[1] === siloStrategy) || chart.reads(...path),
  };
}

/** Returns whether an image can run `silo server`. A mirror keeps the last part of the name. */
export function isSiloImage(image: string): boolean {
  return /silo[^/]*$/.test(image);
}
