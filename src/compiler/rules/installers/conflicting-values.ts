import { normalizeKey } from "../../catalog/configuration.ts";
import { originOf } from "../../catalog/image-traits.ts";
import { isReleaseAtLeast } from "../../catalog/images.ts";
import { minioWithoutGateway } from "../../catalog/options.ts";
import { javaSizes, longDefaultOf } from "../../catalog/stores/java.ts";
import { compareVersions, lineOf } from "../../catalog/version.ts";
import { formatAmount } from "../../model/quantity.ts";
import { resourcesOf } from "../../read/kubernetes/resources.ts";
import type { Section } from "../../read/kubernetes/section.ts";
import { itemsAt, nodeOf, textAt } from "../../read/node.ts";
import { currentText } from "../../read/value.ts";
import { storeOf } from "../../read/view.ts";
import { defineFileRule } from "../rule.ts";
import { isForOpenShift } from "../view-queries.ts";
import type { ViewContext } from "../yaml.ts";
import { values } from "../yaml-examples.ts";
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
    says: (found) => `is below the default request of ${requestOf(found)}`,
    help: "Write a lower value in `resources.requests`.",
    why: "Kubernetes refuses the workload.",
  },
  {
    in: ["pulsar", "kafka"],
    at: /^(?:\w+\.)?resources\.limits\.memory$/,
    when: (found) => javaMemoryOf(found) > amount(found.text, found),
    says: (found) => `is below the ${formatAmount(javaMemoryOf(found))} that Java may take`,
    help: "Lower the heap in `configData.PULSAR_MEM` or `heapOpts`, or raise the limit.",
    why: "Under load, the process grows past the limit, and is killed.",
    isHarmless: true,
  },
  {
    in: ["pulsar", "kafka"],
    at: /^heapOpts$|\.configData\.PULSAR_MEM$/,
    when: ({ text }) => javaSizes(text).first > javaSizes(text).heap && javaSizes(text).heap > 0,
    says: "starts with a larger heap than it allows",
    help: "Make `-Xms` no larger than `-Xmx`.",
    why: "Java exits at startup with such options.",
  },
  {
    in: ["pulsar", "kafka"],
    at: /^(?:bookkeeper\.)?replicaCount$/,
    when: (found) =>
      Number(found.text) < copiesOf(found)[1] &&
      (found.path.length > 1 || found.own.defaults() !== undefined),
    says: (found) =>
      `is ${found.text}, but "${copiesOf(found)[0]}" asks for ${copiesOf(found)[1]} copies`,
    help: "Lower the numbers of copies too, or add replicas.",
    why: "The queue refuses to create topics or to write to them.",
  },
  {
    in: ["minio"],
    at: /^(?:replicas|mode)$/,
    when: ({ scope, path }) =>
      (path[0] === "replicas" || !scope.take("replicas")) &&
      scope.value("mode")?.text === "distributed" &&
      numberAt(scope, "replicas") * numberAt(scope, "drivesPerNode") === 1,
    says: "is 1, but MinIO's mode is distributed",
    help: "Write `mode: standalone`.",
    why: "MinIO refuses a set of one drive, and exits.",
    movesData: true,
  },
  {
    in: ["etcd", "minio", "kafka"],
    at: /^replica(?:s|Count)$/,
    when: ({ text, scope, own }) =>
      text === "0" && own.defaults() !== undefined && scope.value("mode")?.text !== "standalone",
    says: "is 0, but Milvus connects to this store",
    help: "Run at least one replica. To use another store, turn this one off with `enabled: false`.",
  },
  {
    in: ["woodpecker"],
    at: /^replicaCount$/,
    when: ({ text }) => Number(text) < 3,
    says: "is below 3, the number of copies that Woodpecker writes",
    help: "Run at least 3 replicas, or write `streaming.woodpecker.embedded: true`.",
    why: "Milvus cannot write.",
    movesData: true,
  },
  {
    in: ["etcd", "minio", "pulsar", "kafka"],
    at: /^(?:name|nameOverride|fullnameOverride)$/,
    when: (found) => isChanged(found) && isRenamed(found),
    says: "makes the name of the store's Service differ from the one that Milvus uses",
    help: "Remove it. Milvus uses the name of the release, followed by that of the store.",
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
    says: "changes the port that Milvus connects to, but not the one of etcd's pods",
    help: "Write the same port in `containerPorts.client`, or remove it.",
  },
  {
    in: ["operator"],
    at: /^dependencies\.etcd\.endpoints$/,
    when: ({ above, view }) =>
      !above.isOn("external") && storeOf(view, "metadata")?.placement === "external",
    says: "names another etcd than the one that the operator installs",
    help: "Write `external: true` in `etcd`, or remove the list.",
    why: "Milvus connects to these addresses, and the installed etcd stays empty.",
    movesData: true,
  },
  {
    in: ["operator"],
    at: /^components\.standalone\.replicas$/,
    when: ({ text, view }) => view.mode === "distributed" && Number(text) > 0,
    says: "starts a standalone, although the mode is cluster",
    help: "Remove the section, or write `mode: standalone`.",
    why: "The standalone and the cluster's coordinators compete for the same metadata.",
    movesData: true,
  },
  {
    in: ["etcd"],
    at: /^image\.repository$/,
    when: ({ text }) => originOf(text) === "etcd",
    says: "names an image without Bitnami's scripts, which the chart starts and probes",
    help: "Use milvusdb/etcd, or a copy of it.",
    why: "etcd never becomes ready.",
  },
  {
    in: ["pulsar"],
    at: /^components\.proxy$/,
    when: (found) =>
      !isOn(found) &&
      isDerived(found, "pulsar.address") &&
      storeOf(found.view, "queue")?.product === "pulsar",
    says: "is off, but Milvus connects to Pulsar's proxy",
    help: "Turn it on.",
  },
  {
    in: ["minio"],
    at: /^useIAM$/,
    when: (found) =>
      isOn(found) &&
      found.view.chart &&
      isDerived(found, "minio.address") &&
      !found.scope.take("gcsgateway"),
    says: "is on, but the chart's MinIO takes only its own keys",
    help: "Turn it off, or describe the cloud's store in `externalS3`.",
  },
  {
    in: ["chart", "operator"],
    at: /^(?:externalS3\.port|dependencies\.storage\.endpoint)$/,
    when: ({ text, view }) =>
      storeOf(view, "objects")?.placement === "external" && /(?:^|:)9001$/.test(text),
    says: "has port 9001, which is usually MinIO's web UI",
    help: "Use the port of the S3 API, usually 9000.",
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
    help: "Write `useSSL: true`.",
  },
  ...serviceTraps,
  {
    in: ["pods"],
    at: /^hpa\.enabled$/,
    when: (found) => isOn(found) && numberAt(found.scope, "replicas") >= 0,
    says: 'is on, but "replicas" is not -1',
    help: "Write `replicas: -1` for this role.",
    why: "Each upgrade sets the number of pods back, whatever the load is.",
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
    says: "is on, but Milvus' image has no other user than root",
    help: "Add `runAsUser`. If these values are for OpenShift, which assigns a user, say so in a comment.",
    isSolvedByOpenShift: true,
    why: "The container is not created.",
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
    says: "is not 0, but only root and its group may start Milvus before 3.0",
    help: "Run it with the group 0.",
    why: 'The container fails with "permission denied".',
  },
  {
    in: ["minio"],
    at: /^image\.repository$/,
    when: ({ text }) => originOf(text) === "bitnami",
    says: "names an image without the start script that the chart runs",
    help: "Use milvusdb/minio, or a copy of it.",
    why: "MinIO does not start.",
  },
  {
    in: ["minio"],
    at: /^(?:gcs|azure|s3|nas)gateway\.enabled$/,
    when: (found) =>
      isOn(found) &&
      isReleaseAtLeast(found.scope.value("image", "tag")?.text ?? "", minioWithoutGateway),
    says: `is on, but MinIO has no gateway from ${minioWithoutGateway} on`,
    help: "Let Milvus use the cloud's store directly, as an external one.",
    why: "MinIO exits.",
    movesData: true,
  },
  {
    in: ["minio"],
    at: /^(?:service\.port|existingSecret)$/,
    when: (found) =>
      !found.view.chart &&
      isChanged(found) &&
      found.text !== `${found.view.place.release?.text}-minio`,
    says: "is changed, but the operator always uses port 9000 and the Secret NAME-minio",
    help: "Remove it.",
    why: "The operator's own test of the store fails, so it never deploys Milvus.",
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
    says: "is on, so every pod of the cluster mounts one PVC that is not ReadWriteMany",
    help: "Remove `persistence`: by default, Woodpecker writes to the object store. Or use ReadWriteMany.",
    why: "Only pods on one node can mount the PVC. The others do not start.",
    movesData: true,
  },
];

export const conflictingValues = defineFileRule({
  code: "conflicting-values",
  severity: "warning",
  harm: "start",
  summary:
    "a Helm value or a field of the operator's resource contradicts another one, or a default",
  why: "Milvus cannot connect to the store, and exits.",
  help: "Change one of them.",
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
    params: { key: "useIAM", problem: "is on, so Milvus ignores the access keys beside it" },
    why: "Milvus logs in with the identity of its pod or machine, and exits if that has no access to the bucket.",
    help: "To log in with the keys, turn it off. To use the cloud's identity, remove the secret key.",
    harm: isOwnStore ? undefined : "none",
  });
}
