/** One valid cluster: its head, and statements that its version, mode and environment support. */
import * as fc from "fast-check";
import type { RoleName } from "../../src/catalog/lines.ts";
import { roles as allRoles, autoscalingRoles, isIdle } from "../../src/catalog/milvus/roles.ts";
import { hasFeature, isAtLeast } from "../../src/catalog/version.ts";
import { type Dependencies, dependencies } from "./dependencies.ts";
import { all, type Choice, type Draw, type Head, headOf, maybe, rarely } from "./facts.ts";
import {
  consoleSettings,
  healthcheck,
  logging,
  type Owner,
  roleSettings,
  sharedSettings,
} from "./settings.ts";
import {
  allow,
  authorization,
  backup,
  config,
  host,
  logFiles,
  monitor,
  registry,
  tls,
  usersFor,
  workload,
} from "./statements.ts";
import { type Company, expose, networks, publishedGroups, targetBlocks } from "./surroundings.ts";
import { type Cluster, type Entry, entry, quoted, withBlock } from "./tree.ts";
import { inTurn, oddsIn, type Turn } from "./turns.ts";

interface DesiredRole {
  readonly count: number | undefined;
  readonly settings: Draw<Owner, readonly Entry[]>;
}

const role = (turn: Turn): fc.Arbitrary<DesiredRole> =>
  fc.record({ count: rarely(fc.integer({ min: 1, max: 3 }), 2), settings: roleSettings(turn) });

/** The desired roles. Roles that this version does not have are left out later. */
const roles = (turn: Turn): fc.Arbitrary<ReadonlyMap<RoleName, DesiredRole>> =>
  fc
    .tuple(
      ...allRoles.map(({ name }) =>
        rarely(role(turn), oddsIn(turn)(name, 3)).map((choice) => [name, choice] as const),
      ),
    )
    .map(
      (desired) =>
        new Map(desired.flatMap(([name, choice]) => (choice ? [[name, choice] as const] : []))),
    );

const separate: readonly RoleName[] = ["rootcoord", "datacoord", "querycoord", "indexcoord"];

/**
 * The statements for the desired roles that this cluster supports. It gets either separate coordinators or mixcoord.
 */
function drawRoles(
  desired: ReadonlyMap<RoleName, DesiredRole>,
  head: Head & { readonly isSized: boolean },
  hasCopies = false,
): readonly Entry[] {
  const { line, mode } = head;
  const known = line.roles[mode].filter((name) => desired.has(name));
  const isMixed = known.includes("mixcoord");
  return known
    .filter((name) => !(isMixed && separate.includes(name)) && !isIdle(name, line))
    .map((name) => {
      const { count, settings } = desired.get(name) as DesiredRole;
      const most = name === "standalone" ? 1 : name.endsWith("coord") ? 2 : 3;
      const isWritten = count !== undefined && name !== "standalone" && !head.isSized;
      const range =
        count === 3 && head.onKubernetes && autoscalingRoles.includes(name) ? "..8" : "";
      const words = isWritten ? [`x${Math.min(count, most)}${range}`] : [];
      const copies = hasCopies && name === "querynode" ? [entry("copies", "2")] : [];
      return withBlock(name, words, [...settings({ ...head, component: name }), ...copies]);
    });
}

/** A group beside the other query nodes. The installers have one size for all groups, so they get none. */
function drawGroup(
  desired: DesiredRole | undefined,
  head: Head & { readonly isSized: boolean },
  written: readonly Entry[],
): readonly Entry[] {
  const hasCharts = head.targets.some((target) => target === "helm" || target === "operator");
  const isPossible = head.mode === "distributed" && hasFeature(head.milvusVersion, "queryGroups");
  const hasOthers = written.some(({ name }) => name === "querynode");
  if (desired === undefined || hasCharts || !isPossible || !hasOthers) return [];
  // Settings such as `alias` take their values from the name of the component.
  const settings = (owner: Owner) => desired.settings({ ...owner, component: "querynode-hot" });
  const nodes = drawRoles(new Map([["querynode", { ...desired, settings }]]), head);
  return [
    withBlock("group", ["hot"], [...(desired.count === 2 ? [entry("default")] : []), ...nodes]),
  ];
}

const console_: Choice<Owner> = consoleSettings.map((draw) => (owner: Owner) => [
  withBlock("attu", [], draw(owner)),
]);

