/** The starter programs of `milvusc init --as production`. Their comments follow the rule in starters.ts. */

import type { Mode } from "../catalog/lines.ts";
import { replicatedQueueFor } from "../catalog/stores/woodpecker-log.ts";
import { stableVersion } from "../catalog/version.ts";

function roleLines(mode: Mode, target: string): string {
  const sizes =
    "  // These are the smallest sizes that Milvus recommends. To size for your data, see `milvusc explain sizes`.";
  if (mode === "standalone") return `${sizes}\n  standalone { cpu 2; memory 8Gi }`;

  // The operator always waits for a handover, and on Compose no node is left to take over.
  const needsTime = target === "k8s" || target === "helm";
  const time = needsTime ? "; stop-timeout 30m" : "";
  const timeLine = needsTime
    ? "\n  // A node that is shutting down keeps serving searches for up to 30 minutes, until others load its data."
    : "";
  return `${sizes}
  mixcoord x2 { cpu 1; memory 4Gi }
  proxy x2 { cpu 1; memory 4Gi }
  datanode x2 { cpu 2; memory 8Gi }

  // Each collection has two in-memory replicas, so all loaded data must fit on one query node.
  // Each in-memory replica needs a streaming node and a query node. The third of each is a spare.${timeLine}
  streamingnode x3 { cpu 2; memory 8Gi${time} }
  querynode x3 { cpu 2; memory 8Gi; copies 2${time} }`;
}

function goalLines(mode: Mode, target: string): string {
  if (mode === "standalone")
    return "  // Milvus is unavailable while a process or the host is down. See `milvusc explain high-availability`.";
  if (target === "compose")
    return `  // Compose runs on one host with one load balancer. If either is down, so is the cluster.
  // Replicas only protect against the failure of other containers. See \`milvusc explain high-availability\`.`;

  return `  // Writes and searches must keep working if one of three nodes fails. Set up all three before you deploy.
  // ${target === "k8s" ? "The cluster also starts on one large node. " : ""}See \`milvusc explain high-availability\`.
  survive host
  roles { spread host }`;
}

const taintLines = `
    // When spreading the data stores across nodes, ignore tainted nodes that their pods can't run on.
    tainted-nodes skip`;

const pulsarLines = `
    // Limit the memory of the proxy and recovery pods that the Pulsar chart adds.
    pulsar-limits on`;

function withStoreSettings(targetBlock: string, target: string): string {
  const lines = target === "k8s" ? taintLines : taintLines + pulsarLines;
  return targetBlock.replace(/\n {2}\}$/, `${lines}\n  }`);
}

/** `targetBlock` is the `target` statement, which all starters share. */
export function productionStarter(mode: Mode, target: string, targetBlock: string): string {
  const isCompose = target === "compose";
  const expose = isCompose
    ? `  // Only this host can connect. To allow other hosts, remove \`127.0.0.1:\` and turn on TLS (see below).
  expose client 127.0.0.1:19530\n\n`
    : "";

  const processes = mode === "standalone" ? "one process" : "several processes";
  const crontab =
    "  // target compose { scheduler crontab } // Also copy the line from install-milvus.txt.\n";
  return `// Milvus for production, in ${processes}. Run \`milvusc apply\` to start or update it.
cluster prod ${mode} <
  milvus ${stableVersion}
  environment production

${goalLines(mode, target)}

${roleLines(mode, target)}

${storeLines(mode, target)}

  // \`apply\` generates the passwords once, ${isCompose ? "in .env" : "as Secrets"}, and shows where root's is.
  authorization on { root generated secret milvus-root }

${expose}${mode === "distributed" && !isCompose ? withStoreSettings(targetBlock, target) : targetBlock}

  // To use an option, remove the \`//\` before it:
  // tls server { certificate secret milvus-tls }
  // backup "0 2 * * *" { to s3 "s3.example.com:443" { bucket backups; credentials secret backups } }
${isCompose ? crontab : ""}\
  // Your own object store, instead of \`storage minio\`:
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

  return `  // Choose the data stores and their replica counts now. Changing them later requires a data migration.
${queueLines(mode, target, spread)}
  storage ${etcd} { ${metadata.join("; ")} }
  storage ${minio} ${printBlock(objects)}`;
}

function queueLines(mode: Mode, target: string, spread: readonly string[]): string {
  if (mode === "standalone") return "  storage woodpecker // The message queue built into Milvus";

  const queue = replicatedQueueFor([target]);
  const settings = ["cpu 1", "memory 4Gi", ...spread];
  return `  // The message queue. Woodpecker isn't used, because it would lose rows on a MinIO with several servers.
  storage ${queue} { ${settings.join("; ")} }`;
}

function printBlock(lines: readonly string[]): string {
  return `{\n${lines.map((line) => `    ${line}\n`).join("")}  }`;
}
