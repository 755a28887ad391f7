/** Reports settings that Compose does not support. */

import { advising, toWrite } from "../../src/base/diagnostics/advice.ts";
import type { Diagnostic } from "../../src/base/diagnostics/diagnostic.ts";
import type { Target } from "../../src/compiler/target.ts";
import { checkScriptFormOf } from "../../src/ir/data-check.ts";
import { type ComponentValue, publicationPath, type Resolved } from "../../src/ir/origins.ts";
import { formatCpu } from "../../src/ir/quantity.ts";
import {
  accessRole,
  allowedConnections,
  isAdvertisedPort,
  isFixedPort,
  isKubernetes,
  isLoopback,
  isMilvus,
} from "../../src/ir/queries.ts";
import { manual } from "../../src/ir/schedule.ts";
import type { Component, Deployment } from "../../src/ir/schema.ts";
import {
  dataPlacesOf,
  dataSettingsOf,
  dockerLabelsOf,
  dockerNetworksOf,
} from "../../src/ir/target-settings.ts";
import { checkReach } from "../shared/reach/check.ts";
import { createLimits, type Limits } from "../shared/support.ts";
import { anyAddress } from "./attachment.ts";
import { type Layout, layOut } from "./layout.ts";
import { hostPathOf } from "./mounts.ts";
import { isDockerName, isReservedLabel } from "./names.ts";
import { reachOf } from "./reach.ts";
import { namingCompose, summary } from "./summary.ts";
import { checkJoinedHosts, checkJoinedRoles } from "./support-joins.ts";
import { characters, checkDataWords, checkNames } from "./support-names.ts";
import { checkTexts } from "./support-texts.ts";
import { isValidDefault } from "./text.ts";
import { isAnonymous } from "./volume.ts";

type ComposeLimits = Limits<typeof summary.codes>;

export const composeLimits: Pick<Target, "supports"> = { supports: checkSupport };

function checkSupport(input: Resolved): readonly Diagnostic[] {
  const layout = layOut(input.deployment);
  const limits = createLimits(summary.codes, input);
  checkLosses(layout, limits);
  checkOpenedNetworks(layout, limits);
  checkNetworks(layout, limits);
  checkSharedNetworks(layout, limits);
  checkClientNetworks(layout, limits);
  checkJoinedRoles(layout, limits);
  checkJoinedHosts(layout, limits);
  checkIpv6(layout, limits);
  checkNames(layout, limits);
  checkBrokerPorts(layout, limits);
  checkPlaces(layout, limits);
  checkDataWords(layout, limits);
  checkMounts(layout, limits);
  checkLabels(layout, limits);
  checkSchedule(layout, limits);
  checkOwnImages(layout, limits);
  checkTexts(input, limits);
  const own = limits.diagnostics.map((limit) =>
    Object.hasOwn(namingCompose, limit.variant ?? "") ? { ...limit, namesTarget: true } : limit,
  );
  return [...own, ...checkReach(input, reachOf(layout))];
}

/** A setting that Compose ignores. One diagnostic lists all components that use it. */
interface Loss {
  readonly variant: "spread" | "cpu" | "disk" | "range";
  readonly help: string | ((first: Component) => string);
  /** The container can use what the setting asks for, although Docker does not set it aside. */
  readonly isMinor?: true;
  readonly path: ComponentValue;
  readonly isLost: (component: Component) => boolean;
}

const losses: readonly Loss[] = [
  {
    variant: "spread",
    help: "Remove `spread`, or use Kubernetes to run on several hosts.",
    path: ["spread"],
    isLost: ({ spread }) => spread !== undefined,
  },
  {
    variant: "cpu",
    isMinor: true,
    help: ({ requirements: { cpu } }) =>
      `Replace it with a limit: \`cpu ..${formatCpu((cpu.limit ?? cpu.request) as number)}\`.`,
    path: ["requirements", "cpu"],
    isLost: ({ requirements: { cpu } }) => cpu.request !== undefined && cpu.request !== cpu.limit,
  },
  {
    variant: "disk",
    isMinor: true,
    help: 'To cap its space, put the data on a separate disk, as in `target compose { data all "/mnt/milvus" }`.',
    path: ["volumes"],
    isLost: ({ volumes }) => volumes.some(({ persistent }) => persistent),
  },
  {
    variant: "range",
    help: "Set a fixed number of replicas, or use Kubernetes.",
    path: ["count"],
    isLost: ({ maxCount }) => maxCount !== undefined,
  },
];

