import { isSiloImage, siloKeys } from "../../../catalog/charts/silo.ts";
import { brokerKeys, objectKeys } from "../../../catalog/charts/traps.ts";
import { objectApiAt } from "../../../catalog/stores/clouds.ts";
import { ofKind } from "../../../view/kubernetes/objects.ts";
import { flagAt, get, itemsAt, type YamlNode } from "../../../view/node.ts";
import { values } from "../../rules/yaml-examples.ts";
import { nameOf, objectNamed, objectsOf, otherNamespace } from "../pods.ts";
import { defineFileRule } from "../rule.ts";
import { isEmitted } from "../view-queries.ts";
import { versionTraps } from "./operator-traps.ts";
import { type Found, isOn, messages, reportTraps, setting, type Trap } from "./traps.ts";

function lacks(found: Found, key: string): boolean {
  return found.hasSettings && setting(found, key) === "";
}

function isTrue(found: Found, key: string): boolean {
  return /^true$/i.test(setting(found, key));
}

/** The keys that the Secret of this name lacks, if the files have it. */
function lackedKeys({ view, scope, text, path }: Found): readonly string[] {
  const secret = objectNamed(view, "Secret", text);
  const isLacked = (key: string) =>
    secret && !get(secret, "data", key) && !get(secret, "stringData", key);

  const mayBeSilo = !view.chart && isSiloImage(scope.value("image", "repository")?.text ?? "");
  if (mayBeSilo && !siloKeys.some(({ key }) => isLacked(key))) return [];
  return Object.values(path.includes("kafka") ? brokerKeys : objectKeys).filter(isLacked);
}

/** The installers have some volumes of their own, and the operator takes `_remove` as an order. */
function hasVolume({ view, scope, text }: Found): boolean {
  const shared = view.chart ? view.values : view.values?.part("components");
  const volumes = [scope, shared].flatMap((one) => one?.items("volumes") ?? []);
  const own = /^(?:milvus-|tools$|disk$|data$|_remove$)/;
  return (
    own.test(text) ||
    volumes.some((one) => get(one, "name")?.value === text) ||
    hasClaimTemplate(scope.node, text)
  );
}

/** The operator can run a role as a StatefulSet, whose pods get a volume for each template. */
function hasClaimTemplate(role: YamlNode | undefined, name: string): boolean {
  const set = get(role, "statefulSet");
  const templates = flagAt(set, "enabled") ? itemsAt(set, "volumeClaimTemplates") : [];
  return templates.some((template) => get(template, "metadata", "name")?.value === name);
}

function apiOfEndpoint({ text }: Found): string | undefined {
  return objectApiAt(text.toLowerCase().replace(/^\w+:\/\/|[:/].*/g, ""));
}

/** Only the chart of Pulsar 3 reads `pulsar_metadata.tolerations` (zilliztech/milvus-helm#124). */
function isPulsar2({ view, scope }: Found): boolean {
  if (view.chart)
    return view.workloads.some(({ name, values }) => name === "pulsar" && values === scope);
  return (
    view.values?.value("dependencies", "pulsar", "inCluster", "chartVersion")?.text === "pulsar-v2"
  );
}

const waits = "The operator's health check of the store will fail, so it will never deploy Milvus.";

