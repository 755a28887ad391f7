/** Values of the subcharts for etcd, MinIO and Kafka. Each installer adds the images of etcd and Kafka. */

import { healsOn } from "../../../src/catalog/stores/heal-obstacles.ts";
import { healArgument, healVariables } from "../../../src/catalog/stores/healing.ts";
import { chartExtendsRetention, chartKafkaScript } from "../../../src/catalog/stores/long-stop.ts";
import { nonEmpty, noted, type Yaml } from "../../../src/compiler/artifact.ts";
import { formatBytes } from "../../../src/ir/quantity.ts";
import { loginIn, publishedEndpoint } from "../../../src/ir/queries.ts";
import type { Component, Template, Variable } from "../../../src/ir/schema.ts";
import type { Layout } from "../kubernetes/layout.ts";
import { placement, podValues } from "../kubernetes/settings.ts";
import { knownText, literal, onlySecret } from "../kubernetes/text.ts";
import { allAsText } from "./entries.ts";
import { imageValues } from "./images.ts";
import { type Installation, podLabels, type Store, slotsOf } from "./installation.ts";
import { metadataFor } from "./metadata.ts";
import { pulsarValues } from "./pulsar.ts";
import { kafkaCalls } from "./slots.ts";
import { passedVariables, variableKeys } from "./variables.ts";
import { environment, persistence, resources, spreadValues, writtenProbes } from "./workload.ts";

const healRemark =
  "adds no argument, but starts HEAL_SCRIPT in the background. See `milvusc explain drain`";

type Values = Readonly<Record<string, Yaml>>;

/** The values of all subcharts, below their sections in the Milvus chart. */
export function subchartValues(layout: Installation): readonly Yaml[] {
  const byKind = { metadata: etcd, objects: minio, brokers: kafka };
  return [
    ...slotsOf(layout, "metadata", "objects", "brokers").map((store) => ({
      [store.slot.section]: byKind[store.slot.kind](store, layout),
    })),
    pulsarValues(layout),
  ];
}

/** Values that the sections of etcd, MinIO, Kafka, Woodpecker and Attu have in common. */
export function storeValues({ component, slot }: Store, layout: Installation): Values {
  const { nodeSelector, tolerations } = placementOf({ component, slot }, layout);
  return {
    resources: resources(component, [slot.section], layout),
    ...spreadValues(component, [slot.section], podLabels(slot, layout), layout),
    nodeSelector,
    tolerations,
    ...podValues(component, layout.options),
  };
}

/** The charts of etcd and Kafka run these two values as templates. */
function placementOf(
  { component, slot }: Pick<Store, "component" | "slot">,
  layout: Installation,
): Values {
  const { nodeSelector, tolerations } = placement(component, layout.options);
  const isTemplate = slot.kind === "metadata" || slot.kind === "brokers";
  return isTemplate
    ? { nodeSelector: allAsText(nodeSelector), tolerations: allAsText(tolerations) }
    : { nodeSelector, tolerations };
}

/** Without these two, Bitnami's charts name no user. */
function bitnamiUser({ options }: Installation): Values {
  const off = options.assignedIds ? { enabled: false } : undefined;
  return { podSecurityContext: off, containerSecurityContext: off };
}

function bitnamiStop({ stopSeconds, isStopSet }: Component): Values {
  return { terminationGracePeriodSeconds: isStopSet && String(stopSeconds) };
}

function probeKeys(component: Component, layout: Installation): Values {
  const { liveness, readiness, startup } = writtenProbes(component, layout) ?? {};
  return { livenessProbe: liveness, readinessProbe: readiness, startupProbe: startup };
}

/** Variables go to the chart's key for them, if it has one: a second variable of one name is refused by Helm 4. */
function bitnamiVariables(
  { slot }: Store,
  variables: readonly Variable[],
  layout: Installation,
): Values {
  const values: Record<string, Yaml> = {};
  const extra: Variable[] = [];
  for (const variable of variables) {
    const key = variableKeys.get(variable.name);
    const text = knownText(variable.value);
    if (key === undefined || text === undefined || !layout.chart.reads(slot.section, key)) {
      extra.push(variable);
      continue;
    }
    const usual = layout.chart.defaultOf(slot.section, key);
    // Helm would turn the number 10485760 into `1.048576e+07`. The chart removes a leading `_` from such values.
    if (String(usual).startsWith("_")) values[key] = `_${text}`;
    else values[key] = typeof usual === "number" && /^\d{1,6}$/.test(text) ? Number(text) : text;
  }
  return { ...values, extraEnvVars: allAsText(environment(extra, layout)) };
}

