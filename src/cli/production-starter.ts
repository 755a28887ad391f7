/** The starter programs of `milvusc init --as production`. Their comments follow the rule in starters.ts. */

import { imageOf } from "../compiler/catalog/images.ts";
import type { Mode } from "../compiler/catalog/lines.ts";
import { etcdWithoutBugs } from "../compiler/catalog/stores/store-releases.ts";
import { managementSwitchOf, stableVersion } from "../compiler/catalog/version.ts";

const roleLines = {
  standalone: `  // The smallest sizes that Milvus recommends. For those of your data, see \`milvusc explain sizes\`.
  standalone { cpu 2; memory 8Gi }`,
  distributed: `  // Two replicas of each role, so that one can fail, in the smallest sizes that Milvus recommends.
  // For those of your data, see \`milvusc explain sizes\`.
  mixcoord x2 { cpu 1; memory 4Gi }
  proxy x2 { cpu 1; memory 4Gi }
  streamingnode x2 { cpu 2; memory 8Gi }
  querynode x2 { cpu 2; memory 8Gi }
  datanode x2 { cpu 2; memory 8Gi }`,
} as const;

const spreadHint = `
  // Replicas on different nodes. Also add \`spread host\` to etcd and MinIO, if you have four nodes:
  // roles { spread host }`;

/** `targetBlock` is the `target` statement, which all starters share. */
export function productionStarter(mode: Mode, target: string, targetBlock: string): string {
  const isCompose = target === "compose";
  const spread = mode === "distributed" && !isCompose ? spreadHint : "";
  const expose = isCompose
    ? `Only this host can connect. To let others in, remove \`127.0.0.1:\` and turn on TLS, below.
  expose client 127.0.0.1:19530`
    : `Pods of all namespaces can connect, with a login. \`clients namespace NAME\` in \`target\` limits that.
  expose client 19530`;

  return `// Milvus for production, in ${mode === "standalone" ? "one process" : "several processes"}.
// milvusc check    finds problems
// milvusc apply    starts the cluster, and changes it after each edit of this file
// milvusc doctor   says whether it works
cluster prod ${mode} <
  milvus ${stableVersion}
  environment production

${roleLines[mode]}

${storeLines(mode, target)}

  // \`apply\` generates the passwords once, ${isCompose ? "in .env" : "as Secrets"}, and says how to read root's.
  authorization on { root generated secret milvus-root }
  // Without this key, port 9091 accepts management requests without a password.
  config { ${managementSwitchOf(stableVersion)?.key} true }

  // ${expose}

${targetBlock}

  // Remove the \`//\` before a statement to use it.
  // TLS for clients, with your certificate:
  // tls server { certificate secret milvus-tls }
  // A backup each night:
  // backup "0 2 * * *" { to s3 "s3.example.com:443" { bucket backups; credentials secret backups } }
  // Your own object store, in place of \`storage minio\`:
  // external s3 "s3.eu-west-1.amazonaws.com:443" { bucket vectors; credentials secret milvus-s3 }${spread}
>
`;
}

function storeLines(mode: Mode, target: string): string {
  const [etcd, minio] = mode === "standalone" ? ["etcd", "minio"] : ["etcd(3)", "minio(4)"];
  // The chart and the operator need Bitnami's start scripts. On Compose, `image` turns `cap_drop` off, and a single
  // member has none of the bugs.
  const hasOwnEtcd = target === "k8s" || (target === "compose" && mode === "distributed");
  const image = hasOwnEtcd ? `; image "${etcdWithoutBugs}"` : "";
  // The operator reads only the Secret that is named after the cluster.
  const secret = target === "operator" ? "prod-minio" : "milvus-minio";
  const objects = ["cpu 1", "memory 4Gi", `credentials generated secret ${secret}`];

  return `  // Woodpecker is the message queue inside Milvus, etcd stores metadata, MinIO stores data.
  // Choose the stores and their replicas before the first start: a later change must move the data.
  storage woodpecker
  storage ${etcd} { cpu 1; memory 2Gi${image} }
  storage ${minio} ${target === "operator" ? siloBlock(objects) : `{ ${objects.join("; ")} }`}`;
}

/** Returns the block of `storage minio` for the operator. Silo's image runs under its old and new releases. */
export function siloBlock(settings: readonly string[]): string {
  const lines = [
    ...settings,
    "// Current operators can start only Silo, a fork of MinIO.",
    `image "${imageOf("silo", "all")}"`,
  ];
  return `{\n${lines.map((line) => `    ${line}\n`).join("")}  }`;
}
