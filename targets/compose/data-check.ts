/**
 * Adds the data check to a Compose file. The check is a bash script that starts Milvus only if its stores belong
 * together. So it becomes the command of each Milvus service, with Milvus' own command as its arguments. The script is
 * in compose.yaml once, under a YAML anchor, or in a file that the services extend or mount. A further service lets
 * the user run the check alone.
 */

import { contentHash } from "../../src/base/text/hash.ts";
import { once } from "../../src/base/text/once.ts";
import { type Artifact, Noted, noted, type Yaml } from "../../src/compiler/artifact.ts";
import {
  checkPrefix,
  checkVariables,
  dataCheckModeOf,
  isChecked,
} from "../../src/ir/data-check.ts";
import { storedValues } from "../../src/ir/data-line.ts";
import type { Component, Variable } from "../../src/ir/schema.ts";
import { selinuxOf } from "../../src/ir/target-settings.ts";
import { checkScript } from "../shared/data-check/script.ts";
import { printRun } from "./backup.ts";
import { list, privileges } from "./container.ts";
import type { Layout } from "./layout.ts";
import { checkFileName, dataCheckName } from "./names.ts";
import { type Fields, fieldsOf, type Service } from "./shared.ts";
import { literal } from "./text.ts";
import { helperPlace, mount } from "./volume.ts";

const scriptAnchor = "data-check";

const scriptOf = once((layout: Layout): string => {
  const service = dataCheckName(layout.deployment) ?? "";
  const hasRecordFolder = helperPlace(service, layout).source !== undefined;
  return checkScript(layout.deployment, { kind: "compose", service, hasRecordFolder });
});

const inlineScriptOf = once((layout: Layout): string => literal(scriptOf(layout)));

const mountedFile = `/${checkFileName}`;

/** Bash cannot run a file with CRLF. This line ends in a comment, which takes the carriage return. */
const restartWithoutCrlf = String.raw`# Git on Windows may have changed the line ends of this file to CRLF.
if grep -qs $'\r' "$0"; then exec bash -c "$(tr -d '\r' <"$0")" data-check "$@"; fi # runs it with LF`;

/** The script as a file beside compose.yaml, if the program asks for that. */
export function checkFile(layout: Layout): readonly Artifact[] {
  if (layout.checkScript !== "file") return [];
  const header = [
    "compose.yaml mounts this file into Milvus' containers. Keep and commit the two together.",
  ];
  const text = `#!/bin/bash\n${restartWithoutCrlf}\n\n${scriptOf(layout)}`;
  return [{ kind: "text", path: checkFileName, header, comment: "#", text }];
}

/**
 * Mounts the script in the long form, because `SOURCE:TARGET` would
 * create a folder in place of a missing file. The label is for Podman under SELinux, and has no
 * effect elsewhere. Docker Compose applies a label only in the short form, so `selinux` adds a mount in that form.
 */
function fileMounts({ deployment, checkScript: form }: Layout): readonly Yaml[] {
  if (form !== "file") return [];
  const source = `./${checkFileName}`;
  const isLabelled = selinuxOf(deployment) !== "off";
  const limit = {
    after: "with SELinux, Docker Compose also needs `selinux shared` in the cluster file",
  };
  const bind = noted(
    { create_host_path: false, selinux: "z" },
    { flow: true, ...(!isLabelled && limit) },
  );
  const script = { type: "bind", source, target: mountedFile, read_only: true, bind };
  if (!isLabelled) return [script];
  return [
    script,
    noted(`${source}:/data-check-label:ro`, {
      after: "mounted only to set the file's SELinux label",
    }),
  ];
}

/** The variables that the check adds to those of a component. */
export function dataCheckVariables(component: Component, layout: Layout): readonly Variable[] {
  const { deployment } = layout;
  if (!isChecked(component, deployment)) return [];
  return [
    { name: `${checkPrefix}STORES`, value: storedValues(deployment) },
    ...checkVariables(dataCheckModeOf(component, deployment), deployment),
    // Compose does not look into mounted files, and would keep a container that runs the old script.
    ...(layout.checkScript === "file"
      ? [{ name: `${checkPrefix}SCRIPT_HASH`, value: contentHash(scriptOf(layout)) }]
      : []),
  ];
}

