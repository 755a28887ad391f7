/** What a user does after a build: set variables, start, connect. */

import { printIgnoring, untrackingCaveat } from "../../src/base/text/gitignore.ts";
import { pathWord, toolText } from "../../src/base/text/shell.ts";
import { envFileOf, fileOptions, mainNames } from "../../src/catalog/compose-files.ts";
import type { Written } from "../../src/compiler/target.ts";
import type { Resolved } from "../../src/ir/origins.ts";
import { accessRole, isBalanced, isMilvus, publishedEndpoint } from "../../src/ir/queries.ts";
import { entrancesTo, type ReachTable } from "../../src/ir/reach.ts";
import { manual } from "../../src/ir/schedule.ts";
import type { Component, Deployment, Publication } from "../../src/ir/schema.ts";
import { serviceOf } from "../../src/ir/service-names.ts";
import { profilesOf } from "../../src/ir/service-profiles.ts";
import { contextOf } from "../../src/ir/target-settings.ts";
import { printRandomValues } from "../shared/random-values.ts";
import { admissionAdvice, clientsText, loginText, outboundText } from "../shared/reach/lines.ts";
import { composeUp, printAction, stepsPath } from "../shared/steps.ts";
import { sharedName } from "./hosts.ts";
import { type Layout, layOut } from "./layout.ts";
import { hostPathOf } from "./mounts.ts";
import { ownName } from "./names.ts";
import { reachOf } from "./reach.ts";
import { secretFileSource } from "./text.ts";

/** A later build only names what is missing, the command that applies the change, and addresses that have changed. */
export function nextSteps({ deployment }: Resolved, written: Written): readonly string[] {
  const layout = layOut(deployment);
  const generated = selectUnset(generatedVariables(layout), written);
  const missing = [...untrackingSteps(generated, written), ...listMissingInputs(layout, written)];
  const { includedBy, applyCommand } = written;
  const folder =
    includedBy === undefined ? written.folder : includedBy.replace(/\/?[^/]*$/, "") || ".";
  const enter = folder === "." ? "" : `cd ${pathWord(folder)} && `;
  const up = enter + printUp(deployment, includedBy);
  const apply = applyCommand === undefined ? [] : [`Run:      ${applyCommand}`];
  const generation = `generate the passwords (see ${stepsPath(written.folder)}), then run`;
  const [first, ...rest] = generated.length === 0 ? [up] : [generation, up];
  const start = [
    ...apply,
    apply.length > 0 ? `By hand:  ${first}` : `Start:    ${first}`,
    ...rest.map((command) => `          ${command}`),
  ];
  if (!written.isFirst)
    return [
      ...missing,
      ...(written.isRoutineChange ? start : apply),
      ...cronSteps(deployment, written),
      ...(written.hasNewAddress ? addresses(layout, reachOf(layout, written.project)) : []),
    ];

  const beside =
    "          To start Milvus from the Compose file in the parent folder, see `milvusc explain application`.";
  const hasNeighbour =
    includedBy === undefined && mainNames.some((name) => written.exists(`../${name}`));

  const table = reachOf(layout, written.project);
  const outbound = outboundText(table, deployment);
  return [
    ...missing,
    ...start,
    ...(hasNeighbour ? [beside] : []),
    ...cronSteps(deployment, written),
    ...addresses(layout, table),
    ...firewallNotes(deployment, table),
    ...(outbound === undefined ? [] : [`Note:     ${outbound}`]),
  ];
}

/** Compose has no scheduler, so a scheduled backup doesn't run until the user installs its cron line. */
function cronSteps({ folderBackup, components }: Deployment, written: Written): readonly string[] {
  const schedules = [folderBackup, ...components].map((one) => one?.schedule ?? manual);
  if (schedules.every((schedule) => schedule === manual)) return [];
  return [`Backups:  only run once you've added the cron line from ${stepsPath(written.folder)}`];
}

/** docs.docker.com/engine/network/packet-filtering-firewalls */
function firewallNotes({ authorization, tls }: Deployment, table: ReachTable): readonly string[] {
  const entrances = entrancesTo(table, table.client.name, table.client.port);
  const isOpen = entrances.some(({ from }) => from.kind === "anybody");
  if (!isOpen || authorization || tls === "mutual") return [];
  return [
    "Note:     Docker bypasses ufw, so ufw won't protect the published port. See `milvusc explain linux-server`.",
  ];
}

