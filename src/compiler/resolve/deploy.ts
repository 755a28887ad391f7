/** Turns a bound cluster into a deployment (the IR), with the origin of every value. */

import type { Diagnostic, Result } from "../../base/diagnostics/diagnostic.ts";
import { compareText } from "../../base/text/lists.ts";
import type { FileKey, Span } from "../../base/text/source.ts";
import type {
  ClusterContext,
  DependencyKind,
  ExternalChoice,
  Plan,
  PlannedComponent,
  Product,
  SelectedDependency,
} from "../../catalog/catalog.ts";
import { backupStore } from "../../catalog/components/backup.ts";
import { dataNamesOf, valuesByKey } from "../../catalog/data-names.ts";
import { imageOf } from "../../catalog/images.ts";
import { functionProviders } from "../../catalog/keys/functions.ts";
import { configuredServices, proxyToObjects } from "../../catalog/keys/needs.ts";
import { keyValues } from "../../catalog/keys/values.ts";
import { loggedKeyCode } from "../../catalog/milvus/logged-key.ts";
import { autoscaledRoleSizes, defaultRoleSizes, planMilvus } from "../../catalog/milvus/milvus.ts";
import { waitsFor } from "../../catalog/processes.ts";
import { productOf } from "../../catalog/products.ts";
import type { Resolved } from "../../ir/origins.ts";
import { redirected } from "../../ir/registry.ts";
import type { Component, Connection, Deployment } from "../../ir/schema.ts";
import {
  argumentOf,
  type Body,
  enabled,
  entriesOf,
  hasWord,
  numberOf,
  textArgument,
} from "../bind/bound.ts";
import { printOwnChoices } from "../bind/not-inherited.ts";
import type { BoundCluster } from "../bind/program.ts";
import { readAfter } from "./after.ts";
import { allowances, targetSettings } from "./blocks.ts";
import { type Configured, configure, readKeys, textsByKey } from "./config/configure.ts";
import { effectiveCopies } from "./config/setting-keys.ts";
import { type BoundDependency, createContext, type DeployContext } from "./context.ts";
import { selectDependencies, toDependency } from "./dependencies.ts";
import { recordGroups } from "./groups.ts";
import { withHardeningOfImage } from "./hardening.ts";
import { recordProvider, withConfig, withIdentity } from "./implied.ts";
import { logFilesOf, withLogFiles } from "./log-files.ts";
import { planNetworks } from "./networks.ts";
import {
  backupOf,
  folderBackupOf,
  monitoring,
  monitorNames,
  monitorOf,
  receivers,
} from "./operations.ts";
import { overlay } from "./overlay.ts";
import { advertise, publish } from "./publish.ts";
import { type BoundRole, selectRoles } from "./roles.ts";
import { certificateOf, rootPassword, serverNameOf } from "./secrets.ts";
import {
  mergeSizes,
  planWorkload,
  type SizedWorkload,
  sizedProduct,
  withStandaloneDisk,
} from "./sizes.ts";
import { standbyPrefix, withStandby, wordsOfRole } from "./standby.ts";
import { withStopTimeout } from "./stop-timeout.ts";
import { withSyncedFolders, withSyncSwitches } from "./sync.ts";
import { usersOf } from "./users.ts";

export interface DeployPlan {
  /** Codes that `allow` may name. */
  readonly knownCodes: readonly string[];
  /** The keys read from the files in `config file` statements. */
  readonly fileKeys: readonly FileKey[];
  /** Ignores `registry` statements, so that images keep their upstream names. */
  readonly withoutRegistry?: boolean | undefined;
}

interface ComponentStatement {
  readonly words: Span | undefined;
  readonly settings: Body;
}

