/** Compose deployments that would keep their data under a program, but would not run with it. */

import { isLikeMinio, productOf } from "../../../catalog/products.ts";
import { isMilvus } from "../../../ir/queries.ts";
import type { Deployment } from "../../../ir/schema.ts";
import { defaultNames } from "../../../ir/service-names.ts";
import { entriesAt, get, itemsAt, spanOfNode, textAt } from "../../../view/node.ts";
import { currentText, resolvedOf } from "../../../view/value.ts";
import { type Given, type Store, settingOf, type View, type Workload } from "../../../view/view.ts";
import type { Obstacle } from "../../import/draft.ts";
import { serversOf } from "../../import/statements/stores.ts";
import { keptNamesOf } from "./names.ts";

export function obstaclesOfFiles(view: View, given: Given): Obstacle[] {
  const help = "Pass --project NAME, with the name that `docker compose ls` shows.";
  const isNamed = resolvedOf(view.place.project) !== undefined;
  return [
    ...(isNamed
      ? []
      : [{ what: "milvusc can't tell the Compose project name", span: undefined, help }]),
    ...misnamed(view, given),
    ...view.workloads.flatMap((service) => undeclared(view, service)),
    ...view.workloads
      .filter(({ product }) => product)
      .flatMap((service) => ofService(view, service)),
    ...view.stores.flatMap((store) => [
      ...garbledAddress(store),
      ...ownHosts(view, store),
      ...hiddenServers(view, store, given),
      ...securedServers(view, store),
    ]),
  ];
}

/** `plain` is the cluster that the program would have. */
export function obstaclesIn(view: View, plain: Deployment): Obstacle[] {
  return [
    ...missingRoles(view, plain),
    ...takenNames(view, plain),
    ...view.stores.flatMap((store) => renamedMembers(view, store, plain)),
  ];
}

function misnamed({ root }: View, { external = [], scripts = new Map() }: Given): Obstacle[] {
  const services = entriesAt(root, "services").map(([name]) => name);
  return [...external, ...scripts.keys()]
    .filter((name) => !services.includes(name))
    .map((name) => ({
      what: `an option refers to service "${name}", which isn't in the files`,
      span: get(root, "services")?.keyAt,
      help: `Use one of these services: ${services.join(", ")}.`,
    }));
}

/** A store's folder stands in the words that start it, which a stated script or the image may hide. */
function hiddenServers(view: View, store: Store, { scripts }: Given): Obstacle[] {
  return serversOf(view, store)
    .filter(
      ({ name, product, command }) =>
        (scripts?.has(name) || isLikeMinio(product)) && command.length === 0,
    )
    .filter(
      ({ variables }) =>
        ![...variables.keys()].some((name) => /^ETCD_DATA_DIR$|_VOLUMES$/.test(name)),
    )
    .map(({ name, at }) => ({
      what: `milvusc can't tell in which folder service "${name}" stores its data`,
      span: at,
      help:
        "Pass the folder with --script-sets " +
        `${name}:${store.kind === "metadata" ? "ETCD_DATA_DIR" : "MINIO_VOLUMES"}=FOLDER.`,
      ...(!scripts?.has(name) && { kind: "foreign" as const, workload: name }),
    }));
}

/** The settings with which Milvus logs in to a store that a cluster file would run without logins. */
const loginKeys: Readonly<Record<string, readonly string[]>> = {
  etcd: ["etcd.auth.enabled"],
  kafka: ["kafka.saslUsername"],
  pulsar: ["pulsar.authPlugin"],
};

/**
 * Our servers have no TLS, and our health checks don't log in. etcd keeps its users with its data, so it would go on
 * demanding a login, never become healthy, and keep Milvus waiting.
 */
function securedServers(view: View, store: Store): Obstacle[] {
  const [server] = serversOf(view, store);
  const keys = [
    ...(loginKeys[store.product] ?? []),
    ...(productOf(store.product)?.securityKeys ?? []),
  ];
  const key = keys.find(
    (name) => !/^(?:|f|false|0|plaintext)$/i.test(currentText(settingOf(view, name))),
  );
  if (server === undefined || key === undefined) return [];

  return [
    {
      what:
        `Milvus connects to service "${server.name}" with a login or TLS (${key}), ` +
        `and a cluster file can only run ${store.product} without that`,
      span: settingOf(view, key)?.at ?? server.at,
      help: `Pass --external ${server.name}, so that the service stays in your file.`,
      kind: "foreign",
      workload: server.name,
    },
  ];
}

function missingRoles({ workloads }: View, { components }: Deployment): Obstacle[] {
  const names = components
    .filter((role) => isMilvus(role) && !workloads.some(({ component }) => component === role.name))
    .map(({ name }) => name);
  const what = `this is only part of a cluster, because it's missing ${names.join(", ")}`;
  const help =
    "Pass all of the cluster's files. On Compose, a cluster file describes a cluster that runs on one host.";
  return names.length === 0 ? [] : [{ what, span: workloads[0]?.at, help }];
}