/** Returns the options without which Compose leaves a Milvus behind a profile alone. */
export function profileWords(deployment: Deployment): readonly string[] {
  const profile = profilesOf(accessRole(deployment), deployment).find(Boolean);
  return profile === undefined ? [] : ["--profile", profile];
}

/** Returns the command that starts the cluster, from the folder of its own or of the including file. */
export function printUp(deployment: Deployment, includer?: string): string {
  const options = [...fileOptions(includer), ...profileWords(deployment)];
  return printAction(
    [...composeUp.slice(0, 2), ...options, ...composeUp.slice(2)],
    contextOf(deployment, "compose"),
  );
}

/** Returns what the file on standard output needs. */
export function prerequisites({ deployment }: Resolved): readonly string[] {
  const layout = layOut(deployment);
  const names = [...requiredVariables(layout), ...generatedVariables(layout)];
  const empty: Folder = { folder: ".", isSet: () => false, exists: () => false };
  const needs = [
    ...(names.length === 0 ? [] : [`Set ${names.join(", ")} in .env`]),
    ...fileSteps(deployment, empty),
  ];
  return needs.map((need) => `Before: ${need}`);
}

type Folder = Pick<Written, "folder" | "includedBy" | "isSet" | "exists">;

/** Returns a sentence for the variables, and one for the files, that the user has yet to provide. */
export function listMissingInputs(layout: Layout, folder: Folder): readonly string[] {
  return [...variableSteps(layout, folder), ...fileSteps(layout.deployment, folder)];
}

/** The variables that the user must set. */
export function requiredVariables({ secretVariables }: Layout): readonly string[] {
  return secretVariables.used.flatMap(({ name, isNeeded, isGenerated }) =>
    isNeeded && !isGenerated ? name : [],
  );
}

/** Returns the variables whose values `apply` creates. */
export function generatedVariables({ secretVariables }: Layout): readonly string[] {
  return secretVariables.used.flatMap(({ name, isGenerated }) => (isGenerated ? name : []));
}

/** Returns the commands that add random values to `.env`. A second run replaces none of them. */
export function generationCommands(
  names: readonly string[],
  place: Pick<Written, "folder">,
): readonly string[] {
  if (names.length === 0) return [];

  const file = pathWord(shown(".env", place));
  return [
    `echo >>${file} && chmod 600 ${file} && ${printIgnoring(shown(".env", place))}`,
    `${printRandomValues(names, `grep -q "^[^#]*$name=." ${file}`)} >>${file}`,
  ];
}

/** A line in .gitignore does not keep a tracked file out of the next commit. */
function untrackingSteps(generated: readonly string[], written: Written): readonly string[] {
  const file = envFileOf(shown("compose.yaml", written), written.includedBy);
  if (generated.length === 0 || !written.isTracked(file)) return [];

  return [
    `First:    git rm --cached ${pathWord(file)}  # otherwise Git would commit the generated passwords`,
    `          # ${untrackingCaveat}`,
  ];
}

function selectUnset(names: readonly string[], { isSet }: Folder): readonly string[] {
  return names.filter((name) => !isSet(name));
}

function variableSteps(layout: Layout, written: Folder): readonly string[] {
  const names = selectUnset(requiredVariables(layout), written);
  if (names.length === 0) return [];
  const file = envFileOf(shown("compose.yaml", written), written.includedBy);
  const example = shown(".env.example", written);
  // `apply` refuses before it writes any file.
  if (!written.exists(".env.example")) return [`Set ${names.join(", ")} in ${file}`];

  // A copy would overwrite the values of an application.
  return written.includedBy !== undefined || written.exists(".env")
    ? [`Add ${names.join(", ")} to ${file} (see ${example} for an example)`]
    : [`Copy ${example} to ${file} and set ${names.join(", ")}`];
}

