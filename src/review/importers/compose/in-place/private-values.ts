/** What a colleague's own `.env` and override file may say, which no import can see. */

import { listed } from "../../../../base/text/lists.ts";
import { isWithin } from "../../../../base/text/posix-paths.ts";
import { normalizeKey } from "../../../../catalog/configuration.ts";
import { credentialVariables } from "../../../../catalog/products.ts";
import { entriesAt, itemsAt, textAt } from "../../../../view/node.ts";
import { bindsFolder } from "../../../../view/readers/compose/mounts.ts";
import { currentText, variableNamesOf } from "../../../../view/value.ts";
import type { Workload } from "../../../../view/view.ts";
import type { Obstacle } from "../../../import/draft.ts";
import type { EditRequest } from "../../../import/importer.ts";
import { replacedWorkloads, successorOf } from "../../../import/ledger.ts";
import { folderVariablesOf } from "../../../import/proven.ts";
import { viaScript } from "./obstacles.ts";

function variablesIn(value: unknown): readonly string[] {
  const text = JSON.stringify(value).replaceAll("$$", "");
  return [...new Set(text.match(/(?<=\$\{?)[A-Za-z_]\w*/g))];
}

/** Returns the variables of the old services that the emitted file does not read. */
function droppedVariables({ before, after }: EditRequest): readonly string[] {
  const kept = variablesIn(after.root.value);
  const old = replacedWorkloads(before, after).flatMap(({ node, mounts, networks }) => [
    node?.value,
    mounts.map(({ source }) => source.text),
    networks.map(({ name }) => name.text),
  ]);
  const ofProject = variableNamesOf(before.place.project);
  return variablesIn(old).filter((name) => !kept.includes(name) && !ofProject.includes(name));
}

/** Returns an obstacle for each value of this checkout that would decide for all others. */
export function privateValues(request: EditRequest): Obstacle[] {
  const { before, after, files, given, program } = request;
  const envFile = given.load?.(".env", before.root.at.source);
  const kept = [...variablesIn(after.root.value), ...variableNamesOf(before.place.project)];

  const ofData = before.stores.flatMap(({ product, placement, names, addresses, disks }) => {
    const places = placement === "external" ? addresses : disks.map(({ source }) => source);
    return [...Object.values(names), ...places].flatMap((value) => {
      const { at } = value;
      const variables =
        at && at.source === envFile
          ? [at.source.text.slice(at.start, at.end)]
          : variablesIn(value.text);
      return variables
        .filter((name) => !kept.includes(name))
        .map((name) => ({
          what:
            `${name} determines where ${product} stores its data, ` +
            "and the cluster file would hard-code its current value",
          span: at,
          help: `If all checkouts use the same value, replace the variable with that value. ${viaScript}`,
        }));
    });
  });
  if (!files.checkout.isTracked(files.old[0] ?? "")) return ofData;

  const variables = before.workloads.flatMap((service) => [...service.variables.values()]);
  const [ignored] = [...before.settings.values(), ...variables]
    .flatMap(({ at, value }) => [at ?? [], value.at ?? []].flat())
    .filter((span) => span.source !== envFile && program.covers(span))
    .filter(({ source }) => files.checkout.isIgnored(source));
  if (ignored === undefined) return ofData;

  const what =
    "Git ignores this file, but its values would be copied into the cluster file, which you commit";
  const help =
    "Set these values under `environment`, using variables from .env. Or move all passwords out of the file, " +
    "and let Git track it.";
  return [...ofData, { what, span: ignored, help }];
}

/** Returns what the edit changes for such files. It stands in the report, and as a comment at the `include`. */
export function listCaveats(request: EditRequest): readonly string[] {
  const { before, after, folder } = request;
  const ofDevices = entriesAt(after.root, "volumes")
    .filter(([, volume]) => bindsFolder(volume))
    .flatMap(([, volume]) => variablesIn(textAt(volume, "driver_opts", "device") ?? ""))
    .filter((name) => name !== "PWD" && name !== "HOME");
  const dropped = droppedVariables(request);
  return [
    ...[...new Set([...folderVariablesOf(before), ...ofDevices])].map(
      (name) => `a relative path in ${name} is now resolved from ${folder}/, so make it absolute`,
    ),
    ...(dropped.length > 0 ? [`Milvus and its data stores no longer read ${listed(dropped)}`] : []),
    ...replacedWorkloads(before, after).flatMap((old) =>
      caveatsOf(old, successorOf(old, before, after)),
    ),
  ];
}

function caveatsOf(old: Workload, now: Workload | undefined): readonly string[] {
  const { name, product, variables, mounts, node } = old;
  const renamed = credentialVariables(product).flatMap(([newer = "", older = ""]) =>
    variables.has(older) && !variables.has(newer) ? newer : [],
  );
  const oldKeys = product === "milvus" ? [...variables.keys()].map(normalizeKey) : [];
  const respelled = [...(now?.variables.keys() ?? [])].filter(
    (variable) => !variables.has(variable) && oldKeys.includes(normalizeKey(variable)),
  );
  const moved = mounts.flatMap(({ source, path }) => {
    const successor = now?.mounts.find((mount) =>
      isWithin(currentText(mount.source), currentText(source)),
    );
    const isKept = now?.mounts.some((mount) => mount.path === path);
    return successor && !isKept
      ? `an override file must mount the data of ${name} at ${successor.path}, not ${path}`
      : [];
  });
  const envFiles = itemsAt(node, "env_file").flatMap(
    (item) => textAt(item) ?? textAt(item, "path") ?? [],
  );

  return [
    ...moved,
    ...(respelled.length > 0
      ? [`an override file must use the spelling ${listed(respelled)}`]
      : []),
    ...(renamed.length > 0
      ? [`an override file must set the credentials of ${name} with ${listed(renamed)}`]
      : []),
    ...(envFiles.length > 0
      ? [
          `${name} only receives the variables that the cluster file lists, not everything in ${listed(envFiles)}`,
        ]
      : []),
  ];
}
