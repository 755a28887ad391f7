/** Reports settings that Kubernetes does not support. Shared by the k8s, Helm and operator targets. */

import { advising, toWrite } from "../../../src/base/diagnostics/advice.ts";
import type { Diagnostic } from "../../../src/base/diagnostics/diagnostic.ts";
import { gitOpsOf } from "../../../src/ir/gitops.ts";
import type { IrPath, Resolved } from "../../../src/ir/origins.ts";
import { hasParentChart } from "../../../src/ir/own-values.ts";
import {
  componentsByName,
  isAdvertisedPort,
  isFixedPort,
  isLoopback,
} from "../../../src/ir/queries.ts";
import type { ReachTable } from "../../../src/ir/reach.ts";
import type { Deployment } from "../../../src/ir/schema.ts";
import { checkReach } from "../reach/check.ts";
import { checkClients } from "../reach/clients.ts";
import { checkScraping } from "../reach/scraping.ts";
import { createLimits, environmentUses } from "../support.ts";
import { type SharedLimits, sharedCodes } from "./codes.ts";
import { checkPartialEffects } from "./effects/partial-effects.ts";
import type { Layout } from "./layout.ts";
import { checkLogFiles } from "./log-files.ts";
import { checkMounts } from "./mounts.ts";
import { isAbout, type KubernetesObject } from "./objects.ts";
import { isGpuNode } from "./pod.ts";
import { isServiceName } from "./services.ts";
import { checkAccess } from "./support-access.ts";
import { hasClaims } from "./volumes.ts";

/** Pass `emitted` if the target writes all objects itself, to check that `annotate` and `label` match one. */
export function checkShared(
  input: Resolved,
  layout: Layout,
  table: ReachTable,
  emitted?: () => readonly KubernetesObject[],
): readonly Diagnostic[] {
  const { target, deployment } = layout;
  const limits = createLimits(sharedCodes, input);
  // In a program that is also built for Compose, these settings are no mistake.
  const isShared = "compose" in deployment.targets;
  const forCompose = isShared ? { ...limits, dropped: limits.mentioned } : limits;
  // Lost alerts still need a remedy.
  checkMonitors(
    input.deployment,
    deployment,
    isShared ? { ...limits, dropped: limits.ignored } : limits,
  );
  checkComponents(deployment, forCompose);
  checkNetworks(deployment, forCompose);
  checkHostPorts(input.deployment, deployment, forCompose);
  checkInternal(layout, table, limits);
  checkBackupFolder(deployment, limits);
  // Only Compose can read the user's environment variables.
  for (const { variable, at } of environmentUses(deployment, target, input)) {
    const help =
      `Replace \`env ${variable}\` with the value itself. For a password or key, replace it with ` +
      '`secret "NAME"`, and create a Kubernetes Secret with that name.';
    limits.unsupported("environment", at, { variable }, help);
  }
  const [user] = deployment.users ?? [];
  if (user && (gitOpsOf(deployment, target) || hasParentChart(deployment, target))) {
    const help = "Remove the `user` statements, and create those users with a Milvus client.";
    limits.unsupported("users", ["users", user.name], {}, help);
  }
  checkMounts(deployment, target, limits);
  checkAccess(layout, table, limits);
  checkClients({ input, layout, table, limits });
  checkStorageClasses(layout, limits);
  checkLabels(layout, limits);
  checkLogFiles(layout, limits, forCompose);
  // Only a note: a child without GPUs cannot remove what it inherits.
  if (layout.options.choiceOf("spare-gpu") === "on" && !deployment.components.some(isGpuNode))
    limits.mentioned("noGpu", layout.options.pathOf("spare-gpu"), {}, "Remove this setting.");
  if (emitted !== undefined) checkMetadata(layout, emitted, limits);
  if (emitted !== undefined) checkObjectNames(layout, emitted, limits);
  return [
    ...limits.diagnostics,
    ...checkReach(input, table),
    ...checkScraping(input, layout, table),
    ...checkPartialEffects(input, layout, emitted),
  ];
}

