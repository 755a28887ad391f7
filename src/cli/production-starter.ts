/** The starter programs of `milvusc init --as production`. Their comments follow the rule in starters.ts. */

import { imageOf } from "../compiler/catalog/images.ts";
import type { Mode } from "../compiler/catalog/lines.ts";
import { replicatedQueueFor } from "../compiler/catalog/stores/woodpecker-log.ts";
import { stableVersion } from "../compiler/catalog/version.ts";

function roleLines(mode: Mode, target: string): string {
  const sizes =
    "  // The smallest sizes that Milvus recommends. For those of your data, see `milvusc explain sizes`.";
  if (mode === "standalone") return `${sizes}\n  standalone { cpu 2; memory 8Gi }`;

  // The operator always waits for a handover, and on Compose no node is left to take over.
  const needsTime = target === "k8s" || target === "helm";
  const time = needsTime ? "; stop-timeout 30m" : "";
  const timeLine = needsTime
    ? "\n  // A stopping node serves searches until others have loaded its data, for at most 30 minutes."
    : "";
  return `${sizes}
  mixcoord x2 { cpu 1; memory 4Gi }
  proxy x2 { cpu 1; memory 4Gi }
  datanode x2 { cpu 2; memory 8Gi }

  // Each collection is loaded twice, so the data must fit one query node.
  // A copy needs a node of both kinds, and the third ones are spares.${timeLine}
  streamingnode x3 { cpu 2; memory 8Gi${time} }
  querynode x3 { cpu 2; memory 8Gi; copies 2${time} }`;
}

function goalLines(mode: Mode, target: string): string {
  if (mode === "standalone")
    return "  // Clients wait while a process or the host is down. See `milvusc explain high-availability`.";
  if (target === "compose")
    return `  // Compose has one host and one balancer: if either is down, so is the cluster.
  // Replicas cover only the loss of another container. See \`milvusc explain high-availability\`.`;

  return `  // Writes and searches must go on if one of three nodes is lost. Have all three before the first start.
  // ${target === "k8s" ? "The cluster also starts on one large node. " : ""}See \`milvusc explain high-availability\`.
  survive host
  roles { spread host }`;
}

const taintLines = `

    // Spread the stores only over the nodes that accept their pods.
    tainted-nodes skip`;

const pulsarLines = `

    // Limit the memory of the proxy and the recovery pod that Pulsar's chart adds.
    pulsar-limits on`;

function withStoreSettings(targetBlock: string, target: string): string {
  const lines = target === "k8s" ? taintLines : taintLines + pulsarLines;
  return targetBlock.replace(/\n {2}\}$/, `${lines}\n  }`);
}

/** `targetBlock` is the `target` statement, which all starters share. */
export function productionStarter(mode: Mode, target: string, targetBlock: string): string {
  const isCompose = target === "compose";
  const expose = isCompose
    ? `  // Only this host can connect. To let others in, remove \`127.0.0.1:\` and turn on TLS, below.
  expose client 127.0.0.1:19530\n\n`
    : "";

  return `// Milvus for production, in ${mode === "standalone" ? "one process" : "several processes"}.
// milvusc check    finds problems
// milvusc apply    starts the cluster, and changes it after each edit of this file
// milvusc doctor   says whether it works
cluster prod ${mode} <
  milvus ${stableVersion}
  environment production

${goalLines(mode, target)}

${roleLines(mode, target)}

${storeLines(mode, target)}

  // \`apply\` generates the passwords once, ${isCompose ? "in .env" : "as Secrets"}, and says how to read root's.
  authorization on { root generated secret milvus-root }

${expose}${mode === "distributed" && !isCompose ? withStoreSettings(targetBlock, target) : targetBlock}

  // Remove the \`//\` before a statement to use it.
  // TLS for clients, with your certificate:
  // tls server { certificate secret milvus-tls }
  // A backup each night:
  // backup "0 2 * * *" { to s3 "s3.example.com:443" { bucket backups; credentials secret backups } }
  // Your own object store, in place of \`storage minio\`:
  // external s3 "s3.eu-west-1.amazonaws.com:443" { bucket vectors; credentials secret milvus-s3 }
>
`;
}

function storeLines(mode: Mode, target: string): string {
  const isSpread = mode === "distributed" && target !== "compose";
  // Of four members, one of three nodes would hold two, and writes need three.
  const members = isSpread ? 6 : 4;
  const spread = isSpread ? ["spread host"] : [];
  const [etcd, minio] =
    mode === "standalone" ? ["etcd", "minio"] : ["etcd(3)", `minio(${members})`];
  const metadata = ["cpu 1", "memory 2Gi", ...spread];
  // The operator reads only the Secret that is named after the cluster.
  const secret = target === "operator" ? "prod-minio" : "milvus-minio";
  const objects = ["cpu 1", "memory 4Gi", ...spread, `credentials generated secret ${secret}`];

  return `  // Choose the stores and their replicas before the first start: a later change must move the data.
${queueLines(mode, target, spread)}
  // MinIO stores data, and etcd stores metadata.
  storage ${etcd} { ${metadata.join("; ")} }
  storage ${minio} ${objectsBlock(target, objects)}`;
}

function objectsBlock(target: string, settings: readonly string[]): string {
  return target === "operator" ? siloBlock(settings) : printBlock(settings);
}

function queueLines(mode: Mode, target: string, spread: readonly string[]): string {
  if (mode === "standalone")
    return "  // Woodpecker is the message queue inside Milvus.\n  storage woodpecker";

  const queue = replicatedQueueFor([target]);
  const settings = ["cpu 1", "memory 4Gi", ...spread];
  return `  // The message queue. Woodpecker would lose rows on a MinIO with several members.
  storage ${queue} { ${settings.join("; ")} }`;
}

/** Returns the block of `storage minio` for the operator. Silo's image runs under its old and new releases. */
export function siloBlock(settings: readonly string[]): string {
  return printBlock([
    ...settings,
    "// Current operators can start only Silo, a fork of MinIO.",
    `image "${imageOf("silo", "all")}"`,
  ]);
}

function printBlock(lines: readonly string[]): string {
  return `{\n${lines.map((line) => `    ${line}\n`).join("")}  }`;
}
