/** `pulsar` runs as a single process. `pulsar(3)` runs as a cluster of ZooKeeper, bookies and brokers. */
import { addressText } from "../../ir/queries.ts";
import type { Job, Template, Variable } from "../../ir/schema.ts";
import type { ClusterContext, Plan, Product, SelectedDependency, Sizes } from "../catalog.ts";
import { imageOf } from "../images.ts";
import { gibibyte, peerConnections, planOf, wait } from "../processes.ts";
import { isAtLeastMillions, processSize } from "../sizing/footprint.ts";
import {
  bookieOf,
  brokerOf,
  copiesOfEntries,
  defaultSizes,
  isAtLeast210,
  metadataStore,
  names,
  ports,
  type Request,
  standaloneOf,
  zookeeperOf,
  zookeepers,
} from "../stores/pulsar-processes.ts";
import { each, host, optional, ownHost, queueVariables, text, variable } from "../variables.ts";

const initName = "pulsar-init";

/** Initializes the cluster metadata. Succeeds if it exists already, so the job may run at every start. */
function planInit({ context, image }: Request): Job {
  const stores: Template[] = isAtLeast210(image)
    ? ["--metadata-store", metadataStore, "--configuration-metadata-store", metadataStore]
    : ["--zookeeper", [zookeepers], "--configuration-store", [zookeepers]];
  return {
    name: initName,
    component: names.broker,
    command: [
      "bin/pulsar",
      "initialize-cluster-metadata",
      "--cluster",
      context.queue.clusterName ?? context.cluster,
      ...stores,
      "--web-service-url",
      text("http://", each(names.broker, ownHost, `:${ports.admin}`)),
      "--broker-service-url",
      text("pulsar://", each(names.broker, ownHost, `:${ports.broker}`)),
    ],
    variables: [variable("PULSAR_MEM", "-Xms64m -Xmx256m -XX:MaxDirectMemorySize=128m")],
    // Checks for the last entry that the initialization writes (apache/pulsar-helm-chart
    // templates/broker-statefulset.yaml).
    done: [
      "bin/pulsar",
      "zookeeper-shell",
      "-server",
      [zookeepers],
      "get",
      `/admin/clusters/${context.queue.clusterName ?? context.cluster}`,
    ],
  };
}

function plan(context: ClusterContext, count: number, sizes: Sizes): Plan {
  const image = sizes.image ?? imageOf("pulsar", context.line.name);
  const request = { context, count, sizes, image };
  if (count === 1) return planOf(standaloneOf(request));
  const [zookeeper, bookie, broker] = [zookeeperOf(request), bookieOf(request), brokerOf(request)];
  return {
    components: [zookeeper, bookie, broker],
    jobs: [planInit(request)],
    connections: [
      ...peerConnections(
        zookeeper,
        ["follower", "election"],
        "elects a leader and replicates data",
      ),
      {
        from: names.bookie,
        to: names.zookeeper,
        endpoint: "client",
        why: "registers and stores ledger metadata",
      },
      ...peerConnections(bookie, ["bookie"], "replicates the ledgers of failed bookies"),
      {
        from: names.broker,
        to: names.zookeeper,
        endpoint: "client",
        why: "stores topics and their owners",
      },
      { from: names.broker, to: names.bookie, endpoint: "bookie", why: "stores messages" },
      ...peerConnections(broker, ["broker", "admin"], "forwards requests to the owner of a topic"),
    ],
    startDependencies: [
      wait(initName, names.zookeeper, "ready"),
      wait(names.bookie, initName, "completed"),
      wait(names.broker, names.bookie, "ready"),
    ],
  };
}

/**
 * Points Milvus at the brokers' shared host name. An address with a port must start with `pulsar://`.
 * Do not list the brokers instead: Milvus would derive an invalid web service URL from the list. As a result,
 * - DataCoord 2.3 and 2.4.0 could not unsubscribe failed data nodes, so Pulsar would keep their messages forever;
 * - proxies of 2.5 and later would report an unhealthy queue.
 * Sources: milvus-io/milvus pkg/util/paramtable/service_param.go, internal/datacoord/channel_manager.go @2.3.0,
 * pkg/mq/msgstream/msgstream_util.go @2.5.27, @2.6.19; measured with 2.3.5.
 */
