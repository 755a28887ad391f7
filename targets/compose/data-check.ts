/** The data check on Compose: Milvus' command, and the service that runs it by hand. */
import { Noted, noted, type Yaml } from "../../src/emit/artifact.ts";
import { checkScript } from "../../src/emit/data-check/script.ts";
import { checkPrefix, checkVariables, dutyOf, isChecked } from "../../src/model/data-check.ts";
import { storedValues } from "../../src/model/data-line.ts";
import type { Component, Variable } from "../../src/model/schema.ts";
import { once } from "../../src/text/once.ts";
import { list, privileges } from "./container.ts";
import type { Layout } from "./layout.ts";
import { dataCheckName } from "./names.ts";
import { type Fields, fieldsOf, type Service } from "./shared.ts";
import { literal } from "./text.ts";
import { helperPlace, mount } from "./volume.ts";

const anchor = "data-check";

const scriptOf = once((layout: Layout): string => {
  const service = dataCheckName(layout.deployment) ?? "";
  const hasRecordFolder = helperPlace(service, layout).source !== undefined;
  return literal(checkScript(layout.deployment, { kind: "compose", service, hasRecordFolder }));
});

/** The variables that the check adds to those of a component. */
export function dataCheckVariables(
  component: Component,
  { deployment }: Layout,
): readonly Variable[] {
  if (!isChecked(component, deployment)) return [];
  return [
    { name: `${checkPrefix}STORES`, value: storedValues(deployment) },
    ...checkVariables(dutyOf(component, deployment), deployment),
  ];
}

/**
 * Puts the check before the command of each Milvus service. These services come last, and the command last in each, so
 * that a reader meets all settings before the script.
 */
export function withDataCheck(services: readonly Service[], layout: Layout): readonly Service[] {
  const { deployment } = layout;
  const name = dataCheckName(deployment);
  if (name === undefined) return services;
  const checked = services.filter(({ runs }) => runs && isChecked(runs, deployment));
  const marker =
    checked.find(({ runs }) => runs && dutyOf(runs, deployment) === "mark") ?? checked[0];
  if (marker === undefined) return services;
  const isAlone = checked.length === 1;
  return [
    ...services.filter((one) => !checked.includes(one)),
    ...checked.map((one, index) => ({
      ...one,
      fields: withScript(isAlone ? anchored(one) : one.fields, index === 0, layout),
    })),
    byHand(name, marker, isAlone, layout),
  ];
}

function withScript(fields: Fields, isFirst: boolean, layout: Layout): Fields {
  const script = noted(scriptOf(layout), isFirst ? { anchor } : { alias: anchor });
  const words = ["bash", "-c", script, anchor, ...wordsOf(fields.get("command"))];
  const before = "The data check. It ends by running the words that follow it.";
  const command = noted(words, isFirst ? { before } : { flow: true });
  return new Map([...[...fields].filter(([key]) => key !== "command"), ["command", command]]);
}

function wordsOf(command: Yaml): readonly Yaml[] {
  if (command instanceof Noted) return wordsOf(command.value);
  return Array.isArray(command) ? command : [];
}

function anchored({ name, fields }: Service): Fields {
  const environment = noted(fields.get("environment"), { anchor: `${name}-environment` });
  return new Map([...fields, ["environment", environment]]);
}

/** Without `depends_on`, with which `run` would replace the stores of a running Milvus. */
function byHand(name: string, marker: Service, isAlone: boolean, layout: Layout): Service {
  const { fields, runs } = marker;
  const variables = fields.get("environment") as Fields;
  const isRead = ([key]: readonly [string, Yaml]) =>
    /^(?:ETCD|MINIO|METASTORE|DATA_CHECK)_/.test(key);
  return {
    name,
    before: `Never starts by itself. To check the running stores: docker compose run --rm ${name}`,
    fields: fieldsOf({
      image: fields.get("image"),
      profiles: noted([name], { flow: true }),
      user: noted("0:0", { quote: true }),
      restart: noted("no", { quote: true }),
      // The record and the data may belong to the user of Milvus.
      ...privileges({ capabilities: ["DAC_OVERRIDE"] }),
      entrypoint: list(["bash", "-c"]),
      command: noted([noted(scriptOf(layout), { alias: anchor })], { flow: true }),
      environment: isAlone
        ? noted(variables, { alias: `${marker.name}-environment` })
        : new Map([...variables].filter(isRead)),
      secrets: fields.get("secrets"),
      // `/data` is the path in the command that forgets the record.
      volumes: [...wordsOf(fields.get("volumes")), mount(helperPlace(name, layout), "/data")],
      networks: noted(layout.attachments.networksOf.get(runs?.name ?? "") ?? [], { flow: true }),
    }),
  };
}
