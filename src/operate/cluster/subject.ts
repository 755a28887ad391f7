/** Names a cluster and its platform in one phrase, which every command prints. */

import type { Observations } from "./observations/observations.ts";

const toolNames = { docker: "Docker", podman: "Podman", kubectl: "Kubernetes" } as const;

/** Such as `project shop (compose.yaml) on Docker 28.2.2, context default`. */
export function subjectOf({
  platform,
  place,
  files,
}: Pick<Observations, "platform" | "place" | "files">): string {
  const { tool, version, context } = platform;
  const file = files?.builtFrom ?? files?.main[0]?.name;
  const more = (files?.main.length ?? 0) > 1 ? ", …" : "";
  const what = [
    place && `${tool === "kubectl" ? "namespace" : "project"} "${place}"`,
    file && `(${file}${more})`,
  ];
  const where = `${toolNames[tool]}${version ? ` ${version}` : ""}${context ? `, context "${context}"` : ""}`;
  return place ? `${what.filter(Boolean).join(" ")} on ${where}` : where;
}
