/**
 * The start script, which gives Helm and the operator the data check and `sync on`. Its volume is optional: without the
 * ConfigMap the folder is empty, and the search through the PATH ends at the real `milvus`.
 */

import { once } from "../../../src/base/text/once.ts";
import { findStartScriptObstacle } from "../../../src/catalog/charts/start-script.ts";
import { type Artifact, noted, type Yaml, yamlFile } from "../../../src/compiler/artifact.ts";
import { dataCheckModeOf, storeParts } from "../../../src/ir/data-check.ts";
import { isMilvus, literalOf } from "../../../src/ir/queries.ts";
import type { Component, Variable } from "../../../src/ir/schema.ts";
import {
  commandVariable,
  startFolders,
  startScriptFile,
  startScriptName,
} from "../../../src/ir/start-script.ts";
import { afreshName, checkScript } from "../data-check/script.ts";
import {
  type KubernetesObject,
  object,
  withMetadata,
  withOwnerMarks,
} from "../kubernetes/objects.ts";
import { applyFile, type InstallStep, printAction } from "../steps.ts";
import type { Installation } from "./installation.ts";

/** The PATH of Milvus' images (milvus-io/milvus build/docker/milvus/ubuntu22.04/Dockerfile). */
const imagePath = "/milvus/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

interface StartScript {
  readonly hasCheck: boolean;
  /** The shell commands with which a standalone instance syncs its folders and starts. */
  readonly command: string | undefined;
  readonly folder: string;
}

const startScriptOf = once(({ deployment, target, client }: Installation) => {
  if (findStartScriptObstacle(deployment, target) !== undefined) return undefined;

  // Without a record, the check has nothing to compare unless it can read the objects.
  const hasCheck = deployment.dataCheck !== "off" && storeParts(deployment).includes("objects");
  const [shell, , script] = client.component.command ?? [];
  const command = shell === "bash" && script !== undefined ? literalOf(script) : undefined;
  if (!hasCheck && command === undefined) return undefined;

  const folder = hasCheck ? startFolders.checked : startFolders.unchecked;
  return { hasCheck, command, folder } satisfies StartScript;
});

/** Returns the PATH that leads a role to the script. A role that may not connect to the object store has none. */
export function startPathOf(role: Component, layout: Installation): string | undefined {
  const script = startScriptOf(layout);
  if (script === undefined || !isMilvus(role)) return undefined;
  if (dataCheckModeOf(role, layout.deployment) === "record") return undefined;

  const written = role.variables.find(({ name }) => name === "PATH");
  return `${script.folder}:${(written && literalOf(written.value)) ?? imagePath}`;
}

/** Returns the variables that the script reads. */
export function startVariables(layout: Installation): readonly Variable[] {
  const command = startScriptOf(layout)?.command;
  return command === undefined ? [] : [{ name: commandVariable, value: command }];
}

/** Returns the volume with the script, and its mount. */
export function startVolumes(layout: Installation): Record<"volumes" | "mounts", readonly Yaml[]> {
  const script = startScriptOf(layout);
  if (script === undefined) return { volumes: [], mounts: [] };

  const sources = [configMapName(layout), ...(script.hasCheck ? [afreshName] : [])].map((name) => ({
    configMap: noted(
      { name, optional: true },
      {
        flow: true,
        ...(name === afreshName && {
          after: "only exists after you accept a refusal of the data check",
        }),
      },
    ),
  }));
  const defaultMode = noted(0o555, { after: "0555, so that the script can run" });
  return {
    volumes: [{ name: startScriptName, projected: { defaultMode, sources } }],
    mounts: [{ name: startScriptName, mountPath: script.folder, readOnly: true }],
  };
}

function configMapName({ fullName }: Installation): string {
  return `${fullName}-${startScriptName}`;
}

/** Returns the ConfigMap with the script, or nothing if Milvus starts without one. */
export function startScriptObjects(layout: Installation): readonly KubernetesObject[] {
  const script = startScriptOf(layout);
  if (script === undefined) return [];

  const { deployment, namespace, name } = layout;
  const data = {
    milvus: printWrapper(script),
    "data-check.sh": script.hasCheck
      ? checkScript(deployment, { kind: "chart", namespace })
      : undefined,
  };
  const configMap = object("ConfigMap", configMapName(layout), layout, { data });
  return withOwnerMarks(withMetadata([configMap], layout), layout, name);
}

/** It has no dollar sign before a brace, which Flux would replace. */
function printWrapper({ hasCheck, folder }: StartScript): string {
  return `#!/bin/bash
# This folder is first in the PATH, so the container starts this script instead of Milvus.
PATH=$(echo "$PATH" | sed 's|${folder}:||g')
[ "$1" = run ] || exec milvus "$@"

set -- milvus "$@"
[ -z "$${commandVariable}" ] || set -- bash -c "$${commandVariable}"
exec ${hasCheck ? `bash ${folder}/data-check.sh ` : ""}"$@"
`;
}

/** Returns what the script is for, such as `the data check`, or undefined if there is no script. */
function describeStartScript(layout: Installation): string | undefined {
  const script = startScriptOf(layout);
  return (
    script &&
    (script.hasCheck
      ? "milvusc's startup data check"
      : "the script that makes Milvus sync its writes to disk")
  );
}

/** Returns the step that must come before the pods start. */
export function startScriptSteps(layout: Installation): readonly InstallStep[] {
  const why = describeStartScript(layout);
  if (why === undefined) return [];
  return [{ label: "Before", action: applyFile(startScriptFile), why, file: startScriptFile }];
}

export function startScriptFiles(layout: Installation): readonly Artifact[] {
  const purpose = describeStartScript(layout);
  if (purpose === undefined) return [];

  const header = [
    `Contains ${purpose}, which runs before Milvus. If a pod starts without this ConfigMap, it skips the script.`,
    `Apply this file first: ${printAction(applyFile(startScriptFile), layout.context)}`,
  ];
  return [yamlFile(startScriptFile, header, startScriptObjects(layout))];
}
