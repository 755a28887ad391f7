/** Names that a fix replaces, and hints that several messages share. */

/** Maps names from other tools to the equivalent statement. */
export const otherNames = {
  version: "milvus",
  dependencies: "storage",
  queue: "storage",
  mq: "storage",
  ports: "expose",
  networks: "network",
  configuration: "config",
  env: "environment",
};

/** Maps likely guesses at a target name to the real name. */
export const otherTargets = {
  docker: "compose",
  "docker-compose": "compose",
  podman: "compose",
  kubernetes: "k8s",
  kubectl: "k8s",
  kustomize: "k8s",
  chart: "helm",
};

/** The WebUI has no name of its own in a program, so users guess one. */
export const webUiName = /^web-?ui$/i;

export function webUiHint(role: string): string {
  return (
    `The Milvus WebUI is served on the metrics port. To publish it, add \`expose ${role}.metrics ` +
    "127.0.0.1:9091`. See `milvusc explain connecting`."
  );
}

export const literalKafkaUser =
  "To keep the Kafka user name in the cluster file, set `kafka.saslUsername` in `config`. See `milvusc " +
  "explain queues`.";

/** Returns `env X` for `"${X}"`, `"$X"` or `env X`. A default after the name is left out. */
export function readVariable(values: readonly string[]): string | undefined {
  const text = values.join(" ");
  const [, ...names] =
    /^\$\{([A-Za-z_]\w*)(?::?[-?].*)?\}$|^(?:\$|env )([A-Z_][A-Z\d_]*)$/.exec(text) ?? [];
  const name = names.find(Boolean);
  return name && `env ${name}`;
}

export const zeroReplicas =
  "The minimum is 1, because Milvus needs all of its components. To stop a cluster, see `milvusc explain stopping`.";

export const offWord = /^(?:off|false|no|none|disabled?)$/;