/** Reports settings that Compose ignores, but only if the user wrote them. */
function checkLosses(
  { deployment, attachments }: Layout,
  { dropped, ignored, mentioned, isWritten }: ComposeLimits,
): void {
  // In a program that is also for Kubernetes, these settings have a purpose.
  const isShared = Object.keys(deployment.targets).some(isKubernetes);
  for (const { variant, help, path, isLost, isMinor } of losses) {
    const found = deployment.components.filter(isLost).flatMap((component) => {
      const { name, group } = component;
      const places = [name, group].map((one) => ["components", one, ...path] as const);
      const at = places.find(isWritten);
      return at === undefined ? [] : [{ name, at, component }];
    });
    if (found[0] === undefined) continue;

    const components = found.map(({ name }) => name).join(", ");
    const places = found.map(({ at }) => at);
    // An unreserved core harms nobody, but a volume without a limit can fill the disk.
    const report = isShared || variant === "cpu" ? mentioned : isMinor ? ignored : dropped;
    const advice = typeof help === "string" ? help : help(found[0].component);
    report(variant, places, { components }, isShared ? undefined : advice);
  }
  const balancer = ["targets", "compose", "balancer"] as const;
  // A standalone may inherit the setting from a parent that it shares with a distributed cluster.
  if (isWritten(balancer) && attachments.served.length === 0) mentioned("noBalancer", balancer, {});
  if (deployment.dataCheck === "off" && checkScriptFormOf(deployment) === "file")
    mentioned("noCheck", ["targets", "compose", "data-check-script"], {});
  if (isShared) return;
  for (const setting of ["disk", "storage-class", "claim"])
    if (isWritten(["logFiles", setting]))
      dropped(
        "logClaim",
        ["logFiles", setting],
        { setting },
        advising`Remove this setting. If the cluster is only for Kubernetes, add ${toWrite("target k8s { }")}.`,
      );
  const remove = "Remove this setting. It only applies to Prometheus on Kubernetes.";
  const from = ["monitoring", "namespace"] as const;
  if (isWritten(from)) dropped("monitor", from, { setting: "from" }, remove);
  if (Object.keys(deployment.monitoring?.labels ?? {}).length > 0)
    dropped("monitor", ["monitoring", "labels"], { setting: "label" }, remove);
}

/** A written `internal` yields too: closing the network would cut a running cluster off from its store. */
function checkOpenedNetworks(
  { attachments, deployment, componentByName }: Layout,
  { dropped, mentioned, isWritten }: ComposeLimits,
): void {
  for (const [network, { component, external }] of attachments.opened) {
    const at = ["networks", network] as const;
    const isAsked = external === anyAddress;
    if (!isWritten(at)) {
      const help =
        "You don't need to change anything. The network allows outgoing connections, and still blocks incoming ones.";
      if (!isAsked) mentioned("opened", at, { network, component, external }, help);
      continue;
    }

    const hasOneNetwork =
      deployment.mode === "distributed" && componentByName.get(component)?.product === "milvus";
    const help = hasOneNetwork
      ? "Remove `internal`. On Compose, the Milvus roles and their data stores share one network."
      : `Add ${component} to a network that isn't internal, or remove \`internal\`.`;
    const peer = isAsked ? external : `the external service ${external}`;
    dropped("notInternal", at, { network, component, peer }, help);
  }
}