function clientVariables(
  context: ClusterContext,
  { count, external }: SelectedDependency,
): Variable[] {
  const queue = queueVariables(context, "pulsar");
  if (external === undefined) {
    const { component } = clientEndpoints(count);
    return [
      ...queue,
      // One name for all brokers: from a list, Milvus derives an invalid web address and cannot delete subscriptions.
      variable("PULSAR_ADDRESS", text("pulsar://", host(component), `:${ports.broker}`)),
      // Milvus' default is the port of a Pulsar proxy, which is not deployed here.
      variable("PULSAR_WEBPORT", String(ports.admin)),
    ];
  }
  const scheme = external.tls ? "pulsar+ssl" : "pulsar";
  return [
    ...queue,
    variable("PULSAR_ADDRESS", `${scheme}://${external.endpoints.map(addressText).join(",")}`),
    ...optional("PULSAR_TENANT", external.tenant),
    ...optional("PULSAR_NAMESPACE", external.namespace),
  ];
}

function clientEndpoints(count: number) {
  return { component: count > 1 ? names.broker : names.standalone, endpoints: ["broker", "admin"] };
}

export const pulsar: Product = {
  name: "pulsar",
  kind: "queue",
  summary: "Pulsar; (N) runs N ZooKeepers, N bookies and N brokers",
  source:
    "apache/pulsar-site Docker Compose page; zilliztech/milvus-helm charts/milvus/values.yaml",
  supports: () => true,
  members: { least: 1, most: 7 },
  voters: "ZooKeeper servers for Pulsar",
  // Each write needs two bookies, so with three or more members, one can fail.
  survives: (members) => (members >= 3 ? 1 : 0),
  defaultSizes,
  // All processes get the same size: enough memory for a bookie, and enough disk for the ledgers or ZooKeeper.
  sizeFor: (footprint) => {
    const ledgers = Math.ceil(footprint.rawBytes / gibibyte);
    const isLarge = isAtLeastMillions(footprint, 100);
    const [cores, memory, least] = isLarge ? [2, 16, 50] : [1, 8, 30];
    return processSize(footprint, [cores, memory, Math.max(ledgers, least)]);
  },
  plan,
  ownSettings: (members) => (members > 1 ? ["cluster-name", "journal-disk", "zookeeper-disk"] : []),
  clientVariables,
  clientEndpoints,
  external: {
    settings: ["tenant", "namespace"],
    login: "Set the credentials with `config { pulsar.authPlugin …; pulsar.authParams … }`.",
    scheme: "pulsar",
    ports: { plain: 6650, tls: 6651 },
  },
  exposable: ["broker", "admin"],
  console: "admin",
  otherImages: ["pulsar-all"],
  oldest: {
    release: "2.8.2",
    source: "zilliztech/milvus-helm charts/milvus/values.yaml, chart 4.0.34",
  },
  managedKeys: ["mq.type", "pulsar.address"],
  addressKey: "pulsar.address",
  dataKeys: { "pulsar.tenant": "public", "pulsar.namespace": "default" },
  variables: {
    messageLimit: "PULSAR_PREFIX_maxMessageSize",
    // On a bookie, BOOKIE_MEM overrides PULSAR_MEM.
    folders: [
      "journalDirectory",
      "journalDirectories",
      "ledgerDirectories",
      "indexDirectories",
      "dataDir",
      "dataLogDir",
    ].flatMap((key) => [key, `PULSAR_PREFIX_${key}`]),
    javaMemory: ["BOOKIE_MEM", "PULSAR_MEM"],
    advertised: ["advertisedAddress", "PULSAR_PREFIX_advertisedAddress"],
    copies: { names: copiesOfEntries, storedBy: names.bookie },
  },
};
