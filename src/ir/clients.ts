/** The `clients` settings of a target for Kubernetes. */

import type { Deployment } from "./schema.ts";
import { kubernetesSettingsOf, wordsOf } from "./target-settings.ts";

export interface ClientGroup {
  readonly at: readonly ["targets", block: string, key: string];
  readonly isEverybody: boolean;
  readonly namespaces: readonly string[];
  /** The labels that the pods must have. */
  readonly labels: Readonly<Record<string, string>> | undefined;
  readonly ranges: readonly string[];
  /** The words of `to`, such as `client` or `minio.console`. */
  readonly ports: readonly string[] | undefined;
}

/** Returns the key of a block's first, second, … `clients`. */
export function clientsKey(index: number): string {
  return index === 0 ? "clients" : `clients:${index}`;
}

/** Returns the groups of the target's own block, or if it has none, those of `target k8s`. */
export function clientGroupsOf(deployment: Deployment, target: string): readonly ClientGroup[] {
  return kubernetesSettingsOf(deployment, target)
    .filter(({ setting }) => setting.name === "clients")
    .map(({ block, setting }, index) => {
      const inner = (wanted: string) => setting.settings.filter(({ name }) => name === wanted);
      const labels = inner("pod-label").map(({ arguments: { key, value } }) => [
        key,
        String(value),
      ]);
      const [to] = inner("to");
      return {
        at: ["targets", block, clientsKey(index)],
        isEverybody: setting.arguments.choice === "all",
        namespaces: [...new Set(wordsOf(setting, "namespaces"))],
        labels: labels.length === 0 ? undefined : Object.fromEntries(labels),
        ranges: inner("address").flatMap((address) => wordsOf(address, "range")),
        ports: to && wordsOf(to, "ports"),
      };
    });
}
