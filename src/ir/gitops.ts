/** The setting `gitops`: Argo CD or Flux installs the output folder. */

import type { SourceFile } from "../base/text/source.ts";
import { isKubernetes } from "./queries.ts";
import type { Deployment } from "./schema.ts";
import { kubernetesSettingsOf } from "./target-settings.ts";

export const gitOpsNames = { "argo-cd": "Argo CD", flux: "Flux" } as const;

export type GitOpsTool = keyof typeof gitOpsNames;

export interface GitOps {
  readonly tool: GitOpsTool;
  /** A mirror of the chart's repository. */
  readonly repository: string | undefined;
}

/** The files that make a folder with Helm values installable. */
export const wrapperFiles = {
  kustomization: "kustomization.yaml",
  namespace: "namespace.yaml",
  release: "helm-release.yaml",
  nameReferences: "name-references.yaml",
} as const;

export const gitOpsTitle = "milvusc:gitops ";

/** Returns the setting of a target. Helm and the operator inherit that of `target k8s`. */
export function gitOpsOf(deployment: Deployment, target: string): GitOps | undefined {
  const written = isKubernetes(target) ? kubernetesSettingsOf(deployment, target) : [];
  const setting = written.findLast(({ setting }) => setting.name === "gitops")?.setting;
  const tool = setting?.arguments.choice;
  if (!isTool(tool)) return undefined;

  const url = setting?.settings.find(({ name }) => name === "repository")?.arguments.url;
  return { tool, repository: typeof url === "string" ? url : undefined };
}

/** Returns the tool that emitted files were built for. */
export function gitOpsToolIn(
  files: readonly { readonly source: SourceFile }[],
): GitOpsTool | undefined {
  const line = new RegExp(`^# ?${gitOpsTitle}(\\S+)`, "m");
  return files.map(({ source }) => line.exec(source.text)?.[1]).find(isTool);
}

function isTool(word: unknown): word is GitOpsTool {
  return typeof word === "string" && Object.hasOwn(gitOpsNames, word);
}
