/** What Milvus connects to beyond the IR: because of own values, or at addresses that nobody wrote. */

import type { IrPath } from "../ir/origins.ts";
import { dependencyOf, externalOf, isMilvus } from "../ir/queries.ts";
import type { ReachOrigin } from "../ir/reach.ts";
import type { Component, Connection, Deployment, External } from "../ir/schema.ts";
import type { KeyPath } from "../ir/value-keys.ts";
import { keyOfVariable } from "./configuration.ts";
import { type Configured, valuesByKey } from "./data-names.ts";
import { functionCallers, functionProviders, schemaProviders } from "./keys/functions.ts";
import { configuredServices, proxyUseOfObjects } from "./keys/needs.ts";
import { keyValues } from "./keys/values.ts";

/** A key or variable of Milvus in the own values. Without `text`, it comes from a Secret. */
export interface OwnKey {
  readonly path: KeyPath;
  readonly name: string;
  readonly text: string | undefined;
  /** Undefined if it is for all roles. */
  readonly component?: Component | undefined;
}

export interface AddedConnection extends Connection {
  readonly key: KeyPath;
  /** Undefined if it leads to a component. */
  readonly external: External | undefined;
}

/** A service that Milvus needs at an address that is only known at run time. */
export interface UnknownService {
  readonly kind: "provider" | "server" | "brokers";
  /** As messages name it. */
  readonly name: string;
  /** For a server: `tei` or `vllm`. */
  readonly product?: string | undefined;
  readonly callers: readonly string[];
  readonly port: number | undefined;
  readonly origin: ReachOrigin;
}

function withOwnKeys(deployment: Deployment, ownKeys: readonly OwnKey[]): Configured {
  if (ownKeys.length === 0) return deployment;

  const added = ownKeys
    .filter(({ text }) => text !== "")
    .map(({ name, text }) => ({ name, value: text ?? [] }));
  const first = deployment.components.find(isMilvus);
  const components = deployment.components.map((component) =>
    component === first
      ? { ...component, variables: [...added, ...component.variables] }
      : component,
  );
  return { ...deployment, components };
}

function ownKeyNamed(
  name: string,
  ownKeys: readonly OwnKey[],
  version: string,
): KeyPath | undefined {
  const wanted = keyOfVariable(name, version);
  return ownKeys.find((ownKey) => keyOfVariable(ownKey.name, version) === wanted)?.path;
}

/** The connections that keys and variables in the own values cause, as they would in `config` and `variables`. */
export function addedConnections(
  deployment: Deployment,
  ownKeys: readonly OwnKey[],
): readonly AddedConnection[] {
  if (ownKeys.length === 0) return [];

  const { milvusVersion, connections, components } = deployment;
  const cluster = withOwnKeys(deployment, ownKeys);
  const values = keyValues(milvusVersion, valuesByKey(cluster));
  const providers = [...functionProviders(cluster), ...configuredServices(values, components)];
  const outside = providers.flatMap(({ external, connections: calls, because }) => {
    const key = ownKeyNamed(because, ownKeys, milvusVersion);
    return key === undefined ? [] : calls.map((call) => ({ ...call, key, external }));
  });

  const use = proxyUseOfObjects(values);
  const key = use && ownKeyNamed(use.key, ownKeys, milvusVersion);
  const { product } = dependencyOf(deployment, "objects");
  const toObjects = connections.find(({ from, to }) => from === "datanode" && to === product);
  if (use === undefined || key === undefined || toObjects === undefined) return outside;

  const external = externalOf(deployment, "objects");
  return [...outside, { ...toObjects, from: "proxy", why: use.why, key, external }];
}

export function functionCallerNames(deployment: Deployment): readonly string[] {
  return functionCallers(deployment).map(({ name }) => name);
}

export function unknownServices(
  deployment: Deployment,
  ownKeys: readonly OwnKey[],
): readonly UnknownService[] {
  const callers = functionCallerNames(deployment);
  const why = "functions turn texts into vectors, or rank results, there";
  const providers = schemaProviders(withOwnKeys(deployment, ownKeys)).map(
    ({ server, because }): UnknownService => {
      const key = ownKeyNamed(because, ownKeys, deployment.milvusVersion);
      const origin = { kind: "connection", why, key, at: pathOfKey(because, deployment) } as const;
      if (server === undefined) {
        const name = "the embedding provider that a collection names";
        return { kind: "provider", name, callers, port: 443, origin };
      }

      const name = `the ${server === "tei" ? "TEI" : "vLLM"} server that a collection names`;
      return { kind: "server", name, product: server, callers, port: undefined, origin };
    },
  );
  return [...providers, ...otherBrokers(deployment)];
}

/** Where the program sets a normalized key. */
function pathOfKey(wanted: string, deployment: Deployment): IrPath | undefined {
  const isWanted = (name: string) => keyOfVariable(name, deployment.milvusVersion) === wanted;
  const setting = deployment.configuration.settings.find(({ key }) => isWanted(key));
  if (setting !== undefined) return ["configuration", setting.key];

  return deployment.components.flatMap(({ name, variables }): IrPath[] =>
    variables
      .filter((variable) => isWanted(variable.name))
      .map((variable) => ["components", name, "variables", variable.name]),
  )[0];
}

/** The written address of Kafka or Pulsar only tells the client which broker has a topic. */
function otherBrokers(deployment: Deployment): readonly UnknownService[] {
  const queue = deployment.externals.find(({ name }) => name === "kafka" || name === "pulsar");
  if (queue === undefined) return [];

  const { name, addresses } = queue;
  const callers = deployment.connections.filter(({ to }) => to === name).map(({ from }) => from);
  const why = "the first broker tells Milvus the addresses of the others";
  return [
    {
      kind: "brokers",
      name: `the other brokers of ${name}`,
      callers: [...new Set(callers)],
      port: addresses[0]?.port,
      origin: { kind: "connection", why, at: ["externals", name] },
    },
  ];
}