function checkNetworks({ attachments, deployment }: Layout, { unsupported }: ComposeLimits): void {
  // Report only the first component, since the other roles fail for the same reason.
  const torn = attachments.unattachable[0]?.name;
  // If two components share no network at all, `blocked-connection` or `isolated-component` reports it.
  if (torn === undefined || allowedConnections(deployment).length < deployment.connections.length)
    return;
  const home = deployment.networks.find(({ members }) => members.includes(torn));
  const peers = allowedConnections(deployment).flatMap(({ from, to }) =>
    from === torn ? to : to === torn ? from : [],
  );
  const peer = peers.find((one) => !home?.members.includes(one)) ?? "others";
  const help =
    "On Compose, a Milvus role can only join one network. Put the role and everything it " +
    "connects to on the same network.";
  const network = home?.name ?? "";
  unsupported("unattachable", ["networks", network], { component: torn, network, peer }, help);
}

function checkSharedNetworks(
  { deployment }: Layout,
  { unsupported, dropped }: ComposeLimits,
): void {
  const all = dockerNetworksOf(deployment);
  for (const { path, key, name, members } of all) {
    if (key === undefined) continue;
    if (typeof name === "string" && all.some((one) => one.key !== key && one.name === name))
      unsupported("twice", path, { name }, "Give each network its own `name`.");
    if (!isDockerName(key)) unsupported("name", path, { name: key }, characters);
    else if (members.length === 0 && !deployment.networks.some((one) => one.name === key))
      unsupported(
        "members",
        path,
        { network: key },
        `Add \`members ${accessRole(deployment)}\` inside this network's braces. If the network already exists in ` +
          "Docker, also replace `network` with `join`.",
      );
    // Compose gives this name to another project's default network.
    else if (name === undefined && key.endsWith("_default"))
      dropped(
        "newNetwork",
        path,
        { network: key },
        "To use the existing network, replace `network` with `join`.",
      );
    if (typeof name === "object" && !isValidDefault(name.default ?? ""))
      unsupported("fallback", path, { variable: name.variable });
  }
}

function checkClientNetworks({ deployment }: Layout, limits: ComposeLimits): void {
  const role = accessRole(deployment);
  for (const { path, key, members, isClientOnly } of dockerNetworksOf(deployment)) {
    if (!isClientOnly) continue;

    const network = deployment.networks.find(({ name }) => name === key)?.name;
    if (network !== undefined)
      limits.unsupported(
        "ownNetwork",
        path,
        { network },
        "Give the shared network a key that none of the cluster's `network` statements uses.",
      );
    else if (!members.includes(role))
      limits.dropped("noClientPort", path, { role }, `Add ${role} to \`members\`.`);
  }
}

/** `enable_ipv6` is not written: it recreates the network, and an engine before 27 also needs a subnet for it. */
function checkIpv6({ deployment }: Layout, { dropped }: ComposeLimits): void {
  const help =
    "Use an IPv4 address. Or set `enable_ipv6: true` on Milvus's networks in compose.override.yaml, and " +
    'add `allow unsupported-by-compose "REASON"` to the cluster file.';
  for (const { name, addresses } of deployment.externals) {
    const address = addresses.find(({ host }) => host.includes(":") && !isLoopback(host));
    if (address) dropped("ipv6", ["externals", name], { external: name, host: address.host }, help);
  }
}

/** A broker tells its clients where to connect, so it must know its one address. */
function checkBrokerPorts({ deployment }: Layout, { unsupported }: ComposeLimits): void {
  const advertised = deployment.publications.filter(isAdvertisedPort);
  for (const publication of advertised)
    if (advertised.length > 1 || !isFixedPort(publication))
      unsupported(
        "brokerPort",
        publicationPath(publication),
        { component: publication.component },
        "Use a single fixed port, without `env`.",
      );
}

function checkPlaces({ deployment }: Layout, { dropped, unsupported }: ComposeLimits): void {
  for (const { path, subject, components, isEach, sources } of dataSettingsOf(deployment)) {
    const names = dataPlacesOf(deployment).flatMap(({ component, name }) =>
      components.includes(component.name) ? name : [],
    );
    // The rules about ephemeral data report a store or a standalone instance with `disk off`.
    const hasVolumes = deployment.components.some(
      (one) =>
        components.includes(one.name) && one.volumes.length > 0 && !hasOnlyCache(one, deployment),
    );
    if (!hasVolumes)
      dropped(
        "volumes",
        path,
        { subject },
        "Remove this setting. Only data stores and a standalone instance keep their data in a volume. A Milvus " +
          "node's disk is a cache inside its container.",
      );
    else if (isEach && names.length > 0 && sources.length !== names.length) {
      const params = { given: String(sources.length), needed: String(names.length) };
      const help = `List one location for each volume, in this order: ${names.join(", ")}.`;
      unsupported("places", path, params, help);
    }
    for (const { kind, base } of sources)
      if (kind === "external" && typeof base === "string" && !isDockerName(base))
        unsupported(
          "name",
          path,
          { name: base },
          "`external` only works with the name of a volume. To use a folder, remove `external`.",
        );
  }
}

