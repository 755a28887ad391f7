import { isSiloImage, siloKeys } from "../../catalog/charts/silo.ts";
import { brokerKeys, objectKeys } from "../../catalog/charts/traps.ts";
import { objectApiAt } from "../../catalog/stores/clouds.ts";
import { ofKind } from "../../read/kubernetes/objects.ts";
import { flagAt, get, itemsAt, type YamlNode } from "../../read/node.ts";
import { nameOf, objectNamed, objectsOf, otherNamespace } from "../pods.ts";
import { defineFileRule } from "../rule.ts";
import { isEmitted } from "../view-queries.ts";
import { values } from "../yaml-examples.ts";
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

const waits = "The operator's own test of the store fails, so it never deploys Milvus.";

const traps: readonly Trap[] = [
  {
    in: ["pulsar"],
    at: /^(?:zookeeper|bookkeeper|broker)\.tolerations$/,
    // `build` reports this for a program.
    when: (found) =>
      found.node.items?.length &&
      !isEmitted(found.node.at) &&
      (isPulsar2(found) || found.scope.items("pulsar_metadata", "tolerations").length === 0),
    says: "does not reach the two Jobs that set Pulsar up",
    help: (found) =>
      isPulsar2(found)
        ? "The chart of Pulsar 2 has no key for them. Keep a node without taints, or use Pulsar 3 for a new cluster."
        : "Before the first installation, write the same list into Pulsar's `pulsar_metadata.tolerations`.",
    why: "If all nodes have taints, the Jobs stay Pending, and a new Pulsar never starts.",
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
    says: 'is false, so the chart needs "minio.tls.enabled"',
    help: "Write `minio.tls.enabled: false`.",
    why: "The chart reads that key anyway, and Helm stops with a nil pointer.",
  },
  {
    in: ["chart"],
    at: /^externalS3\.enabled$/,
    when: (found) => isOn(found) && lacks(found, "minio.bucketName"),
    says: 'needs "bucketName"',
    help: "Write `externalS3.bucketName`. The chart does not use `minio.bucketName` here.",
    why: 'Milvus exits with "invalid empty bucket name".',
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
    says: 'needs "accessKey" and "secretKey", or "useIAM"',
    help: "Pass them with `--set`, or set MINIO_ACCESS_KEY_ID and MINIO_SECRET_ACCESS_KEY in `extraEnv`.",
    why: "Milvus connects without credentials, and exits when the store refuses it.",
  },
  {
    in: ["chart"],
    at: /^externalS3\.enabled$/,
    when: (found) =>
      isOn(found) && lacks(found, "minio.port") && /^[^:]+$/.test(setting(found, "minio.address")),
    says: 'needs "port"',
    help: "Write `externalS3.port`, such as 443 with `useSSL: true`.",
    why: 'Milvus connects to "HOST:", and fails to build and load indexes.',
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
    help: "Write the credentials, or `securityProtocol: PLAINTEXT`. The chart's default is SASL_SSL.",
    why: "Milvus cannot connect to Kafka.",
  },
  {
    in: ["operator"],
    at: /^dependencies\.storage\.external$/,
    when: (found) =>
      isOn(found) &&
      !found.above.value("secretRef") &&
      found.above.value("type")?.text !== "Azure" &&
      !found.scope.isOn("config", "minio", "useIAM"),
    says: 'needs "secretRef", or "minio.useIAM" in "config"',
    help: `Name a Secret with the keys ${objectKeys.user} and ${objectKeys.password}.`,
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
    says: (found) => `is no MinIO, so it needs "type: ${apiOfEndpoint(found)}"`,
    help: (found) => `Write \`dependencies.storage.type: ${apiOfEndpoint(found)}\`.`,
    why: "The operator asks the store for MinIO's admin API. That fails, so it never deploys Milvus.",
  },
  {
    in: ["operator"],
    at: /^dependencies\.storage\.ssl\.enabled$/,
    when: (found) => isOn(found) && !found.scope.isOn("config", "minio", "useSSL"),
    says: 'needs "minio.useSSL" in "config"',
    help: "Write `config.minio.useSSL: true`.",
    why: "The operator connects without TLS.",
  },
  {
    in: ["operator"],
    at: /^dependencies\.storage\.(?:secretRef|ssl\.caCertificateRef)$/,
    when: ({ view, text }) =>
      objectNamed(view, "ConfigMap", text) && !objectNamed(view, "Secret", text),
    says: "needs a Secret, but the files have a ConfigMap of this name",
    help: "Make it a Secret.",
    why: waits,
  },
  {
    in: ["operator", "minio"],
    at: /^(?:dependencies\.(?:storage|kafka)\.secretRef|existingSecret)$/,
    when: (found) => lackedKeys(found).length > 0,
    says: (found) => `names a Secret that has no key ${lackedKeys(found).join(" and no key ")}`,
    help: "Use exactly these names as keys of the Secret.",
    why: "The credentials are not found, so Milvus is never started.",
  },
  {
    in: ["operator"],
    at: /^dependencies\.(?:storage|kafka)\.secretRef$/,
    when: ({ view, text }) =>
      objectNamed(view, "Secret", text) &&
      ofKind(objectsOf(view), "Secret").every(
        (one) => nameOf(one) !== text || otherNamespace(view.root, one),
      ),
    says: "names a Secret that the files have in another namespace",
    help: "Create the Secret in the namespace of the resource.",
    why: waits,
  },
  ...versionTraps,
  {
    in: ["etcd"],
    at: /^auth\.rbac\.(?:enabled|create)$/,
    when: (found) => isOn(found) && lacks(found, "etcd.auth.userName"),
    says: "makes etcd require credentials, but Milvus has none",
    help: "Turn it off, or set `etcd.auth` in Milvus' configuration: `enabled`, `userName` and `password`.",
    why: 'etcd refuses Milvus with "user name is empty".',
  },
  {
    in: ["etcd"],
    at: /^auth\.client\.secureTransport$/,
    when: (found) => isOn(found) && found.hasSettings && !isTrue(found, "etcd.ssl.enabled"),
    says: "makes etcd ask for TLS, but Milvus connects without it",
    help: "Turn it off, or set `etcd.ssl` in Milvus' configuration.",
  },
  {
    in: ["minio"],
    at: /^tls\.enabled$/,
    when: (found) => isOn(found) && !found.above.value("certSecret"),
    says: 'needs "certSecret"',
    help: "Name a Secret with MinIO's certificate.",
    why: "Kubernetes refuses a pod whose volume names no Secret.",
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
    says: ({ text }) => `is "${text}", but "volumes" has no such entry`,
    help: "Add the volume, or correct the name.",
    why: "Kubernetes refuses the Deployment.",
  },
  {
    in: ["pods"],
    at: /^hpa\.enabled$/,
    when: (found) =>
      isOn(found) &&
      !["requests", "limits"].some((side) => found.scope.value("resources", side, "cpu")),
    says: 'needs "resources.requests.cpu"',
    help: "Request CPU for this role.",
    why: "An autoscaler measures load as a share of the request. Without one it never scales.",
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
    says: "is empty, so MinIO gets a random one, and Milvus none",
    help: "Pass the keys with `--set`, or remove them to get the defaults.",
  },
  {
    in: ["etcd"],
    at: /^auth\.rbac\.allowNoneAuthentication$/,
    when: (found) => !isOn(found) && !found.above.isOn("create") && !found.above.isOn("enabled"),
    says: "is off, but etcd has no credentials",
    help: "Remove it, or turn on `auth.rbac` and give Milvus the credentials.",
    why: "The image's start script exits.",
  },
  {
    in: ["operator"],
    at: /^dependencies\.storage\.endpoint$/,
    when: ({ text, above, scope }) =>
      above.isOn("external") &&
      /^[\w-]*minio[\w-]*(?:$|\.[\w-]+(?:$|\.svc[\w.]*$))/.test(text) &&
      !scope.isOn("config", "minio", "useSSL"),
    says: "has no port, so the operator takes 80",
    help: "Add the port of MinIO's Service, usually 9000.",
    why: waits,
  },
  {
    in: ["chart"],
    at: /^ingress\.enabled$/,
    when: (found) => isOn(found) && !["rules", "hosts", "tls"].some((key) => found.above.take(key)),
    says: 'needs "rules"',
    help: "Write an entry with `host`, `path` and `pathType`.",
    why: "The Ingress serves only the host milvus-example.local.",
    isHarmless: true,
  },
];

export const missingValue = defineFileRule({
  code: "missing-value",
  severity: "warning",
  harm: "start",
  summary: "a Helm value or a field of the operator's resource needs another one that is not set",
  why: "Unless another file or `--set` adds the value, Milvus does not start.",
  help: "Add the value.",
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
