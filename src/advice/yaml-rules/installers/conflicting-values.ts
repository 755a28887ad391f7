import { normalizeKey } from "../../../catalog/configuration.ts";
import { originOf } from "../../../catalog/image-traits.ts";
import { isReleaseAtLeast } from "../../../catalog/images.ts";
import { minioWithoutGateway } from "../../../catalog/options.ts";
import { javaSizes, longDefaultOf } from "../../../catalog/stores/java.ts";
import { compareVersions, lineOf } from "../../../catalog/version.ts";
import { formatAmount } from "../../../ir/quantity.ts";
import { resourcesOf } from "../../../view/kubernetes/resources.ts";
import type { Section } from "../../../view/kubernetes/section.ts";
import { itemsAt, nodeOf, textAt } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import { storeOf } from "../../../view/view.ts";
import { values } from "../../rules/yaml-examples.ts";
import type { ViewContext } from "../rule.ts";
import { defineFileRule } from "../rule.ts";
import { isForOpenShift } from "../view-queries.ts";
import { reportRestrictedNamespace } from "./operator-traps.ts";
import { serviceTraps } from "./service-traps.ts";
import {
  type Found,
  isChanged,
  isDerived,
  isOn,
  messages,
  numberAt,
  reportTraps,
  setting,
  stores,
  type Trap,
} from "./traps.ts";

/** In bytes or cores. */
function amount(text: string | undefined, { node }: Found): number {
  return Number(resourcesOf(nodeOf({ limits: { cpu: text } }, node.at)).limits.cpu?.text);
}

/** For a limit: the values of its pods, and what they request of the same resource. */
function podsOf({ scope, path }: Found): Section {
  return scope.part(...path.slice(0, -3));
}

function requestOf(found: Found): string | undefined {
  return podsOf(found).value("resources", "requests", found.path.at(-1) ?? "")?.text;
}

function javaMemoryOf(found: Found): number {
  const pods = podsOf(found);
  const isPulsar = found.scope.defaults("bookkeeper", "replicaCount") !== undefined;
  const usual = isPulsar
    ? longDefaultOf("pulsarv3", found.path[0] ?? "", "configData", "PULSAR_MEM")
    : "";
  const written = pods.value("heapOpts") ?? pods.value("configData", "PULSAR_MEM");
  const { heap, direct } = javaSizes(written?.text ?? usual ?? "");
  // The chart's default allows far more direct memory than a small cluster takes.
  return written?.at ? heap + direct : heap;
}

function copiesOf({ scope }: Found): readonly [key: string, count: number] {
  const pulsar = ["EnsembleSize", "WriteQuorum"].map(
    (end) => `broker.configData.managedLedgerDefault${end}`,
  );
  const counts = ["defaultReplicationFactor", "offsetsTopicReplicationFactor", ...pulsar].map(
    (key) => [key, numberAt(scope, ...key.split(".")) || 0] as const,
  );
  return counts.reduce((most, one) => (one[1] > most[1] ? one : most));
}

/** Milvus dials the release and `name`, but the subcharts name their Service after the overrides. */
function isRenamed(found: Found): boolean {
  const { view, scope } = found;
  const { product = "" } = view.workloads.find((one) => one.values === scope) ?? {};
  const name = (view.chart && scope.value("name")?.text) || product;
  const key =
    { etcd: "etcd.endpoints", kafka: "kafka.brokerList" }[product] ?? `${product}.address`;
  const [full, release] = [scope.value("fullnameOverride")?.text, view.place.release];
  if (!isDerived(found, key) || !view.stores.some((one) => one.product === product)) return false;
  if (full === undefined) return (scope.value("nameOverride")?.text ?? product) !== name;
  return release?.kind === "known"
    ? full !== `${release.text}-${name}`
    : !full.endsWith(`-${name}`);
}

function isRootImage({ version, roles: [role] }: Found): boolean {
  return (
    version !== undefined &&
    !lineOf(version).imageUser &&
    originOf(role?.image?.text ?? "") === "milvus"
  );
}

/** The fields of the pod and of the container add up. */
function securityOf({ scope, view }: Found, key: string): string {
  const nodes = [scope, view.values].flatMap((one) =>
    ["containerSecurityContext", "securityContext"].flatMap((name) => one?.take(name, key) ?? []),
  );
  return String(nodes[0]?.value ?? "");
}

