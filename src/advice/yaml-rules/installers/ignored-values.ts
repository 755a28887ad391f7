/** Helm values that have no effect. `says` is the reason. */

import { offSince } from "../../../catalog/charts/traps.ts";
import { isEmpty } from "../../../view/kubernetes/unread-keys.ts";
import { flagAt, get, leavesOf } from "../../../view/node.ts";
import { storeOf } from "../../../view/view.ts";
import { type Found, isAboutData, isChanged, isOn, setting, type Trap } from "./traps.ts";

const roles = /^(?:standalone|proxy|\w+(?:Node|Coord|Coordinator))$/;

/**
 * Whether somebody asks for something in a section. A copy of the chart's values has every section, with the defaults
 * of any version, so only some keys count there. The operator writes `replicas: 0` for the roles of the other mode.
 */
export function isChosen({ node, own, view }: Found): boolean {
  const isCopy = get(node, "heaptrack") ?? get(node, "profiling");
  const chosen =
    /^(?:resources|extraEnv|nodeSelector|tolerations|affinity)\b|^(?:replicas|hpa\.enabled)$/;
  if (flagAt(node, "enabled") === false || get(node, "replicas")?.value === 0) return false;
  return leavesOf(node).some(([path, leaf]) => {
    const key = path.join(".");
    const usual = own.defaults(...path) ?? (key === "replicas" && view.chart ? 1 : undefined);
    return (
      key !== "enabled" &&
      !isEmpty(leaf) &&
      leaf.value !== false &&
      leaf.value !== usual &&
      (!isCopy || chosen.test(key))
    );
  });
}

export function isOfOtherMode({ view, path }: Found): boolean {
  return (view.mode === "standalone") !== (path.at(-1) === "standalone");
}

export function isDeployed({ view }: Found, name: string | undefined): boolean {
  return view.workloads.some((one) => one.name === name);
}

export function queueOf({ view }: Found): string {
  return storeOf(view, "queue")?.product ?? "";
}

/** Whether the chart gets as far as this value. */
function isReached(found: Found): boolean {
  const { scope, path } = found;
  const [section = ""] = path;
  if (roles.test(section) && isOfOtherMode({ ...found, path: [section] })) return false;
  return path.slice(0, -1).every((_, index) => {
    const own = scope.part(...path.slice(0, index + 1));
    return own.defaults("enabled") === undefined || own.isOn("enabled");
  });
}

/** The stores that the chart would go on deploying, unused, once a section is enabled. */
const replacedBy: Readonly<Record<string, readonly string[]>> = {
  externalS3: ["minio"],
  externalEtcd: ["etcd"],
  externalPulsar: ["pulsar", "kafka"],
  externalKafka: ["pulsar", "kafka"],
  kafka: ["pulsar"],
};

/** The chart deploys Pulsar beside a standalone too, which does not use it by default. */
function switchesForOtherMode({ view, scope }: Found): string {
  if (view.mode === "standalone") return "`cluster.enabled: true`";
  const pulsar = view.workloads.find(({ product }) => product === "pulsar");
  const isUnused = pulsar && scope.value("standalone", "messageQueue")?.text !== "pulsar";
  if (!isUnused) return "`cluster.enabled: false`";

  // From 2.6 on, a standalone has Woodpecker: see `unsafe-woodpecker-store`.
  const hasMembers = (storeOf(view, "objects")?.members ?? 0) > 1;
  const singleStore = hasMembers ? ", `minio.mode: standalone`" : "";
  return `\`cluster.enabled: false\`${singleStore} and \`${pulsar.name}.enabled: false\``;
}

