/** Fields of the operator's resource, and values of the subcharts, that have no effect. `says` is the reason. */
import { isEmpty } from "../../read/kubernetes/unread-keys.ts";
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
    says: "MinIO's mode is standalone",
    help: "Remove it, or write `mode: distributed` for a new cluster.",
    movesData: true,
  },
  {
    in: ["minio"],
    at: /^persistence\.existingClaim$/,
    when: ({ text, scope }) => text !== "" && scope.value("mode")?.text === "distributed",
    says: "a distributed MinIO creates its own PVCs",
    help: "Write `mode: standalone` to use this PVC.",
    movesData: true,
  },
  {
    in: ["etcd", "kafka"],
    at: /^persistence\.accessMode$/,
    when: isChanged,
    says: 'the subchart reads only "accessModes"',
    help: "Write a list in `accessModes`.",
  },
  {
    in: ["minio"],
    at: /^(?:bucketName|rootPath)$/,
    when: (found) => !found.view.chart && isChanged(found),
    says: "the operator takes it from its `config`",
    help: "Write it in `config.minio`.",
    movesData: true,
  },
  {
    in: ["etcd", "minio", "pulsar", "kafka"],
    at: /^enabled$/,
    when: (found) => !found.view.chart && !isOn(found) && found.own.defaults() !== false,
    says: "the operator installs the store all the same",
    help: "Write `external: true`, or choose another `msgStreamType`.",
    movesData: true,
  },
  {
    in: ["etcd", "minio", "kafka"],
    at: /^(?:podS|containerS|s)ecurityContext$/,
    when: ({ node, own }) => node.fields?.size === 0 && own.defaults("enabled") === true,
    says: "Helm merges an empty map with the subchart's, so the fixed user stays",
    help: "Write `enabled: false` below it.",
  },
  {
    in: ["etcd"],
    at: /^auth\.rbac\.rootPassword$/,
    when: ({ text, above }) => text !== "" && !above.take("create") && !above.take("enabled"),
    says: "etcd is installed with its authentication off",
    help: "Remove it, or turn on `auth.rbac` and give Milvus the credentials.",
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
    says: ({ view }) => `the mode is ${view.mode === "standalone" ? "standalone" : "cluster"}`,
    help: ({ view }) =>
      `Write \`mode: ${view.mode === "standalone" ? "cluster" : "standalone"}\` in \`spec\`, or remove the section.`,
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
      `${version ? "" : "in the Milvus of a current operator, "}` +
      `${path[1] === "indexNode" ? "dataNode" : "mixCoord"} does the work of this role`,
    help: ({ version }) =>
      `Move the settings to that role${version ? "" : ", or name the version in `components.image`"}.`,
  },
  {
    in: ["operator"],
    at: /^dependencies\.(?:kafka\.brokerList|(?:storage|pulsar)\.endpoint|storage\.secretRef)$/,
    when: namesOtherStore,
    says: ({ path }) =>
      `the operator installs its own ${path[1] === "storage" ? "MinIO" : path[1]}`,
    help: ({ path }) => `Write \`external: true\` in \`${path[1]}\`, or remove it.`,
    movesData: true,
  },
  {
    in: ["operator"],
    at: /^dependencies\.storage\.type$/,
    when: ({ text, above }) =>
      /^(?:S3|Azure)$/.test(text) && !above.isOn("external") && !above.value("endpoint"),
    says: "the operator installs its own MinIO",
    help: "Write `external: true` and an `endpoint`.",
    movesData: true,
  },
  {
    in: ["operator"],
    at: /^dependencies\.\w+\.inCluster\.values$/,
    when: (found) => found.scope.isOn(...found.path.slice(0, 2), "external") && isChosen(found),
    says: "the store is external",
    help: "Remove `inCluster`, or `external`.",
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
      `Write \`msgStreamType: ${path[1]}\` in \`dependencies\`, or remove the section.`,
    movesData: true,
  },
  {
    in: ["operator"],
    at: /^dependencies\.\w+\.persistence\.persistentVolumeClaim$/,
    when: (found) => !found.above.take("enabled") && isChosen(found),
    says: '"persistence" is not enabled',
    help: "Write `enabled: true` beside it.",
    movesData: true,
  },
  {
    in: ["operator"],
    at: /^dependencies\.(?!tei)\w+\.inCluster\.pvcDeletion$/,
    when: (found) => isOn(found) && found.above.value("deletionPolicy")?.text !== "Delete",
    says: '"deletionPolicy" is Retain',
    help: "Remove it. The operator keeps the store and its PVCs.",
  },
  {
    in: ["operator"],
    at: /^components\.enableRollingUpdate$/,
    when: (found) => isOn(found) && /^(?:rocks|nats)mq$/.test(queueOf(found)),
    says: (found) => `a standalone with ${queueOf(found)} must stop before the next one starts`,
    help: "Remove it.",
  },
];
