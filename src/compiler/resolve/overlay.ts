/** Applies written settings to a planned component and records their origin. */

import type { Keyword } from "../../../grammar/vocabulary.ts";
import type { PlannedComponent } from "../../catalog/catalog.ts";
import { withoutTunedFlags } from "../../catalog/components/etcd.ts";
import { keyOfVariable } from "../../catalog/configuration.ts";
import { correctionOf } from "../../catalog/milvus/corrections.ts";
import { defaultRestart } from "../../catalog/processes.ts";
import { exposableEndpoints } from "../../catalog/products.ts";
import { isSameLimit } from "../../catalog/stores/retention.ts";
import { isMilvus } from "../../ir/queries.ts";
import { redirected } from "../../ir/registry.ts";
import type { Component, Variable } from "../../ir/schema.ts";
import { tunedChecks } from "../../ir/tuning.ts";
import { type Body, type Bound, enabled, numberOf, textArgument, wordOf } from "../bind/bound.ts";
import type { DeployContext } from "./context.ts";
import { withHealing } from "./healing.ts";
import { mountsOf } from "./mounts.ts";
import { settingValue } from "./secrets.ts";

/** Returns the component with the user's settings applied. */
export function overlay(
  context: DeployContext,
  planned: PlannedComponent,
  settings: Body | undefined,
): Component {
  const { body } = context.cluster;
  const { name } = planned;
  const record = (value: keyof Component, written: Bound | undefined) => {
    context.record.written(["components", name, value], written?.words);
    return written;
  };
  const own = (setting: Keyword) => settings?.get(setting);
  const health = [own("healthcheck"), isMilvus(planned) ? body.get("healthcheck") : undefined];
  const tuning = isMilvus(planned) ? enabled(body, "tuning") : undefined;
  record("health", health[0] ?? health[1] ?? tuning);
  const seconds = (setting: Keyword) => numberIn(health, setting, "time");
  const retries = numberIn(health, "retries", "count");
  const isTuned =
    tuning !== undefined && retries === undefined && seconds("interval") === undefined;
  const logging = [own("logging"), body.get("logging")];
  record("logging", logging[0] ?? logging[1]);
  const spread = record("spread", own("spread"));
  const image = record("image", own("image"));
  // Containers restart after a failure, unless `target compose` sets another policy.
  const restart = record("restart", body.get("target:compose")?.settings.get("restart"));
  const variables = [...(own("variables")?.settings.values() ?? [])];
  for (const variable of variables)
    context.record.written(["components", name, "variables", variable.name], variable.words);
  const aliases = acceptsClients(planned) ? aliasesIn(settings) : [];
  for (const [alias, written] of aliases) {
    record("aliases", written);
    context.record.written(["components", name, "aliases", alias], written.words);
  }
  // Milvus reads several spellings of a variable as one key, and a default of ours must not hide any of them.
  const keyOf = (variable: string) => keyOfVariable(variable, context.milvusVersion);
  const replaces = (written: string, one: Variable) =>
    written === one.name ||
    isSameLimit(written, one.name) ||
    (isMilvus(planned) &&
      (one.value === "" || correctionOf(one)?.key !== undefined) &&
      keyOf(written) === keyOf(one.name));
  const component: Component = {
    ...withoutTunedFlags(planned, variables),
    image: textArgument(image, "image") ?? redirected(planned.image, context),
    variables: [
      ...planned.variables.filter((one) => !variables.some((own) => replaces(own.name, one))),
      ...variables.map((one) => ({
        name: one.name,
        value: settingValue(context, `the variable ${one.name}`, one),
      })),
    ],
    health: {
      ...planned.health,
      intervalSeconds: seconds("interval") ?? planned.health.intervalSeconds,
      timeoutSeconds: seconds("timeout") ?? planned.health.timeoutSeconds,
      retries: retries ?? planned.health.retries,
      startSeconds: seconds("start") ?? planned.health.startSeconds,
      ...(seconds("timeout") !== undefined && { isTimeoutSet: true }),
      ...(retries !== undefined && { areRetriesSet: true }),
      ...(seconds("interval") !== undefined && { isIntervalSet: true }),
      ...(isTuned && { ...tunedChecks.kubernetes, isTuned }),
    },
    mounts: mountsOf(context, name, settings),
    spread: wordOf(spread) as Component["spread"],
    aliases: aliases.map(([alias]) => alias),
    logging: {
      maxSize: logging
        .map((one) => textArgument(one?.settings.get("max-size"), "size"))
        .find(Boolean),
      maxFile: numberIn(logging, "max-file", "count"),
    },
    restart: (wordOf(restart) ?? defaultRestart) as Component["restart"],
  };
  return withHealing(context, component, settings);
}

/** Reads a numeric setting from the first of `blocks` that has it. */
function numberIn(
  blocks: readonly (Bound | undefined)[],
  setting: Keyword,
  argument: string,
): number | undefined {
  const numbers = blocks.map((block) => numberOf(block?.settings.get(setting), argument));
  return numbers.find((one) => one !== undefined);
}

/** Whether clients connect to this component, such as Pulsar's broker. Only these components get aliases. */
function acceptsClients({ name, group, endpoints }: PlannedComponent): boolean {
  const [first] = exposableEndpoints(group);
  return name === group || first === undefined || endpoints.some((one) => one.name === first);
}

function aliasesIn(settings: Body | undefined): readonly [string, Bound][] {
  return [...(settings?.values() ?? [])]
    .filter(({ keyword }) => keyword === "alias")
    .map((written) => [textArgument(written, "name") ?? "", written]);
}
