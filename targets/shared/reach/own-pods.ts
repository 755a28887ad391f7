/** The pods and monitors that own values turn on in the charts, with the connections that they need. */

import { listAdmissions } from "../../../src/catalog/charts/store-policies.ts";
import { functionCallerNames } from "../../../src/catalog/outbound.ts";
import { isMilvus } from "../../../src/ir/queries.ts";
import { anybody, neededRow, openRow, own, type Reach, tcp } from "../../../src/ir/reach.ts";
import { type KeyPath, keyText } from "../../../src/ir/value-keys.ts";
import type { Installation } from "../charts/installation.ts";
import { partName, pulsarLabels } from "../charts/slots.ts";
import type { Labels } from "../kubernetes/layout.ts";
import { prometheusOf } from "./entrances.ts";
import { ownDoors } from "./own-doors.ts";
import { isOn, type OwnContext, type OwnSwitches, ownContext } from "./own-switches.ts";
import type { Door, PodSet } from "./pods.ts";

interface Additions {
  readonly pods: readonly PodSet[];
  readonly rows: readonly Reach[];
  readonly doors: readonly Door[];
}

export function additionsOf(
  layout: Installation,
  planned: readonly PodSet[],
  switches: OwnSwitches,
): Additions {
  const context = ownContext(layout, planned, switches);

  const added = [...helpersOf(context), ...embeddingServer(context)];
  return {
    pods: added.map(({ pods }) => pods),
    rows: [
      ...added.flatMap(({ rows }) => rows),
      ...monitorRows(context),
      ...gatewayRows(context),
      ...chartPolicyRows(context),
    ],
    doors: ownDoors(context),
  };
}

interface AddedPods {
  readonly pods: PodSet;
  readonly rows: readonly Reach[];
}

/** Pods of a store's chart that connect to the store. */
interface Helper {
  readonly section: string;
  readonly name: string;
  readonly switches: readonly string[];
  readonly labels: (release: string, app: string) => Labels;
  readonly calls: Readonly<Record<string, readonly number[]>>;
  /** It has the labels of the store too, so the store's policy restricts it. */
  readonly isSelected?: true;
}

const bitnamiLabels =
  (component: string): Helper["labels"] =>
  (release, app) => ({
    "app.kubernetes.io/name": app,
    "app.kubernetes.io/instance": release,
    "app.kubernetes.io/component": component,
  });

/** Read from the templates of minio 8.0.17, etcd 8.12.0, kafka 15.5.1, and pulsar 2.7.8 and 3.3.0. */
function helperTable(pulsar: string): readonly Helper[] {
  const ofPulsar = (name: string, switches: readonly string[], calls: Helper["calls"]): Helper => ({
    section: pulsar,
    name,
    switches,
    labels: (release, app) => ({ app, release, component: name }),
    calls: Object.fromEntries(
      Object.entries(calls).map(([to, ports]) => [`${pulsar}-${to}`, ports]),
    ),
  });
  const administration = { proxy: [6650, 8080], broker: [6650, 8080], bookie: [3181, 8000] };
  const metrics = {
    proxy: [8080],
    broker: [8080],
    bookie: [8000],
    zookeeper: [8000],
    recovery: [8000],
  };

  return [
    {
      section: "minio",
      name: "job",
      switches: ["defaultBucket.enabled", "buckets"],
      labels: (release, app) => ({ app: `${app}-job`, release }),
      calls: { minio: [9000] },
    },
    {
      section: "etcd",
      name: "snapshotter",
      switches: ["disasterRecovery.enabled"],
      labels: bitnamiLabels("snapshotter"),
      calls: { etcd: [2379] },
      isSelected: true,
    },
    {
      section: "kafka",
      name: "exporter",
      switches: ["metrics.kafka.enabled"],
      labels: bitnamiLabels("metrics"),
      calls: { kafka: [9092] },
    },
    {
      section: "kafka",
      name: "provisioning",
      switches: ["provisioning.enabled"],
      labels: bitnamiLabels("kafka-provisioning"),
      calls: { kafka: [9092] },
    },
    ofPulsar("toolset", ["components.toolset"], { ...administration, zookeeper: [2181] }),
    ofPulsar(
      "pulsar-manager",
      ["components.pulsar_manager", "extra.pulsar_manager"],
      administration,
    ),
    ofPulsar("prometheus", ["monitoring.prometheus", "extra.monitoring"], metrics),
  ];
}

function helpersOf({ layout, planned, switchOf }: OwnContext): readonly AddedPods[] {
  return helperTable(layout.pulsar).flatMap(({ section, name: part, switches, ...helper }) => {
    const key = switchOf(section, ...switches);
    const stores = planned.filter(({ name }) => Object.hasOwn(helper.calls, name));
    if (key === undefined || stores.length === 0) return [];

    const name = `${section}-${part}`;
    const { release, app } = layout.subchart(section);
    const owner = helper.isSelected && stores[0]?.owner;
    const origin = { kind: "addition", why: keyText(key), key } as const;
    const rows = stores.map((store) =>
      neededRow(own(name), own(store.name), tcp(...(helper.calls[store.name] ?? [])), origin),
    );
    return { pods: { name, labels: helper.labels(release, app), owner }, rows };
  });
}

