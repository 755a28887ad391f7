/** Helm in memory, with a chart that has what matters of the real one: only an installation sets the stores up. */
import { parse, stringify } from "yaml";
import { contentHash } from "../../../src/base/text/hash.ts";
import { keyOf, merge } from "../../support/kubernetes/server.ts";

const annotations = {
  "meta.helm.sh/release-name": "shop",
  "meta.helm.sh/release-namespace": "shop",
};

/** `unused` stands for a value that no template reads. */
const hashOf = ({ unused, ...values }) => contentHash(stringify(values, { sortMapEntries: true }));

const printManifest = (objects) => objects.map((object) => `---\n${stringify(object)}`).join("");

const claimTemplate = ({ size = "10Gi", storageClass } = {}) => ({
  metadata: { name: "data" },
  spec: { storageClassName: storageClass, resources: { requests: { storage: size } } },
});

function render(values, isInstall) {
  const metadata = (name) => ({
    name: `shop-${name}`,
    namespace: "shop",
    labels: { "app.kubernetes.io/instance": "shop", "app.kubernetes.io/managed-by": "Helm" },
    annotations,
  });
  const pods = (kind, name, section, container) => ({
    apiVersion: "apps/v1",
    kind,
    metadata: metadata(name),
    spec: {
      replicas: section?.replicaCount ?? 1,
      ...(kind === "StatefulSet" && { volumeClaimTemplates: [claimTemplate(section.persistence)] }),
      template: {
        metadata: {
          labels: {
            ...metadata(name).labels,
            ...(/standalone|proxy/.test(name) && { serves: "clients" }),
          },
        },
        spec: {
          nodeSelector: section?.nodeSelector,
          containers: [{ resources: section?.resources, ...container }],
        },
      },
    },
  });
  const { cluster, image, etcd, pulsarv3 } = values;
  const sections = cluster.enabled
    ? {
        mixcoord: "mixCoordinator",
        proxy: "proxy",
        streamingnode: "streamingNode",
        querynode: "queryNode",
        datanode: "dataNode",
      }
    : { standalone: "standalone" };
  const roles = Object.entries(sections).map(([name, section]) =>
    pods("Deployment", `milvus-${name}`, values[section], {
      name,
      image: `milvusdb/milvus:${image.all.tag}`,
      args: ["milvus", "run", name],
    }),
  );
  const state = etcd.initialClusterState ?? (isInstall ? "new" : "existing");
  const env = etcd.replicaCount > 1 ? [{ name: "ETCD_INITIAL_CLUSTER_STATE", value: state }] : [];
  const hasJob = pulsarv3?.enabled && (isInstall || pulsarv3.initialize);
  return JSON.parse(
    JSON.stringify([
      {
        apiVersion: "v1",
        kind: "Service",
        metadata: metadata("milvus"),
        spec: {
          selector: { ...metadata("").labels, serves: "clients" },
          ports: [{ name: "milvus", port: 19530 }],
        },
      },
      {
        apiVersion: "v1",
        kind: "ConfigMap",
        // The real chart reads far more values than this one, so each of them counts.
        metadata: {
          ...metadata("milvus"),
          annotations: {
            ...annotations,
            "checksum/values": hashOf(values),
          },
        },
        data: values.extraConfigFiles,
      },
      ...roles,
      pods("StatefulSet", "etcd", etcd, { name: "etcd", image: "milvusdb/etcd:3.5.25-r1", env }),
      ...(hasJob
        ? [
            pods("Job", "pulsar-init", pulsarv3.pulsar_metadata, {
              name: "init",
              image: "apachepulsar/pulsar",
            }),
          ]
        : []),
    ]),
  );
}

export class Helm {
  history = [];

  constructor(world) {
    this.world = world;
  }

  state() {
    const { status, values } = this.history.at(-1) ?? {};
    return [status, values];
  }

  /** As `helm upgrade --reuse-values --set`. */
  hotfix(values) {
    this.upgrade(merge(this.history.at(-1).values, values));
    this.world.pass(1);
  }