function checkObjectNames(
  { deployment }: Layout,
  emitted: () => readonly KubernetesObject[],
  { unsupported, isWritten }: SharedLimits,
): void {
  const byName = Map.groupBy(emitted(), ({ kind, metadata }) => `${kind} "${metadata.name}"`);
  for (const [object, [first, second]] of byName) {
    if (first === undefined || second === undefined) continue;
    const alias = deployment.components
      .map(({ name }): IrPath => ["components", name, "aliases", first.metadata.name])
      .find(isWritten);
    const help = alias ? "Choose another alias." : "Rename the cluster or the group.";
    unsupported("sameName", alias ?? [], { object }, help);
  }
}

function checkStorageClasses({ deployment, target }: Layout, limits: SharedLimits): void {
  for (const block of new Set(["k8s", target]))
    for (const { name, arguments: given } of deployment.targets[block] ?? []) {
      const names = [given.component].flat();
      const named = deployment.components.filter((one) => names.includes(one.name));
      if (name !== "storage-class" || named.some(hasClaims)) continue;
      for (const component of named.flatMap((one) => [one.name, one.group])) {
        const at = ["targets", block, `storage-class:${component}`] as const;
        const help = `Set \`disk\` for ${component}, such as \`disk 100Gi\`, or remove this setting.`;
        if (limits.isWritten(at)) limits.dropped("noClaim", at, { component }, help);
      }
    }
}

function checkLabels({ options }: Layout, { unsupported, isWritten }: SharedLimits): void {
  const help = "Use another key, such as one that starts with your own domain.";
  for (const { field, key, at } of options.metadata)
    if (field === "labels" && key.startsWith("app.kubernetes.io/"))
      unsupported("label", at.find(isWritten) ?? ["targets"], { key }, help);
}

/** Objects that a smaller child loses. It cannot remove the annotations that it inherits, so they are no error. */
const optionalKinds: Readonly<Record<string, string>> = {
  cronjob: "`backup`",
  horizontalpodautoscaler: "a range of replicas",
  poddisruptionbudget: "more than one pod",
  podmonitor: "`monitor`",
  prometheusrule: "`monitor`",
};

/** Reports `annotate` and `label` settings that match no object. */
function checkMetadata(
  layout: Layout,
  emitted: () => readonly KubernetesObject[],
  limits: SharedLimits,
): void {
  const { unsupported, dropped, isWritten } = limits;
  const { target, options } = layout;
  const { metadata } = options;
  const objects = metadata.length === 0 ? [] : emitted();
  for (const added of metadata) {
    const { components, kind, at } = added;
    const place = at.find(isWritten) ?? ["targets"];
    const all = layout.deployment.components.filter(({ name }) => components.includes(name));
    const isKnown = kind === "pod" || objects.some((object) => isAbout(added, object, layout));
    if (isKnown || all.length === 0) continue;
    const groups = [...new Set(all.map(({ group }) => group))];
    const owner =
      all.length === layout.deployment.components.length ? "" : ` for ${groups.join(", ")}`;
    const right = ["deployment", "statefulset"].find((one) =>
      objects.some((object) => isAbout({ ...added, kind: one }, object, layout)),
    );
    const help =
      right !== undefined
        ? `Use \`${right}\` or \`pod\` instead.`
        : "Choose another kind of object, such as `pod`.";
    const needed = optionalKinds[kind];
    if (needed === undefined) unsupported("object", place, { target, kind, owner }, help);
    else
      dropped(
        "object",
        place,
        { target, kind, owner },
        `That object is only generated with ${needed}.`,
      );
  }
}

function checkComponents({ components }: Deployment, { unsupported, dropped }: SharedLimits): void {
  for (const { name, aliases, requirements, logging, schedule = "" } of components) {
    if (/[\s,-]0*7\S*\s*$/.test(schedule))
      unsupported("sunday", ["components", name, "schedule"], {}, "Use 0 or `sun` for Sunday.");
    for (const alias of aliases.filter((one) => !isServiceName(one))) {
      const help = "Use only lower-case letters, digits and `-`, and start with a letter.";
      unsupported("alias", ["components", name, "aliases"], { alias }, help);
    }
    if (requirements.gpu !== undefined && "devices" in requirements.gpu) {
      const help = "Specify the number of GPUs instead, such as `gpu 1`.";
      const at = ["components", name, "requirements", "gpu"] as const;
      unsupported("devices", at, { component: name }, help);
    }
    if (logging.maxSize !== undefined || logging.maxFile !== undefined)
      dropped(
        "logging",
        ["components", name, "logging"],
        {},
        "Set `containerLogMaxSize` in the kubelet configuration instead.",
      );
  }
}