function fileSteps({ components }: Deployment, written: Folder): readonly string[] {
  const files = components.flatMap(({ secretFiles, mounts = [] }) => [
    ...secretFiles.map(({ secret, key }) => secretFileSource(secret, key).file),
    // Other paths may be those of the machine that runs the cluster.
    ...mounts.flatMap((one) => hostPathOf(one) ?? []).filter((path) => path.startsWith(".")),
  ]);
  const missing = [...new Set(files)].filter((file) => !written.exists(file));
  if (missing.length === 0) return [];
  return [`Create ${missing.map((file) => shown(file, written)).join(", ")}`];
}

/** A path from the Compose file, as seen from where the build ran. */
function shown(path: string, { folder }: Pick<Written, "folder">): string {
  const plain = path.replace(/^\.\//, "");
  return folder === "." ? plain : `${folder}/${plain}`;
}

function addresses(layout: Layout, table: ReachTable): readonly string[] {
  const { deployment, componentByName } = layout;
  const { publications, authorization, tls } = deployment;
  const scheme = tls === "off" ? "http" : "https";
  const login = `${loginText(deployment)}${authorization ? " (log in as root)" : ""}`;
  const hasWebUi = !deployment.configuration.settings.some(
    ({ key, value }) => key === "common.security.managementMetricsOnly" && String(value) === "true",
  );
  const published = publications.flatMap((one) => {
    const component = componentByName.get(one.component) as Component;
    const place = `${hostOf(one)}:${one.port || "PORT"}`;
    if (component.group === accessRole(deployment) && one.endpoint === "metrics")
      return hasWebUi
        ? `Open:     http://${place}/webui/ (the web UI, in Milvus 2.5 and later) or /metrics`
        : `Open:     http://${place}/metrics`;
    if (!isMilvus(component) || one.endpoint === "metrics")
      return publishedEndpoint(deployment, one).appProtocol === "http"
        ? `Open:     http://${place} (${component.group}.${one.endpoint})`
        : [];
    const { port } = publishedEndpoint(deployment, one);
    const isOpen = entrancesTo(table, one.component, port).some(
      ({ from }) => from.kind === "anybody",
    );
    const remark = ` from this machine${isOpen ? " and from other hosts" : ""}, ${login}`;
    return `${one.endpoint === "rest" ? "REST:   " : "Connect:"}  ${scheme}://${place}${remark}`;
  });
  const access = componentByName.get(accessRole(deployment)) as Component;
  const url = (network: string) =>
    `${scheme}://${sharedName(access, network, layout)}:${access.endpoints[0]?.port}`;
  const shared = entrancesTo(table, table.client.name, table.client.port)
    .flatMap(({ from }) => (from.kind === "network" ? from.name : []))
    .map((name) => `Connect:  ${url(name)} from containers on network "${name}", ${login}`);
  const lines = [...new Set([...published, ...shared, ...portLines(layout)])].sort();

  // An override file can publish a port that the program does not.
  const clients = clientsText(table);
  const isUnsaid = clients !== undefined && !lines.some((line) => line.startsWith("Connect:"));
  const all = isUnsaid ? [`Connect:  ${clients}, ${login}`, ...lines] : lines;

  const advice = admissionAdvice(table, deployment);
  const end = all.findLastIndex((line) => line.startsWith("Connect:")) + 1;
  return advice === undefined ? all : all.toSpliced(end, 0, `          ${advice}`);
}

/** Returns how to find each host port that the program does not fix. */
function portLines(layout: Layout): readonly string[] {
  const { deployment } = layout;
  const docker = toolText("docker", contextOf(deployment, "compose"));
  return deployment.publications.flatMap((publication) => {
    const { component, port, variable } = publication;
    if (port !== 0)
      return variable === undefined
        ? []
        : `Port:     ${port} by default; set ${variable} to use another port`;

    const service = isBalanced(deployment, publication)
      ? ownName("balancer", deployment)
      : serviceOf(component, deployment);
    return `Port:     Docker picks PORT at startup. To see it, run \`${docker} compose ps ${service}\`.`;
  });
}

function hostOf({ address = "0.0.0.0" }: Publication): string {
  if (address === "0.0.0.0") return "127.0.0.1";
  return /^\[?::\]?$/.test(address) ? "[::1]" : address;
}
