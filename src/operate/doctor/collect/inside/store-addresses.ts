/**
 * Finds the addresses at which a container of Milvus connects to its stores, so that the doctor can try them from
 * inside that container. The user's files may not be what runs, so the addresses come from the container's own
 * variables and configuration files.
 */

import { once, oncePerText } from "../../../../base/text/once.ts";
import { spanOf } from "../../../../base/text/source.ts";
import { separateCoordinators } from "../../../../catalog/milvus/roles.ts";
import { findLine, lines } from "../../../../catalog/version.ts";
import { isOwnHost } from "../../../../ir/hosts.ts";
import { catalogVersion, plainWorkload, versionOf } from "../../../../view/cluster/cluster.ts";
import { dialledStores } from "../../../../view/cluster/dialled.ts";
import {
  configPaths,
  configure,
  type Layer,
  layerOfNode,
} from "../../../../view/cluster/settings.ts";
import { hostOf } from "../../../../view/cluster/stores.ts";
import { currentText, known } from "../../../../view/value.ts";
import type { Store, View, Workload } from "../../../../view/view.ts";
import { loadYaml } from "../../../../view/yaml.ts";
import { filled, insideCommands } from "../../../cluster/commands.ts";
import type { Inside } from "../../../cluster/inside/fetch.ts";
import type { Container } from "../../../cluster/observations/observations.ts";
import { settingsOf } from "../../../cluster/settings.ts";
import { identityOf } from "../../../cluster/system.ts";

export interface DialledStore extends Pick<Store, "kind" | "product"> {
  /** Each as `host:port`. Empty if the configuration could not be read, or if Milvus may dial something else. */
  readonly addresses: readonly string[];
}

/** The stores that a container reaches over the network. `fileView` is used if its configuration cannot be read. */
export async function storesDialledBy(
  inside: Inside,
  milvus: Container,
  fileView: View | undefined,
): Promise<readonly DialledStore[]> {
  const asked = { ...milvus, variables: await readVariables(inside, milvus) };
  const paths = configPaths(asWorkload(asked), catalogVersion(versionOf(known(milvus.image), {})));
  return listStores(asked, fileView, await readConfigFiles(inside, milvus, paths));
}

/** Returns the stores by the container's variables, and by its `configFiles` or else `fileView`. */
export function listStores(
  milvus: Container,
  fileView: View | undefined,
  configFiles?: readonly Layer[],
): readonly DialledStore[] {
  const { variables } = milvus;
  const { component } = identityOf(milvus);
  const imageVersion = versionOf(known(milvus.image), {});
  const knownVersion = catalogVersion(imageVersion);

  const layers = configFiles ?? [[...(settingsOf(milvus, fileView)?.values() ?? [])]];
  const configuration = configure([asWorkload(milvus)], knownVersion, () => layers);
  const stores = dialledStores(configuration, knownVersion, component === "standalone");
  return stores.flatMap(({ kind, product, addresses }) => {
    if (addresses === undefined || !roleConnectsTo(component, kind, imageVersion.text)) return [];
    const remote = addresses.map(currentText).filter((address) => !isOwnHost(hostOf(address)));
    // `localhost` is Milvus' default. If the files were not read, the real address may be in them.
    if (remote.length === 0 && configFiles !== undefined) return [];
    const direct = remote.filter((address) => isConnectedDirectly(address, product, variables));
    return { kind, product, addresses: direct };
  });
}

const hostAndPort = /^(?:[\w.-]+|\[[\da-f:]+\]):\d+$/;

/** Whether Milvus connects to exactly this address. Otherwise, a failed request of the doctor would prove nothing. */
function isConnectedDirectly(
  address: string,
  product: string,
  variables: Container["variables"],
): boolean {
  // Azure's client puts the account before the address.
  if (product === "azure" || !hostAndPort.test(address)) return false;
  const hasHttpProxy = Object.entries(variables).some(
    ([name, value]) => /^https?_proxy$/i.test(name) && value,
  );
  const isInCluster = !address.includes(".") || /\.svc\b|-headless\b/.test(address);
  return isInCluster || !hasHttpProxy;
}

/**
 * Network policies block a role from the stores that it does not need, so a request from there would fail on a healthy
 * cluster. If the release series is unknown, a role counts only if it needs the store in every known series.
 */
function roleConnectsTo(role: string, kind: Store["kind"], version: string): boolean {
  if (role === "standalone" || kind === "metadata") return true;
  const series = findLine(version);
  return (series ? [series] : lines).every((line) => {
    const roles = role === "mixcoord" ? [role, ...separateCoordinators(line)] : [role];
    return line.calls.some(({ from, to }) => to === kind && roles.includes(from));
  });
}

/** Asks the container, because a pod's spec lacks the variables from ConfigMaps, Secrets and the image. */
async function readVariables(inside: Inside, milvus: Container): Promise<Container["variables"]> {
  if (milvus.pod === undefined || !inside.running.includes(milvus)) return milvus.variables;
  const { status, output } = await inside.exec(milvus, insideCommands.addressVariables);
  if (status !== 0) return milvus.variables;
  const pairs = output.split("\0").map((pair) => /^([^=]+)=(.*)$/s.exec(pair));
  return {
    ...milvus.variables,
    ...Object.fromEntries(pairs.flatMap((pair) => (pair ? [pair.slice(1)] : []))),
  };
}

/** The container in the form that the reader of configurations takes. Only its command and variables matter. */
function asWorkload({ service, command, variables }: Container): Workload {
  const at = spanOf({ name: service, text: "" }, 0, 0);
  const pairs = Object.entries(variables).map(
    ([name, value]) => [name, { value: known(value), at }] as const,
  );
  return {
    ...plainWorkload,
    name: service,
    component: service,
    count: 1,
    definition: {},
    isRolling: false,
    at,
    command: command.map((word) => known(word)),
    variables: new Map(pairs),
  };
}

/** All roles have the same long milvus.yaml, which one look at a cluster parses only once. */
const parserOf = once((_: Inside) =>
  oncePerText((text) => layerOfNode(loadYaml({ name: "milvus.yaml", text }).value?.documents[0])),
);

/** Undefined unless the first file, milvus.yaml, was read. The files have passwords, so nothing of them is kept. */
async function readConfigFiles(
  inside: Inside,
  milvus: Container,
  paths: readonly string[],
): Promise<readonly Layer[] | undefined> {
  if (!inside.running.includes(milvus)) return undefined;
  const { status, output } = await inside.exec(
    milvus,
    filled(insideCommands.configuration, [paths]),
  );
  // The exit code is 2 if one of the files does not exist.
  if (typeof status !== "number" || !output.startsWith(`${paths[0]}:`)) return undefined;
  // grep prints each line as PATH:LINE.
  const printed = output.split("\n");
  return paths.map((name, index) => {
    const fileLines = printed.flatMap((line) =>
      line.startsWith(`${name}:`) ? line.slice(name.length + 1) : [],
    );
    const layer = parserOf(inside)(fileLines.join("\n"));
    return layer.map((one) => ({ ...one, from: index === 0 ? "base" : "file" }));
  });
}