/** Returns no deployment for a template, which is a cluster that neither declares nor inherits a mode. */
export function deploy(written: BoundCluster, plan: DeployPlan): Result<Resolved | undefined> {
  const diagnostics: Diagnostic[] = [];
  const cluster = plan.withoutRegistry ? withoutRegistry(written) : written;
  const { mode, body } = cluster;
  if (mode === undefined) return { value: undefined, diagnostics };
  const context = createContext(cluster, mode, (diagnostic) => diagnostics.push(diagnostic));
  const { milvusVersion, environment, line, record, secrets } = context;
  const chosen = selectDependencies(context);
  const keys = readKeys(context, plan.fileKeys);
  const config = textsByKey(keys);
  const workload = planWorkload(context, keyValues(milvusVersion, config));
  const clusterContext = clusterContextOf(context, chosen, workload, config);
  const roles = selectRoles(context, workload, effectiveCopies(context, keys));
  const plans = planAll(context, clusterContext, chosen, roles, workload);
  const monitor = body.get("monitor");
  const statements = new Map<string, ComponentStatement | undefined>([
    ...chosen.map(({ selected, bound }) => [selected.product.name, bound] as const),
    ...roles.map(
      ({ component, bound, settings }) =>
        [component, { words: wordsOfRole(context, component, bound), settings }] as const,
    ),
    ["attu", body.get("attu")],
    ["backup", body.get("backup")],
    ...monitorNames(clusterContext.monitor).map(
      (name) => [name, monitor?.settings.get(name) ?? monitor] as const,
    ),
  ]);
  const planned = plans
    .flatMap((one) => one.components)
    .map((one) => withSyncSwitches(context, withLogFiles(context, one), chosen));
  const configured = configure(context, clusterContext, planned, keys);
  const { configuration } = configured;
  const finished = (all: readonly PlannedComponent[]) =>
    all
      .map((one) => finish(context, one, statements.get(one.group), configured))
      .map((component) => withHardeningOfImage(context, clusterContext, component));
  const running = finished(planned).map((component) =>
    withSyncedFolders(component, chosen, config),
  );
  const backup = backupOf(context, { milvusVersion, components: running, configuration });
  const backups =
    backup === undefined ? [] : [planProduct(context, { ...clusterContext, backup }, "backup")];
  const components = [...running, ...finished(backups.flatMap((one) => one.components))];
  recordGroups(context, components);
  const publications = publish(context, components);
  const configuredCluster = { milvusVersion, components, configuration };
  const values = keyValues(milvusVersion, valuesByKey(configuredCluster));
  const providers = [
    ...functionProviders(configuredCluster),
    ...configuredServices(values, components),
  ];
  for (const provider of providers) recordProvider(context, components, provider);
  const connections = [...plans, ...backups, ...providers].flatMap((one) => one.connections);
  const uploads = proxyToObjects(values, clusterContext);
  connections.push(...uploads);
  const dependencies = chosen.map(toDependency);
  const writtenWaits = [...statements].flatMap(([group, statement]) =>
    readAfter(context, group, statement?.settings, { components, dependencies }),
  );
  for (const name of ["host", "tls"] as const) record.written([name], body.get(name)?.words);
  const users = usersOf(context);
  record.writtenOr(
    ["authorization"],
    body.get("authorization")?.words ?? body.invalid?.get("authorization"),
    "`off`, because the cluster has no `authorization`",
  );
  const dataCheck = body.get("data-check");
  record.written(["dataCheck"], dataCheck?.words);
  const balancer = body.get("target:compose")?.settings.get("balancer");
  record.written(["balancerImage"], balancer?.settings.get("image")?.words);
  const ownChoices = printOwnChoices(body);
  const deployment: Deployment = {
    name: cluster.name,
    file: cluster.document.source.name.replace(/^.*[\\/]/, ""),
    mode,
    environment,
    milvusVersion,
    registries: context.registries,
    host: textArgument(body.get("host"), "host"),
    components: components.map((one) =>
      withIdentity(one, { ...clusterContext, backup }, connections),
    ),
    jobs: plans.flatMap(({ jobs }) => jobs),
    dependencies,
    dataNames: dataNamesOf(configuredCluster, dependencies),
    externals: [
      ...chosen.flatMap(({ selected }) => externalOf(selected.product.name, selected.external)),
      ...providers.map(({ external }) => external),
      ...receivers(context, clusterContext.monitor),
      ...externalOf(backupStore, backup?.store),
    ],
    connections: connections.sort(compareConnections),
    networks: planNetworks(context, components, publications, connections),
    startDependencies: plans
      .flatMap(({ startDependencies }) => startDependencies)
      .concat(waitsFor(uploads), writtenWaits)
      .sort((a, b) => compareText(a.component, b.component) || compareText(a.for, b.for)),
    publications,
    balancerImage:
      textArgument(balancer?.settings.get("image"), "image") ??
      redirected(imageOf("haproxy", line.name), context),
    secrets: [...secrets.values()].sort((a, b) => compareText(a.name, b.name)),
    authorization: clusterContext.authorization,
    rootPassword: clusterContext.rootPassword,
    ...(users && { users }),
    tls: clusterContext.tls,
    configuration,
    dataCheck: dataCheck && (hasWord(dataCheck, "off") ? "off" : "on"),
    workload: workload?.workloads[0],
    ...(workload && workload.workloads.length > 1 && { workloads: [...workload.workloads] }),
    survival: survivalOf(context),
    monitoring: monitoring(context, components, values),
    backup: backup && {
      bucket: backup.store.bucket ?? "",
      folder: cluster.name,
      region: backup.store.region,
    },
    folderBackup: folderBackupOf(context),
    logFiles: logFilesOf(context),
    allowances: allowances(context, components, plan.knownCodes),
    ...(backup && ownChoices.length > 0 && { ownChoices: [...ownChoices] }),
    targets: targetSettings(context, components),
  };
  return { value: { deployment, origins: record }, diagnostics };
}

