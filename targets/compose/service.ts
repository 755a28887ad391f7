/** Builds the Compose services for components, jobs and one-off helpers. */

import { contentHash } from "../../src/base/text/hash.ts";
import { nonEmpty, noted, type Yaml } from "../../src/compiler/artifact.ts";
import { isChecked, isCheckedStore } from "../../src/ir/data-check.ts";
import { formatDuration } from "../../src/ir/quantity.ts";
import { isMilvus, storeComponents } from "../../src/ir/queries.ts";
import type {
  Component,
  Job,
  SettingsFile,
  StartDependency,
  Template,
  Variable,
} from "../../src/ir/schema.ts";
import {
  containerLabel,
  containerNameOf,
  defaultName,
  hostNameOf,
  isSplit,
  serviceLabel,
  serviceNames,
  serviceOf,
} from "../../src/ir/service-names.ts";
import { mayStartWithout, profilesOf } from "../../src/ir/service-profiles.ts";
import { restartOf } from "../../src/ir/target-settings.ts";
import { withRemark } from "../shared/remarks.ts";
import { settingsText } from "../shared/settings-file.ts";
import { isOnForeignNetwork } from "./attachment.ts";
import { backupVariables } from "./backup.ts";
import {
  deploy,
  healthcheck,
  list,
  logging,
  privileges,
  profileList,
  scale,
  waitFor,
  writtenLabels,
} from "./container.ts";
import { dataCheckVariables } from "./data-check.ts";
import { withComponentLabels, withPlainLabels } from "./hosts.ts";
import type { Layout } from "./layout.ts";
import { fileMounts, usesComposeSecrets } from "./mounts.ts";
import { checksumLabel, configName, ownName } from "./names.ts";
import { directPorts, extraHosts, serviceNetworks } from "./network.ts";
import { proxyExceptions } from "./proxy.ts";
import {
  milvusSettings,
  proof,
  refusingWords,
  textVariable,
  writingWords,
} from "./settings-files.ts";
import { type Fields, fieldsOf, type Service, stopSecondsOf } from "./shared.ts";
import { literal, type Member, renderPlace, renderText, secretMounts } from "./text.ts";
import { commandWithDataPath, logFolderWords, mountsToChown, volumes } from "./volume.ts";

export function componentServices(component: Component, layout: Layout): Service[] {
  const owner = ownerService(component, layout);
  const members = serviceNames(component, layout.deployment).map((name, member) => ({
    name,
    fields: memberService(component, member, layout, owner?.name),
    runs: component,
    group: isSplit(component) ? component.name : component.product,
    ...(isSplit(component) && member === 0 ? { before: membersComment(component) } : {}),
  }));
  return owner === undefined ? members : [owner, ...members];
}

function membersComment({ name, count, volumes: all }: Component): string {
  const own = all.some(({ persistent }) => persistent) ? "name and data" : "name";
  return `${count} replicas, each with its own ${own}. The alias "${name}" resolves to all running replicas.`;
}

