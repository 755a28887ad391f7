/** Fields of the operator's resource, and values of the subcharts, that have no effect. `says` is the reason. */
import { isEmpty } from "../../../view/kubernetes/unread-keys.ts";
import { isChosen, isDeployed, isOfOtherMode, queueOf } from "./ignored-values.ts";
import { type Found, isChanged, isOn, type Trap } from "./traps.ts";

/** For a store that the operator installs. The names of such a store start with that of the resource. */
function namesOtherStore({ node, above, view }: Found): boolean {
  const isOwn = String(node.value).startsWith(`${view.place.release?.text}-`);
  return !above.isOn("external") && !isEmpty(node) && !isOwn;
}

export const inSubcharts: readonly Trap[] = [
  {
    in: ["minio"],
    at: /^replicas$/,
    when: ({ text, scope }) => Number(text) > 1 && scope.value("mode")?.text === "standalone",
    says: "MinIO is in standalone mode",
    help: "Remove this value. For a new cluster, you can set `mode: distributed` instead.",
    movesData: true,
  },
  {
    in: ["minio"],
    at: /^persistence\.existingClaim$/,
    when: ({ text, scope }) => text !== "" && scope.value("mode")?.text === "distributed",
    says: "MinIO creates its own PVCs in distributed mode",
    help: "To use this PVC, set `mode: standalone`.",
    movesData: true,
  },
  {
    in: ["etcd", "kafka"],
    at: /^persistence\.accessMode$/,
    when: isChanged,
    says: 'the subchart only reads "accessModes"',
    help: "Use `accessModes` with a list instead.",
  },
  {
    in: ["minio"],
    at: /^(?:bucketName|rootPath)$/,
    when: (found) => !found.view.chart && isChanged(found),
    says: "the operator reads this setting from `config`",
    help: "Set it in `config.minio` instead.",
    movesData: true,
  },
  {
    in: ["etcd", "minio", "pulsar", "kafka"],
    at: /^enabled$/,
    when: (found) => !found.view.chart && !isOn(found) && found.own.defaults() !== false,
    says: "the operator installs this store anyway",
    help: "Set `external: true`, or choose another `msgStreamType`.",
    movesData: true,
  },
  {
    in: ["etcd", "minio", "kafka"],
    at: /^(?:podS|containerS|s)ecurityContext$/,
    when: ({ node, own }) => node.fields?.size === 0 && own.defaults("enabled") === true,
    says: "Helm merges an empty map with the subchart's defaults, so the fixed user ID still applies",
    help: "Set `enabled: false` under this key.",
  },
  {
    in: ["etcd"],
    at: /^auth\.rbac\.rootPassword$/,
    when: ({ text, above }) => text !== "" && !above.take("create") && !above.take("enabled"),
    says: "etcd is installed with authentication off",
    help: "Remove this value, or turn on `auth.rbac` and give Milvus the credentials.",
  },
];

export const inResource: readonly Trap[] = [
  {
    in: ["operator"],
    at: /^components\.(?:standalone|proxy|\w+Node|\w+Coord)$/,
    when: (found) =>
      isOfOtherMode(found) &&
      isChosen(found) &&
      // `conflicting-values` reports a standalone that runs beside a cluster.
      !(found.path[1] === "standalone" && found.own.take("replicas")),
    says: ({ view }) => `\`mode\` is ${view.mode === "standalone" ? "standalone" : "cluster"}`,
    help: ({ view }) =>
      `Set \`mode: ${view.mode === "standalone" ? "cluster" : "standalone"}\` in \`spec\`, or remove the section.`,
    movesData: true,
  },
  {
    in: ["operator"],
    at: /^components\.(?:indexNode|\w+Coord)$/,
    when: (found) =>
      !isOfOtherMode(found) &&
      isChosen(found) &&
      !isDeployed(found, found.path[1]) &&
      (found.version !== undefined ||
        found.roles.every(({ image }) => image?.at === undefined) ||
        (found.path[1] !== "indexNode" && found.above.take("mixCoord"))),
    says: ({ path, version }) =>
      `${path[1] === "indexNode" ? "dataNode" : "mixCoord"} does this role's ` +
      `work${version ? "" : " in the Milvus version that current operators deploy"}`,
    help: ({ version }) =>
      `Move the settings to that role${version ? "" : ", or specify your Milvus version in `components.image`"}.`,
  },
  {
    in: ["operator"],
    at: /^dependencies\.(?:kafka\.brokerList|(?:storage|pulsar)\.endpoint|storage\.secretRef)$/,
    when: namesOtherStore,
    says: ({ path }) =>
      `the operator installs its own ${path[1] === "storage" ? "MinIO" : path[1]}`,
    help: ({ path }) => `Set \`external: true\` under \`${path[1]}\`, or remove this value.`,
    movesData: true,
  },
  {
    in: ["operator"],
    at: /^dependencies\.storage\.type$/,
    when: ({ text, above }) =>
      /^(?:S3|Azure)$/.test(text) && !above.isOn("external") && !above.value("endpoint"),
    says: "the operator installs its own MinIO",
    help: "Set `external: true`, and add an `endpoint`.",
    movesData: true,
  },
  {
    in: ["operator"],
    at: /^dependencies\.\w+\.inCluster\.values$/,
    when: (found) => found.scope.isOn(...found.path.slice(0, 2), "external") && isChosen(found),
    says: "this data store is external",
    help: "Remove either `inCluster` or `external`.",
    movesData: true,
  },
  {
    in: ["operator"],
    at: /^dependencies\.(?:pulsar|kafka|rocksmq|natsmq|woodpecker)$/,
    when: (found) =>
      found.path[1] !== queueOf(found) &&
      // Without a version, a standalone may have either of its default queues.
      (found.version !== undefined ||
        found.path[1] !== "rocksmq" ||
        found.above.take("msgStreamType")) &&
      (found.own.isOn("external") ||
        found.own.take("inCluster") ||
        found.own.isOn("persistence", "enabled")),
    says: (found) => `the message queue is ${queueOf(found)}`,
    help: ({ path }) =>
      `Set \`msgStreamType: ${path[1]}\` under \`dependencies\`, or remove the section.`,
    movesData: true,
  },
  {
    in: ["operator"],
    at: /^dependencies\.\w+\.persistence\.persistentVolumeClaim$/,
    when: (found) => !found.above.take("enabled") && isChosen(found),
    says: '"persistence" isn\'t enabled',
    help: "Set `enabled: true` under `persistence`.",
    movesData: true,
  },
  {
    in: ["operator"],
    at: /^dependencies\.(?!tei)\w+\.inCluster\.pvcDeletion$/,
    when: (found) => isOn(found) && found.above.value("deletionPolicy")?.text !== "Delete",
    says: '"deletionPolicy" is Retain',
    help: "Remove this value. The operator will keep the store and its PVCs.",
  },
  {
    in: ["operator"],
    at: /^components\.enableRollingUpdate$/,
    when: (found) => isOn(found) && /^(?:rocks|nats)mq$/.test(queueOf(found)),
    says: (found) =>
      `a standalone instance with ${queueOf(found)} must stop before its replacement starts`,
    help: "Remove this value.",
  },
];
