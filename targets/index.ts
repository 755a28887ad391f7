/** The registry of emitters. The reviewer and the operating part each have a table with the same names. */
import type { Target, TargetSummary } from "../src/compiler/target.ts";
import { summary as compose } from "./compose/summary.ts";
import { summary as helm } from "./helm/summary.ts";
import { summary as k8s } from "./k8s/summary.ts";
import { summary as operator } from "./operator/summary.ts";

export interface EmitterEntry extends TargetSummary {
  load(): Promise<Target>;
}

/** The default target comes first. */
export const emitters = {
  compose: { ...compose, load: async () => (await import("./compose/target.ts")).compose },
  k8s: { ...k8s, load: async () => (await import("./k8s/target.ts")).k8s },
  helm: { ...helm, load: async () => (await import("./helm/target.ts")).helm },
  operator: { ...operator, load: async () => (await import("./operator/target.ts")).operator },
} satisfies Record<string, EmitterEntry>;

export type TargetName = keyof typeof emitters;

/** Loads what `check` needs of Compose, without the code that writes its files. */
export async function loadComposeLimits(): Promise<Pick<Target, "supports">> {
  return (await import("./compose/support.ts")).composeLimits;
}
