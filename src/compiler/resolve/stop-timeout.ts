/** Decides how long a component may take to stop before it is killed. */

import { variableFor } from "../../catalog/configuration.ts";
import { valuesByKey } from "../../catalog/data-names.ts";
import { keyValues } from "../../catalog/keys/values.ts";
import { correctionOf } from "../../catalog/milvus/corrections.ts";
import type { IrPath } from "../../ir/origins.ts";
import { formatDuration } from "../../ir/quantity.ts";
import { isMilvus } from "../../ir/queries.ts";
import type { Component, Configuration } from "../../ir/schema.ts";
import { type Body, numberOf } from "../bind/bound.ts";
import type { DeployContext } from "./context.ts";

/** The sections of milvus.yaml with a `gracefulStopTimeout` for a role, beside `common` (cmd/components @2.6.11). */
const sections: Readonly<Record<string, readonly string[]>> = {
  proxy: ["proxy"],
  querynode: ["queryNode"],
  datanode: ["dataNode"],
  indexnode: ["indexNode"],
  rootcoord: ["rootCoord"],
  querycoord: ["queryCoord"],
  datacoord: ["dataCoord"],
  mixcoord: ["rootCoord", "queryCoord", "dataCoord"],
};

/** Applies `stop-timeout`. Milvus gets at least the time that the program tells it to wait. */
export function withStopTimeout(
  { record, report, milvusVersion }: DeployContext,
  component: Component,
  settings: Body | undefined,
  configuration: Configuration,
): Component {
  const path = ["components", component.name, "stopSeconds"] as const;
  const written = settings?.get("stop-timeout");
  const wanted = numberOf(written, "time");
  const own = ownTimeout(component, configuration, milvusVersion);
  if (own === undefined || own.seconds <= (wanted ?? component.stopSeconds)) {
    record.writtenOr(
      path,
      written?.words,
      "the default grace period (see `milvusc explain scaling`)",
    );
    if (wanted !== undefined)
      return { ...component, stopSeconds: Math.ceil(wanted), isStopSet: true };
    return own === undefined ? component : { ...component, isStopSet: true };
  }
  const { key, seconds } = own;
  const because = `Milvus must not be killed before ${key} has elapsed`;
  const variable = variableFor(key, component.variables)?.name ?? "";
  const inVariables: IrPath = ["components", component.name, "variables", variable];
  const from: IrPath = record.spanOf(inVariables) ? inVariables : ["configuration", key];
  record.set(path, { kind: "derived", from: [from], because });
  if (written !== undefined)
    report("unused-setting", "stop", {
      at: written.words,
      params: { key, time: formatDuration(seconds) },
      help: `Increase \`stop-timeout\`, or lower the Milvus setting "${key}".`,
    });
  return { ...component, stopSeconds: seconds, isStopSet: true };
}

/** The longest of Milvus' own timeouts that the program sets for this component. */
function ownTimeout(
  component: Component,
  configuration: Configuration,
  milvusVersion: string,
): { readonly key: string; readonly seconds: number } | undefined {
  if (!isMilvus(component)) return undefined;
  const variables = component.variables.filter((variable) => !correctionOf(variable));
  const written = valuesByKey({
    milvusVersion,
    configuration,
    components: [{ ...component, variables }],
  });
  const values = keyValues(milvusVersion, written);
  const own =
    component.role === "standalone" ? Object.values(sections).flat() : sections[component.role];
  return ["common", ...(own ?? [])]
    .map((section) => `${section}.gracefulStopTimeout`)
    .filter(values.has)
    .map((key) => ({ key, seconds: Math.ceil(Number(values.get(key))) }))
    .filter(({ seconds }) => Number.isSafeInteger(seconds))
    .sort((one, other) => other.seconds - one.seconds)[0];
}
