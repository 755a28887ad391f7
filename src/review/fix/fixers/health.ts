import { probesOf } from "../../../advice/yaml-rules/containers/probes.ts";
import { listeningOf } from "../../../advice/yaml-rules/listening.ts";
import type { LintContext } from "../../../advice/yaml-rules/rule.ts";
import { namesOf, serversOf } from "../../../advice/yaml-rules/view-queries.ts";
import { invariant } from "../../../base/diagnostics/diagnostic.ts";
import { etcdHealth } from "../../../catalog/components/etcd.ts";
import {
  checkByRelease,
  checkWithCurlOrClient,
  minioHealth,
} from "../../../catalog/components/minio.ts";
import { originOf } from "../../../catalog/image-traits.ts";
import { isReleaseAtLeast, releaseOf } from "../../../catalog/images.ts";
import { milvusHealth } from "../../../catalog/milvus/milvus.ts";
import { metricsPort } from "../../../catalog/milvus/roles.ts";
import { objectPort } from "../../../catalog/stores/object-stores.ts";
import { hasRelease } from "../../../catalog/stores/store-releases.ts";
import { stableVersion } from "../../../catalog/version.ts";
import { parseDuration } from "../../../ir/quantity.ts";
import type { Health } from "../../../ir/schema.ts";
import { etcdOption, flagOf } from "../../../view/cluster/commands.ts";
import { get, itemsAt, textAt, type YamlNode } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import { settingOf, type View, type Workload } from "../../../view/view.ts";
import { addEntries, listToMap, noCaution, Unfixable } from "../editor.ts";
import {
  documentsOf,
  type FieldEdit,
  type Fixer,
  findLayer,
  layersOf,
  refuseSwarm,
  serviceEdit,
  setEntries,
} from "../fixer.ts";

/** Returns the catalog's health check, if the image has its tool and the server listens where it asks. */
function workingHealthOf(context: LintContext, server: Workload): Health {
  const { name, node, variables } = server;
  const image = currentText(server.image);
  const origin = get(node, "build") ? undefined : originOf(image);
  const isAtLeast = (release: string): boolean => isReleaseAtLeast(releaseOf(image), release);
  const option = (variable: string): string => currentText(variables.get(variable)?.value);
  const listening = listeningOf(context, server);

  const onlyIf = (isReachable: boolean | undefined, health: Health): Health => {
    const isProxied =
      variables.has("http_proxy") && !/localhost/.test(option("no_proxy") || option("NO_PROXY"));
    if (listening && isReachable && !isProxied) return health;
    throw new Unfixable(
      `the standard health check may not be able to reach "${name}", due to its address, TLS or start script`,
    );
  };

  // Milvus' images have curl from 2.2 on, and etcdctl speaks version 3 by default from 3.4 on.
  if (origin === "milvus" && isAtLeast("2.2"))
    return onlyIf(listening?.other.includes(metricsPort), milvusHealth(stableVersion));

  if (origin === "etcd" && isAtLeast("3.4")) {
    const urls = currentText(etcdOption(server, "listen-client-urls"));
    const isUsual = /http:\/\/(?:0\.0\.0\.0|127\.0\.0\.1|localhost):2379\b/.test(urls);
    const hasOwnClient = option("ETCDCTL_API") === "2" || variables.has("ETCDCTL_ENDPOINTS");
    const needsLogin = /true/i.test(currentText(settingOf(context.view, "etcd.auth.enabled")));
    return onlyIf(isUsual && !hasOwnClient && !needsLogin, etcdHealth(image));
  }

  if (origin === "minio") {
    const address = currentText(flagOf(server, "address")) || option("MINIO_ADDRESS");
    const isUsual = ["", `:${objectPort}`, `0.0.0.0:${objectPort}`].includes(address);
    const startsServer = server.command.some(({ text }) => /\bserver\b/.test(text));
    const hasTls =
      /true/i.test(currentText(settingOf(context.view, "minio.useSSL"))) ||
      server.mounts.some(({ path }) => path.includes("certs"));
    // Behind `latest` or a variable, the host may have any release.
    const isPinned = server.image?.kind === "known" && hasRelease(image);
    return onlyIf(
      startsServer && isUsual && !hasTls,
      minioHealth(isPinned ? checkByRelease(image) : checkWithCurlOrClient),
    );
  }

  throw new Unfixable(
    `milvusc doesn't know a health check that works with the image for "${name}"`,
    noCaution,
  );
}

export function workingTestOf(context: LintContext, server: Workload): readonly string[] {
  const { inside } = workingHealthOf(context, server);
  if (inside.kind === "shell") return ["CMD-SHELL", inside.line];

  invariant(inside.kind === "exec", "a check inside a container is a command");
  return ["CMD", ...inside.command];
}