function hasOnlyCache(component: Component, { mode }: Deployment): boolean {
  const isNode = isMilvus(component) && mode === "distributed";
  return (
    isAnonymous(component) || (isNode && component.volumes.every(({ persistent }) => !persistent))
  );
}

function checkMounts({ deployment }: Layout, { dropped, unsupported }: ComposeLimits): void {
  for (const { name, mounts = [] } of deployment.components)
    for (const one of mounts)
      if (hostPathOf(one) === undefined && one.object !== undefined)
        unsupported(
          "configMap",
          ["components", name, "mounts", one.path],
          { name: one.object.name },
          'Add `from "./PATH"` to the `mount` block to mount a file or folder from the host.',
        );
  // Only a warning: such a folder may hold the data of a cluster that runs.
  for (const { path, sources } of dataSettingsOf(deployment))
    for (const { base } of sources) {
      const [suffix] = /:[zZ]$/.exec(typeof base === "string" ? base : (base.default ?? "")) ?? [];
      const choice = suffix === ":Z" ? "private" : "shared";
      const help = advising`Remove the suffix, and add ${toWrite(`selinux ${choice}`)}. If the folder already has
        data, \`milvusc build\` will show you how to move it.`;
      if (suffix !== undefined) dropped("label", path, { suffix }, help);
    }
}

function checkLabels({ deployment }: Layout, { unsupported }: ComposeLimits): void {
  for (const { path, key } of dockerLabelsOf(deployment))
    if (isReservedLabel(key)) unsupported("reserved", path, { key }, "Use another key.");
}

/** If the cluster is built for Compose, `unscheduled-backup` reports a missing `scheduler` as an error. */
function checkSchedule(
  { deployment }: Layout,
  { ignored, mentioned, isWritten }: ComposeLimits,
): void {
  const { folderBackup, components } = deployment;
  const job = components.find(({ schedule }) => schedule !== undefined);
  const scheduler = ["targets", "compose", "scheduler"] as const;
  if (((folderBackup ?? job)?.schedule ?? manual) === manual) {
    if (isWritten(scheduler)) mentioned("noSchedule", scheduler);
    return;
  }

  (isWritten(scheduler) ? mentioned : ignored)(
    "schedule",
    job === undefined ? ["folderBackup"] : ["components", job.name],
    {},
    "Run `crontab -e` on the host, and add the cron line from the generated install-milvus.txt.",
  );
}

/** `capabilities` has an origin only if another image took them: see src/compiler/resolve/hardening.ts. */
function checkOwnImages({ deployment }: Layout, { ignored, isWritten }: ComposeLimits): void {
  const pathOf = ({ name }: Component) => ["components", name, "capabilities"] as const;
  const hasVersion = ({ group }: Component): boolean =>
    deployment.dependencies.some(
      ({ kind, product }) => product === group && isWritten(["dependencies", kind, "version"]),
    );
  const unhardened = deployment.components.filter((one) => isWritten(pathOf(one)));

  const help =
    "If this version starts with both settings, you can add them yourself. See `milvusc explain compose-options`.";
  for (const store of unhardened.filter(hasVersion))
    ignored("ownVersion", pathOf(store), { store: store.group }, help);

  const found = unhardened.filter((component) => !hasVersion(component));
  if (found.length === 0) return;
  ignored(
    "ownImage",
    found.map(pathOf),
    { components: found.map(({ name }) => name).join(", ") },
    "If the image is only a mirror, use `registry` instead of `image`. Otherwise, add both settings yourself " +
      "(see `milvusc explain compose-options`).",
  );
}
