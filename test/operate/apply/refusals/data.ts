/** The examples of src/operate/apply/codes/data.ts. */
import { minioImage, program } from "../world.ts";
import { addCopy, down, type Example } from "./example.ts";

const [compose, k8s, helm] = ["compose", "k8s", "helm"].map((target) => program(target));

const podOf = (container) => ({ template: { spec: { containers: [container] } } });
const deletesClaims = { spec: { persistentVolumeClaimRetentionPolicy: { whenDeleted: "Delete" } } };

/** Lets the containers come from the checkout /other, which has these files, and the data in deploy/volumes. */
function startInOtherCheckout(world, files): void {
  world.clone(
    program("compose", 'allow foreign-project "ours"', {
      block: 'project shop; data all "./volumes"',
    }),
  );
  for (const [path, text] of Object.entries(files)) world.host.writeFile(`/other/${path}`, text);
  world.docker.volumes.clear();

  for (const { Config, Mounts } of world.docker.containers) {
    Config.Labels["com.docker.compose.project.working_dir"] = "/other/deploy";
    Config.Labels["com.docker.compose.project.config_files"] = "/other/deploy/compose.yaml";
    for (const mount of Mounts) {
      const Source = mount.Name.replace("shop_", "/other/deploy/volumes/");
      Object.assign(mount, { Type: "bind", Name: undefined, Source });
    }
  }
}

function addNeighbour({ kubernetes }, variables): void {
  const env = Object.entries(variables).map(([name, value]) => ({ name, value }));
  const args = ["milvus", "run", "standalone"];
  kubernetes.put({
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name: "wiki", namespace: "shop" },
    spec: podOf({ name: "milvus", image: "milvusdb/milvus:v2.6.27", args, env }),
  });
}

