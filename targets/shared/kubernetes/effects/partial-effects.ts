/** Reports statements that do less than they read as. Their output is released, so it stays as it is. */

import { type Advice, advising, toWrite } from "../../../../src/base/diagnostics/advice.ts";
import type { Diagnostic } from "../../../../src/base/diagnostics/diagnostic.ts";
import { listed } from "../../../../src/base/text/lists.ts";
import type { IrPath, Resolved } from "../../../../src/ir/origins.ts";
import { isMilvus } from "../../../../src/ir/queries.ts";
import { createLimits, type Limits } from "../../support.ts";
import type { Layout } from "../layout.ts";
import { type AddedMetadata, anyKind, isMistakenForAllKinds, statementOf } from "../metadata.ts";
import { isAbout, type KubernetesObject } from "../objects.ts";
import { metadataOf } from "../settings.ts";
import { hasClaims } from "../volumes.ts";
import { partialEffectCodes } from "./codes.ts";
import { checkOtherBlocks } from "./other-blocks.ts";
import { checkOverrides } from "./overrides.ts";

export type PartialEffects = Limits<typeof partialEffectCodes>;

/** `emitted` is given if the target writes all objects itself. */
export function checkPartialEffects(
  input: Resolved,
  layout: Layout,
  emitted?: () => readonly KubernetesObject[],
): readonly Diagnostic[] {
  const limits = createLimits(partialEffectCodes, input);
  checkOtherBlocks(layout, limits);
  if (layout.options.serviceType === "LoadBalancer") checkSourceRanges(layout, limits);
  else checkUnusedRanges(input, layout, limits);
  checkTolerations(layout, limits);
  checkMissingKinds(layout, limits);
  checkOverrides(layout, limits);
  if (emitted !== undefined) checkLeftOut(layout, emitted, limits);
  return limits.diagnostics;
}

/** Kubernetes reads this annotation only if the Service has no `loadBalancerSourceRanges`. */
const rangesAnnotation = "service.beta.kubernetes.io/load-balancer-source-ranges";

/** Whether the user's own values for the chart limit its Service. */
function hasOwnRanges({ deployment, target }: Layout): boolean {
  const ranges = Object(deployment.ownValues?.[target]?.values.service).loadBalancerSourceRanges;
  return Array.isArray(ranges) && ranges.length > 0 && !ranges.includes("0.0.0.0/0");
}

function checkSourceRanges(layout: Layout, limits: PartialEffects): void {
  const { options, client, target } = layout;
  const { sourceRanges, clients, pathOf } = options;
  if (sourceRanges !== undefined || hasOwnRanges(layout)) return;
  const helpFor = (ranges: readonly string[]): Advice => {
    const list = ranges.map((range) => `"${range.trim()}"`).join(", ");
    return advising`Use ${toWrite(`service load-balancer { source-ranges ${list} }`)}.`;
  };
  const annotated = metadataOf(client.component, options, "service", "annotations")?.get(
    rangesAnnotation,
  );
  const admitted = clients.flatMap(({ ranges, isEverybody }) => (isEverybody ? [] : ranges));
  if (annotated !== undefined) {
    if (target === "helm")
      limits.dropped("annotatedRanges", pathOf("service"), {}, helpFor(annotated.split(",")));
  } else if (admitted.length > 0) {
    const why =
      "Behind many load balancers, a NetworkPolicy only sees a node's address instead of the client's.";
    const help = advising`${helpFor(admitted)} ${why}`;
    limits.dropped("openBalancer", [pathOf("clients"), pathOf("service")], {}, help);
  }
}

function checkUnusedRanges(
  { origins }: Resolved,
  { options, target }: Layout,
  limits: PartialEffects,
): void {
  const { serviceType, clients, pathOf } = options;
  const at = [target, "k8s"]
    .map((block): IrPath => ["targets", block, "service", "source-ranges"])
    .find(limits.isWritten);
  if (at === undefined) return;
  const [service, ranges] = [origins.placeOf(pathOf("service")), origins.placeOf(at)];
  const between =
    service.source === ranges.source ? service.source.text.slice(service.end, ranges.start) : "";
  const isInherited = !/^\s*\{[^}]*$/.test(between);
  const isNarrowed = clients.length > 0 && !clients.some(({ isEverybody }) => isEverybody);
  // A child cannot remove the ranges that it inherits. That is harmless, unless it opens a node port to everybody.
  if (isInherited && (serviceType === "ClusterIP" || isNarrowed)) return;
  const help =
    'Use `service load-balancer`, or use `clients { address "RANGE" }` instead of `source-ranges`.';
  limits.dropped("noBalancer", at, { type: serviceType }, help);
}

