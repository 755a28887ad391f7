/** The charts of etcd, MinIO, Pulsar and Kafka, which both Milvus' chart and the operator install. */

import type { Fields } from "../../base/fields.ts";
import { parseQuantity } from "../../ir/quantity.ts";
import { plainWorkload } from "../cluster/cluster.ts";
import { entriesAt, nodeOf, textAt } from "../node.ts";
import { joined, known, symbolic, type Value } from "../value.ts";
import type { Mount, Setting, Variable, Workload } from "../view.ts";
import type { Manifests } from "./manifests.ts";
import { temporary } from "./mounts.ts";
import { countOf, exposed } from "./objects.ts";
import { resourcesOf } from "./resources.ts";
import type { Section } from "./section.ts";
import { variablesOf } from "./variables.ts";

export interface Subchart {
  /** The key of its values. */
  readonly name: string;
  /** The key of the same values in the Milvus chart. */
  readonly section: string;
  readonly product: string;
  readonly values: Section;
  readonly release: Value;
  readonly namespace: Value;
  /** Whether the installer enlarges the claims of the StatefulSet itself. */
  readonly growsClaims?: boolean;
}

/** The start of the names of a chart's objects: `RELEASE-NAME`, or the release alone if it contains the name. */
export function fullName(values: Section, release: Value, chart: string): Value {
  const name = values.value("nameOverride")?.text ?? chart;
  const isContained = release.kind === "known" && release.text.includes(name);
  return (
    values.value("fullnameOverride") ?? (isContained ? release : joined([release, `-${name}`]))
  );
}

/** `repository:tag`, with `registry` if it is not Docker Hub. */
export function imageOf(image: Section): Value | undefined {
  const [registry, repository, tag] = ["registry", "repository", "tag"].map((key) =>
    image.value(key),
  );
  const host = registry === undefined || registry.text === "docker.io" ? [] : [registry, "/"];
  return repository && joined([...host, repository, ...(tag ? [":", tag] : [])], tag?.at);
}

/** A setting that the installer derives. Without a value it writes an empty one, which hides Milvus' default. */
export function installed(key: string, value: Value | string | undefined): Setting {
  const written = typeof value === "object" ? value : known(value ?? "");
  return { key, value: written, from: "installer", at: written.at };
}

/** The claim of a chart's `persistence` section. */
export function persistence(
  path: string,
  values: Section,
  name: Value,
  claim: Section = values,
): Mount {
  const at = values.value("enabled")?.at;
  if (!values.isOn("enabled")) return { ...temporary, path, at };
  const existing = claim.value("existingClaim");
  return {
    path,
    kind: "claim",
    source: existing ?? name,
    isExternal: existing !== undefined,
    subPath: claim.value("subPath")?.text,
    size: claim.value("size"),
    storageClass: claim.value("storageClass"),
    at,
  };
}

/** The first of `hosts` is the one that Milvus dials. */
export function subchartWorkload(chart: Subchart, manifests: Manifests): Workload {
  const { name, section, product, values, release, namespace } = chart;
  const full = product === "woodpecker" ? release : fullName(values, release, product);
  const own = product === "pulsar" ? pulsar(values, full) : server(chart, full, manifests);

  // A single MinIO is a Deployment with a claim of its own, which can grow and does not touch the pod.
  const hasOwnClaim = product === "minio" && values.value("mode")?.text !== "distributed";
  const services =
    product === "pulsar" ? ["-proxy", "-broker"] : ["", "-headless", `-0.${full.text}-headless`];
  return {
    ...plainWorkload,
    isInstalled: true,
    name,
    component: product,
    product,
    at: values.at,
    node: values.node,
    values,
    section,
    hosts: services.flatMap((end) => [full.text + end, `${full.text}${end}.${namespace.text}`]),
    ...own,
    definition: values.overrides(),
    isRolling: own.count > 2,
    fixed: fixedOf(hasOwnClaim || chart.growsClaims ? [] : (own.mounts ?? [])),
  };
}

type Own = Partial<Workload> & Pick<Workload, "count">;

function server(
  { name, product, values, release }: Subchart,
  full: Value,
  manifests: Manifests,
): Own {
  const env = values.items(product === "woodpecker" ? "extraEnv" : "extraEnvVars");
  const common = {
    ...withDefaultRequests(values),
    image: imageOf(values.part("image")),
    variables: variablesOf(name, { env }, manifests),
  };
  const disk = values.part("persistence");
  if (product === "minio") return { ...common, ...minio(values, full) };
  const count = countOf(values.value("replicaCount"));
  if (product === "woodpecker")
    return {
      ...common,
      ...count,
      mounts: [persistence("/woodpecker/data", disk, joined(["woodpecker-storage-", full]))],
    };
  const source = joined(["data-", full]);
  const mount = persistence(`/bitnami/${product}`, disk, source);
  // etcd's chart takes no existing claim.
  const mounts = [
    product === "etcd" && mount.isExternal ? { ...mount, source, isExternal: false } : mount,
  ];
  if (product === "kafka" && values.isOn("zookeeper", "enabled")) {
    const keeper = values.part("zookeeper");
    const standard: Fields = { enabled: true, size: "8Gi" };
    const claim = keeper
      .part("persistence")
      .withDefaults((key = "") => standard[key] as string | boolean | undefined);
    mounts.push(
      persistence(
        "/bitnami/zookeeper",
        claim,
        joined(["data-", fullName(keeper, release, "zookeeper")]),
      ),
    );
  }
  const ports = exposed(values.value("service", "type"), product === "etcd" ? 2379 : 9092);
  return { ...common, ...count, mounts, ports };
}

