/** Observations → findings. This is pure, so saved observations give the same report on any machine. */
import { type Diagnostic, hasErrors } from "../diagnostics/diagnostic.ts";
import { uniqueBy } from "../text/lists.ts";
import type { Diagnosis } from "./diagnosis.ts";
import { givenOf, readFileView } from "./files.ts";
import type { Observations } from "./observations.ts";
import { systemRules } from "./rules/index.ts";
import { runningView } from "./running.ts";
import { nameOf, type System, systemOf } from "./system.ts";

export async function analyse(seen: Observations): Promise<Diagnosis> {
  const isEngine = seen.platform.tool !== "kubectl";
  const given = givenOf(seen.files, isEngine && seen.isPlaceNamed ? seen.place : undefined);
  const read = seen.files && (await readFileView(seen.files, given));
  const file = read?.value;
  const running = isEngine && seen.containers?.length ? runningView(seen, file, given) : undefined;
  const system = systemOf(seen, file, running);
  const found: Diagnostic[] = [];
  for (const rule of systemRules)
    if (!(rule.mayBeEffect && hasErrors(found))) found.push(...rule.run(system, found));
  found.push(...(read?.diagnostics ?? []));
  const diagnostics = (["error", "warning", "note"] as const).flatMap((severity) =>
    found.filter((one) => one.severity === severity),
  );
  const unread = (isEngine ? ((file ?? running)?.unread ?? []) : []).map(({ why }) => ({
    what: "a part of the configuration",
    why,
  }));
  const shown = system.members.filter(
    ({ role, condition }) => role !== "task" || (condition !== "ready" && condition !== "waiting"),
  );
  return {
    status: hasErrors(diagnostics) ? "failing" : statusOf(system),
    subject: subjectOf(seen),
    containers: shown.map((one) => ({
      name: one.pod ? nameOf(one) : one.name,
      condition: one.condition,
      restarts: one.restarts,
    })),
    diagnostics,
    notLookedAt: uniqueBy([...seen.notLookedAt, ...unread], ({ what, why }) => what + why),
  };
}

function statusOf({ containers, members, objects }: System): Diagnosis["status"] {
  if (containers === undefined) return "unseen";
  if (members.length === 0 && objects !== undefined)
    return objects.workloads.length > 0 ? "starting" : "unseen";
  if (members.length === 0) return "absent";
  const needed = members.filter(
    ({ role, reason }) => role !== "task" && role !== "other" && reason !== "Evicted",
  );
  const isReady =
    needed.some(({ role }) => role === "milvus") &&
    needed.every(({ condition }) => condition === "ready");
  return isReady ? "ready" : "starting";
}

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
    place && `${tool === "kubectl" ? "namespace" : "project"} ${place}`,
    file && `(${file}${more})`,
  ];
  const where = `${toolNames[tool]}${version ? ` ${version}` : ""}${context ? `, context ${context}` : ""}`;
  return place ? `${what.filter(Boolean).join(" ")} on ${where}` : where;
}