function survivalOf({ cluster, record, report }: DeployContext): Deployment["survival"] {
  const goal = cluster.body.get("survive");
  const unit = (["process", "host", "zone"] as const).find((word) => hasWord(goal, word));
  if (goal === undefined || unit === undefined) return undefined;
  record.written(["survival"], goal.words);

  const domains = numberOf(goal, "count");
  if (domains !== 1) return { unit, domains };
  report("invalid-value", "wrong", {
    at: argumentOf(goal, "count")?.span ?? goal.words,
    params: { found: "1", expected: `at least 2 ${unit}s` },
    help: `Specify how many ${unit}s you have in total, not how many can fail.`,
  });
  return undefined;
}

function withoutRegistry(cluster: BoundCluster): BoundCluster {
  const kept = [...cluster.body].filter(([, { keyword }]) => keyword !== "registry");
  return { ...cluster, body: new Map(kept) };
}

function clusterContextOf(
  context: DeployContext,
  dependencies: readonly BoundDependency[],
  workload: SizedWorkload | undefined,
  config: ClusterContext["config"],
): ClusterContext {
  const { mode, milvusVersion, line, cluster } = context;
  const selected = (kind: DependencyKind) =>
    dependencies.find((one) => one.kind === kind)?.selected as SelectedDependency;
  const written = cluster.body.get("tls");
  const tls = (["mutual", "server"] as const).find((word) => hasWord(written, word)) ?? "off";
  const attu = enabled(cluster.body, "attu");
  return {
    cluster: cluster.name,
    mode,
    milvusVersion,
    line,
    metadata: selected("metadata"),
    objects: selected("objects"),
    queue: selected("queue"),
    authorization: hasWord(cluster.body.get("authorization"), "on"),
    rootPassword: rootPassword(context),
    tls,
    certificate:
      written === undefined || tls === "off"
        ? undefined
        : certificateOf(context, written, "clients"),
    workloads: workload?.workloads,
    serverName: tls === "off" ? undefined : serverNameOf(context),
    attuCertificate: attu?.settings.has("certificate")
      ? certificateOf(context, attu, "attu")?.secret
      : undefined,
    config,
    acceptsLoggedKey: entriesOf(cluster.body, "allow").some(
      (allow) => textArgument(allow, "code") === loggedKeyCode,
    ),
    standbyPrefix: standbyPrefix(context, config),
    monitor: monitorOf(context),
  };
}