function addHealthCheck(context: LintContext, server: Workload): FieldEdit {
  if (
    layersOf(context.view, server).some((layer) => layer.fields?.has("healthcheck")) ||
    get(server.node, "healthcheck")
  )
    throw new Unfixable(`the health check for "${server.name}" is explicitly turned off`);

  const health = workingHealthOf(context, server);
  const healthcheck = {
    test: workingTestOf(context, server),
    interval: `${health.intervalSeconds}s`,
    timeout: `${health.timeoutSeconds}s`,
    retries: health.retries,
    start_period: `${health.startSeconds}s`,
  };

  // The check belongs to the image, so an override file that names another image gets it.
  const layer = findLayer(context.view, server, (written) => get(written, "image"));
  return serviceEdit(server, "healthcheck", layer.at, addEntries(layer, { healthcheck }));
}

function setInHealthCheck(
  view: View,
  server: Workload,
  key: string,
  value: string | number | readonly string[],
): FieldEdit {
  const checks = layersOf(view, server).flatMap((layer) => get(layer, "healthcheck") ?? []);
  const check = checks.findLast((written) => get(written, key)) ?? checks.at(-1);
  if (check === undefined)
    throw new Unfixable(`"${server.name}" inherits its health check`, noCaution);

  const { at } = get(check, key) ?? check;
  return serviceEdit(server, "healthcheck", at, ...setEntries(check, { [key]: value }));
}

/** Without `start_period`, or before release 25, Docker waits one interval for the first check. So would Milvus. */
const awaitedSeconds = 5;

/** Whoever writes a longer interval wants few checks. */
const longestShortenedSeconds = 60;

function secondsOf({ node }: Workload, key: string, standard: number): number | undefined {
  const written = textAt(node, "healthcheck", key);
  return written === undefined ? standard : parseDuration(written);
}

/** Returns the keys of a health check that delay its first answer. Only Docker 25 and later have `start_interval`. */
export function findSlowIntervals(server: Workload): readonly string[] {
  const keys = get(server.node, "healthcheck", "start_interval")
    ? ["start_interval", ...(secondsOf(server, "start_period", 0) ? [] : ["interval"])]
    : ["interval"];

  // Whoever sets the variable decides. A new interval would also need other retries.
  const isVariable = (key: string): boolean =>
    textAt(server.node, "healthcheck", key)?.includes("$") === true;
  return keys
    .filter((key) => !isVariable(key) && !(key === "interval" && isVariable("retries")))
    .filter((key) => (secondsOf(server, key, 30) || Infinity) > awaitedSeconds);
}

/** More retries make up for the shorter interval, so that a slow store has as much time as before. */
function quickenHealthCheck(view: View, server: Workload): readonly FieldEdit[] {
  const slow = findSlowIntervals(server);
  const edits = slow.map((key) => setInHealthCheck(view, server, key, `${awaitedSeconds}s`));
  if (!slow.includes("interval")) return edits;

  const interval = secondsOf(server, "interval", 30) || 30;
  if (interval > longestShortenedSeconds)
    throw new Unfixable(
      `Milvus could wait ${interval} seconds for the first health check of "${server.name}", unless ` +
        "you shorten its `interval` or add `start_period` and `start_interval`",
    );

  const retries = Number(textAt(server.node, "healthcheck", "retries") ?? 3);
  const patience = retries * interval;
  return [
    ...edits,
    setInHealthCheck(view, server, "retries", Math.ceil(patience / awaitedSeconds)),
  ];
}

export const fixMissingHealthCheck: Fixer = (context) => {
  const roles = context.roles.filter(
    (role) => !role.hasHealthCheck && !get(role.node, "build") && !context.isAllowedFor(role),
  );
  if (!roles.some(({ at }) => context.marks(at))) return undefined;

  const fields = roles.map((role) => addHealthCheck(context, role));
  return { title: `add a health check to ${namesOf(roles)}`, fields };
};

export const fixFailingHealthCheck: Fixer = (context) => {
  const { view, servers, marks } = context;
  const failing = servers.filter((server) =>
    [server, ...probesOf(server)].some(({ at }) => marks(at)),
  );

  const fields = failing.map((server) =>
    server.hasHealthCheck
      ? setInHealthCheck(view, server, "test", workingTestOf(context, server))
      : addHealthCheck(context, server),
  );
  return { title: `give ${namesOf(failing)} a health check that the image can run`, fields };
};

export const fixShortStartPeriod: Fixer = ({ view, roles, marks, isAllowedFor }) => {
  const { startSeconds } = milvusHealth(stableVersion);
  const early = roles.filter(
    (role) => Number(role.startSeconds?.text) < startSeconds && !isAllowedFor(role),
  );
  if (!early.some((role) => marks(role.startSeconds?.at))) return undefined;

  const fields = early.map((role) =>
    setInHealthCheck(view, role, "start_period", `${startSeconds}s`),
  );
  return { title: `give ${namesOf(early)} ${startSeconds} seconds to start`, fields };
};

