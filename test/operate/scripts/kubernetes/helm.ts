/** Answers the calls of helm, with a chart of the roles, etcd and MinIO. Like Helm, it adopts no objects. */
import { readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { parseArgs } from "node:util";
import { parse, stringify } from "yaml";
import { keyOf, merge, Refusal } from "../../../support/kubernetes/server.ts";
import { workload } from "./neighbours.ts";

const options = Object.fromEntries(
  "namespace version destination api-versions timeout repo f o"
    .split(" ")
    .map((name) => [name, { type: "string", multiple: name === "f" }]),
);

const claim = (name, { size, storageClass }) => ({
  apiVersion: "v1",
  kind: "PersistentVolumeClaim",
  metadata: { name },
  spec: {
    accessModes: ["ReadWriteOnce"],
    resources: { requests: { storage: size } },
    ...(storageClass && { storageClassName: storageClass }),
  },
});

function role(component, image, claimName) {
  const labels = {
    "app.kubernetes.io/instance": "a",
    "app.kubernetes.io/name": "milvus",
    component,
  };
  const object = workload("Deployment", `a-milvus-${component}`, labels, { image, claimName });
  Object.assign(object.spec.template.spec.containers[0], {
    name: component,
    args: ["milvus", "run", component],
  });
  // The real chart can't set this, so users patch it in, as values.yaml says.
  if (component !== "standalone") object.spec.template.spec.terminationGracePeriodSeconds = 60;
  return object;
}

const distributedRoles = ["mixcoord", "streamingnode", "querynode", "datanode", "proxy"];

function milvusObjects({ image: { all }, cluster, standalone, queryNode }) {
  const image = `${all.repository}:${all.tag}`;
  if (cluster.enabled) {
    const roles = distributedRoles.map((component) => role(component, image));
    // With a negative number, the chart leaves the replicas to an autoscaler.
    if (queryNode?.replicas < 0) delete roles[distributedRoles.indexOf("querynode")].spec.replicas;
    return roles;
  }

  const milvus = role("standalone", image, "a-milvus");
  milvus.spec.template.spec.containers[0].resources = standalone.resources;
  return [claim("a-milvus", standalone.persistence.persistentVolumeClaim), milvus];
}

function storeObjects({ etcd, minio }) {
  const members = workload("StatefulSet", "a-etcd", { "app.kubernetes.io/instance": "a" });
  members.spec.volumeClaimTemplates = [claim("data", etcd.persistence)];

  return [...minioObjects(minio), members];
}

function minioObjects({ mode, replicas, persistence }) {
  const labels = { release: "a" };
  if (mode !== "distributed")
    return [
      claim("a-minio", persistence),
      workload("Deployment", "a-minio", labels, { claimName: "a-minio" }),
    ];

  const servers = workload("StatefulSet", "a-minio", labels);
  Object.assign(servers.spec, { replicas, volumeClaimTemplates: [claim("export", persistence)] });
  return [servers];
}

/** A parent chart has the values below `milvus`. */
function render(values) {
  const own = values.milvus ?? values;
  return [...storeObjects(own), ...milvusObjects(own)];
}

/** Makes the workloads of the resource `a` whenever it has changed and is not paused, and deletes them with it. */
export function installOperator(cluster) {
  let seen = "";
  let keys = [];

  cluster.reconcile = () => {
    const { metadata, spec } = cluster.objects.get("milvus/a") ?? {};
    if (spec === undefined) for (const key of keys) cluster.objects.delete(key);

    const isPaused = metadata?.annotations?.["milvus.io/pause-reconcile"] === "true";
    const state = spec === undefined || isPaused ? "" : `${metadata.uid}:${metadata.generation}`;
    const hasChanged = state !== "" && state !== seen;
    seen = state;
    if (!hasChanged) return;

    const { image } = spec.components;
    const roles =
      spec.mode === "cluster"
        ? distributedRoles.map((component) => role(component, image))
        : [role("standalone", image, "a-data")];
    for (const { metadata } of roles) metadata.ownerReferences = [{ kind: "Milvus", name: "a" }];
    const { etcd, storage, woodpecker, rocksmq } = spec.dependencies;
    const stores = storeObjects({ etcd: etcd.inCluster.values, minio: storage.inCluster.values });
    const disk = (woodpecker ?? rocksmq)?.persistence?.persistentVolumeClaim;
    if (disk) stores.push({ ...claim("a-data", {}), spec: disk.spec });

    for (const object of [...stores, ...roles]) cluster.install(object);
    keys = [...stores, ...roles].filter(({ spec }) => spec.template).map(keyOf);
  };
}

const helmMarks = {
  metadata: {
    labels: { "app.kubernetes.io/managed-by": "Helm" },
    annotations: { "meta.helm.sh/release-name": "a", "meta.helm.sh/release-namespace": "a" },
  },
};

const manifestOf = (values) =>
  render(values)
    .map((object) => `---\n${stringify(object, { aliasDuplicateObjects: false })}`)
    .join("");

/** `cluster.release` has the values of the release, if any. Returns what helm prints, or throws a `Refusal`. */
export function helm(cluster, args, folder, input = "") {
  const { values: flags, positionals } = parseArgs({ args, options, strict: false });
  const [verb, subject, chart] = positionals;

  if (verb === "repo" || verb === "pull") {
    // A run gets its chart before it takes the lock, or at least before it stops Milvus.
    const isLocked = cluster.objects.get("configmap/milvusc-lock-a")?.data.run;
    if (
      isLocked &&
      cluster.stopped.size > 0 &&
      !cluster.all("pod").some(isMilvus) &&
      !cluster.hasChart
    )
      throw new Error("the chart is fetched while Milvus is down");
    cluster.hasChart = true;
    if (verb === "pull")
      writeFileSync(resolve(folder, flags.destination, `milvus-${flags.version}.tgz`), "");
    return "";
  }

  if (verb === "version") return "v4.0.0";
  if (verb === "get" || verb === "history") {
    if (cluster.release === undefined) throw new Refusal("Error: release: not found");
    const revision = { revision: 1, status: "deployed", chart: "milvus-5.0.19" };
    if (verb === "history") return JSON.stringify([revision]);
    if (subject === "metadata") return flags.output ? "{}" : "";
    return subject === "values" ? JSON.stringify(cluster.release) : manifestOf(cluster.release);
  }

  readFileSync(resolve(folder, chart));
  const values = flags.f
    .map((file) => parse(file === "-" ? input : readFileSync(resolve(folder, file), "utf8")))
    .reduce(merge);
  if (verb === "template") return manifestOf(values);
  // Helm 4 notices foreign objects only when it is too late.
  if (flags.output) return JSON.stringify({ manifest: manifestOf(values) });
  if (flags["dry-run"]) return `MANIFEST:\n${manifestOf(values)}`;
  if (
    cluster.release === undefined &&
    render(values).some((object) => cluster.objects.has(keyOf(object)))
  )
    throw new Refusal("Error: invalid ownership metadata");

  cluster.release = values;
  for (const object of render(values)) cluster.install(merge(object, helmMarks));
  cluster.settle();
  return "";
}

const isMilvus = ({ metadata }) => /^a-milvus-(?:standalone|proxy)-\d+$/.test(metadata.name);