/** No policy selects the chart's TEI, because it downloads its model. Its Service forwards to port 80. */
function embeddingServer({ layout, switches, ownValue }: OwnContext): readonly AddedPods[] {
  const key = switches.tei;
  if (!isOn(ownValue(key))) return [];

  const { release, app } = layout.subchart("tei");
  const labels = {
    "app.kubernetes.io/name": String(ownValue(layout.outputPath(["tei", "nameOverride"])) || app),
    "app.kubernetes.io/instance": release,
  };
  const origin = { kind: "addition", why: keyText(key), key } as const;
  const rows = functionCallerNames(layout.deployment).map((name) =>
    neededRow(own(name), own("tei"), tcp(80), origin),
  );
  return [{ pods: { name: "tei", labels }, rows }];
}

type Monitor = readonly [pods: string, port: number, section: string, ...switches: string[]];

const pulsarMetrics = {
  zookeeper: 8000,
  bookkeeper: 8000,
  autorecovery: 8000,
  broker: 8080,
  proxy: 8080,
};

function monitorTable(pulsar: string): readonly Monitor[] {
  return [
    ["etcd", 2379, "etcd", "metrics.podMonitor.enabled"],
    ["minio", 9000, "minio", "metrics.serviceMonitor.enabled", "metrics.podMonitor.enabled"],
    ["kafka", 5556, "kafka", "metrics.jmx.enabled"],
    ["kafka-keeper", 9141, "kafka", "zookeeper.metrics.enabled"],
    ...Object.entries(pulsarMetrics).map(([part, port]): Monitor => {
      const pods = `${pulsar}-${pulsarLabels[part as keyof typeof pulsarMetrics]}`;
      return [pods, port, pulsar, `${part}.podMonitor.enabled`];
    }),
  ];
}

function monitorRows(context: OwnContext): readonly Reach[] {
  const { layout, planned, switches, ownValue, switchOf } = context;
  const rowOf = (name: string, port: number, key: KeyPath | undefined) => {
    if (key === undefined) return [];

    // Under `defaults chart`, the operator has a monitor although no own value asks for one.
    const place = ownValue(key) === undefined ? { at: layout.options.pathOf("defaults") } : { key };
    const origin = { kind: "monitor", why: "reads metrics", ...place } as const;
    return neededRow(prometheusOf(layout), own(name), tcp(port), origin);
  };

  const ofRoles = planned.flatMap(({ name, measures }) => {
    const endpoint = measures?.endpoints.find(({ metrics }) => metrics !== undefined);
    return measures && isMilvus(measures) && endpoint
      ? rowOf(name, endpoint.port, switches.monitor)
      : [];
  });
  const ofStores = monitorTable(layout.pulsar)
    .filter(([pods]) => planned.some(({ name }) => name === pods))
    .flatMap(([pods, port, section, ...keys]) => rowOf(pods, port, switchOf(section, ...keys)));
  return [...ofRoles, ...ofStores];
}

/** As a gateway, MinIO keeps the objects in a store of a cloud. */
function gatewayRows({ planned, switchOf }: OwnContext): readonly Reach[] {
  const key = switchOf("minio", "s3gateway.enabled", "gcsgateway.enabled", "azuregateway.enabled");
  if (key === undefined || !planned.some(({ name }) => name === "minio")) return [];

  return [neededRow(own("minio"), anybody, tcp(443), { kind: "addition", why: keyText(key), key })];
}

/** The sections of the values that can have a policy, by the name of their pods. */
const policySections: Readonly<Record<string, readonly [string, ...string[]]>> = {
  etcd: ["etcd"],
  minio: ["minio"],
  kafka: ["kafka"],
  "kafka-keeper": ["kafka", "zookeeper"],
};

function chartPolicyRows({ layout, planned, ownValue }: OwnContext): readonly Reach[] {
  return planned.flatMap(({ name }) => {
    const section = policySections[name];
    if (section === undefined || !layout.chart.reads(...section, "networkPolicy", "enabled"))
      return [];

    const pathOf = (key: string) => layout.outputPath([...section, ...key.split(".")]);
    const { release, app } = layout.subchart(section[0]);
    const admissions = listAdmissions(section[1] ?? section[0], {
      read: (key) => ownValue(pathOf(key)),
      fullName: partName(release, section[1] ?? app),
      namespace: layout.namespace,
    });
    return admissions.map(({ from, ports, key }) => {
      const origin = { kind: "chart", why: keyText(pathOf(key)), key: pathOf(key) } as const;
      return openRow(from, own(name), tcp(...ports), origin);
    });
  });
}
