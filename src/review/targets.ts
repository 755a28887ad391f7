/** Each target with the reader and the importer of its files. */
import { emitters, type TargetName } from "../../targets/index.ts";
import type { ImportEntry } from "./import/importer.ts";

const entries: Readonly<Record<TargetName, ImportEntry>> = {
  compose: {
    ...emitters.compose,
    reader: async () => (await import("../view/readers/compose/reader.ts")).reader,
    importer: async () => (await import("./importers/compose/importer.ts")).importer,
  },
  k8s: {
    ...emitters.k8s,
    reader: async () => (await import("../view/readers/k8s/reader.ts")).reader,
  },
  helm: {
    ...emitters.helm,
    reader: async () => (await import("../view/readers/helm/reader.ts")).reader,
    importer: async () => (await import("./importers/helm/importer.ts")).importer,
  },
  operator: {
    ...emitters.operator,
    reader: async () => (await import("../view/readers/operator/reader.ts")).reader,
    importer: async () => (await import("./importers/operator/importer.ts")).importer,
  },
};

export const targetEntries: readonly ImportEntry[] = Object.values(entries);