function checkTolerations({ options }: Layout, { dropped, isWritten }: PartialEffects): void {
  for (const { tolerations, at } of options.placements)
    for (const { key, value = "" } of tolerations) {
      const [, rest, effect] =
        /^(?:(.*):)?((?:Prefer)?NoSchedule|NoExecute|Exists)$/.exec(value) ?? [];
      if (effect === undefined) continue;
      const help = advising`Use ${toWrite(`tolerate "${key}"${rest ? ` "${rest}"` : ""}`)}, which tolerates the
        taint whatever its effect is.`;
      const place = at.map((path): IrPath => [...path, `tolerate:${key}`]).find(isWritten);
      dropped("effect", place ?? ["targets"], { value }, help);
    }
}

function checkMissingKinds({ options, deployment, client }: Layout, limits: PartialEffects): void {
  // The other roles have no Service, which is reported as an object that does not exist.
  const served = deployment.components.filter((one) => one === client.component || !isMilvus(one));
  for (const added of options.metadata.filter(isMistakenForAllKinds)) {
    if (!served.some(({ name }) => added.components.includes(name))) continue;
    const { keyword, subject, at } = statementOf(added, limits.isWritten);
    const pair = [added.key, added.value].map((text) => JSON.stringify(text)).join(" ");
    const [kind, other] =
      keyword === "label" ? [anyKind, "`pod` for pods only"] : ["pod", "`object` for all objects"];
    const help =
      `Use \`${keyword} ${kind} ${subject} ${pair}\`. Instead of \`${kind}\`, you can put ${other}, or \`service\` ` +
      "to keep the generated files as they are.";
    limits.dropped("onlyServices", at, { statement: `${keyword} ${subject}` }, help);
  }
}

/** Only notes: no statement reaches these objects, or leaving them out is what most users want. */
function checkLeftOut(
  layout: Layout,
  emitted: () => readonly KubernetesObject[],
  { ignored, isWritten }: PartialEffects,
): void {
  const { metadata } = layout.options;
  const services = metadata.some(({ kind }) => kind === "service")
    ? emitted().filter(({ kind }) => kind === "Service")
    : [];
  for (const [objects, same] of Map.groupBy(metadata, (one) => leftOutBy(one, services, layout))) {
    if (objects === "") continue;
    const names = same.map(
      ({ field, key }) => `the ${field === "labels" ? "label" : "annotation"} "${key}"`,
    );
    const keys = listed([...new Set(names)]);
    const help =
      same[0]?.kind === anyKind
        ? "A StatefulSet's PVC templates can't be changed. Use `kubectl label pvc` or `kubectl annotate pvc` instead."
        : "To include them, use `object` as the kind.";
    ignored(
      "leftOut",
      same.map((one) => statementOf(one, isWritten).at),
      { keys, objects },
      help,
    );
  }
}

function leftOutBy(
  added: AddedMetadata,
  services: readonly KubernetesObject[],
  layout: Layout,
): string {
  const { components, jobs } = layout.deployment;
  const nameAll = (kind: string, all: readonly { readonly name: string }[]): string =>
    all.length === 0 ? "" : `the ${kind} ${listed(all.map(({ name }) => `"${name}"`))}`;
  if (added.kind === anyKind)
    return nameAll(
      "PVCs of",
      components.filter((one) => added.components.includes(one.name) && hasClaims(one)),
    );
  if (added.kind === "pod")
    return nameAll(
      "pods of the Job",
      jobs.filter((job) => added.components.includes(job.component)),
    );
  // For one component, the statement means the Service with its name.
  if (added.kind !== "service" || !added.hasKind || added.components.length === 1) return "";
  const others = services.filter(
    (one) => isAbout({ ...added, kind: anyKind }, one, layout) && !isAbout(added, one, layout),
  );
  return nameAll(
    "Services",
    others.map(({ metadata }) => metadata),
  );
}