function memberService(
  component: Component,
  member: number,
  layout: Layout,
  owner: string | undefined,
): Fields {
  const name = defaultName(component, member);
  const containerName = containerNameOf(component, layout.deployment);
  const reader = { name, number: member, component: component.name };
  const runsAlways = component.schedule === undefined;
  const settings = isMilvus(component) ? milvusSettings(layout.deployment) : undefined;
  return fieldsOf({
    image: literal(component.image),
    container_name: containerName && renderPlace(containerName),
    profiles: profileList(
      runsAlways ? profilesOf(component.name, layout.deployment) : [component.name],
    ),
    hostname: component.identity === "members" ? hostNameOf(name, layout.deployment) : undefined,
    scale: scale(component),
    init: component.needsInit ? true : undefined,
    restart: runsAlways
      ? (restartOf(layout.deployment) ?? component.restart)
      : noted("no", { quote: true }),
    ...privileges(component),
    entrypoint: refusingWords(component) ?? texts(component.entrypoint, reader, layout),
    command: texts(
      [
        ...writingWords(settings),
        ...logFolderWords(component, layout),
        ...commandWithDataPath(component, layout),
      ],
      reader,
      layout,
    ),
    environment: environment(
      [
        ...component.variables,
        ...dataCheckVariables(component, layout),
        ...backupVariables(component, layout.deployment),
      ],
      reader,
      layout,
      [
        ...proxyExceptions(component, layout),
        ...(settings === undefined ? [] : [textVariable(settings)]),
      ],
    ),
    configs: nonEmpty(
      settingsPaths(component, layout).map((path) => ({
        source: configName(path),
        target: literal(path),
      })),
    ),
    labels: labels(component, layout),
    secrets: usesComposeSecrets(layout.deployment) ? secretMounts(component) : undefined,
    volumes: nonEmpty([
      ...volumes(component, member, layout),
      ...fileMounts(component, layout.deployment),
    ]),
    ports: directPorts(component, layout),
    networks: serviceNetworks(component, name, layout),
    extra_hosts: extraHosts(component, layout),
    depends_on: runsAlways
      ? dependsOn(component.name, listWaits(component, layout), layout, owner)
      : undefined,
    healthcheck: runsAlways ? healthcheck(component.health, layout.deployment) : undefined,
    stop_grace_period: formatDuration(stopSecondsOf(component)),
    deploy: deploy(component),
    logging: logging(component.logging),
  });
}

function labels(component: Component, layout: Layout): Yaml {
  const all = new Map(writtenLabels([component], layout.deployment));
  const checksum = configurationChecksum(component, layout);
  if (checksum !== undefined) all.set(checksumLabel, checksum);

  const service = serviceOf(component.name, layout.deployment);
  const container = containerNameOf(component, layout.deployment);
  if (service !== component.name) all.set(serviceLabel, service);
  if (container !== undefined) all.set(containerLabel, renderPlace(container));
  return nonEmpty(all);
}

/** Without this hash in a label, Compose would keep the old container when `configs` change. */
function configurationChecksum(component: Component, layout: Layout): string | undefined {
  const { file, settings } = layout.deployment.configuration;
  const { files } = component;
  if (files !== undefined)
    return contentHash(files.map((one) => settingsContent(one, component, layout)).join());
  if (!isMilvus(component) || file === undefined) return undefined;
  return contentHash(JSON.stringify(settings));
}

function settingsPaths(component: Component, { deployment }: Layout): readonly string[] {
  const { file } = deployment.configuration;
  const own = (component.files ?? []).map(({ path }) => path);
  if (refusingWords(component) !== undefined) own.push(proof.path);
  return isMilvus(component) && file !== undefined ? [file, ...own] : own;
}

export function settingsContent(file: SettingsFile, component: Component, layout: Layout): string {
  const { name, monitoring } = layout.deployment;
  const reader = { name: component.name, number: 0, component: component.name };
  const hasAliases =
    typeof file.content === "object" && isOnForeignNetwork(component.name, layout.attachments);
  const labelled = withComponentLabels(file.content, layout.deployment);
  const content = hasAliases ? withPlainLabels(labelled, name) : labelled;

  return settingsText({ ...file, content } as SettingsFile, {
    render: (text) => renderText(text, reader, layout),
    monitoring,
    cluster: { name },
  });
}

/** A job runs once; other services wait until it has finished. */
export function jobService(job: Job, layout: Layout): Service {
  const component = layout.componentByName.get(job.component) as Component;
  const reader = { name: job.name, number: 0, component: job.component };
  return {
    name: job.name,
    before: "Runs once each time the cluster starts. It is safe to run again.",
    fields: fieldsOf({
      image: literal(component.image),
      profiles: profileList(profilesOf(job.name, layout.deployment)),
      restart: noted("no", { quote: true }),
      ...privileges({ ...component, unconfined: false }),
      command: texts(job.command, reader, layout),
      environment: environment(job.variables, reader, layout, proxyExceptions(component, layout)),
      networks: noted(layout.attachments.networksOf.get(job.component) ?? [], { flow: true }),
      depends_on: dependsOn(
        job.name,
        layout.deployment.startDependencies.filter((wait) => wait.component === job.name),
        layout,
      ),
      logging: logging(component.logging),
    }),
  };
}

