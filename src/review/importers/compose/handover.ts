/** The commands that replace the services of a hand-written Compose file by ours, and the way back. */

import { composeCommand } from "../../../base/text/compose.ts";
import { listed } from "../../../base/text/lists.ts";
import { pathWord, shellWord } from "../../../base/text/shell.ts";
import { isSetIn } from "../../../view/project/env-files.ts";
import { resolvedOf } from "../../../view/value.ts";
import type { Given, View, Workload } from "../../../view/view.ts";
import { buildCommand, indented, refuse } from "../../changes/shell.ts";
import type { Step } from "../../changes/step.ts";
import type { HandoverFiles, OldFiles } from "../../import/importer.ts";
import { replacedWorkloads } from "../../import/ledger.ts";
import { configCommand, isConfigOutput, repeatOptions } from "./again.ts";
import { handoverScript, lockCommands } from "./handover-script.ts";

const ours = "compose.yaml";
const isBuilt = `grep -qs milvusc:hash ${ours}`;

const withoutCheck =
  "If milvusc's startup data check won't let Milvus start, read its log before you go back. Your old file has no " +
  "such check, and with it Milvus will DELETE any objects that aren't listed in its metadata.";

const names = (services: readonly Workload[]): string =>
  services.map(({ name }) => shellWord(name)).join(" ");

/** `down` is never used: it would stop the application, and remove the network that others are attached to. */
export function handover(before: View, after: View, files: HandoverFiles, given: Given): Step {
  const old = oldFiles(files);
  const moved = inTheWay(before, old, files);
  const aside = (name: string): string =>
    moved.includes(name) ? `before-import.${name.replace(/^\./, "")}` : name;
  // A run that was interrupted may have renamed the file already.
  const currentName = (name: string): string =>
    moved.includes(name)
      ? `"$([ -e ${aside(name)} ] && echo ${aside(name)} || echo ${name})"`
      : pathWord(name);
  const project = shellWord(resolvedOf(before.place.project) ?? "");
  const compose = (all: readonly string[]): string => composeOf(before, all);
  const [oldCompose, newCompose] = [compose(old.map(aside)), compose([ours])];
  const replaced = replacedWorkloads(before, after);
  const others = [...before.workloads, ...before.neighbours].filter(
    (one) => !replaced.includes(one) && one.count > 0,
  );

  const renamed = replaced.filter((old) => !after.workloads.some(({ name }) => name === old.name));

  const gone = listed(replaced.map(({ name }) => name));
  const build = buildCommand([files.program], { target: [before.target], out: ["."] });
  const volumes = before.stores
    .flatMap(({ disks }) => disks)
    .flatMap(({ kind, source }) => (kind === "volume" ? (resolvedOf(source) ?? []) : []));
  const commands = {
    check: [
      "# The cluster file may have been edited since the import. It must still use the data of the old files.",
      recheckCommand(before, old.map(currentName), files, given),
      ...(volumes.length > 0
        ? [
            "# The volumes must exist. Under a wrong project name, Compose would create empty ones.",
            `docker volume inspect ${[...new Set(volumes)].map(shellWord).join(" ")} >/dev/null`,
          ]
        : []),
      ...freeNames(before, after, project),
    ],
    build: [
      `# Build ${ours}${moved.length > 0 ? ", after renaming the files that would conflict with it" : ""}.`,
      ...moved.map((name) => `[ -e ${aside(name)} ] || mv ${name} ${aside(name)}`),
      ...(foreignFiles({ ...files, old }).length > 0 ? firstBuild(build) : []),
      build,
      "# This fails on a password that is missing in .env, while the old containers still run.",
      `${newCompose} config --quiet`,
    ],
    replace: [
      "# Replace the containers. Their volumes stay.",
      `${oldCompose} rm --stop --force ${names(replaced)}`,
      `${newCompose} up -d --wait`,
    ],
    back: [
      `if ${isBuilt}; then`,
      `  ${newCompose} rm --stop --force ${names(after.workloads)}`,
      `  mv ${ours} after-import.${ours}`,
      "fi",
      ...moved.map((name) => `[ ! -e ${aside(name)} ] || mv ${aside(name)} ${name}`),
      `${compose(old)} up -d ${names(replaced)}`,
    ],
  };
  const lock = lockCommands(before, "switch");
  return {
    title: "To switch",
    notes: [
      ...(files.old.length > 0
        ? []
        : [`The commands assume that the piped input came from ${old.join(" and ")}.`]),
      ...aboutFiles({ ...files, old }),
      ...aboutFileList(before, given),
      ...aboutNetworks(before, after),
      ...aboutOthers(others, renamed, oldCompose),
      ...(after.workloads.some(({ name }) => name === "data-check") ? [withoutCheck] : []),
      `After you switch, never start ${gone} from the old file, because two servers would then use the same data.`,
    ],
    summary: [
      `The script builds ${ours} from ${files.program}, and starts Milvus from that file, on the same data.`,
      ...(moved.length > 0
        ? [`It first renames ${listed(moved.map((name) => `${name} to ${aside(name)}`))}.`]
        : []),
      `Milvus will be down while the script replaces the containers of ${gone}. No volume or folder will be deleted.`,
    ],
    commands: [...lock, ...commands.check, ...commands.build, ...commands.replace],
    lockedSwitch: handoverScript(before, after, {
      ...commands,
      buildLine: build,
      folder: files.folder,
    }),
    back: {
      title: "To go back",
      summary: [
        `The script removes the new containers, and starts the old ones from ${listed(old)}.`,
      ],
      commands: [...lock, ...commands.back],
    },
  };
}