export const fixUnorderedStart: Fixer = (context) => {
  const { view, roles, stores, marks } = context;
  const [first] = roles;
  if (!first || ![first, ...(first.waitsFor ?? [])].some(({ at }) => marks(at))) return undefined;
  refuseSwarm(view);

  const waitFor = (role: Workload, { name }: Workload) =>
    role.waitsFor?.find(({ workload }) => workload === name);
  const isAwaited = (server: Workload): boolean =>
    roles.some((role) => waitFor(role, server)?.until === "healthy");
  const late = stores
    .map((store) => serversOf(context, store))
    .flatMap((members) => (members.some(isAwaited) ? [] : members));
  const unchecked = late.filter(({ hasHealthCheck }) => !hasHealthCheck);
  const slow = late.filter(
    (server) => server.hasHealthCheck && findSlowIntervals(server).length > 0,
  );
  const checks = [
    ...unchecked.map((server) => addHealthCheck(context, server)),
    ...slow.flatMap((server) => quickenHealthCheck(view, server)),
  ];

  // A role that names some stores needs only those. If no role names a store, all of them wait for it.
  const needs = (role: Workload, server: Workload): boolean =>
    waitFor(role, server) !== undefined || !roles.some((other) => waitFor(other, server));
  const waits = roles.flatMap((role) => {
    const servers = late.filter((server) => needs(role, server));
    const byLayer = Map.groupBy(servers, (server) => layerForWait(view, role, server));
    const layers = new Set([...findMixedLists(view, role, servers), ...byLayer.keys()]);
    return [...layers].map((layer) => waitUntilHealthy(role, layer, byLayer.get(layer) ?? []));
  });

  const steps = [
    unchecked.length > 0 && `add a health check to ${namesOf(unchecked)}`,
    slow.length > 0 && `check ${namesOf(slow)} every ${awaitedSeconds} seconds`,
    `make Milvus wait for ${namesOf(late)}`,
  ];
  return { title: steps.filter(Boolean).join("; "), fields: [...checks, ...waits] };
};

/**
 * Returns the layers whose `depends_on` lists other services too, and so must become a map. If a later file gives one
 * entry of a list a condition, Compose 2.26 gives it to all entries.
 */
function findMixedLists(
  view: View,
  role: Workload,
  servers: readonly Workload[],
): readonly YamlNode[] {
  const isServer = (service: unknown): boolean => servers.some(({ name }) => name === service);
  const isMixed = (services: readonly unknown[]): boolean =>
    services.some(isServer) && !services.every(isServer);

  const layers = layersOf(view, role);
  const awaited = (role.waitsFor ?? []).map(({ workload }) => workload);
  if (isMixed(awaited) && layers.some((layer) => get(layer, "extends")))
    throw new Unfixable(`"${role.name}" may inherit part of its \`depends_on\``, noCaution);

  return layers.filter((layer) => isMixed(itemsAt(layer, "depends_on").map(({ value }) => value)));
}

/** A main file must still start without its override file, so the wait never comes before the health check. */
function layerForWait(view: View, role: Workload, server: Workload): YamlNode {
  const profilesOf = ({ node }: Workload) => itemsAt(node, "profiles").map(({ value }) => value);
  const [own, needed] = [profilesOf(role), profilesOf(server)];
  const startsWithRole =
    needed.length === 0 || (own.length > 0 && own.every((name) => needed.includes(name)));
  if (!startsWithRole && !get(role.node, "depends_on")?.fields?.has(server.name))
    throw new Unfixable(`"${server.name}" and "${role.name}" have different \`profiles\``);

  const documents = documentsOf(view);
  const has = (key: string) => (document: YamlNode) => get(document, "services", server.name, key);
  const start = server.hasHealthCheck
    ? documents.findIndex(has("healthcheck"))
    : documents.findLastIndex(has("image"));
  const layers = documents
    .slice(Math.max(start, 0))
    .flatMap((document) => get(document, "services", role.name) ?? []);

  const decides = (layer: YamlNode): boolean => {
    const { tag, fields, items } = get(layer, "depends_on") ?? {};
    return Boolean(
      tag || fields?.has(server.name) || items?.some(({ value }) => value === server.name),
    );
  };
  const layer = layers.findLast(decides) ?? layers[0];
  if (layer === undefined)
    throw new Unfixable(
      `the health check for "${server.name}" belongs in a later Compose file than the one that defines "${role.name}"`,
    );
  return layer;
}

function waitUntilHealthy(
  role: Workload,
  layer: YamlNode,
  servers: readonly Workload[],
): FieldEdit {
  const waits = Object.fromEntries(
    servers.map(({ name }) => [name, { condition: "service_healthy" }]),
  );
  const written = get(layer, "depends_on");
  if (written?.items === undefined)
    return serviceEdit(
      role,
      "depends_on",
      (written ?? layer).at,
      ...setEntries(layer, { depends_on: waits }),
    );

  const listed = written.items.map(({ value }) => [
    String(value),
    { condition: "service_started" },
  ]);
  return serviceEdit(
    role,
    "depends_on",
    written.at,
    listToMap(written, { ...Object.fromEntries(listed), ...waits }),
  );
}