export const inValues: readonly Trap[] = [
  {
    in: ["chart"],
    at: roles,
    when: (found) =>
      isOfOtherMode(found) &&
      (isChosen(found) ||
        (!found.scope.take("cluster", "enabled") && flagAt(found.node, "enabled") !== false)),
    says: ({ view, scope }) =>
      view.mode === "standalone"
        ? "the chart deploys a standalone instance"
        : `the chart deploys a distributed cluster${scope.take("cluster", "enabled") ? "" : " by default"}`,
    help: (found) => `Set ${switchesForOtherMode(found)}, or remove the section.`,
    movesData: true,
  },
  {
    in: ["chart"],
    // Subcharts read some keys beside a switch that is off.
    at: /^(?!streaming$|(?:etcd|minio|pulsar|pulsarv3|kafka)\.)[\w.]+$/,
    when: (found) =>
      found.own.defaults("enabled") === false &&
      !found.own.take("enabled") &&
      isChosen(found) &&
      isReached(found),
    says: ({ path }) => {
      const since = offSince[path.join(".")];
      return since
        ? `Helm chart ${since} and later don't enable it by default`
        : "it isn't enabled";
    },
    help: ({ path, view }) => {
      const section = path.join(".");
      const replaced = view.workloads.find(
        ({ product }) => product && replacedBy[section]?.includes(product),
      );
      if (replaced)
        return `Set \`${section}.enabled: true\` and \`${replaced.name}.enabled: false\`.`;
      if (section === "pulsar")
        return "Use the `pulsarv3` section instead. If you use an older chart, specify its version with `--chart`.";
      return offSince[section]
        ? "Move the settings to the role that replaces it. If you use an older chart, specify " +
            "its version with `--chart`."
        : `Set \`${section}.enabled: true\`.`;
    },
    movesData: isAboutData,
  },
  {
    in: ["chart"],
    at: /^streamingNode$/,
    when: (found) => isChosen(found) && isReached(found) && !isDeployed(found, "streamingNode"),
    says: '"streaming" isn\'t enabled',
    help: "Remove the section. For Milvus 2.6 and later, you can set `streaming.enabled: true` instead.",
    movesData: true,
  },
  {
    in: ["chart"],
    at: /^external(?:Kafka|Pulsar)$/,
    when: (found) =>
      found.own.isOn("enabled") &&
      found.hasSettings &&
      !found.path[0]?.toLowerCase().endsWith(queueOf(found)),
    says: (found) => `Milvus uses ${queueOf(found)} as its message queue`,
    help: ({ view, path }) =>
      view.mode === "standalone"
        ? `Set \`standalone.messageQueue: ${path[0]?.slice("external".length).toLowerCase()}\`.`
        : "Enable only one message queue.",
    movesData: true,
  },
  {
    in: ["chart"],
    at: /^standalone\.messageQueue$/,
    when: (found) =>
      /^(?:pulsar|kafka)$/.test(found.text) &&
      found.hasSettings &&
      isReached(found) &&
      found.text !== queueOf(found),
    says: (found) =>
      `the chart picks the message queue by which section is enabled, and so uses ${queueOf(found)}`,
    help: ({ text }) => `Enable the ${text} section, and no other message queue.`,
    movesData: true,
  },
  {
    in: ["chart"],
    at: /^standalone\.replicas$/,
    when: (found) => found.text !== "1" && isReached(found),
    says: "the chart always runs exactly one standalone pod",
    help: "Remove this value. To run more pods, you need `cluster.enabled: true`.",
    movesData: true,
  },
  {
    in: ["chart"],
    at: /^woodpecker\.(?:replicaCount|persistence\.(?:size|storageClass))$|^streaming\.woodpecker\.embedded$/,
    when: (found) => isChanged(found) && isReached(found) && !isDeployed(found, "woodpecker"),
    says: "the chart doesn't deploy any Woodpecker pods",
    help: "Set both `woodpecker.enabled: true` and `streaming.woodpecker.embedded: false`, or remove this value.",
    movesData: true,
  },
  {
    in: ["chart"],
    at: /^serviceAccount\.(?:annotations|labels)$/,
    when: ({ node, above }) => !isEmpty(node) && !above.isOn("create"),
    says: "the chart doesn't create a ServiceAccount",
    help: "Set `serviceAccount.create: true`.",
  },
  {
    in: ["chart", "minio"],
    at: /^service\.nodePort$|^(?:attu\.)?service\.loadBalancerIP$/,
    when: (found) =>
      isChanged(found) &&
      found.above.value("type")?.text !==
        (found.path.includes("nodePort") ? "NodePort" : "LoadBalancer"),
    says: ({ above }) => `the Service's type is ${above.value("type")?.text}`,
    help: ({ path }) =>
      `Set \`type: ${path.includes("nodePort") ? "NodePort" : "LoadBalancer"}\` next to this value, ` +
      "or remove the value.",
  },
  {
    in: ["chart"],
    at: /^metrics\.serviceMonitor\.enabled$/,
    when: (found) => isOn(found) && !found.scope.isOn("metrics", "enabled"),
    says: '"metrics" isn\'t enabled',
    help: "Set `metrics.enabled: true`.",
  },
  {
    in: ["chart"],
    at: /^extraConfigFiles\.(?!(?:user|default)\.yaml$)/,
    when: ({ path, scope }) =>
      path.length === 2 &&
      !scope.items("volumeMounts").length &&
      !scope.take("proxy", "volumeMounts"),
    says: "the chart only mounts user.yaml",
    help: "Move these settings into `user.yaml`.",
    movesData: true,
  },
  {
    in: ["chart"],
    at: /^extraConfigFiles\.user\.yaml$|^external\w+\.enabled$/,
    when: ({ scope, text }) => scope.value("customConfigMap") && /^\s*\w+:|^true$/m.test(text),
    says: '"customConfigMap" replaces all the configuration that the chart generates',
    help: "Move these settings into that ConfigMap, or remove `customConfigMap`.",
    movesData: true,
  },
  {
    in: ["chart"],
    at: /^minio\.(?:bucketName|rootPath|region|useIAM)$/,
    when: (found) =>
      isChanged(found) &&
      found.scope.isOn("externalS3", "enabled") &&
      found.scope.value("externalS3", found.path[1] ?? "")?.text !== found.text,
    says: 'Milvus reads this setting from "externalS3"',
    help: "Move this value to `externalS3`, or remove it.",
    movesData: isAboutData,
  },
  {
    in: ["chart"],
    at: /^global\.(?:storageClass|imageRegistry)$/,
    when: (found) =>
      isChanged(found) &&
      (found.path[1] === "imageRegistry"
        ? found.roles[0]?.image?.text.startsWith("milvusdb/")
        : isDeployed(found, "minio") && !found.scope.value("minio", "persistence", "storageClass")),
    says: "only the etcd and Kafka charts read it, and Milvus, MinIO and Pulsar don't",
    help: "Also set it in each component's own section.",
  },
  {
    in: ["chart"],
    at: /^proxy\.http\.enabled$/,
    when: (found) => !isOn(found) && !/:v2\.[01]\./.test(found.roles[0]?.image?.text ?? ""),
    says: "the chart doesn't pass it to Milvus",
    help: "Set `proxy.http.enabled` in `user.yaml` instead.",
  },
  {
    in: ["chart"],
    at: /^proxy\.tls\.enabled$/,
    when: (found) =>
      isOn(found) &&
      isReached(found) &&
      found.hasSettings &&
      !Number(setting(found, "common.security.tlsMode")),
    says: "it only creates a Secret, and doesn't turn on TLS",
    help: "Also mount the Secret, and set `common.security.tlsMode` and the certificate paths in `user.yaml`.",
  },
];
