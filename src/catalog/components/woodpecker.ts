/** Woodpecker: a log that is stored in the object store. Runs inside Milvus, or from 3.0 on as a separate service. */
import type { Template, Variable } from "../../ir/schema.ts";
import type {
  ClusterContext,
  DefaultSizes,
  Plan,
  Product,
  SelectedDependency,
  Sizes,
} from "../catalog.ts";
import { imageForPatch } from "../images.ts";
import {
  atMost,
  confined,
  connectionsTo,
  emptyFolder,
  gibibyte,
  health,
  metricsEndpoint,
  peerEndpoint,
  plannedProcess,
  planOf,
  readyAt,
  seededFolder,
  tcpEndpoint,
  volume,
  waitsFor,
} from "../processes.ts";
import { defaultBucket, objectLogin, objectPort } from "../stores/object-stores.ts";
import { each, host, ownHost, ownName, queueVariables, text, variable } from "../variables.ts";
import { hasFeature } from "../version.ts";

const name = "woodpecker";
const servicePort = 18080;
const gossipPort = 17946;
const metricsPort = 9091;

const defaultSizes = (): DefaultSizes => ({
  requirements: atMost(gibibyte),
  diskBytes: 30 * gibibyte,
  source: "zilliztech/milvus-helm charts/milvus/values.yaml, woodpecker",
});

/**
 * The service pastes the object store's password into its YAML file without quotes (zilliztech/woodpecker
 * build/docker/scripts/start-woodpecker.sh @2823159), so YAML must read the password as a plain text.
 */
export const plainPassword = {
  isBrokenBy: (password: string): boolean =>
    /^[^\p{L}\p{N}_/+=.$(^;<\\-]|^-(?: |$)| #|:(?: |$)|\s$/u.test(password),
  advice: "start with a letter or digit, contain no spaces, and not end with a colon",
} as const;

const passwordLimit = `Woodpecker requires it to ${plainPassword.advice}`;

/**
 * Connects Woodpecker to the object store. Its variables differ from Milvus': the address has no port, and the
 * credentials have different names.
 */
function objectStore(context: ClusterContext): Variable[] {
  const { product, external } = context.objects;
  const { user, password } = objectLogin(context);
  const [outside] = external?.endpoints ?? [];
  return [
    variable("MINIO_ADDRESS", outside?.host ?? [host(product.name)]),
    variable("MINIO_PORT", String(outside?.port ?? objectPort)),
    variable("MINIO_ACCESS_KEY", user),
    variable("MINIO_SECRET_KEY", password),
    variable("MINIO_BUCKET", external?.bucket ?? defaultBucket),
  ];
}

/** A Secret has the limit in its hint, and a rule checks a password that the program spells out. */
function isFromEnvironment(password: Template): boolean {
  return (
    typeof password !== "string" &&
    password.some((part) => typeof part !== "string" && part.kind === "environment")
  );
}

function plan(context: ClusterContext, count: number, sizes: Sizes): Plan {
  const component = plannedProcess({
    name,
    count,
    image: sizes.image ?? imageForPatch(name, context.milvusVersion),
    confinement: {
      ...confined(seededFolder("/woodpecker/configs"), emptyFolder("/woodpecker/logs")),
      // The group root has the same permissions as the image's user (build/docker/ubuntu22.04/Dockerfile).
      groups: [0],
    },
    shell: "bash",
    variables: [
      variable("NODE_NAME", [ownName]),
      variable("CLUSTER_NAME", context.cluster),
      variable("STORAGE_TYPE", "service"),
      variable("SERVICE_PORT", String(servicePort)),
      variable("GOSSIP_PORT", String(gossipPort)),
      variable("METRICS_PORT", String(metricsPort)),
      variable("ADVERTISE_SERVICE_ADDR", text(ownHost, `:${servicePort}`)),
      variable("ADVERTISE_GOSSIP_ADDR", text(ownHost, `:${gossipPort}`)),
      variable("SEEDS", [each(name, ownHost, `:${gossipPort}`)]),
      variable("SERVICE_SEEDS", [each(name, ownHost, `:${servicePort}`)]),
      ...objectStore(context),
    ],
    endpoints: [
      tcpEndpoint("service", servicePort, "grpc"),
      metricsEndpoint("metrics", metricsPort),
      peerEndpoint("gossip", gossipPort),
      peerEndpoint("gossip-udp", gossipPort, "udp"),
    ],
    health: health(
      { ...readyAt(metricsPort, "/healthz"), alive: { kind: "tcp", port: servicePort } },
      30,
      10,
    ),
    volumes: [volume("/woodpecker/data", sizes, defaultSizes())],
    requirements: sizes.requirements,
    stopSeconds: 60,
    ...(isFromEnvironment(objectLogin(context).password) && {
      notice: {
        text: `Choose the object store's password with care: ${passwordLimit}.`,
        unless: [],
      },
    }),
  });
  const why = "finds other members and repairs segments";
  const members = planOf(component, ["service", "gossip", "gossip-udp"], why);
  // Woodpecker checks this connection at startup.
  const toObjects = connectionsTo(name, context.objects, "stores finished segments");
  return {
    ...members,
    connections: [...members.connections, ...toObjects],
    startDependencies: waitsFor(toObjects),
  };
}

/**
 * A Woodpecker inside Milvus stores its log where Milvus stores objects: on the local disk (storage type `local`) or in
 * the object store (`minio`).
 */
function clientVariables(context: ClusterContext, { count }: SelectedDependency): Variable[] {
  if (count > 0)
    return [
      ...queueVariables(context, name),
      variable("WOODPECKER_STORAGE_TYPE", "service"),
      // Milvus expects JSON here (pkg/streaming/walimpls/impls/wp/builder.go @3.0.0).
      variable("WOODPECKER_CLIENT_QUORUM_QUORUM_BUFFER_POOLS", [
        '[{"name":"default-region-pool","seeds":[',
        each(name, '"', ownHost, `:${servicePort}"`),
        "]}]",
      ]),
    ];
  const storage = context.objects.product.name === "local" ? "local" : "minio";
  return [...queueVariables(context, name), variable("WOODPECKER_STORAGE_TYPE", storage)];
}

export const woodpecker: Product = {
  name,
  kind: "queue",
  summary:
    "Woodpecker, embedded in Milvus; in Milvus 3.0 and later, (N) runs it as a separate service",
  source:
    "milvus-io/milvus pkg/streaming/walimpls/impls/wp/builder.go; " +
    "zilliztech/woodpecker deployments/docker-compose.yaml; " +
    "zilliztech/milvus-helm charts/milvus/templates/woodpecker-statefulset.yaml",
  inside: "objects",
  supports: ({ mode, version, count }) =>
    count === 0
      ? hasFeature(version, "woodpecker")
      : count >= 3 && mode === "distributed" && hasFeature(version, "woodpeckerService"),
  members: { least: 3, most: 32 },
  // Each new log segment is written to three members, so three must stay up.
  survives: (members) => members - 3,
  defaultSizes,
  plan,
  passwordLimit,
  clientVariables,
  clientEndpoints: () => ({ component: name, endpoints: ["service"] }),
  managedKeys: ["mq.type", "woodpecker.storage.type"],
  dataKeys: { "woodpecker.meta.prefix": "woodpecker", "woodpecker.storage.rootPath": "default" },
};
