/** The commands and edits that findings suggest, for the platform that was looked at. The doctor never runs them. */

import { readStamp } from "../../../targets/shared/stamp.ts";
import { type ComposeOptions, composeCommand } from "../../base/text/compose.ts";
import { uniqueBy } from "../../base/text/lists.ts";
import { normalPath } from "../../base/text/posix-paths.ts";
import { shellWord } from "../../base/text/shell.ts";
import { fileOptions } from "../../catalog/compose-files.ts";
import { milvusDefaultGroup } from "../../catalog/milvus/groups.ts";
import { groupVariable } from "../../ir/groups.ts";
import { chooseProfiles } from "../../view/project/profiles.ts";
import { reader } from "../../view/readers/compose/reader.ts";
import { resolvedOf } from "../../view/value.ts";
import type { Container, Files } from "../cluster/observations/observations.ts";
import { isStore, type Member, type System } from "../cluster/system.ts";
import { unsafeLogMembersOf } from "./evidence/woodpecker.ts";

/**
 * What following a remedy does to containers. An edit of the files `replaces`, because it has to be applied. `compares`
 * starts only the stores, so that the doctor can compare them.
 */
export type Effect = "none" | "compares" | "starts" | "replaces";

/** One command of a remedy. `safeguard.ts` goes by the effect, and never reads the command. */
export interface RemedyStep {
  readonly command: string;
  readonly effect: Effect;
}

/** A step that neither starts nor replaces a container. */
export function plainStep(command: string): RemedyStep {
  return { command, effect: "none" };
}

/** Returns the steps as one command, which ends at its first failure. */
export function chained(steps: readonly RemedyStep[]): readonly RemedyStep[] {
  return steps.map((step, index) =>
    index < steps.length - 1 ? { ...step, command: `${step.command} &&` } : step,
  );
}

export function isKubernetes({ platform }: System): boolean {
  return platform.tool === "kubectl";
}

/** `docker`, `podman` or `kubectl`, with the options that lead to this cluster. */
export function tool(system: System): string {
  const { tool: name, context = "", isContextNamed } = system.platform;
  const option = name === "podman" ? "--connection" : "--context";
  return [
    name,
    ...(isContextNamed ? [option, shellWord(context)] : []),
    ...(isKubernetes(system) ? ["-n", shellWord(system.place ?? "default")] : []),
  ].join(" ");
}

/** A step with `docker`, `podman` or `kubectl`. */
export function toolStep(system: System, words: string, effect: Effect = "none"): RemedyStep {
  return { command: `${tool(system)} ${words}`, effect };
}

export function helmStep(system: System, ...words: readonly string[]): RemedyStep {
  const { context = "", isContextNamed } = system.platform;
  const options = [
    ...(isContextNamed ? ["--kube-context", context] : []),
    "-n",
    system.place ?? "default",
  ];
  return plainStep(["helm", ...options, ...words].map(shellWord).join(" "));
}

/** Returns the step `milvusc apply`, or undefined if that command would not work on the containers that were seen. */
export function applyProgram(system: System): RemedyStep | undefined {
  const { file, files, place, platform } = system;
  const ownPlace = resolvedOf(isKubernetes(system) ? file?.place.namespace : file?.place.project);
  const isStartedOtherwise =
    files?.ownerProject === undefined
      ? place !== ownPlace || (files?.envFiles ?? files?.includedBy) !== undefined
      : place !== files.ownerProject;
  // `apply` would take the mount of a rescued copy for a move of the data.
  if (files?.applyArguments === undefined || isStartedOtherwise || system.copied.length > 0)
    return undefined;

  const context =
    platform.isContextNamed && platform.context ? ["--context", platform.context] : [];
  const words = ["milvusc", "apply", ...files.applyArguments, ...context];
  return { command: words.map(shellWord).join(" "), effect: "replaces" };
}

/**
 * Returns the step that makes the containers what the files say: `milvusc apply` beside a program, and otherwise
 * `up -d`. Only the latter takes further words. There is no such step without a file.
 */
export function apply(system: System, ...words: readonly string[]): readonly RemedyStep[] {
  const programStep = words.length === 0 ? applyProgram(system) : undefined;
  if (programStep) return [programStep];

  const { file, files, place = "" } = system;
  if (isKubernetes(system) || file === undefined || files?.builtFrom !== undefined) return [];
  const isDefault =
    files?.main.length === 1 && reader.mainFiles?.includes(files.main[0]?.name ?? "");
  const compose = composeCommand({
    tool: tool(system),
    project: system.isPlaceNamed ? place : undefined,
    files: isDefault ? [] : file.files.map(({ source }) => source.name),
    envFiles: files?.envFiles ?? [],
    profiles: chooseProfiles(file.workloads),
    ...(files && locateApplication(files)),
  });
  return [{ command: [compose, "up -d", ...words.map(shellWord)].join(" "), effect: "replaces" }];
}