const traps: readonly Trap[] = [
  {
    in: stores,
    at: /^(?:\w+\.)?resources\.limits\.(?:memory|cpu)$/,
    // `invalid-field` reports a written request.
    when: (found) =>
      !podsOf(found).take("resources", "requests", found.path.at(-1) ?? "") &&
      amount(requestOf(found), found) > amount(found.text, found),
    says: (found) => `is lower than the chart's default request of ${requestOf(found)}`,
    help: "Set a lower value in `resources.requests`.",
    why: "Kubernetes will reject the workload, because its request exceeds its limit.",
  },
  {
    in: ["pulsar", "kafka"],
    at: /^(?:\w+\.)?resources\.limits\.memory$/,
    when: (found) => javaMemoryOf(found) > amount(found.text, found),
    says: (found) =>
      `is lower than the ${formatAmount(javaMemoryOf(found))} that Java is allowed to use`,
    help: "Reduce the heap size in `configData.PULSAR_MEM` or `heapOpts`, or raise the limit.",
    why: "Under load, the process will grow past the limit and be killed.",
    isHarmless: true,
  },
  {
    in: ["pulsar", "kafka"],
    at: /^heapOpts$|\.configData\.PULSAR_MEM$/,
    when: ({ text }) => javaSizes(text).first > javaSizes(text).heap && javaSizes(text).heap > 0,
    says: "sets an initial heap that is larger than its maximum heap",
    help: "Make `-Xms` no larger than `-Xmx`.",
    why: "Java will exit at startup with these options.",
  },
  {
    in: ["pulsar", "kafka"],
    at: /^(?:bookkeeper\.)?replicaCount$/,
    when: (found) =>
      Number(found.text) < copiesOf(found)[1] &&
      (found.path.length > 1 || found.own.defaults() !== undefined),
    says: (found) =>
      `is ${found.text}, but "${copiesOf(found)[0]}" requires ${copiesOf(found)[1]} copies`,
    help: (found) =>
      `Lower \`${copiesOf(found)[0]}\` to ${found.text}, or run at least ${copiesOf(found)[1]} replicas.`,
    why: "The message queue will refuse to create topics or write to them.",
  },
  {
    in: ["minio"],
    at: /^(?:replicas|mode)$/,
    when: ({ scope, path }) =>
      (path[0] === "replicas" || !scope.take("replicas")) &&
      scope.value("mode")?.text === "distributed" &&
      numberAt(scope, "replicas") * numberAt(scope, "drivesPerNode") === 1,
    says: "is 1, but MinIO is in distributed mode",
    help: "Set `mode: standalone`.",
    why: "Distributed MinIO can't run on a single drive, and will exit.",
    movesData: true,
  },
  {
    in: ["etcd", "minio", "kafka"],
    at: /^replica(?:s|Count)$/,
    when: ({ text, scope, own }) =>
      text === "0" && own.defaults() !== undefined && scope.value("mode")?.text !== "standalone",
    says: "is 0, but Milvus connects to this data store",
    help: "Run at least one replica. To use a different store, turn this one off with `enabled: false`.",
  },
  {
    in: ["woodpecker"],
    at: /^replicaCount$/,
    when: ({ text }) => Number(text) < 3,
    says: "is less than 3, but Woodpecker writes 3 copies",
    help: "Run at least 3 replicas, or set `streaming.woodpecker.embedded: true`.",
    why: "Milvus won't be able to write any data.",
    movesData: true,
  },
  {
    in: ["etcd", "minio", "pulsar", "kafka"],
    at: /^(?:name|nameOverride|fullnameOverride)$/,
    when: (found) => isChanged(found) && isRenamed(found),
    says: "renames this data store's Service, but Milvus still connects to the default name",
    help: "Remove this value. Milvus connects to the release name followed by the store's name.",
    movesData: true,
  },
  {
    in: ["etcd"],
    at: /^service\.port$/,
    when: (found) =>
      Number(found.text) !== numberAt(found.scope, "containerPorts", "client") &&
      isChanged(found) &&
      compareVersions(found.view.chart?.text ?? "5.0.5", "5.0.5") >= 0 &&
      found.view.chart !== undefined,
    says: "changes the port that Milvus connects to, but not the port that the etcd pods listen on",
    help: "Set the same port in `containerPorts.client`, or remove this value.",
  },
  {
    in: ["operator"],
    at: /^dependencies\.etcd\.endpoints$/,
    when: ({ above, view }) =>
      !above.isOn("external") && storeOf(view, "metadata")?.placement === "external",
    says: "points to a different etcd from the one that the operator installs",
    help: "Set `external: true` under `etcd`, or remove the list.",
    why: "Milvus will connect to these addresses, and the etcd that the operator installs will stay empty.",
    movesData: true,
  },
  {
    in: ["operator"],
    at: /^components\.standalone\.replicas$/,
    when: ({ text, view }) => view.mode === "distributed" && Number(text) > 0,
    says: "starts a standalone instance, although `mode` is cluster",
    help: "Remove the section, or set `mode: standalone`.",
    why: "The standalone instance and the cluster's coordinators will compete for the same metadata.",
    movesData: true,
  },
  {
    in: ["etcd"],
    at: /^image\.repository$/,
    when: ({ text }) => originOf(text) === "etcd",
    says: "is an image without Bitnami's scripts, which the chart uses to start and probe etcd",
    help: "Use milvusdb/etcd, or a mirror of it.",
    why: "etcd will never become ready.",
  },
  {
    in: ["pulsar"],
    at: /^components\.proxy$/,
    when: (found) =>
      !isOn(found) &&
      isDerived(found, "pulsar.address") &&
      storeOf(found.view, "queue")?.product === "pulsar",
    says: "is off, but Milvus connects to Pulsar through its proxy",
    help: "Set this value to `true`.",
  },
  {
    in: ["minio"],
    at: /^useIAM$/,
    when: (found) =>
      isOn(found) &&
      found.view.chart &&
      isDerived(found, "minio.address") &&
      !found.scope.take("gcsgateway"),
    says: "is on, but the chart's MinIO only accepts its own access keys",
    help: "Turn it off, or configure your cloud's object store in `externalS3`.",
  },
  {
    in: ["chart", "operator"],
    at: /^(?:externalS3\.port|dependencies\.storage\.endpoint)$/,
    when: ({ text, view }) =>
      storeOf(view, "objects")?.placement === "external" && /(?:^|:)9001$/.test(text),
    says: "uses port 9001, which is usually MinIO's web console",
    help: "Use the S3 API port, which is usually 9000.",
  },
  {
    in: ["chart"],
    at: /^externalS3\.port$/,
    // With a host name, `tls-port-mismatch` reports this.
    when: (found) =>
      found.text === "443" &&
      found.above.isOn("enabled") &&
      setting(found, "minio.address").includes("/") &&
      !/^true$/i.test(setting(found, "minio.useSSL")),
    says: 'is 443, but "useSSL" is off',
    help: "Set `useSSL: true`.",
  },
  ...serviceTraps,
  {
    in: ["pods"],
    at: /^hpa\.enabled$/,
    when: (found) => isOn(found) && numberAt(found.scope, "replicas") >= 0,
    says: 'is on, but "replicas" isn\'t -1',
    help: "Set `replicas: -1` for this role, so that the autoscaler controls it.",
    why: "Every upgrade will reset the number of pods, whatever the load is.",
    isHarmless: true,
  },
  {
    in: ["pods"],
    at: /^(?:containerS|s)ecurityContext\.runAsNonRoot$/,
    when: (found) =>
      found.view.chart &&
      isOn(found) &&
      isRootImage(found) &&
      securityOf(found, "runAsUser") === "" &&
      !isForOpenShift(found.view, "conflicting-values"),
    says: "is on, but the Milvus image only has the root user",
    help:
      "Add `runAsUser`. If these values are for OpenShift, which assigns a user itself, mention " +
      "OpenShift in a comment.",
    isSolvedByOpenShift: true,
    why: "Kubernetes won't create the container.",
  },
  {
    in: ["pods"],
    at: /^(?:containerS|s)ecurityContext\.runAsGroup$/,
    when: (found) =>
      found.view.chart &&
      isRootImage(found) &&
      Number(found.text) > 0 &&
      Number(securityOf(found, "runAsUser")) > 0 &&
      !["fsGroup", "supplementalGroups"].some((key) =>
        securityOf(found, key).split(",").includes("0"),
      ),
    says: "isn't 0, but before Milvus 3.0, only root or its group can start Milvus",
    help: "Run the container with group 0.",
    why: 'The container will fail with "permission denied".',
  },
  {
    in: ["minio"],
    at: /^image\.repository$/,
    when: ({ text }) => originOf(text) === "bitnami",
    says: "is an image without the startup script that the chart runs",
    help: "Use milvusdb/minio, or a mirror of it.",
    why: "MinIO won't start.",
  },
  {
    in: ["minio"],
    at: /^(?:gcs|azure|s3|nas)gateway\.enabled$/,
    when: (found) =>
      isOn(found) &&
      isReleaseAtLeast(found.scope.value("image", "tag")?.text ?? "", minioWithoutGateway),
    says: `is on, but MinIO ${minioWithoutGateway} and later have no gateway mode`,
    help: "Connect Milvus directly to your cloud's object store, as an external store.",
    why: "MinIO will exit.",
    movesData: true,
  },
  {
    in: ["minio"],
    at: /^(?:service\.port|existingSecret)$/,
    when: (found) =>
      !found.view.chart &&
      isChanged(found) &&
      found.text !== `${found.view.place.release?.text}-minio`,
    says: "differs from the default, but the operator always uses port 9000 and the Secret NAME-minio",
    help: "Remove this value.",
    why: "The operator's health check of the store will fail, so it will never deploy Milvus.",
  },
  {
    // zilliztech/milvus-operator#444; pkg/controllers/deployment_updater.go, and pvc.go for the default.
    in: ["operator"],
    at: /^dependencies\.woodpecker\.persistence\.enabled$/,
    when: (found) =>
      isOn(found) &&
      found.view.mode === "distributed" &&
      storeOf(found.view, "queue")?.product === "woodpecker" &&
      !found.scope.isOn("dependencies", "woodpecker", "external") &&
      !textAt(found.above.node, "persistentVolumeClaim", "existingClaim") &&
      !itemsAt(found.above.node, "persistentVolumeClaim", "spec", "accessModes").some(
        ({ value }) => value === "ReadWriteMany",
      ),
    says: "is on, so all Milvus pods mount the same PVC, which isn't ReadWriteMany",
    help: "Remove `persistence`, since Woodpecker writes to the object store by default. Or use ReadWriteMany.",
    why: "Only pods on one node can mount the PVC. Pods on other nodes won't start.",
    movesData: true,
  },
];

