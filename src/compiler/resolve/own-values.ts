/** Adds the own values of each target to the IR, and what the emitters need to tell a statement from a default. */

import { createReport } from "../../base/diagnostics/define.ts";
import { createCollector, invariant, type Result } from "../../base/diagnostics/diagnostic.ts";
import { type Load, textOfSpan } from "../../base/text/source.ts";
import type { ComponentValue, IrPath, Origins, Resolved } from "../../ir/origins.ts";
import {
  hasOwnSettings,
  type OwnPart,
  type OwnPlaces,
  type OwnValuesReader,
} from "../../ir/own-values.ts";
import { dependencyOf } from "../../ir/queries.ts";
import type { Component, OwnValues, Stated } from "../../ir/schema.ts";
import { keyPath } from "../../ir/value-keys.ts";
import {
  argumentOf,
  type Body,
  type Bound,
  entriesOf,
  hasWord,
  kindOf,
  textArgument,
  valuesOf,
} from "../bind/bound.ts";
import { type BindReport, bindCodes } from "../bind/diagnostics.ts";
import { reportUnreadable } from "../bind/load.ts";

export function withOwnValues(
  resolved: Resolved,
  body: Body,
  load: Load,
  readValues: OwnValuesReader | undefined,
): Result<Resolved> {
  const { deployment } = resolved;
  const targets = Object.keys(deployment.targets).filter((one) => hasOwnSettings(deployment, one));
  if (targets.length === 0) return { value: resolved, diagnostics: [] };
  const log = createCollector();
  const report = createReport(bindCodes, log.add);
  const ownValues: Record<string, OwnValues> = {};
  const ownPlaces = new Map<string, OwnPlaces>();
  for (const target of targets) {
    const settings = [...(body.get(`target:${target}`)?.settings.values() ?? [])];
    const parts = settings.flatMap((setting) => partOf(setting, load, report) ?? []);
    if (parts.length === 0) continue;
    invariant(readValues !== undefined, "no reader for own values");
    const read = readValues(parts);
    if ("problem" in read) {
      report("invalid-own-values", "unreadable", {
        at: read.at,
        params: { problem: read.problem },
      });
      continue;
    }
    ownValues[target] = read.own;
    if (read.places) ownPlaces.set(target, read.places);
  }
  const stated = statedIn(resolved, body);
  const value = { ...resolved, deployment: { ...deployment, ownValues, stated }, ownPlaces };
  return { value, diagnostics: log.diagnostics };
}

/** Whether a `target` block has `values` or `set`, which need the YAML reader. */
export function hasOwnParts(body: Body): boolean {
  return entriesOf(body, "target").some(({ settings }) =>
    [...settings.values()].some(({ keyword }) => keyword === "values" || keyword === "set"),
  );
}

function partOf(setting: Bound, load: Load, report: BindReport): OwnPart | undefined {
  if (setting.keyword === "set") {
    const lines = valuesOf(setting, "lines").map(({ text }) => `${text}\n`);
    return {
      path: keyPath(textArgument(setting, "key") ?? "") ?? [],
      text: textArgument(setting, "yaml") ?? lines.join(""),
      isYaml: lines.length === 0,
      at: setting.words,
    };
  }
  const file = argumentOf(setting, "file");
  if (setting.keyword !== "values" || file === undefined) return undefined;
  const source = load(file.text, file.span.source);
  if (!("problem" in source)) return source;
  reportUnreadable(report, file, source);
  return undefined;
}

function statedIn({ deployment, origins }: Resolved, body: Body): Stated {
  const isWritten = (...path: IrPath) => origins.spanOf(path) !== undefined;
  const client = body.get("expose:client");
  const isLocal = [...(client?.args.values() ?? [])].some(
    ([one]) => kindOf("host-port", one)?.address,
  );
  return {
    components: Object.fromEntries(
      deployment.components.map((one) => [one.name, statedFor(one, origins, body)]),
    ),
    region: isWritten("externals", dependencyOf(deployment, "objects").product, "region"),
    credentials: isWritten("dependencies", "objects", "credentials"),
    tls: isWritten("tls"),
    isolation: entriesOf(body, "network").length > 0 || hasWord(client, "off") || isLocal,
  };
}

function statedFor(
  component: Component,
  origins: Origins,
  body: Body,
): Stated["components"][string] {
  const { name, group, image, maxCount, variables } = component;
  // The sizes of Pulsar's processes are recorded for the whole product.
  const originOf = (...value: ComponentValue) =>
    [name, group]
      .map((owner) => origins.get(["components", owner, ...value]))
      .find((origin) => origin !== undefined && origin.kind !== "default");
  const amounts = (...value: ComponentValue): string[] | undefined => {
    const origin = originOf(...value);
    if (origin?.kind !== "written") return origin && [];
    return [...(textOfSpan(origin.span).match(/\d+(?:\.\d+)?[A-Za-z]*/g) ?? [])];
  };
  // An autoscaler needs the requests that a range of replicas brings.
  const forAutoscaler = maxCount === undefined ? undefined : [];
  const cpu = originOf("requirements", "cpu");
  const ownDisk = component.role === "bookie" ? "journal-disk" : `${component.role}-disk`;
  const hasOwnDisk = body.get("dependency:queue")?.settings.has(ownDisk);
  return {
    isCpuQuoted: (cpu?.kind === "written" && textOfSpan(cpu.span).endsWith('"')) || undefined,
    cpu: amounts("requirements", "cpu") ?? forAutoscaler,
    memory: amounts("requirements", "memory") ?? forAutoscaler,
    disk: amounts("volumes") ?? (hasOwnDisk ? [] : undefined),
    image: originOf("image") && image,
    count: originOf("count") !== undefined,
    health: originOf("health") !== undefined,
    variables: variables
      .map((variable) => variable.name)
      .filter((variable) => originOf("variables", variable)?.kind === "written"),
  };
}