export const dataExamples: readonly Example[] = [
  {
    code: "dropped-protection",
    when: "an old commit has neither the login nor the environment",
    installed: program(
      "k8s",
      `environment production; authorization on { root generated secret root }
      storage minio { credentials generated secret minio }`,
    ),
    program: program("k8s", "storage minio { credentials generated secret minio }"),
  },
  {
    code: "data-left-behind",
    when: "the data is to go from volumes into folders",
    installed: compose,
    program: program("compose", "", { block: 'data all "/srv/milvus"' }),
  },
  {
    code: "data-left-behind",
    when: "the same edit, in a clone without the earlier output",
    installed: compose,
    prepare: (world) => world.clone(program("compose", "", { block: 'data all "/srv/milvus"' })),
  },
  {
    code: "data-left-behind",
    when: "the same edit, while the cluster is stopped",
    installed: compose,
    program: program("compose", "", { block: 'data all "/srv/milvus"' }),
    prepare: down,
  },
  {
    code: "data-left-behind",
    when: "the data is in a folder of another checkout",
    installed: compose,
    prepare: (world) => startInOtherCheckout(world, world.host.files()),
  },
  {
    code: "data-left-behind",
    when: "that checkout no longer has the program",
    installed: compose,
    prepare(world) {
      const { "cluster.mvs": _, ...output } = world.host.files();
      startInOtherCheckout(world, output);
    },
  },
  {
    code: "data-left-behind",
    when: "the bucket changes",
    installed: helm,
    program: program("helm", "config { minio.bucketName other }"),
  },
  {
    code: "data-left-behind",
    when: "etcd grows, and the copy of an upgrade is in the way",
    installed: k8s,
    program: program("k8s", "storage etcd(3)"),
    prepare: addCopy,
  },
  {
    code: "data-left-behind",
    when: "the new release series has another default queue",
    installed: program("k8s", "", { mode: "distributed", version: "2.5.27" }),
    program: program("k8s", "", { mode: "distributed" }),
  },
  {
    code: "data-left-behind",
    when: "the namespace changes, so only the earlier output knows of the cluster",
    installed: k8s,
    program: program("k8s", "", { block: "namespace other" }),
    prepare: ({ kubernetes }) => kubernetes.objects.clear(),
  },
  {
    code: "data-left-behind",
    when: "the queue changes",
    installed: compose,
    program: program("compose", "storage rocksmq"),
  },
  {
    code: "data-left-behind",
    when: "the `allow` has accepted an earlier change",
    installed: helm,
    async prepare(world) {
      const inBucket = (name) =>
        program("helm", `config { minio.bucketName ${name} }; allow data-left-behind "copied"`);
      world.edit(inBucket("second"));
      await world.apply();
      world.edit(inBucket("third"));
    },
  },
  {
    code: "outdated-data",
    when: "the checkout is older than a move",
    installed: compose,
    prepare(world) {
      down(world);
      const labels = { "milvusc.moved": "shop", "milvusc.location": "shop_etcd" };
      world.docker.volumes.set("shop-milvusc-moved-1", labels);
    },
  },
  {
    code: "data-in-use",
    when: "another etcd mounts the data folder",
    program: program("compose", "", { block: 'data all "/srv/milvus"' }),
    prepare({ docker }) {
      const Mounts = [{ Type: "bind", Source: "/srv/milvus/etcd", Destination: "/etcd", RW: true }];
      docker.add("wiki-etcd-1", {}, { Config: { Image: "quay.io/coreos/etcd:v3.5.25" }, Mounts });
    },
  },
  {
    code: "data-in-use",
    when: "a hand-written service of the project runs on etcd's volume",
    installed: compose,
    program: program("compose", "standalone { memory 4Gi }"),
    prepare({ docker }) {
      const { Config, Mounts } = docker.named("shop-etcd-1");
      const labels = { "com.docker.compose.project": "shop", "com.docker.compose.service": "meta" };
      docker.add("shop-meta-1", labels, { Config, Mounts });
    },
  },
  {
    code: "second-milvus",
    when: "a service of an earlier Compose file still runs",
    installed: compose,
    program: program("compose", "standalone { memory 4Gi }"),
    prepare({ docker }) {
      const { Config } = docker.named("shop-standalone-1");
      const labels = { "com.docker.compose.project": "shop", "com.docker.compose.service": "db" };
      docker.add("shop-db-1", labels, { Config });
    },
  },
  {
    code: "shared-bucket",
    when: "a neighbour has the bucket",
    program: program("k8s", 'external s3 "s3.example.com:443" { bucket vectors }'),
    prepare: (world) =>
      addNeighbour(world, { MINIO_ADDRESS: "s3.example.com:443", MINIO_BUCKET_NAME: "vectors" }),
  },
  {
    code: "shared-root-path",
    when: "a neighbour has the prefix",
    program: program("k8s", 'external etcd "etcd.example.com:2379"'),
    prepare: (world) =>
      addNeighbour(world, { ETCD_ENDPOINTS: "etcd.example.com:2379", ETCD_ROOT_PATH: "by-dev" }),
  },
  {
    code: "unkept-data",
    when: "etcd has no volume",
    installed: compose,
    prepare: ({ docker }) => docker.named("shop-etcd-1").Mounts.pop(),
    command: "destroy --yes",
  },
  {
    code: "data-in-pod",
    when: "etcd has `disk off`",
    installed: program("k8s", "storage etcd { disk off }"),
    command: "destroy --yes",
  },
  {
    code: "deleted-claim",
    when: "two StatefulSets take their PVCs with them",
    installed: k8s,
    prepare({ kubernetes }) {
      for (const name of ["etcd", "minio"]) kubernetes.patch(`statefulset/${name}`, deletesClaims);
    },
    command: "destroy --yes",
  },
  {
    code: "unstartable-store",
    when: "the operator is 1.3.13, and the cluster file has MinIO's image",
    program: program("operator", minioImage),
    prepare: ({ kubernetes }) =>
      kubernetes.put({
        apiVersion: "apps/v1",
        kind: "Deployment",
        metadata: { name: "operator", labels: { "app.kubernetes.io/name": "milvus-operator" } },
        spec: podOf({ name: "manager", image: "milvusdb/milvus-operator:v1.3.13" }),
      }),
  },
  {
    code: "dissolved-etcd",
    when: "etcd has Bitnami's image and hook",
    installed: helm,
    prepare: ({ kubernetes }) =>
      kubernetes.patch("statefulset/shop-etcd", {
        spec: podOf({ image: "bitnami/etcd:3.5.21", lifecycle: { preStop: {} } }),
      }),
    command: "destroy --yes",
  },
  {
    code: "protected-role",
    when: "a standalone that takes its PVC with it becomes distributed",
    installed: program("k8s", "storage kafka"),
    program: program("k8s", "storage kafka", { mode: "distributed" }),
    prepare: ({ kubernetes }) => kubernetes.patch("statefulset/standalone", deletesClaims),
  },
];
