/** What the owner of a Compose file can do about a refusal, as commands that end with the next import. */

import { pathWord, shellWord } from "../../../base/text/shell.ts";
import type { Given, View, Workload } from "../../../view/view.ts";
import type { Step } from "../../changes/step.ts";
import type { Obstacle } from "../../import/draft.ts";
import type { OldFiles, Workaround } from "../../import/importer.ts";
import { configCommand, repeatOptions } from "./again.ts";
import { type Copy, copyCommands, copyFolder, copyOf, mountsFileStem } from "./copy-out.ts";
import { composeOf, oldFiles } from "./handover.ts";

export function workaround(
  view: View,
  obstacles: readonly Obstacle[],
  files: OldFiles,
  given: Given,
): Workaround {
  const old = oldFiles(files);
  const compose = composeOf(view, old);
  const [milvus] = view.workloads.filter(({ product }) => product === "milvus");
  const serviceOf = ({ workload }: Obstacle): Workload | undefined =>
    [...view.workloads, ...view.neighbours].find(({ name }) => name === workload);
  const copyFor = (one: Obstacle): Copy | undefined => {
    const service = serviceOf(one);
    return one.kind === "unsaved" && service ? copyOf(view, service, compose) : undefined;
  };
  // A store that stays in the old file needs neither a program that can run it, nor a copy of its data.
  const external = new Set(obstacles.flatMap((one) => (copyFor(one) ? [] : leftAlone(view, one))));
  const isExternal = ({ workload = "" }: Obstacle): boolean => external.has(workload);
  const copies = new Map(
    obstacles
      .filter((one) => !isExternal(one))
      .flatMap((one) => copyFor(one) ?? [])
      .map((one) => [one.service, one]),
  );
  // The output of `docker compose config` is no file to edit.
  const needsConfig = !files.isInPlace && obstacles.some(({ kind }) => kind === "unresolved");
  const helpFor = (one: Obstacle): string | undefined => {
    if (one.kind === "script") return scriptHelp(one.workload ?? "", isExternal(one));
    if (isExternal(one))
      return `With --external, "${one.workload}" stays in your file, and Milvus continues to use it.`;
    if (copies.has(one.workload ?? "")) return "Copy it to a folder, as described below.";
    if (one.kind === "unresolved")
      return needsConfig
        ? "Use the command below, which has Compose fill in the values."
        : one.help;
    return one.kind === "version" ? one.help : undefined;
  };
  const has = (kind: Obstacle["kind"]): boolean => obstacles.some((one) => one.kind === kind);
  const scripts = obstacles.filter((one) => one.kind === "script" && !isExternal(one));
  const options = [
    ...repeatOptions(
      { ...given, external: [...(given.external ?? []), ...external] },
      files,
      "VALUE",
    ),
    ...(has("version") ? ["--milvus VERSION"] : []),
    ...new Set(
      scripts.map(({ workload = "" }) => `--script-sets ${shellWord(workload)}:NAME=VALUE`),
    ),
    `--out ${pathWord(files.program)}`,
  ].join(" ");
  const flag = files.isInPlace ? " --in-place" : "";
  const importing = (names: readonly string[]): string =>
    `milvusc import ${names.map(pathWord).join(" ")} ${options}${flag}`;

  const steps: Step[] = [];
  if (has("version")) {
    const commands = [`${compose} logs ${shellWord(milvus?.name ?? "")} | grep -m 1 ' Version: '`];
    steps.push({ title: "To find out the Milvus version", commands });
  }
  let again = [importing(old)];
  let copying: Step | undefined;
  if (copies.size > 0) {
    const file = mountsFile(old, files);
    const advice = files.overrides.includes(file)
      ? ""
      : `. From then on, always pass -f ${file} too`;
    const title =
      `To copy the data out of the containers to ${copyFolder}/ (Milvus will be ` +
      `down during the copy${advice})`;
    copying = { title, commands: copyCommands(view, [...copies.values()], compose, file) };
    steps.push(copying);
    again = [importing([...old, file])];
  } else if (needsConfig) {
    const config = configCommand(view, compose);
    const isFound = old.join() === oldFiles({ ...files, old: [] }).join();
    again = isFound
      ? [`${config} | ${importing(["-"])}`]
      : [`(umask 077; ${config} >resolved.compose.yaml)`, importing(["resolved.compose.yaml"])];
  }
  const shell = needsConfig ? ", with the variables that you start Milvus with" : "";
  if (obstacles.some(helpFor) || files.needsRoot)
    steps.push({ title: `To import again${shell}`, commands: again });
  return {
    obstacles: obstacles.map((one) => ({ ...one, help: helpFor(one) ?? one.help })),
    steps,
    copying,
  };
}

/** The services that can stay in the old file, so that the obstacle no longer concerns the program. */
function leftAlone(
  { stores, neighbours }: View,
  { kind, workload = "" }: Obstacle,
): readonly string[] {
  if (kind !== "foreign" && kind !== "script" && kind !== "unsaved") return [];
  const store = stores.find(
    (one) => one.placement === "deployed" && one.workloads.includes(workload),
  );
  return store?.workloads ?? neighbours.flatMap(({ name }) => (name === workload ? name : []));
}

function scriptHelp(service: string, isStore: boolean): string {
  const flag = `--script-sets ${shellWord(service)}`;
  return isStore
    ? `With --external, "${service}" stays in your file, along with its script. To import it without the script, ` +
        `pass ${flag}.`
    : `Pass each setting or variable that the script sets, as in ${flag}:minio.bucketName=docs. If it sets none, ` +
        `pass just ${flag}.`;
}

/** Compose finds an override file by itself, so a plain `docker compose up` cannot drop the new mounts. */
function mountsFile(old: readonly string[], { mainFiles, overrides, exists }: OldFiles): string {
  const [main = "", second] = old;
  const override = main.replace(/\.ya?ml$/, ".override$&");
  if (!second && mainFiles.includes(main) && !overrides.some(exists)) return override;
  return takeFree(mountsFileStem, exists);
}

function takeFree(name: string, exists: OldFiles["exists"]): string {
  let free = `${name}.yaml`;
  for (let next = 2; exists(free); next += 1) free = `${name}-${next}.yaml`;
  return free;
}
