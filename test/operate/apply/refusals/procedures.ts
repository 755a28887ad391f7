/** The examples of src/operate/apply/codes/procedures.ts. */
import { milvuscOn } from "../../../support/command-line.ts";
import { program } from "../world.ts";
import { addCopy, addLock, down, type Example } from "./example.ts";

const [compose, k8s] = ["compose", "k8s"].map((target) => program(target));
const at = (version, statements = "storage rocksmq") => program("compose", statements, { version });
const diskless = 'storage etcd { disk off }; allow partly-ephemeral-data "a test"';
const upgrade = "apply --upgrade copy --yes";

const runImage = (tag) => (world) => {
  world.docker.named("shop-standalone-1").Config.Image = `milvusdb/milvus:${tag}`;
};

export const procedureExamples: readonly Example[] = [
  {
    code: "older-milvus",
    when: "the checkout is older than the cluster",
    installed: compose,
    program: at("2.6.26", ""),
  },
  {
    code: "older-milvus",
    when: "the cluster is stopped",
    installed: compose,
    program: at("2.6.26", ""),
    prepare: down,
  },
  {
    code: "older-milvus",
    when: "the upgrade has left a copy",
    installed: k8s,
    program: program("k8s", "", { version: "2.6.26" }),
    prepare: addCopy,
  },
  {
    code: "older-milvus",
    when: "the cluster is stopped, and the output is newer than the record",
    installed: at("2.5.27"),
    program: at("2.6.27"),
    async prepare(world) {
      await milvuscOn(world.host, ["build"]);
      down(world);
      world.edit(at("2.5.27"));
    },
  },
  {
    code: "other-milvus-line",
    when: "2.5 becomes 2.6",
    installed: at("2.5.27"),
    program: at("2.6.27"),
  },
  {
    code: "other-milvus-line",
    when: "the cluster is stopped",
    installed: at("2.5.27"),
    program: at("2.6.27"),
    prepare: down,
  },
  {
    code: "skipped-version",
    when: "2.5 becomes 3.0",
    installed: at("2.5.27"),
    program: at("3.0.6"),
  },
  {
    code: "skipped-merge",
    when: "2.5 with separate coordinators becomes 2.6",
    installed: program("compose", "storage kafka; rootcoord; datacoord; querycoord", {
      mode: "distributed",
      version: "2.5.27",
    }),
    program: program("compose", "storage kafka", { mode: "distributed" }),
    command: upgrade,
  },
  {
    code: "unsupported-upgrade",
    when: "Milvus 2.1 runs",
    installed: compose,
    prepare: runImage("v2.1.4"),
    command: upgrade,
  },
  {
    code: "not-installed",
    when: "the cluster is stopped",
    installed: at("2.5.27"),
    program: at("2.6.27"),
    prepare: down,
    command: upgrade,
  },
  {
    code: "unknown-version",
    when: "a nightly image runs",
    installed: compose,
    prepare: runImage("nightly"),
    command: upgrade,
  },
  {
    code: "diskless-store",
    when: "etcd has `disk off`",
    installed: program("k8s", diskless),
    program: program("k8s", diskless, { version: "3.0.6" }),
    command: upgrade,
  },
  {
    code: "no-rolling-upgrade",
    when: "the cluster is a standalone",
    installed: k8s,
    program: program("k8s", "", { version: "3.0.6" }),
    command: "apply --upgrade rolling --yes",
  },
  {
    code: "unattended-step",
    when: "etcd is external, and CI upgrades",
    installed: at("2.6.26", 'external etcd "etcd.example.com:2379"'),
    program: at("2.6.27", 'external etcd "etcd.example.com:2379"'),
    command: upgrade,
  },
  {
    code: "unfinished-upgrade",
    when: "the edit was undone in the middle of an upgrade",
    installed: k8s,
    prepare: (world) => addLock(world, { job: "upgrade", unfinished: "2-6-27" }),
    command: upgrade,
  },
  {
    code: "edit-not-undone",
    when: "the program still has the new version",
    installed: k8s,
    prepare: addCopy,
    command: "apply --rollback --yes",
  },
  {
    code: "missing-copy",
    when: "the upgrade was made in place",
    installed: compose,
    program: at("2.6.26", ""),
    command: "apply --rollback --yes",
  },
  {
    code: "existing-copy",
    when: "a move follows an upgrade",
    installed: k8s,
    program: program("k8s", "storage etcd(3)"),
    prepare: addCopy,
    command: "apply --move --yes",
  },
  {
    code: "needless-procedure",
    when: "only the memory changes",
    installed: compose,
    program: program("compose", "standalone { memory 4Gi }"),
    command: upgrade,
  },
  {
    code: "unscripted-move",
    when: "the bucket changes",
    installed: k8s,
    program: program("k8s", "config { minio.bucketName other }"),
    command: "apply --move --yes",
  },
  {
    code: "renamed-service",
    when: "one edit has a new version and a new name",
    installed: at("2.5.27"),
    program: at("2.6.27").replace("target compose {", "$& service-name etcd meta;"),
    command: upgrade,
  },
  {
    code: "missing-output",
    when: "a new clone moves the data",
    installed: compose,
    prepare: (world) => world.clone(program("compose", "storage etcd(3)")),
    command: "apply --move --yes",
  },
  {
    code: "unsupported-engine",
    when: "Podman runs the project",
    installed: at("2.5.27"),
    program: at("2.6.27"),
    prepare: (world) => Object.assign(world, { podman: world.docker }),
    command: `${upgrade} --engine podman`,
  },
];