/** `old` are the names of the old files, as words of the shell. */
function recheckCommand(
  before: View,
  old: readonly string[],
  files: OldFiles,
  given: Given,
): string {
  const options = [
    ...repeatOptions(given, files, "hidden"),
    "--out",
    pathWord(files.program),
    "--check",
  ].join(" ");
  if (files.old.length > 0 || !isConfigOutput(before))
    return `milvusc import ${old.join(" ")} ${options}`;

  const compose = [composeOf(before, []), ...old].join(" -f ");
  return `${configCommand(before, compose)} | milvusc import - ${options}`;
}

export function composeOf({ place }: View, files: readonly string[]): string {
  return composeCommand({ project: resolvedOf(place.project) || undefined, files });
}

/** Standard input usually comes from the files that Compose finds by itself. */
export function oldFiles({ old, exists, mainFiles, overrides }: OldFiles): readonly string[] {
  if (old.length > 0) return old;
  return [mainFiles.find(exists) ?? "docker-compose.yml", ...overrides.filter(exists).slice(0, 1)];
}

/** The files that ours would replace or be merged with, and those that `build` would read otherwise than we did. */
function inTheWay({ stores }: View, old: readonly string[], files: HandoverFiles): string[] {
  // `build` does not know that a service which serves a store stays, with its disks.
  const hasServer = stores.some(
    ({ placement, disks }) => placement === "external" && disks.length > 0,
  );
  const isMisread = hasServer || files.hasOptions || files.old.length !== 1;
  const names = [ours, ...files.overrides, ...(isMisread ? files.mainFiles : [])];
  return [
    ...old.filter((name) => names.includes(name)),
    ...files.emitted.slice(1).filter(files.exists),
  ];
}

function freeNames(before: View, after: View, project: string): string[] {
  const added = after.workloads.filter(
    ({ name, product }) => product && !before.workloads.some((one) => one.name === name),
  );
  if (added.length === 0) return [];
  const label = "com.docker.compose";
  const services = `docker ps -a --filter label=${label}.project=${project} --format '{{.Label "${label}.service"}}'`;
  const taken = `${services} | grep -x ${added.map(({ name }) => `-e ${name}`).join(" ")}`;
  return [
    "# Another file of the project may have a service with one of the new names, which `up` would replace.",
    `if ! ${isBuilt} && ${taken}; then`,
    "  echo 'is already the name of another service in this project, so rename that service first'; exit 1",
    "fi",
  ];
}

/** Main files in the folder that were not imported, such as that of an application beside docker-compose.milvus.yml. */
function foreignFiles({ old, exists, mainFiles }: OldFiles): string[] {
  return mainFiles.filter((name) => exists(name) && !old.includes(name));
}

function firstBuild(build: string): string[] {
  const stage = "staged-import";
  return [
    `# Until ${ours} is there, \`build\` would mistake another Compose file here for the running one, and stop.`,
    `if ! ${isBuilt}; then`,
    ...indented([
      `[ ! -e ${ours} ] || ${refuse(`rename your ${ours} first`)}`,
      `${build} --stage ${stage}`,
      `cp -R ${stage}/. .`,
      `rm -r ${stage}`,
    ]),
    "fi",
  ];
}

function aboutFiles(files: OldFiles): string[] {
  const foreign = foreignFiles(files).map((name) =>
    name === ours
      ? `Rename your ${ours} first, because milvusc won't overwrite it.`
      : `Compose will read the new ${ours} instead of ${name}. From then on, ` +
        `start the services in ${name} with \`-f ${name}\`, and never pass --remove-orphans.`,
  );
  const overrides = files.overrides
    .filter((name) => files.exists(name) && !files.old.includes(name))
    .map((name) => `Rename ${name} first, or Compose will merge it into the new ${ours}.`);
  return [...foreign, ...overrides];
}

function aboutFileList({ root }: View, { load }: Given): string[] {
  const file = load?.(".env", root.at.source);
  const isSet = file && "name" in file && isSetIn(file.text, "COMPOSE_FILE");
  const advice = `After you switch, remove COMPOSE_FILE from .env, or Compose won't use ${ours}.`;
  return isSet ? [advice] : [];
}

function aboutNetworks(before: View, after: View): string[] {
  const external = ({ workloads }: View): string[] =>
    workloads.flatMap(({ networks }) =>
      networks.flatMap((one) => (one.isExternal ? one.name.text : [])),
    );
  return [...new Set(external(after))]
    .filter((name) => !external(before).includes(name))
    .map(
      (name) =>
        `Don't remove network "${name}". It has custom options, so ${ours} only joins it and won't recreate it.`,
    );
}

function aboutOthers(
  others: readonly Workload[],
  withNewNames: readonly Workload[],
  compose: string,
): string[] {
  if (others.length === 0) return [];
  const awaited = others.flatMap(({ waitsFor = [] }) => waitsFor.map(({ workload }) => workload));
  const renamed = withNewNames
    .filter(({ name }) => awaited.includes(name))
    .map(({ name, component }) => `${component} instead of ${name}`);
  return [
    "The other services stay in the old file and keep running.",
    `Start them with: ${compose} up -d --no-deps ${names(others)}`,
    "Until you move them to compose.override.yaml, Compose treats them as orphans, so don't pass --remove-orphans.",
    ...(renamed.length > 0 ? [`When you move them, use ${renamed.join(", ")} in depends_on.`] : []),
  ];
}