/** Puts the check before the command of each Milvus service. These services come last. */
export function withDataCheck(services: readonly Service[], layout: Layout): readonly Service[] {
  const { deployment } = layout;
  const name = dataCheckName(deployment);
  if (name === undefined) return services;
  const checked = services.filter(({ runs }) => runs && isChecked(runs, deployment));
  // The role that writes the marks can reach all stores, so the manual check gets its settings.
  const modelService =
    checked.find(({ runs }) => runs && dataCheckModeOf(runs, deployment) === "mark") ?? checked[0];
  if (modelService === undefined) return services;
  const isOnlyMilvus = checked.length === 1;
  return [
    ...services.filter((one) => !checked.includes(one)),
    ...checked.map((one, index) => {
      const fields = isOnlyMilvus ? withEnvironmentAnchor(one) : one.fields;
      return {
        ...one,
        fields:
          layout.checkScript === "file"
            ? withMountedScript(fields, layout)
            : withInlineScript(fields, index === 0, layout),
      };
    }),
    manualCheckService(name, modelService, isOnlyMilvus, layout),
  ];
}

function withMountedScript(fields: Fields, layout: Layout): Fields {
  const words = ["bash", mountedFile, ...itemsOf(fields.get("command")).map(String)];
  return new Map(fields)
    .set("command", list(words))
    .set("volumes", [...itemsOf(fields.get("volumes")), ...fileMounts(layout)]);
}

function withInlineScript(fields: Fields, definesAnchor: boolean, layout: Layout): Fields {
  const script = noted(
    inlineScriptOf(layout),
    definesAnchor ? { anchor: scriptAnchor } : { alias: scriptAnchor },
  );
  // The word after the script becomes its $0.
  const words = ["bash", "-c", script, "data-check", ...itemsOf(fields.get("command"))];
  const before =
    "milvusc's startup data check. If the check passes, it runs the command that follows the script.";
  const command = noted(words, definesAnchor ? { before } : { flow: true });
  return new Map(fields).set("command", command);
}

/** The items of a YAML list, without the comments and the style around it. */
function itemsOf(node: Yaml): readonly Yaml[] {
  if (node instanceof Noted) return itemsOf(node.value);
  return Array.isArray(node) ? node : [];
}

/** With one Milvus service, the manual check refers to its variables, and does not repeat them. */
function withEnvironmentAnchor({ runs, fields }: Service): Fields {
  const environment = noted(fields.get("environment"), { anchor: `${runs?.name}-environment` });
  return new Map([...fields, ["environment", environment]]);
}

/**
 * The service for `docker compose run`, with the settings of `modelService`. It has no `depends_on`, with which
 * `run` would replace the stores of a running Milvus.
 */
function manualCheckService(
  name: string,
  modelService: Service,
  isOnlyMilvus: boolean,
  layout: Layout,
): Service {
  const { fields, runs } = modelService;
  const variables = fields.get("environment") as Fields;
  const isReadByCheck = ([key]: readonly [string, Yaml]) =>
    /^(?:ETCD|MINIO|METASTORE|DATA_CHECK)_/.test(key);
  const script =
    layout.checkScript === "file"
      ? `bash ${mountedFile}`
      : noted(inlineScriptOf(layout), { alias: scriptAnchor });
  return {
    name,
    before:
      "This service never starts automatically. To check the running data stores, run: " +
      `${printRun(layout.deployment)} ${name}`,
    fields: fieldsOf({
      image: fields.get("image"),
      profiles: noted([name], { flow: true }),
      user: noted("0:0", { quote: true }),
      restart: noted("no", { quote: true }),
      // The record and the data may belong to the user of Milvus.
      ...privileges({ capabilities: ["DAC_OVERRIDE"] }),
      entrypoint: list(["bash", "-c"]),
      command: noted([script], { flow: true }),
      environment: isOnlyMilvus
        ? noted(variables, { alias: `${runs?.name}-environment` })
        : new Map([...variables].filter(isReadByCheck)),
      secrets: fields.get("secrets"),
      // `/data` is the path in the command that forgets the record.
      volumes: [
        ...itemsOf(fields.get("volumes")),
        mount(helperPlace(name, layout), "/data"),
        ...fileMounts(layout),
      ],
      networks: noted(layout.attachments.networksOf.get(runs?.name ?? "") ?? [], { flow: true }),
      extra_hosts: fields.get("extra_hosts"),
    }),
  };
}