/** Without a `target` block, `check` assumes Compose, and would ask for the setting again. */
const eitherPlatform =
  "Then add `target k8s { }`. If the cluster is only for Compose, keep the setting and add `target compose { }`.";

/** Reports settings for the built-in monitoring stack, which is not deployed on Kubernetes. */
function checkMonitors(
  whole: Deployment,
  deployed: Deployment,
  { dropped, isWritten }: SharedLimits,
): void {
  for (const { name: component } of whole.components.filter(({ hostOnly }) => hostOnly)) {
    const paths: readonly IrPath[] = [
      ["components", component, "image"],
      ["components", component, "requirements", "cpu"],
      ["components", component, "requirements", "memory"],
      ["components", component, "stopSeconds"],
      ["startDependencies", component],
    ];
    const written = paths.filter(isWritten);
    if (written.length > 0)
      dropped(
        "monitor",
        written,
        { component },
        `Change this setting in your existing ${component} instead.`,
      );
  }
  for (const { component, endpoint } of whole.publications)
    if (!componentsByName(deployed).has(component))
      dropped(
        "monitor",
        ["publications", `${component}.${endpoint}`],
        { component },
        `Remove this \`expose\`, and use your existing installation instead. ${eitherPlatform}`,
      );
  for (const external of whole.externals)
    if (!deployed.externals.includes(external))
      dropped(
        "alert",
        ["externals", external.name],
        {},
        `Add a receiver to that Alertmanager instead. ${eitherPlatform}`,
      );
}

/** Only Compose has a port from a variable, a random one, or several for one endpoint. */
function checkHostPorts(whole: Deployment, deployed: Deployment, limits: SharedLimits): void {
  for (const { component, endpoint, port } of deployed.publications) {
    const written = whole.publications.filter(
      (other) => other.component === component && other.endpoint === endpoint,
    );
    if (written.length <= 1 && written.every(isFixedPort)) continue;

    const name = `${component}.${endpoint}`;
    const report = written.some(isAdvertisedPort) ? limits.unsupported : limits.dropped;
    report("hostPort", ["publications", name], { endpoint: name, port }, "Specify only that port.");
  }
}

function checkNetworks(
  { publications, networks }: Deployment,
  { unsupported, dropped }: SharedLimits,
): void {
  for (const { component, endpoint, address } of publications) {
    if (address === undefined || isLoopback(address)) continue;
    const name = `${component}.${endpoint}`;
    const help =
      "Specify only the port. To control who can reach it, use `clients` and `service` in the `target k8s` block.";
    unsupported("address", ["publications", name], { endpoint: name, address }, help);
  }
  for (const { name, mtuBytes } of networks)
    if (mtuBytes !== undefined)
      dropped(
        "mtu",
        ["networks", name, "mtuBytes"],
        { network: name },
        "Set the MTU in your cluster's network plugin instead.",
      );
}

/** Only Docker has one machine with a folder for backups. */
function checkBackupFolder(deployment: Deployment, { unsupported }: SharedLimits): void {
  const folder = deployment.folderBackup?.folder;
  if (folder !== undefined) {
    const help =
      "Back up to an object store with `to s3 ENDPOINT { bucket BUCKET; credentials secret NAME }`, " +
      "or only build this " +
      "cluster with `--target compose`.";
    unsupported("folder", ["folderBackup", "folder"], { folder }, help);
  }
}

function checkInternal({ options }: Layout, table: ReachTable, limits: SharedLimits): void {
  const remedy = options.hasPolicies
    ? "Add the components that make such connections to a network that isn't internal"
    : advising`Set ${toWrite("network-policies on")}`;
  for (const { name: network, openedBecause: reason } of table.networks) {
    const at = ["networks", network] as const;
    if (reason !== undefined && limits.isWritten(at))
      limits.dropped(
        "notInternal",
        at,
        { network, reason },
        advising`${remedy}, or remove \`internal\`.`,
      );
  }
}