const traps: readonly Trap[] = [
  {
    in: ["pulsar"],
    at: /^(?:zookeeper|bookkeeper|broker)\.tolerations$/,
    // `build` reports this for a program.
    when: (found) =>
      found.node.items?.length &&
      !isEmitted(found.node.at) &&
      (isPulsar2(found) || found.scope.items("pulsar_metadata", "tolerations").length === 0),
    says: "doesn't apply to the two Jobs that initialize Pulsar",
    help: (found) =>
      isPulsar2(found)
        ? "The Pulsar 2 chart can't set tolerations for those Jobs. Keep one node without " +
          "taints, or use Pulsar 3 for a new cluster."
        : "Before the first installation, copy the same list into Pulsar's `pulsar_metadata.tolerations`.",
    why: "If all your nodes have taints, the Jobs will stay Pending, and a new Pulsar will never start.",
  },
  {
    in: ["chart"],
    at: /^minio\.enabled$/,
    // With another type of storage, `unknown-host` reports that the store is missing.
    when: (found) =>
      !isOn(found) &&
      setting(found, "common.storageType") === "local" &&
      !found.scope.isOn("externalS3", "enabled") &&
      !found.above.take("tls"),
    says: 'is false, so you must also set "minio.tls.enabled"',
    help: "Set `minio.tls.enabled: false`.",
    why: "The chart reads that key even when MinIO is disabled, so Helm will fail with a nil pointer error.",
  },
  {
    in: ["chart"],
    at: /^externalS3\.enabled$/,
    when: (found) => isOn(found) && lacks(found, "minio.bucketName"),
    says: 'also needs "bucketName"',
    help: "Set `externalS3.bucketName`. The chart doesn't use `minio.bucketName` for an external store.",
    why: 'Milvus will exit with "invalid empty bucket name".',
    movesData: true,
  },
  {
    in: ["chart"],
    at: /^externalS3\.enabled$/,
    when: (found) =>
      isOn(found) &&
      lacks(found, "minio.secretAccessKey") &&
      !isTrue(found, "minio.useIAM") &&
      !/^gcpnative$|^azure$/.test(setting(found, "minio.cloudProvider")),
    says: 'also needs "accessKey" and "secretKey", or "useIAM"',
    help: "Pass the keys with `--set`, or set MINIO_ACCESS_KEY_ID and MINIO_SECRET_ACCESS_KEY in `extraEnv`.",
    why: "Milvus will connect without credentials, and will exit when the object store rejects it.",
  },
  {
    in: ["chart"],
    at: /^externalS3\.enabled$/,
    when: (found) =>
      isOn(found) && lacks(found, "minio.port") && /^[^:]+$/.test(setting(found, "minio.address")),
    says: 'also needs "port"',
    help: "Set `externalS3.port`, for example to 443 with `useSSL: true`.",
    why: 'Milvus will connect to "HOST:" with no port, and will fail to build and load indexes.',
  },
  {
    in: ["chart"],
    at: /^externalKafka\.enabled$/,
    when: (found) =>
      isOn(found) &&
      /^SASL/i.test(setting(found, "kafka.securityProtocol")) &&
      /^(?:PLAIN|SCRAM)/i.test(setting(found, "kafka.saslMechanisms")) &&
      lacks(found, "kafka.saslUsername"),
    says: (found) =>
      `uses ${setting(found, "kafka.securityProtocol")}, which needs "sasl.username"`,
    help: "Add the credentials, or set `securityProtocol: PLAINTEXT`. The chart's default is SASL_SSL.",
    why: "Milvus won't be able to connect to Kafka.",
  },
  {
    in: ["operator"],
    at: /^dependencies\.storage\.external$/,
    when: (found) =>
      isOn(found) &&
      !found.above.value("secretRef") &&
      found.above.value("type")?.text !== "Azure" &&
      !found.scope.isOn("config", "minio", "useIAM"),
    says: 'also needs "secretRef", or "minio.useIAM" in "config"',
    help: `Set \`secretRef\` to a Secret that has the keys ${objectKeys.user} and ${objectKeys.password}.`,
    why: waits,
  },
  {
    // zilliztech/milvus-operator pkg/external/minio.go @1.3.8.
    in: ["operator"],
    at: /^dependencies\.storage\.endpoint$/,
    when: (found) =>
      found.above.isOn("external") &&
      (found.above.value("type")?.text || "MinIO") === "MinIO" &&
      apiOfEndpoint(found),
    says: (found) => `isn't a MinIO server, so it needs "type: ${apiOfEndpoint(found)}"`,
    help: (found) => `Set \`dependencies.storage.type: ${apiOfEndpoint(found)}\`.`,
    why: "The operator will call MinIO's admin API on this store. That will fail, so it will never deploy Milvus.",
  },
  {
    in: ["operator"],
    at: /^dependencies\.storage\.ssl\.enabled$/,
    when: (found) => isOn(found) && !found.scope.isOn("config", "minio", "useSSL"),
    says: 'also needs "minio.useSSL" in "config"',
    help: "Set `config.minio.useSSL: true`.",
    why: "The operator will connect without TLS.",
  },
  {
    in: ["operator"],
    at: /^dependencies\.storage\.(?:secretRef|ssl\.caCertificateRef)$/,
    when: ({ view, text }) =>
      objectNamed(view, "ConfigMap", text) && !objectNamed(view, "Secret", text),
    says: "must refer to a Secret, but the object with this name is a ConfigMap",
    help: "Change the ConfigMap to a Secret.",
    why: waits,
  },
  {
    in: ["operator", "minio"],
    at: /^(?:dependencies\.(?:storage|kafka)\.secretRef|existingSecret)$/,
    when: (found) => lackedKeys(found).length > 0,
    says: (found) => `refers to a Secret that has no key ${lackedKeys(found).join(" and no key ")}`,
    help: "Use exactly these key names in the Secret.",
    why: "The credentials won't be found, so Milvus will never start.",
  },
  {
    in: ["operator"],
    at: /^dependencies\.(?:storage|kafka)\.secretRef$/,
    when: ({ view, text }) =>
      objectNamed(view, "Secret", text) &&
      ofKind(objectsOf(view), "Secret").every(
        (one) => nameOf(one) !== text || otherNamespace(view.root, one),
      ),
    says: "refers to a Secret that is defined in a different namespace",
    help: "Create the Secret in the same namespace as the Milvus resource.",
    why: waits,
  },
  ...versionTraps,
  {
    in: ["etcd"],
    at: /^auth\.rbac\.(?:enabled|create)$/,
    when: (found) => isOn(found) && lacks(found, "etcd.auth.userName"),
    says: "makes etcd require credentials, but Milvus doesn't have any",
    help: "Turn it off, or set `enabled`, `userName` and `password` under `etcd.auth` in the Milvus configuration.",
    why: 'etcd will reject Milvus with "user name is empty".',
  },
  {
    in: ["etcd"],
    at: /^auth\.client\.secureTransport$/,
    when: (found) => isOn(found) && found.hasSettings && !isTrue(found, "etcd.ssl.enabled"),
    says: "makes etcd require TLS, but Milvus connects without TLS",
    help: "Turn it off, or set `etcd.ssl` in the Milvus configuration.",
  },
  {
    in: ["minio"],
    at: /^tls\.enabled$/,
    when: (found) => isOn(found) && !found.above.value("certSecret"),
    says: 'also needs "certSecret"',
    help: "Set `certSecret` to a Secret that contains MinIO's certificate.",
    why: "Kubernetes will reject the pod, because its Secret volume has no name.",
  },
  {
    in: ["pods"],
    at: /^volumeMounts\.\*\.name$/,
    when: (found) =>
      !hasVolume(found) &&
      // In a resource, each role may bring the volume for a shared mount.
      !found.roles.every(
        ({ node }) =>
          JSON.stringify(get(node, "volumes")?.value ?? "").includes(`"${found.text}"`) ||
          hasClaimTemplate(node, found.text),
      ),
    says: ({ text }) => `is "${text}", but "volumes" has no entry with that name`,
    help: "Add the volume, or correct the name.",
    why: "Kubernetes will reject the Deployment.",
  },
  {
    in: ["pods"],
    at: /^hpa\.enabled$/,
    when: (found) =>
      isOn(found) &&
      !["requests", "limits"].some((side) => found.scope.value("resources", side, "cpu")),
    says: 'also needs "resources.requests.cpu"',
    help: "Set `resources.requests.cpu` in this role's section.",
    why: "An autoscaler measures load as a percentage of the CPU request, so without a request it will never scale.",
    isHarmless: true,
  },
  {
    in: ["minio"],
    at: /^secretKey$/,
    when: (found) =>
      found.view.chart &&
      found.text === "" &&
      !found.scope.value("existingSecret") &&
      lacks(found, "minio.secretAccessKey"),
    says: "is empty, so MinIO will get a random key and Milvus won't get one",
    help: "Pass the keys with `--set`, or remove them to use the defaults.",
  },
  {
    in: ["etcd"],
    at: /^auth\.rbac\.allowNoneAuthentication$/,
    when: (found) => !isOn(found) && !found.above.isOn("create") && !found.above.isOn("enabled"),
    says: "is off, but etcd has no credentials",
    help: "Remove this value, or turn on `auth.rbac` and give Milvus the credentials.",
    why: "The image's startup script will exit.",
  },
  {
    in: ["operator"],
    at: /^dependencies\.storage\.endpoint$/,
    when: ({ text, above, scope }) =>
      above.isOn("external") &&
      /^[\w-]*minio[\w-]*(?:$|\.[\w-]+(?:$|\.svc[\w.]*$))/.test(text) &&
      !scope.isOn("config", "minio", "useSSL"),
    says: "has no port, so the operator will use port 80",
    help: "Add the port of the MinIO Service, which is usually 9000.",
    why: waits,
  },
  {
    in: ["chart"],
    at: /^ingress\.enabled$/,
    when: (found) => isOn(found) && !["rules", "hosts", "tls"].some((key) => found.above.take(key)),
    says: 'also needs "rules"',
    help: "Add an entry to `rules` with `host`, `path` and `pathType`.",
    why: "The Ingress will only serve the chart's example host, milvus-example.local.",
    isHarmless: true,
  },
];

export const missingValue = defineFileRule({
  code: "missing-value",
  severity: "warning",
  harm: "start",
  summary: "a Helm value or a Milvus Operator field needs another one that isn't set",
  why: "Unless another file or `--set` provides the value, Milvus won't start.",
  help: "Add the missing value.",
  source:
    "zilliztech/milvus-helm charts/milvus/templates/config.tpl; milvus-io/milvus#25748; " +
    "zilliztech/milvus-operator pkg/controllers/conditions.go",
  messages,
  examples: {
    wrong: values("etcd: { auth: { rbac: { create: true } } }"),
    right: values("etcd: { auth: { rbac: { create: false } } }"),
  },
  check: (context) => reportTraps(traps, context),
});