/**
 * Woodpecker's keys in a shared etcd are told apart only by the prefix of the channels. With an external queue, milvusc
 * derives that from `root-path`.
 */
function channelPrefix({ metadata, queue }: Dependencies, head: Head): Entry[] {
  if (metadata?.place !== "external" || queue?.place === "external") return [];
  const section = hasFeature(head.milvusVersion, "channelSection") ? "msgChannel" : "common";
  return [entry(`${section}.chanNamePrefix.cluster`, quoted(`of-${head.name}`))];
}

/** All roles of a cluster, including default ones. */
function roleGroups({ line, mode }: Head, written: readonly Entry[]): readonly string[] {
  const names = new Set([...line.defaultRoles[mode], ...written.map(({ name }) => name)]);
  const isMixed = written.some(({ name }) => name === "mixcoord");
  const isSeparate = written.some(({ name }) => separate.includes(name as RoleName));
  // One separate coordinator brings in the others.
  if (isSeparate)
    for (const name of line.roles[mode])
      if (separate.includes(name) && name !== "indexcoord") names.add(name);
  // The mixcoord of Milvus 2.2 does not include indexcoord.
  const isInMixcoord = (name) =>
    separate.includes(name) && (name !== "indexcoord" || isIdle(name, line));
  return [...names].filter(
    (name) => !(isMixed && isInMixcoord(name)) && !(isSeparate && name === "mixcoord"),
  );
}

function deployedOf(chosen: Dependencies, head: Head): ReadonlyMap<string, number> {
  const { metadata, objects, queue } = chosen;
  const byDefault = head.line.defaultQueue[head.mode];
  const found = new Map<string, number>();
  const add = (dependency: Dependencies["queue"], name: string) => {
    if (dependency === undefined) {
      if (["etcd", "minio", "pulsar", "kafka"].includes(name)) found.set(name, 1);
    } else if (dependency.place === "deployed")
      found.set(dependency.product.name, dependency.count);
  };
  add(metadata, "etcd");
  add(objects, "minio");
  add(queue, byDefault);
  return found;
}

function desiredIn(turn: Turn) {
  const odds = oddsIn(turn);
  const has = (word: string) => turn.words.includes(word);
  // A workload leaves no room for sizes, and TLS may leave none for a backup.
  const unless = (word: string, choice) => (has(word) ? fc.constant(() => []) : choice);
  return fc.record({
    roles: roles(turn),
    group: rarely(role(turn), odds("group", 3)),
    dependencies: dependencies(turn),
    workload: unless("memory", maybe(workload, odds("workload", 4))),
    console: maybe(console_, odds("attu", 2)),
    monitor: maybe(monitor, odds("monitor", 4)),
    backup: maybe(backup, odds("backup", 4)),
    once: all(
      maybe(healthcheck, odds("healthcheck", 3)),
      maybe(logging, odds("logging", 3)),
      maybe(registry, odds("registry", 5)),
      maybe(logFiles, odds("log-files", 5)),
      maybe(host, odds("host", 4)),
      unless("backup", maybe(tls, odds("tls", 3))),
    ),
    config: maybe(config, odds("config", 2)),
    authorization: maybe(authorization, odds("authorization", 2)),
    productionLogins: authorization,
    expose: expose(odds("expose", 2)),
    networks: maybe(networks, odds("network", 2)),
    targets: targetBlocks,
    allow: maybe(allow, odds("allow", 4)),
    shared: maybe(sharedSettings, odds("roles", 4)),
    off: rarely(fc.constantFrom("attu", "monitor", "backup"), 5),
    isUnchecked: rarely(fc.constant(true), odds("data-check", 8)),
  });
}

export function clusterNamed(name: string): fc.Arbitrary<Cluster> {
  return inTurn((turn) => clusterIn(turn, name));
}

