/** The registry of targets. */
import type { ImportEntry } from "../src/review/import/importer.ts";
import { summary as compose } from "./compose/summary.ts";
import { summary as helm } from "./helm/summary.ts";
import { summary as k8s } from "./k8s/summary.ts";
import { summary as operator } from "./operator/summary.ts";

export const targetEntries: readonly ImportEntry[] = [
  {
    ...compose,
    load: async () => (await import("./compose/target.ts")).compose,
    reader: async () => (await import("../src/review/readers/compose/reader.ts")).reader,
    platform: async () => (await import("../src/operate/platforms/compose/platform.ts")).platform,
    importer: async () => (await import("../src/review/importers/compose/importer.ts")).importer,
  },
  {
    ...k8s,
    load: async () => (await import("./k8s/target.ts")).k8s,
    reader: async () => (await import("../src/review/readers/k8s/reader.ts")).reader,
    platform: async () => (await import("../src/operate/platforms/k8s.ts")).platform,
  },
  {
    ...helm,
    load: async () => (await import("./helm/target.ts")).helm,
    reader: async () => (await import("../src/review/readers/helm/reader.ts")).reader,
    platform: async () => (await import("../src/operate/platforms/helm/platform.ts")).platform,
    importer: async () => (await import("../src/review/importers/helm/importer.ts")).importer,
  },
  {
    ...operator,
    load: async () => (await import("./operator/target.ts")).operator,
    reader: async () => (await import("../src/review/readers/operator/reader.ts")).reader,
    platform: async () => (await import("../src/operate/platforms/operator.ts")).platform,
    importer: async () => (await import("../src/review/importers/operator/importer.ts")).importer,
  },
];