/** Plans dependencies, then Milvus and consoles. Monitoring comes last, because it scrapes all of them. */
function planAll(
  context: DeployContext,
  clusterContext: ClusterContext,
  dependencies: readonly BoundDependency[],
  roles: readonly BoundRole[],
  workload: SizedWorkload | undefined,
): readonly Plan[] {
  const deployed = dependencies.filter(
    ({ selected }) => selected.count > 0 && selected.external === undefined,
  );
  const sizedRoles = roles.map(({ name, component, count, maxCount, settings, ...role }) => ({
    name,
    count,
    maxCount,
    resourceGroup: role.resourceGroup,
    isDefaultGroup: role.isDefaultGroup,
    sizes: mergeSizes(
      context,
      component,
      settings,
      withStandaloneDisk(context, role.sized, workload, clusterContext.objects.product),
      maxCount === undefined ? defaultRoleSizes(name) : autoscaledRoleSizes(name),
    ),
  }));
  const attu = enabled(context.cluster.body, "attu");
  const plans = [
    ...deployed.map(({ selected: { product, count }, bound }) =>
      planProduct(context, clusterContext, product.name, count, workload, bound),
    ),
    withStandby(context, planMilvus(clusterContext, sizedRoles)),
    ...(attu === undefined ? [] : [planProduct(context, clusterContext, "attu")]),
  ];
  const { monitor } = clusterContext;
  const components = plans.flatMap((one) => one.components);
  const about = { ...clusterContext, monitor: { ...monitor, components } };
  const monitors = monitorNames(monitor).map((name) =>
    planProduct(
      context,
      about,
      name,
      1,
      workload,
      context.cluster.body.get("monitor")?.settings.get(name),
    ),
  );
  return [...plans, ...monitors];
}

/** Plans a dependency, console or monitoring tool. `workload` only affects the sizes of dependencies. */
function planProduct(
  context: DeployContext,
  clusterContext: ClusterContext,
  name: string,
  count = 1,
  workload?: SizedWorkload,
  bound = context.cluster.body.get(name),
): Plan {
  const product = productOf(name) as Product;
  const sized = sizedProduct(context, workload, product, count);
  const sizes = mergeSizes(context, name, bound?.settings, sized, product.defaultSizes(count));
  return product.plan(clusterContext, count, sizes);
}

/** Applies the user's settings to a planned component. `statement` is the component's own statement, if any. */
function finish(
  context: DeployContext,
  planned: PlannedComponent,
  statement: ComponentStatement | undefined,
  configured: Configured,
): Component {
  const { record, mode, line, milvusVersion } = context;
  const source = `part of every ${mode} cluster of Milvus ${line.name} (${line.source})`;
  record.writtenOr(["components", planned.name], statement?.words, source);
  const own = overlay(context, advertise(context, planned), statement?.settings);
  const complete = withConfig(own, configured, milvusVersion);
  return withStopTimeout(context, complete, statement?.settings, configured.configuration);
}

export function compareConnections(a: Connection, b: Connection): number {
  return (
    compareText(a.from, b.from) ||
    compareText(a.to, b.to) ||
    compareText(a.endpoint ?? "", b.endpoint ?? "")
  );
}

function externalOf(name: string, external: ExternalChoice | undefined): Deployment["externals"] {
  if (external === undefined) return [];
  const addresses = external.endpoints.map(({ host, port }) => ({ host, port }));
  return [{ name, addresses, tls: external.tls, authority: external.authority }];
}