export const conflictingValues = defineFileRule({
  code: "conflicting-values",
  severity: "warning",
  harm: "start",
  summary: "a Helm value or a Milvus Operator field conflicts with another one, or with a default",
  why: "Milvus won't be able to connect to the data store, and will exit.",
  help: "Change one of the conflicting values.",
  source:
    "zilliztech/milvus-helm charts/milvus/values.yaml, templates and subcharts; milvus-io/milvus#37459",
  messages,
  examples: {
    wrong: values("minio: { resources: { limits: { memory: 1Gi } } }"),
    right: values("minio: { resources: { limits: { memory: 1Gi }, requests: { memory: 1Gi } } }"),
  },
  check(context) {
    reportTraps(traps, context);
    reportKeysBesideIam(context);
    reportRestrictedNamespace(context);
  },
});

/** Only the secret key counts: on Azure, the access key names the account, also with IAM. */
function reportKeysBesideIam(context: ViewContext<typeof messages>): void {
  const { view, hasSettings, report } = context;
  const [iam, secret] = ["minio.useIAM", "minio.secretAccessKey"].map((key) =>
    view.settings.get(normalizeKey(key)),
  );
  const at = iam?.at ?? iam?.value.at;
  // A whole milvus.yaml has the default key. A trap reports the chart's own MinIO.
  const hasSecret = secret?.from !== "base" && secret?.value.at && currentText(secret.value) !== "";
  const isOwnStore = storeOf(view, "objects")?.placement === "deployed";
  if (!hasSettings || !at || !hasSecret || (isOwnStore && view.chart)) return;
  if (!/^true$/i.test(currentText(iam?.value))) return;

  report("found", {
    at,
    params: { key: "useIAM", problem: "is on, so Milvus will ignore the access keys that you set" },
    why:
      "Milvus will authenticate with the cloud identity of its pod or machine, and will exit if that identity " +
      "can't access the bucket.",
    help: "To use the access keys, turn off `useIAM`. To use the cloud identity, remove the secret key.",
    harm: isOwnStore ? undefined : "none",
  });
}