/** Without the application's files, an included one would start on other data than its override file names. */
function locateApplication({ includedBy = [], loaded }: Files): ComposeOptions {
  const names = includedBy.flatMap((path) => loaded[path]?.name ?? []);
  const [main, second] = names;
  if (main === undefined) return {};
  if (second !== undefined || fileOptions(main).length > 0) return { files: names };

  const folder = main.replace(/[\\/]?[^\\/]*$/, "");
  return { files: [], ...(folder !== "" && { folder }) };
}

export function exec(system: System, { name, pod }: Container, words: string): RemedyStep {
  const inPod = pod ? ` -c ${shellWord(pod.container)} --` : "";
  return toolStep(system, `exec ${shellWord(name)}${inPod} ${words}`);
}

export function logs(system: System, { name, pod, restarts }: Container): RemedyStep {
  const inPod = pod ? ` -c ${shellWord(pod.container)}${restarts > 0 ? " --previous" : ""}` : "";
  return toolStep(system, `logs ${shellWord(name)}${inPod}`);
}

const effectsOfVerbs = {
  stop: "none",
  pause: "none",
  start: "starts",
  restart: "starts",
  unpause: "starts",
  "delete pod": "replaces",
} as const;

export function onEach(
  system: System,
  verb: keyof typeof effectsOfVerbs,
  all: readonly Container[],
): readonly RemedyStep[] {
  const names = uniqueBy(all, ({ name }) => name).map(({ name }) => shellWord(name));
  if (names.length === 0) return [];
  return [toolStep(system, `${verb} ${names.join(" ")}`, effectsOfVerbs[verb])];
}

/**
 * Returns the step that restarts these containers. It spares a pod without an owner, which nothing would create again,
 * and a working member of a store whose restart can cut off Woodpecker's log.
 */
export function restart(system: System, all: readonly Container[]): readonly RemedyStep[] {
  const spared = unsafeLogMembersOf(system)
    .filter(({ condition }) => condition === "ready")
    .map(({ name }) => name);
  const owned = all.filter(({ name, pod }) => pod?.owner !== "Pod" && !spared.includes(name));
  return onEach(system, isKubernetes(system) ? "delete pod" : "restart", owned);
}

/** Returns the edit to make. An emitted file is not edited by hand, so its user gets the statement for the program. */
export function edit(system: System, inProgram: string, inFile: string): string {
  const step = applyProgram(system);
  if (step === undefined) return editAndBuild(system, inProgram, inFile);
  return `${inProgram} in ${findProgram(system)}, then run \`${step.command}\``;
}

/** Returns the edit for a remedy whose own commands must follow it, so that `milvusc apply` would come too early. */
export function editAndBuild(system: System, inProgram: string, inFile: string): string {
  const program = findProgram(system);
  return program === undefined ? inFile : `${inProgram} in ${program}, then rebuild`;
}

/** Returns the words for `edit` that give a container's component this setting. The program may have it already. */
export function writeSetting(system: System, member: Member, setting: string): string {
  const statement = blocksOf(system, member).reduceRight(
    (inner, head) => `${head} { ${inner} }`,
    setting,
  );
  return `set \`${statement}\` (replacing any existing value)`;
}

/** Returns `storage etcd(3)`. Without that number, a child cluster would get one member. */
export function storageHead({ file }: System, product: string): string {
  const { members = 1 } = file?.stores.find((store) => store.product === product) ?? {};
  return `storage ${product}${members > 1 ? `(${members})` : ""}`;
}

function blocksOf(system: System, member: Member): readonly string[] {
  const { component, product = component, variables } = member;
  if (isStore(member)) return [storageHead(system, product)];
  if (["prometheus", "grafana", "alertmanager"].includes(component)) return ["monitor", component];

  const group = variables[groupVariable];
  return group && group !== milvusDefaultGroup ? [`group ${group}`, component] : [component];
}

/** Returns the program's path from the current folder. The header of an emitted file has it from that file. */
function findProgram({ files }: System): string | undefined {
  const main = files?.main[0];
  if (files?.builtFrom !== undefined || main === undefined) return files?.builtFrom;

  const source = readStamp(main.text)?.source;
  if (!source?.endsWith(".mvs") || source.startsWith("/")) return source;
  return normalPath(`${main.name.replaceAll("\\", "/")}/../${source}`).replace(/^\.\//, "");
}