function etcd(store: Store, layout: Installation): Values {
  const { component } = store;
  const timing = flags(component, ["heartbeat-interval", "election-timeout"]);
  const hasAccount = metadataFor(store, layout).some(({ kind }) => kind === "serviceaccount");
  return {
    replicaCount: component.count,
    persistence: persistence(component, layout),
    ...bitnamiVariables(store, [...passedVariables(store), ...timing], layout),
    ...storeValues(store, layout),
    ...probeKeys(component, layout),
    ...bitnamiUser(layout),
    ...bitnamiStop(component),
    serviceAccount: hasAccount ? { create: true } : undefined,
  };
}

/** Converts etcd flags to variables: `--election-timeout` becomes `ETCD_ELECTION_TIMEOUT`. */
function flags({ command = [] }: Component, names: readonly string[]): Variable[] {
  return command.flatMap((text: Template) => {
    const known = knownText(text) ?? "";
    const [, name = "", value = ""] = /^--([a-z-]+)=(.*)$/.exec(known) ?? [];
    const variable = `ETCD_${name.toUpperCase().replaceAll("-", "_")}`;
    return names.includes(name) ? [{ name: variable, value }] : [];
  });
}

/**
 * By default, a second pod starts first, and on another node waits for the disk for ever. `type: Recreate` would be
 * rejected where server-side apply has taken the Deployment over, because its old `rollingUpdate` stays.
 */
export const stopBeforeStart = { maxSurge: 0, maxUnavailable: 1 };

function minio(store: Store, layout: Installation): Values {
  const { component } = store;
  const { count, login } = component;
  const { user, password } = loginIn(component, login) ?? {};
  const existingSecret = onlySecret(password?.value ?? "")?.secret ?? "";
  const plainCredential = (one: Variable | undefined): string =>
    existingSecret === "" ? (knownText(one?.value ?? "") ?? "") : "";
  const heals = healsOn(component, layout.deployment, layout.target);
  const others = passedVariables(store)
    .filter((one) => one !== user && one !== password)
    .filter(({ name }) => heals || name !== healVariables.script);
  return {
    mode: count > 1 ? "distributed" : "standalone",
    replicas: count > 1 ? count : undefined,
    DeploymentUpdate: count > 1 ? undefined : stopBeforeStart,
    image: imageValues(component),
    existingSecret,
    accessKey: plainCredential(user),
    secretKey: plainCredential(password),
    persistence: persistence(component, layout),
    environment: nonEmpty(
      new Map(others.map(({ name, value }) => [name, literal(knownText(value) ?? "")])),
    ),
    extraArgs: nonEmpty([
      ...consoleArguments(component, layout),
      ...(heals ? [noted(healArgument, { after: healRemark })] : []),
    ]),
    ...storeValues(store, layout),
    ...probeKeys(component, layout),
    securityContext: layout.options.assignedIds ? { enabled: false } : undefined,
  };
}

/** Returns MinIO's `--console-address` argument if the console is published. */
function consoleArguments(
  { command = [], name }: Component,
  { deployment }: Layout,
): readonly string[] {
  const flag = "--console-address";
  const address = command[command.indexOf(flag) + 1];
  const isPublished = deployment.publications.some(
    (one) => one.component === name && address === `:${publishedEndpoint(deployment, one).port}`,
  );
  return isPublished ? [`${flag} ${address}`] : [];
}

function kafka(store: Store, layout: Installation): Values {
  const { component, slot } = store;
  const { nodeSelector, tolerations } = placementOf(store, layout);
  const variables = passedVariables(store).map(({ name, value }) => ({
    name: name.replace(/^KAFKA_(?!CFG_|\w*OPTS$)/, "KAFKA_CFG_"),
    value,
  }));
  const labels = { ...podLabels(slot, layout), "app.kubernetes.io/name": kafkaCalls.keeper };
  const size = layout.claims.zookeeper;
  return {
    replicaCount: component.count,
    persistence: persistence(component, layout),
    command: chartExtendsRetention(component, layout.deployment, layout.target)
      ? ["bash", "-c", literal(chartKafkaScript)]
      : undefined,
    ...bitnamiVariables(store, variables, layout),
    ...storeValues(store, layout),
    ...probeKeys(component, layout),
    ...bitnamiUser(layout),
    ...bitnamiStop(component),
    zookeeper: {
      enabled: true,
      replicaCount: zookeeperCount(component, layout),
      persistence: { size: size && formatBytes(size) },
      ...spreadValues(component, [slot.section, kafkaCalls.keeper], labels, layout),
      nodeSelector,
      tolerations,
      ...podValues(component, layout.options),
      ...bitnamiUser(layout),
    },
  };
}

/** One ZooKeeper per Kafka broker, rounded down to an odd number: 4 tolerate no more failures than 3. */
export function zookeeperCount({ count }: Component, { claims }: Installation): number {
  return claims.zookeepers ?? count - (count % 2 === 0 ? 1 : 0);
}
