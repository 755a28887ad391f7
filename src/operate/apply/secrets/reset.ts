/** Prints the commands that give a Compose project new passwords, if nobody knows the present ones. */

import { generationCommands } from "../../../../targets/compose/next-steps.ts";
import { pathWord, shellWord } from "../../../base/text/shell.ts";
import { currentText } from "../../../view/value.ts";
import { settingOf } from "../../../view/view.ts";
import { type Project, printCompose } from "../../cluster/docker/project.ts";

/** Returns the commands that generate these variables. Milvus takes a new password of root only if etcd has none. */
export function printReset(
  project: Project,
  variables: readonly string[],
  hasRoot: boolean,
): readonly string[] {
  const { built, folder } = project;
  const generation = generationCommands(variables, { folder });
  const build = built.exists("compose.yaml") ? [] : ["milvusc build"];
  const rest = hasRoot
    ? [printDeletion(project), "milvusc apply --set-root-password"]
    : ["milvusc apply"];
  return [...build, ...generation, ...rest];
}

/** It is one line, so that nothing is deleted after a step that has failed. */
function printDeletion(project: Project): string {
  const { view } = project.built;
  const etcd = view.stores.find(({ kind }) => kind === "metadata");
  const subPath = currentText(settingOf(view, "etcd.metaSubPath")) || "meta";
  const key = `${currentText(etcd?.names.prefix)}/${subPath}/root-coord/credential/users/root`;

  const compose = printCompose(project);
  const roles = view.workloads.filter(
    ({ product, isTask, count }) => product === "milvus" && !isTask && count > 0,
  );
  const stop = `${compose} stop ${roles.map(({ name }) => name).join(" ")}`;
  const deletion = `etcdctl del ${pathWord(key)}`;
  if (etcd === undefined || etcd.placement === "external") {
    const endpoints = shellWord(etcd?.addresses.map(currentText).join(",") ?? "HOST:2379");
    return `${stop} && ${deletion} --endpoints ${endpoints}`;
  }

  const wait = project.hasDockerCompose ? " --wait" : "";
  const start = `${compose} up -d${wait} ${etcd.workloads.join(" ")}`;
  // `exec` would read the next pasted line.
  const exec = (command: string): string =>
    `${compose} exec -T ${etcd.workloads[0]} ${command} </dev/null`;
  if (etcd.placement === "deployed") return [stop, start, exec(deletion)].join(" && ");

  // Embedded etcd has no etcdctl, and runs only while Milvus does. Its port depends on the settings.
  const body = shellWord(JSON.stringify({ key: Buffer.from(key).toString("base64") }));
  const request = exec(
    `curl -s localhost:2479/v3/kv/deleterange localhost:2379/v3/kv/deleterange -d ${body}`,
  );
  return [start, `${request} | grep revision`, stop].join(" && ");
}
