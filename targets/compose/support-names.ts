/** Reports names of services, containers, profiles and volumes, and aliases, that Compose cannot use. */

import type { Component, Deployment } from "../../src/ir/schema.ts";
import {
  containerNameOf,
  defaultNames,
  hostNameOf,
  isSplit,
  type NameSetting,
  nameSettingsOf,
  serviceNames,
} from "../../src/ir/service-names.ts";
import { profileSettingsOf } from "../../src/ir/service-profiles.ts";
import {
  dataPlacesOf,
  dataSettingsOf,
  dockerAliasesOf,
  hasMovableData,
  type Place,
  settingsNamed,
  wordFor,
  wordsOf,
} from "../../src/ir/target-settings.ts";
import { lacksDevice, volumeOptionsOf } from "../../src/ir/volume-options.ts";
import type { Limits } from "../shared/support.ts";
import type { Layout } from "./layout.ts";
import { dataCheckName, isDockerName, ownName } from "./names.ts";
import type { summary } from "./summary.ts";

type ComposeLimits = Limits<typeof summary.codes>;

export const characters = "Use only letters, digits, `.`, `_` and `-`.";

/** Docker needs two characters, and a label in DNS has at most 63. */
const validName = /^[a-z0-9][\w.-]{0,61}[a-z0-9]$/i;

/** Readers know the services that milvusc adds by these names. */
const reservedName = /^(?:data-check|balancer|localhost$)|-(?:init|owner|replicas)$/i;

export function checkNames(layout: Layout, limits: ComposeLimits): void {
  for (const setting of nameSettingsOf(layout.deployment)) checkName(setting, layout, limits);
  checkAliases(layout, limits);
  checkProfiles(layout, limits);
  checkVolumeKeys(layout, limits);
  checkDataPaths(layout, limits);
  checkVolumeOptions(layout, limits);
}

function checkVolumeOptions({ deployment }: Layout, { unsupported }: ComposeLimits): void {
  const created = dataPlacesOf(deployment)
    .filter(({ source }) => source === undefined || source.kind === "volume")
    .map(({ key }) => key);
  for (const volume of volumeOptionsOf(deployment)) {
    const { path, key } = volume;
    if (!created.includes(key))
      unsupported(
        "noVolume",
        path,
        { key },
        "Use the key that you set in `data`, or the component's name if you didn't set one.",
      );
    else if (lacksDevice(volume))
      unsupported(
        "noDevice",
        path,
        { key },
        'Add a "device" option that says what to mount. For NFS, that\'s the export, as in ' +
          '`option "device" ":/data/milvus"`.',
      );
  }
}

function checkDataPaths(
  { deployment, componentByName }: Layout,
  { unsupported }: ComposeLimits,
): void {
  for (const setting of settingsNamed(deployment, "compose", "data-path")) {
    const subject = wordFor(deployment, wordsOf(setting, "component"));
    const component = componentByName.get(subject);
    if (subject === "" || (component && hasMovableData(component))) continue;

    const help =
      "Remove `data-path`. It only applies to an etcd or MinIO that has a disk and a single replica.";
    unsupported("dataPath", ["targets", "compose", `data-path:${subject}`], { subject }, help);
  }
}

function checkProfiles({ deployment }: Layout, { unsupported }: ComposeLimits): void {
  const scheduled = deployment.components.filter(({ schedule }) => schedule !== undefined);
  const reserved = [dataCheckName(deployment), ...scheduled.map(({ name }) => name)];

  // Compose turns the empty profile on if no other is chosen.
  for (const { path, names } of profileSettingsOf(deployment))
    for (const name of names.filter(Boolean))
      if (!isDockerName(name)) unsupported("name", path, { name }, characters);
      else if (reserved.includes(name))
        unsupported("reservedName", path, { name }, "Choose another name.");
}

function checkVolumeKeys({ deployment }: Layout, { unsupported }: ComposeLimits): void {
  const places = dataPlacesOf(deployment);
  for (const { path, components, keys } of dataSettingsOf(deployment)) {
    const own = places.filter(({ component }) => components.includes(component.name));
    if (keys.length > 0 && own.length > 0 && keys.length !== own.length) {
      const params = { given: String(keys.length), needed: String(own.length) };
      const order = own.map(({ name }) => name).join(", ");
      unsupported("keys", path, params, `List one key for each volume, in this order: ${order}.`);
    }
  }

  const ofHelpers = [dataCheckName(deployment), ownName("log-files", deployment)];
  for (const { key, setting, source } of places) {
    if (!setting?.keys.includes(key)) continue;

    // `shared-data-folder` reports two settings that say the same.
    const isTaken = places
      .filter((other) => other.key === key && other.source?.kind !== "folder")
      .some(
        (other) =>
          !other.setting?.keys.includes(key) ||
          JSON.stringify(other.source) !== JSON.stringify(source),
      );
    // In a mount, Compose takes one letter for a Windows drive, and a first dot for a folder.
    if (!/^\w[\w.-]+$/.test(key))
      unsupported(
        "name",
        setting.path,
        { name: key },
        `${characters} Start the name with two letters.`,
      );
    else if (isTaken || ofHelpers.includes(key))
      unsupported("takenKey", setting.path, { key }, "Give each volume its own key.");
    else if (source?.kind === "volume" && !isDockerName(knownText(source.base) ?? key))
      unsupported("name", setting.path, { name: knownText(source.base) ?? key }, characters);
  }
}

