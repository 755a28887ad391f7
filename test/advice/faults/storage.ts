/** Faults in stores. */
import type { Dependency } from "../../../src/ir/schema.ts";
import type { Fault } from "./fault.ts";
import {
  added,
  dependencyOf,
  has,
  isExternal,
  isProduction,
  itemOf,
  own,
  type Subject,
  setting,
  storeSetting,
  twin,
} from "./subject.ts";

/** Additional codes if a program contains a copy of its cluster, with the reasons. */
const shared = {
  "conflicting-objects": "both go to one namespace under the same name",
  "duplicate-host-port": "two Compose clusters of one file may run on one machine",
  "duplicate-host-name": "the twin also has the same alias on a shared network",
  "duplicate-project": "the twin also names the same project",
  "shared-data-folder": "the twin also names the same volumes",
};

function isInside(subject: Subject, kind: Dependency["kind"]): boolean {
  return dependencyOf(subject, kind)?.placement === "inside";
}

/** Moves the cluster to a separate machine, so that ports do not conflict. */
function elsewhere(body: string): string {
  return body
    .replace(/host "[^"]*"/, 'host "of-the-twin"')
    .replaceAll("node-port 30530", "node-port 30531")
    .replaceAll(/\b(gateway|ingress|rest) "/g, '$1 "twin.');
}

export const storageFaults: readonly Fault[] = [
  {
    name: "metadata that nobody keeps, in production",
    code: "ephemeral-data",
    inject: (subject) =>
      isProduction(subject) && has(subject, "etcd")
        ? storeSetting(subject, "metadata", "disk", "off")
        : undefined,
  },
  {
    name: "metadata that nobody keeps, beside objects that are kept",
    code: "partly-ephemeral-data",
    inject: (subject) =>
      !isProduction(subject) && has(subject, "etcd") && has(subject, "minio")
        ? storeSetting(subject, "metadata", "disk", "off")
        : undefined,
    follows: { "unmounted-data": "an import keeps the findings of its values" },
  },
  {
    name: "a disk smaller than etcd's quota",
    code: "small-etcd-disk",
    inject: (subject) =>
      has(subject, "etcd") ? storeSetting(subject, "metadata", "disk", "1Gi") : undefined,
  },
  {
    name: "etcd that keeps its history for ever",
    code: "unbounded-etcd",
    inject: (subject) =>
      has(subject, "etcd")
        ? storeSetting(subject, "metadata", "variables", '{ «ETCD_AUTO_COMPACTION_RETENTION "0"» }')
        : undefined,
  },
  {
    name: "a variable of etcd that a flag shadows",
    code: "etcd-flag-conflict",
    inject: (subject) =>
      has(subject, "etcd")
        ? storeSetting(
            subject,
            "metadata",
            "variables",
            '{ «ETCD_ADVERTISE_CLIENT_URLS "http://127.0.0.1:2379"» }',
          )
        : undefined,
  },
  {
    name: "two clusters write to one root path of one etcd",
    code: "shared-root-path",
    inject(subject) {
      if (dependencyOf(subject, "metadata")?.placement !== "external") return undefined;
      return twin(subject, (body) =>
        elsewhere(body)
          .replace(/root-path "[^"]*"/, (it) => `«${it}»`)
          .replace(/bucket "[^"]*"/, 'bucket "twin"'),
      );
    },
    follows: shared,
  },
  {
    name: "two clusters write to one place of one bucket",
    code: "shared-bucket",
    inject(subject) {
      if (dependencyOf(subject, "objects")?.placement !== "external") return undefined;
      if (isExternal(subject, "metadata") && isInside(subject, "queue")) return undefined;
      return twin(subject, (body) =>
        elsewhere(body)
          .replace(/root-path "[^"]*"/, 'root-path "twin"')
          .replace(/bucket (?:"[^"]*"|\w+)/, (it) => `«${it}»`),
      );
    },
    follows: {
      ...shared,
      "shared-channels": "a queue that exists elsewhere is shared as well",
    },
  },
  {
    name: "two dependencies keep their data in one folder",
    code: "shared-data-folder",
    inject(subject) {
      const names = Object.keys(subject.deployment.targets);
      if (names.length > 0 || !has(subject, "etcd") || !has(subject, "minio")) return undefined;
      return added(subject, 'target compose { data etcd "./data"; «data minio "./data"» }');
    },
    follows: {
      "unsupported-by-compose": "the new block asks for what Compose ignores",
      "open-management-port": "on Compose, the stores reach port 9091",
    },
  },
  {
    name: "two clusters of one host are one project",
    code: "duplicate-project",
    inject(subject) {
      const { deployment } = subject;
      const { compose, ...others } = deployment.targets;
      const project = compose?.find(({ name }) => name === "project")?.arguments.name;
      const isSaid = own(subject, "expose").length === deployment.publications.length;
      if (deployment.host === undefined || typeof project !== "string" || !isSaid) return undefined;
      if (deployment.externals.length > 0 || Object.keys(others).length > 0) return undefined;
      if (compose?.some(({ name }) => name === "join")) return undefined;
      return twin(subject, (body) =>
        body
          .replace(/project [\w.-]+/, (it) => `«${it}»`)
          .replaceAll(/(expose [^;\n]*?)(\d+)(?=\s*[;\n>])/g, (_, words, port) => {
            return `${words}${Number(port) + 100}`;
          }),
      );
    },
  },
  {
    name: "a region that is not the endpoint's",
    code: "region-mismatch",
    inject(subject) {
      const item = itemOf(subject, "objects");
      const { externals } = subject.deployment;
      const isOfAmazon = externals.some(
        ({ name, addresses }) =>
          name === "s3" && addresses.some(({ host }) => host.endsWith(".amazonaws.com")),
      );
      if (item === undefined || !isOfAmazon) return undefined;
      return setting(subject, item, "region", '"us-east-1"');
    },
  },
  {
    name: "a bucket that stands in the endpoint's name as well",
    code: "bucket-in-endpoint",
    inject(subject) {
      const item = itemOf(subject, "objects");
      const { bucket } = subject.deployment.dataNames;
      const [entry] = own(subject, "external").filter(({ items }) => items.includes(item as never));
      const address = item?.values[1];
      if (typeof bucket !== "string" || address === undefined || entry === undefined)
        return undefined;
      // An address of Azure after `external s3` is another mistake.
      if (address.text.text.includes(".blob.")) return undefined;
      const span = { ...entry.span, end: address.span.end };
      return [{ span, text: `«external s3 "${bucket}.${address.text.text}"»` }];
    },
  },
  {
    name: "messages larger than the broker takes",
    code: "message-size-mismatch",
    inject: (subject) =>
      has(subject, "kafka")
        ? storeSetting(subject, "queue", "variables", '{ «KAFKA_MESSAGE_MAX_BYTES "1000000"» }')
        : undefined,
  },
  {
    name: "more copies of a message than members",
    code: "too-many-copies",
    inject: (subject) =>
      has(subject, "kafka")
        ? storeSetting(subject, "queue", "variables", '{ «KAFKA_DEFAULT_REPLICATION_FACTOR "99"» }')
        : undefined,
  },
  {
    name: "brokers that send their clients to themselves",
    code: "unreachable-broker-address",
    inject: (subject) =>
      has(subject, "kafka")
        ? storeSetting(
            subject,
            "queue",
            "variables",
            '{ «KAFKA_ADVERTISED_LISTENERS "PLAINTEXT://localhost:9092"» }',
          )
        : undefined,
  },
];