/**
 * Returns what a component waits for. All Milvus roles share their derived waits, so that one `depends_on` list serves
 * them. They do not if a store has an `after`: the wait of another role could then close a cycle.
 */
export function listWaits(component: Component, layout: Layout): readonly StartDependency[] {
  const waits = layout.deployment.startDependencies;
  const findWaiter = (wait: StartDependency) => layout.componentByName.get(wait.component);
  const stores = storeComponents(layout.deployment);
  const hasWaitingStore = waits.some(
    (wait) => wait.isWritten && stores.some(({ name }) => name === wait.component),
  );

  const isShared = (wait: StartDependency): boolean =>
    !wait.isWritten &&
    !hasWaitingStore &&
    [component, findWaiter(wait)].every(
      (one) => one?.identity === "replicas" && one.product === component.product,
    );
  return waits.filter((wait) => wait.component === component.name || isShared(wait));
}

/** Builds `depends_on`. A dependency on `etcd(3)` expands to `etcd-0`, `etcd-1` and `etcd-2`. */
function dependsOn(
  waiter: string,
  waits: readonly StartDependency[],
  layout: Layout,
  owner?: string,
): Yaml {
  const conditions = new Map<string, Yaml>();
  if (owner !== undefined) conditions.set(owner, waitFor("service_completed_successfully"));

  const profiles = profilesOf(waiter, layout.deployment);
  for (const wait of waits) {
    const mayBeOff = mayStartWithout(profiles, profilesOf(wait.for, layout.deployment));
    for (const service of waitedFor(wait, layout))
      conditions.set(
        service,
        wait.until === "ready"
          ? waitFor("service_healthy", restartsWith(wait, layout), mayBeOff)
          : waitFor("service_completed_successfully", undefined, mayBeOff),
      );
  }
  return nonEmpty(conditions);
}

/** `up` would otherwise replace a store under a running Milvus, past the data check. */
function restartsWith(wait: StartDependency, layout: Layout): true | undefined {
  const { deployment, componentByName } = layout;
  const [client, store] = [wait.component, wait.for].map((name) => componentByName.get(name));
  const isGuarded =
    client && store && isChecked(client, deployment) && isCheckedStore(store, deployment);
  return isGuarded || undefined;
}

function waitedFor(
  wait: StartDependency,
  { componentByName, deployment }: Layout,
): readonly string[] {
  const component = componentByName.get(wait.for);
  return component === undefined ? [wait.for] : serviceNames(component, deployment);
}

function texts(all: readonly Template[] | undefined, reader: Member, layout: Layout): Yaml {
  return all?.length ? list(all.map((text) => renderText(text, reader, layout))) : undefined;
}

function environment(
  variables: readonly Variable[],
  reader: Member,
  layout: Layout,
  added: readonly (readonly [string, Yaml])[],
): Yaml {
  const own = variables.map(
    ({ name, value }) => [name, withRemark(name, renderText(value, reader, layout))] as const,
  );
  return nonEmpty(new Map<string, Yaml>([...own, ...added]));
}

/** Runs once to make data folders writable for an image that does not run as root. */
function ownerService(component: Component, layout: Layout): Service | undefined {
  const { name, user, image } = component;
  const mounts = mountsToChown(component, layout);
  if (user === undefined || mounts.size === 0) return undefined;
  return {
    name: ownName(`${name}-owner`, layout.deployment),
    before: `Runs once to make ${user.uid}:${user.gid}, the user that ${name} runs as, the owner of the data.`,
    fields: fieldsOf({
      image: literal(image),
      profiles: profileList(profilesOf(name, layout.deployment)),
      user: noted("0:0", { quote: true }),
      restart: noted("no", { quote: true }),
      ...privileges({ capabilities: ["CHOWN", "DAC_OVERRIDE"] }),
      entrypoint: list(["chown", "-R", `${user.uid}:${user.gid}`, ...mounts.keys()]),
      volumes: [...mounts.values()],
      network_mode: "none",
      logging: logging(component.logging),
    }),
  };
}
