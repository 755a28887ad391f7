/** The registry of targets. */
import type { ImportEntry } from "../src/import/importer.ts";
import { summary as compose } from "./compose/summary.ts";
import { summary as helm } from "./helm/summary.ts";
import { summary as k8s } from "./k8s/summary.ts";
import { summary as operator } from "./operator/summary.ts";

export const targetEntries: readonly ImportEntry[] = [
  {
    ...compose,
    load: async () => (await import("./compose/target.ts")).compose,
    reader: async () => (await import("./compose/read/reader.ts")).reader,
    platform: async () => (await import("./compose/platform/platform.ts")).platform,
    importer: async () => (await import("./compose/import/importer.ts")).importer,
  },
  {
    ...k8s,
    load: async () => (await import("./k8s/target.ts")).k8s,
    reader: async () => (await import("./k8s/read/reader.ts")).reader,
    platform: async () => (await import("./k8s/platform.ts")).platform,
  },
  {
    ...helm,
    load: async () => (await import("./helm/target.ts")).helm,
    reader: async () => (await import("./helm/read/reader.ts")).reader,
    platform: async () => (await import("./helm/platform.ts")).platform,
    importer: async () => (await import("./helm/import/importer.ts")).importer,
  },
  {
    ...operator,
    load: async () => (await import("./operator/target.ts")).operator,
    reader: async () => (await import("./operator/read/reader.ts")).reader,
    platform: async () => (await import("./operator/platform.ts")).platform,
    importer: async () => (await import("./operator/import/importer.ts")).importer,
  },
];