/** Compose would replace that service by ours, or Milvus would dial it in place of its own store. */
function takenNames(view: View, { components }: Deployment): Obstacle[] {
  const { neighbours, workloads } = view;
  const ours = components.flatMap((component) => keptNamesOf(view, component));
  return neighbours.flatMap(({ hosts, at }) =>
    hosts
      .filter((host) => ours.includes(host))
      .map((host): Obstacle => {
        // The program needs no name for a store that stays in the old file.
        const owner = workloads.find(({ component }) => component === host);
        return {
          what: `the cluster file needs the name "${host}" for ${owner?.name ?? "one of its own services"}`,
          help: "Rename this service first, and start it under its new name.",
          span: at,
          ...(owner && { kind: "foreign", workload: owner.name }),
        };
      }),
  );
}

/** The file that declares a volume or network may give it any name. */
function undeclared({ root }: View, { node, networks, at }: Workload): Obstacle[] {
  const volumes = itemsAt(node, "volumes").flatMap(
    (one) =>
      (textAt(one, "type") === "volume"
        ? /^[\w.-]+$/.exec(textAt(one, "source") ?? "")
        : /^\w[\w.-]+(?=:)/.exec(textAt(one) ?? ""))?.[0] ?? [],
  );
  const used = { volumes, networks: get(node, "networks") ? networks.map(({ key }) => key) : [] };
  return Object.entries(used).flatMap(([section, keys]) =>
    keys
      .filter((key) => key !== "default" && !get(root, section)?.fields?.has(key))
      .map((key) => ({
        what: `"${key}" isn't declared under \`${section}\``,
        help: "Declare it, or also pass the file that declares it.",
        span: at,
      })),
  );
}

function ofService(view: View, { name, node, image, at }: Workload): Obstacle[] {
  const mode = get(node, "network_mode");
  // Roles on other machines may join a distributed cluster through the host's network.
  if (mode !== undefined && !(mode.value === "host" && view.mode === "standalone"))
    return [
      {
        what: `a cluster file can't keep the \`network_mode\` of service "${name}"`,
        span: mode.at,
        help: "First replace `network_mode` with `networks` and `ports`.",
      },
    ];
  if (image === undefined || image.kind === "unknown")
    return [
      {
        what: `service "${name}" has no \`image\`, and milvusc doesn't build images`,
        span: at,
        help: "Give the service an `image`, and build it once.",
        kind: "foreign",
        workload: name,
      },
    ];
  if (!/(?:^|\/)(?:bitnami\w*\/|confluentinc\/|milvusdb\/etcd)/.test(resolvedOf(image) ?? ""))
    return [];
  return [
    {
      what: `the image of service "${name}" has its own startup scripts, which a cluster file can't use`,
      span: image.at,
      help: "Instead, make a backup and restore it into a new cluster. See `milvusc explain backups`.",
      kind: "foreign",
      workload: name,
    },
  ];
}

/** Members of etcd, Kafka and Pulsar store each other's host names with their data. Object stores do not. */
function renamedMembers(view: View, store: Store, { components }: Deployment): Obstacle[] {
  const servers = serversOf(view, store);
  const ours = components.filter(({ group }) => group === store.product).flatMap(defaultNames);
  const renamed = servers.find(({ name }) => !ours.includes(name));
  if (store.kind === "objects" || servers.length < 2 || renamed === undefined) return [];
  const what =
    `the ${store.product} servers identify each other by name, ` +
    `and the import would rename them to ${ours.join(", ")}`;
  const help = "Move them to a separate Compose file, so that milvusc imports them as `external`.";
  return [{ what, span: renamed.at, help, kind: "foreign", workload: renamed.name }];
}

/** Such an address leads to no service, so the store's server would be taken for a part of the application. */
function garbledAddress({ addresses, kind }: Store): Obstacle[] {
  const isGarbled = (text: string | undefined): boolean =>
    text !== undefined && !/^(?:[\w.-]+|\[[\w:.]+\])(?::\d+)?$/.test(text);
  const address = addresses.find((value) => isGarbled(resolvedOf(value)));
  if (address === undefined) return [];

  const what =
    "the address of the " +
    `${{ metadata: "metadata store", objects: "object store", queue: "message queue" }[kind]} isn't ` +
    "in the form HOST:PORT";
  return [{ what, span: address.at, help: "Correct the address, and import again." }];
}

/** With `extra_hosts` or `links`, the same address would lead elsewhere in the new container. */
function ownHosts({ workloads }: View, { addresses, product }: Store): Obstacle[] {
  const hosts = addresses.map((one) => (resolvedOf(one) ?? one.text).replace(/:\d+$/, ""));
  return workloads
    .flatMap(({ node }) =>
      ["extra_hosts", "links", "external_links"].flatMap((key) => get(node, key) ?? []),
    )
    .filter(({ value }) => hosts.some((host) => JSON.stringify(value).toLowerCase().includes(host)))
    .map((node) => ({
      what: `a cluster file can't keep this host name mapping for ${product}`,
      help: "First give Milvus the data store's real address.",
      span: spanOfNode(node),
    }));
}