function minio(values: Section, full: Value): Own {
  const mode = values.value("mode");
  const ports = exposed(
    values.value("service", "type"),
    9000,
    values.value("service", "port"),
    values.value("service", "nodePort"),
  );
  const secret = values.value("existingSecret");
  const [user, password] = ["accessKey", "secretKey"].map((key) =>
    secret
      ? symbolic({ kind: "secret", name: secret.text, key: key.toLowerCase() }, secret.at)
      : values.value(key),
  );
  const common = {
    ports,
    login: { user, password },
    variables: mapVariables(values, "environment"),
  };
  const mount = persistence("/export", values.part("persistence"), full);
  if (mode?.text !== "distributed")
    return { ...common, count: 1, countAt: mode?.at, mounts: [mount] };
  const { count, countAt } = countOf(values.value("replicas"), known("4"));
  const drives = Math.min(countOf(values.value("drivesPerNode")).count, 64);
  const names =
    drives > 1 ? Array.from({ length: drives }, (_, index) => `export-${index}`) : ["export"];
  // The StatefulSet takes no existing claim.
  const mounts = names.map((name) =>
    mount.kind === "none"
      ? mount
      : { ...mount, path: `/${name}`, source: joined([`${name}-`, full]), isExternal: false },
  );
  return { ...common, count: count * countOf(values.value("zones")).count, countAt, mounts };
}

function mapVariables(values: Section, key: string): Map<string, Variable> {
  return new Map(
    entriesAt(values.take(key)).map(([name, node]) => [
      name,
      { value: known(textAt(node) ?? "", node.at), at: node.keyAt ?? node.at },
    ]),
  );
}

/** The count and resources are those of the bookies. */
function pulsar(values: Section, full: Value): Own {
  const claim = (part: string, component: string, volume: string): Mount => {
    const path = `/pulsar/data/${part}/${volume}`;
    const switches = [
      ["persistence"],
      ["volumes", "persistence"],
      [part, "volumes", "persistence"],
    ];
    const off = switches.map((keys) => values.value(...keys)).find((one) => one?.text === "false");
    if (off !== undefined) return { ...temporary, path, at: off.at };
    const own = values.part(part, "volumes", volume);
    const set = joined([full, "-", values.value(part, "component") ?? component]);
    const source = joined([set, "-", own.value("name") ?? volume, "-", set]);
    return {
      path,
      kind: "claim",
      source,
      size: own.value("size"),
      storageClass: own.value("storageClassName"),
    };
  };
  const cluster = values.value("clusterName");
  return {
    ...countOf(values.value("bookkeeper", "replicaCount")),
    ...withDefaultRequests(values.part("bookkeeper")),
    image: imageOf(values.part("images", "broker")),
    variables: new Map(cluster?.at ? [["clusterName", { value: cluster, at: cluster.at }]] : []),
    mounts: [
      claim("bookkeeper", "bookie", "ledgers"),
      claim("bookkeeper", "bookie", "journal"),
      claim("zookeeper", "zookeeper", "data"),
    ],
  };
}

/** A chart keeps data in all that it mounts, unless a variable moves it. */
export function subchartFolders({ mounts, variables }: Workload): readonly Value[] {
  const moved = ["ETCD_DATA_DIR", "ETCD_WAL_DIR", "KAFKA_CFG_LOG_DIRS"].flatMap(
    (name) => variables.get(name)?.value ?? [],
  );
  return [...mounts.map(({ path }) => known(path)), ...moved];
}

/** Helm merges the chart's requests into the written ones. */
export function withDefaultRequests(values: Section): Pick<Workload, "limits" | "requests"> {
  const { limits, requests } = resourcesOf(values.take("resources"));
  const standard = (name: "memory" | "cpu"): Value | undefined => {
    const text = values.value("resources", "requests", name)?.text;
    const amount = resourcesOf(nodeOf({ requests: { [name]: text } }, values.at)).requests[name];
    return requests[name] ?? (amount && known(amount.text));
  };
  return { limits, requests: { ...requests, memory: standard("memory"), cpu: standard("cpu") } };
}

/** Returns the claim templates of a StatefulSet. The table of effects knows its other immutable fields. */
function fixedOf(mounts: readonly Mount[]): Fields {
  const claims = mounts
    .filter(({ kind, isExternal }) => kind === "claim" && !isExternal)
    .map(({ path, size, storageClass }) => [
      path,
      { size: parseQuantity(size?.text) ?? size?.text, storageClass: storageClass?.text },
    ]);
  return { persistence: Object.fromEntries(claims) };
}
