import { remove } from "../../../compiler/passes/fixes.ts";
import { milvusComponents } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import type { Component } from "../../../ir/schema.ts";
import { systemBundle } from "../../../ir/trust.ts";

/** Milvus' program and its defaults (build/docker/milvus/ubuntu22.04/Dockerfile). */
const ofImage = ["/milvus/bin/milvus", "/milvus/lib", "/milvus/configs/milvus.yaml"];
const settingsFile = /^\/milvus\/configs\/(?:milvus|default|user)\.yaml$/;

export const conflictingMount = defineRule({
  code: "conflicting-mount",
  severity: "error",
  summary: "a `mount` hides files that Milvus needs",
  why: "Milvus would start without its data, its certificates or the settings from the cluster file.",
  help: 'Mount your files at a different path, such as "/milvus/dicts".',
  source: "docs.docker.com/engine/storage/bind-mounts, bind-mounting over existing data",
  messages: {
    hides: message`the mount at "${"path"}" conflicts with "${"other"}", which Milvus needs`,
    written: message`the mount at "${"path"}" is read-only, but Milvus needs to write to "${"other"}"`,
    settings: message`mounting "${"path"}" would change Milvus settings without milvusc being able to check them`,
  },
  examples: {
    wrong: 'standalone { mount "/milvus/configs" { from "./configs" } }',
    right: 'standalone { mount "/milvus/dicts" { from "./dicts" } }',
  },
  check({ deployment, report }) {
    for (const component of milvusComponents(deployment))
      for (const { path } of component.mounts ?? []) {
        const at = ["components", component.name, "mounts", path] as const;
        const fixes = [remove("the setting")];
        const other = collisionOf(path, component);
        const written = component.confinement.writable?.find((one) => isWithin(one.path, path));
        if (settingsFile.test(path))
          report("settings", {
            at,
            params: { path },
            why: "The file could move the data or open ports, and none of milvusc's checks would notice.",
            help: 'Add `config file "FILE"` to the cluster instead of this `mount`.',
          });
        else if (other !== undefined) report("hides", { at, params: { path, other }, fixes });
        else if (written !== undefined)
          report("written", {
            at,
            params: { path, other: written.path },
            why: "Milvus won't be able to write its files there.",
            help: "Remove the `mount`. milvusc already provides a writable folder at this path.",
            fixes,
          });
      }
  },
  yaml: {
    via: "never",
    reason: "It checks the `mount` setting, which only exists in cluster files.",
  },
});

function isWithin(inner: string, outer: string): boolean {
  return `${inner}/`.startsWith(`${outer}/`);
}

/** Nothing can be mounted below a read-only folder, and a mount below the data folder hides a part of the data. */
function collisionOf(
  path: string,
  { volumes, secretFiles, mounts = [] }: Component,
): string | undefined {
  const folders = [
    "/var/lib/milvus",
    "/data-check",
    ...volumes.map((one) => one.path),
    ...secretFiles.map((one) =>
      one.path === systemBundle ? one.path : one.path.slice(0, one.path.lastIndexOf("/")),
    ),
  ];
  return (
    ofImage.find((one) => isWithin(one, path)) ??
    folders.find((one) => isWithin(one, path) || isWithin(path, one)) ??
    mounts.map((one) => one.path).find((one) => one !== path && isWithin(path, one))
  );
}