  upgrade(values, fault = undefined) {
    const { kubernetes } = this.world;
    const last = this.history.at(-1);
    if (last?.status.startsWith("pending"))
      throw "Error: another operation (install/upgrade/rollback) is in progress";

    const isInstall = last === undefined || last.status === "uninstalled";
    if (last && isInstall)
      Object.assign(last, { status: "superseded", description: "superseded by new release" });

    const objects = render(values, isInstall);
    const status =
      { killed: isInstall ? "pending-install" : "pending-upgrade", undefined: "deployed" }[fault] ??
      "failed";
    const record = {
      revision: (last?.revision ?? 0) + 1,
      status: "failed",
      chart: "milvus-5.0.19",
      values,
      objects,
    };
    const earlier = this.history.flatMap((revision) => revision.objects);
    this.history.push(record);
    kubernetes.hasNamespace = true;

    for (const object of fault ? objects.slice(0, -1) : objects) {
      const old = earlier.findLast((candidate) => keyOf(candidate) === keyOf(object));
      const removed = merge(
        earlier.find((candidate) => keyOf(candidate) === keyOf(object)),
        old ?? {},
      );
      kubernetes.put(merge(kubernetes.objects.get(keyOf(object)), object, removed));
    }
    for (const key of fault ? [] : earlier.map(keyOf))
      if (!objects.map(keyOf).includes(key)) kubernetes.remove(key);
    if (status === "deployed") for (const revision of this.history) revision.status = "superseded";
    record.status = status;
    if (status.startsWith("pending"))
      kubernetes.put({
        kind: "Secret",
        metadata: { name: `sh.helm.release.v1.shop.v${record.revision}` },
      });
  }

  uninstall(keepsHistory = false) {
    const { kubernetes } = this.world;
    const last = this.history.at(-1);
    for (const object of [...(last?.objects ?? []), ...kubernetes.all("pod")])
      kubernetes.remove(keyOf(object));
    if (keepsHistory) last.status = "uninstalled";
    else this.history = [];
  }

  run(words, { cwd, fault, input }) {
    const [verb, what] = words.filter((word) => !word.startsWith("--namespace="));
    const after = (option) => words.filter((_, index) => words[index - 1] === option);
    this.history = this.history.filter(
      ({ status, revision }) =>
        !status.startsWith("pending") ||
        this.world.kubernetes.objects.has(`secret/sh.helm.release.v1.shop.v${revision}`),
    );

    // As Helm did before helm/helm#11569.
    if (verb === "upgrade" && this.history.at(-1)?.status === "uninstalled")
      throw 'Error: UPGRADE FAILED: "shop" has no deployed releases';

    if (verb === "pull") return "";
    if (verb === "uninstall") return this.uninstall(words.includes("--keep-history"));
    if (verb === "template")
      return printManifest(render(parse(input), !words.includes("--is-upgrade")));
    if (words.includes("--dry-run=server"))
      return JSON.stringify({
        manifest: printManifest(
          render(parse(input), verb === "install" || this.history.length === 0),
        ),
      });
    if (verb === "upgrade" || verb === "install") {
      if (!words[3].endsWith(".tgz")) throw "Error: repo milvus not found";
      const sets = after("--set").map((text) =>
        parse(text.replace(/(\w+)\.(\w+)=(.*)/, "$1: { $2: $3 }")),
      );
      const all = [...after("-f").map((path) => parse(this.world.read(cwd, path))), ...sets];
      return this.upgrade(
        all.reduce((values, more) => merge(values, more)),
        fault,
      );
    }

    const isElsewhere = after("--namespace").some((name) => name !== "shop");
    if (this.history.length === 0 || isElsewhere) throw "Error: release: not found";
    if (verb === "history")
      return JSON.stringify(this.history.map(({ values, objects, ...rest }) => rest));
    const number =
      words.find((word) => word.startsWith("--revision="))?.slice(11) ?? after("--revision")[0];
    const { values, objects } =
      this.history.find(({ revision }) => revision === Number(number)) ?? this.history.at(-1);
    if (what === "manifest") return printManifest(objects);
    return JSON.stringify(what === "values" ? values : {});
  }
}
