/** Silo: the maintained fork of MinIO. */
import type { Product } from "../catalog.ts";
import { likeMinio, objectServer } from "../stores/object-stores.ts";
import { checkWithCurl, makesErasureSets, minioProcess, minioServer } from "./minio.ts";

export const silo: Product = objectServer({
  name: "silo",
  summary: "Silo object store, the maintained fork of MinIO",
  source: "pgsty/silo.pgsty.com content/compatibility/migration.md",
  supports: ({ count }) => makesErasureSets(count),
  members: { least: 1, most: 32 },
  ...likeMinio,
  server: minioServer,
  ownSettings: () => ["heal"],
  process: (context, count) => minioProcess("silo", context, count, checkWithCurl),
  forkOf: "minio",
});