function checkName(
  { kind, path, subject, name: place }: NameSetting,
  { deployment, componentByName }: Layout,
  { unsupported }: ComposeLimits,
): void {
  const component = componentByName.get(subject);
  if (component === undefined || !isSingle(component, kind)) {
    const help = "Remove this setting. To add another host name, use `alias`.";
    unsupported("notSingle", path, { subject, kind }, help);
    return;
  }

  const name = knownText(place);
  if (name === undefined) return;

  const hosts = kind === "service" ? [name, hostNameOf(subject, deployment)] : [name];
  const rivals = hosts.flatMap((host) => findHolders(host, deployment));
  const owners = [...new Set([subject, ...rivals])];
  if (!validName.test(name)) {
    const help = "Use 2 to 63 letters and digits, with `.`, `_` or `-` between them.";
    unsupported("name", path, { name }, help);
  } else if (reservedName.test(name))
    unsupported("reservedName", path, { name }, "Choose another name.");
  else if (owners.length > 1)
    unsupported("alias", path, { name, owners: owners.join(", ") }, "Choose another name.");
}

function isSingle(component: Component, kind: NameSetting["kind"]): boolean {
  if (kind === "service") return !isSplit(component);
  return component.count === 1 && component.schedule === undefined;
}

function knownText(place: Place | undefined): string | undefined {
  if (typeof place !== "object") return place;
  return place.default ? place.default + (place.suffix ?? "") : undefined;
}

/** Returns what answers to a host name. A renamed component keeps its claim, so that two never trade their names. */
function findHolders(host: string, deployment: Deployment): readonly string[] {
  const { components, jobs, externals } = deployment;
  const isHost = (name: string | undefined): boolean => name?.toLowerCase() === host.toLowerCase();
  const listHosts = (component: Component) => [
    component.name,
    hostNameOf(component.name, deployment),
    knownText(containerNameOf(component, deployment)),
    ...serviceNames(component, deployment),
    ...component.aliases,
  ];

  return [
    ...components.filter((component) => listHosts(component).some(isHost)),
    ...jobs.filter(({ name }) => isHost(name)),
    ...externals.filter(({ addresses }) => addresses.some((address) => isHost(address.host))),
  ].map(({ name }) => name);
}

function checkAliases({ deployment }: Layout, { unsupported }: ComposeLimits): void {
  for (const { path, name, components } of dockerAliasesOf(deployment)) {
    const owners = deployment.components
      .filter((one) =>
        [one.name, ...defaultNames(one), ...one.aliases].some(
          (own) => own.toLowerCase() === name.toLowerCase(),
        ),
      )
      // An alias is for all members, so the name of one member would lead to the others too.
      .flatMap((one) =>
        components.includes(one.name) && defaultNames(one).includes(name)
          ? defaultNames(one)
          : one.name,
      );
    if (!isDockerName(name)) unsupported("name", path, { name }, characters);
    else if (owners.length > 1)
      unsupported(
        "alias",
        path,
        { name, owners: owners.join(", ") },
        "Use each host name for only one component.",
      );
  }
}

const noDisk = /^(?:tmpfs|ramfs|ram|ramdisk|memory|off|no|none|false|null|ephemeral|emptydir)$/i;

/** Reports a plain word after `data` that its author may not have meant as a folder or a volume. */
export function checkDataWords(
  { deployment }: Layout,
  { dropped, unsupported }: ComposeLimits,
): void {
  const written = (deployment.targets.compose ?? []).filter(({ name }) => name === "data");
  for (const [index, { path, subject }] of dataSettingsOf(deployment).entries()) {
    const { place: word, choice } = written[index]?.arguments ?? {};
    if (typeof word !== "string" || choice !== undefined || !/^\w+$/.test(word)) continue;

    const asFolder = `For a folder with that name, use "./${word}".`;
    if (noDisk.test(word))
      unsupported(
        "noDisk",
        path,
        { word },
        `To keep no data, set \`disk off\` for each data store. ${asFolder}`,
      );
    else if (subject === "all")
      dropped("folderWord", path, { word }, `For volumes, remove this setting. ${asFolder}`);
  }
}