export function clusterIn(turn: Turn, name: string): fc.Arbitrary<Cluster> {
  return fc.tuple(headOf(name, turn), desiredIn(turn)).map(([head, choice]): Cluster => {
    const size = choice.workload(head);
    const sized = { ...head, isSized: size.length > 0 };
    const chosen = choice.dependencies(sized);
    const group = turn.words.includes("copies") ? undefined : choice.group;
    // A workload gives each copy its nodes.
    const hasCopies = sized.isSized && !group && isAtLeast(head.milvusVersion, "2.4.7");
    const written = drawRoles(choice.roles, sized, hasCopies);
    const console = choice.console({ ...sized, component: "attu" });
    const monitors = choice.monitor(head);
    const deployed = deployedOf(chosen, head);
    const keys = [...choice.config(head), ...channelPrefix(chosen, head)];
    const general = [
      ...choice.once(head),
      ...(keys.length > 0 ? [withBlock("config", [], keys)] : []),
      ...(turn.words.includes("root-path") ? [entry("root-path", `of-${name}`)] : []),
    ];
    // milvus-backup has no client certificate for `tls mutual`, and cannot read the disk of Milvus. Charts have no port
    // for REST with TLS.
    const hasCharts = head.targets.some((target) => target === "helm" || target === "operator");
    const mayBackUp =
      hasFeature(head.milvusVersion, "backup") &&
      chosen.objects?.place !== "inside" &&
      general.every(
        ({ name: word, items }) =>
          word !== "tls" ||
          items[0]?.values[0] === "off" ||
          (items[0]?.values[0] === "server" && !hasCharts),
      );
    const backups = mayBackUp ? choice.backup(head) : [];
    const groups = [
      ...roleGroups(head, written),
      ...deployed.keys(),
      ...(monitors.length > 0 ? ["prometheus", "grafana"] : []),
      ...[...console, ...backups].map((one) => one.name),
    ];
    const several = new Set(
      sized.isSized
        ? head.line.roles[head.mode]
        : written.flatMap(({ name, items }) =>
            /^x[2-9]/.test(items[0]?.values[0] ?? "") ? [name] : [],
          ),
    );
    const hasConsole = console.length > 0;
    const hasTls = general.some(
      ({ name: word, items }) => word === "tls" && items[0]?.values[0] !== "off",
    );
    const company: Company = { ...head, groups, deployed, several, hasConsole, hasTls };
    const exposed = choice.expose(company);
    const published = publishedGroups(exposed, head);
    const isClosed = exposed.some(({ items }) => items[0]?.values[1] === "off");
    const logins =
      head.environment === "production" ? choice.productionLogins : choice.authorization;
    const shared = choice.shared({ ...sized, component: "roles" });
    const isOff = [...console, ...monitors, ...backups].every((one) => one.name !== choice.off);
    const [login, targets] = [logins(head), choice.targets(company)];
    // A way in from outside needs a choice of authorization.
    const hasWayIn = /"name":"(?:service|ingress|gateway|expose)"/.test(
      JSON.stringify([targets, exposed]),
    );
    const entries = [
      ...(head.written === undefined ? [] : [entry("milvus", head.written)]),
      ...(head.environment === "development" ? [] : [entry("environment", head.environment)]),
      ...size,
      ...written,
      ...drawGroup(group, sized, written),
      ...(shared.length > 0 ? [withBlock("roles", [], shared)] : []),
      ...(choice.isUnchecked && head.environment !== "production"
        ? [entry("data-check", "off")]
        : []),
      // A random cluster meets no goal. test/advice/survival draws those that do.
      ...(choice.isUnchecked ? [entry("survive", "off")] : []),
      // `tuning small` gives each platform its own health checks. test/cli/init.test.ts compares them.
      ...(choice.isUnchecked ? [entry("tuning", "off")] : []),
      ...(choice.off && isOff ? [entry(choice.off, "off")] : []),
      ...Object.values(chosen).map((dependency) => dependency.entry),
      ...console,
      ...monitors,
      ...backups,
      ...exposed,
      ...choice.networks({ ...company, published, isClosed }),
      ...general,
      ...(login.length === 0 && hasWayIn ? [entry("authorization", "off")] : login),
      ...choice.allow(company),
      ...(backups.length > 0 ? withScheduler(targets) : targets),
    ];
    return { name, mode: head.mode, entries: [...entries, ...usersFor(entries, head)] };
  });
}

/** Returns the `target` statements with what a scheduled backup needs on Compose. */
function withScheduler(targets: readonly Entry[]): readonly Entry[] {
  const compose = targets.find(({ items }) => items[0]?.values[0] === "compose");
  // `out` has to stay the last setting, because `splitTarget` relies on that.
  const settings = [entry("scheduler", "crontab"), ...(compose?.items[0]?.block ?? [])];
  return [
    withBlock("target", ["compose"], settings),
    ...targets.filter((other) => other !== compose),
  ];
}
